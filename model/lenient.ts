/** Reads what another program has sent, where a malformed text is no error of ours. Users' files go through `json/strict-json.ts`. */

/** Undefined if the text is no JSON. */
export function jsonIn(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** A part of a URL. If a `%` begins no escape, the text stands for itself. */
export function decoded(text = ''): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
