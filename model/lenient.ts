/**
 * Reads text that another program has sent, without throwing if it is malformed. Users' files go through the strict
 * reader in `json/strict-json.ts` instead.
 */

/** Parses JSON, and returns undefined if the text is no JSON. */
export function parseJsonOrUndefined(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Decodes the `%` escapes in a part of a URL. A text with an invalid escape is returned as it is. */
export function decodeUrlPart(text = ''): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
