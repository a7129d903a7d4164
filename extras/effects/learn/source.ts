/**
 * Reads the file that `finality learn` is given, which is a HAR recording or an OpenAPI document, in JSON or YAML. It tells the two apart by their fields, and
 * lets `har.ts` or `openapi.ts` make a recording. The file is parsed leniently first, and strictly only to get a good error message.
 */
import { createRequire } from 'node:module';
import type * as Yaml from 'yaml';
import { isObject, parseUntrustedJson, valueAtJsonPointer } from '../../../conformance/io/values.ts';
import { readDocument } from '../../../model/files/document.ts';
import { decodeTextFile } from '../../../model/files/encoding.ts';
import { LIMITS, type Parsed, refused } from '../../../model/input.ts';
import type { Recording } from './exchange.ts';
import { harRecording } from './har.ts';
import { openApiRecording } from './openapi.ts';

const NAME = 'HAR file or OpenAPI document';

/**
 * Parses an OpenAPI document in YAML. Such files may have what the harness's strict parser refuses: the largest 64-bit integer, or a field named `constructor`.
 */
function leniently(text: string): unknown {
  const yaml: typeof Yaml = createRequire(import.meta.url)('yaml');
  if (!/\b(openapi|swagger)["']?\s*:/.test(text)) return undefined;
  try {
    return parseUntrustedJson(JSON.stringify(yaml.parse(text, { merge: true, uniqueKeys: false, logLevel: 'error' })));
  } catch {
    return undefined;
  }
}

/** `host` chooses the host of a HAR file whose requests count. Without it, `har.ts` guesses one. */
export function recordingIn(bytes: Uint8Array, host: string | undefined): Parsed<Recording> {
  const read = (value: unknown): Parsed<Recording> => {
    const entries = valueAtJsonPointer(value, '/log/entries');
    if (Array.isArray(entries)) return harRecording(entries, host);
    if (isObject(value) && (value.openapi ?? value.swagger) !== undefined) return openApiRecording(value);
    return refused(
      '',
      `This is no ${NAME}: it has neither "log" with "entries", nor "openapi".`,
      'See docs/extras/effects/double-charge.md.',
    );
  };
  const text = decodeTextFile(bytes, LIMITS.failureBytes);
  const value = text.ok ? (parseUntrustedJson(text.value) ?? leniently(text.value)) : undefined;
  const found = value === undefined ? undefined : read(value);
  /** The strict reader says where a file is damaged, and what it is if it is of another kind. */
  return found?.ok === true
    ? found
    : readDocument(bytes, {
        name: NAME,
        formats: /HAR|OpenAPI/,
        maxBytes: LIMITS.failureBytes,
        read: found === undefined ? read : () => found,
      });
}
