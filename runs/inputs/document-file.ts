/** Reads a JSON or YAML document from a file or standard input, and finds out which kind of document it is. `model/files` does the decoding and the checks. */
import { type DocumentKind, formatOf, readDocument } from '../../model/files/document.ts';
import { LIMITS, type Parsed } from '../../model/input.ts';
import { pathForMessage, readBytes } from '../files.ts';
import { orThrow } from '../input-error.ts';

export const FAILURE_FILE = { name: 'saved failure', kind: /failure$/, maxBytes: LIMITS.failureBytes };

export function readDocumentFile<T>(path: string, kind: DocumentKind<T>): Parsed<T> {
  const bytes = readBytes(path, kind.maxBytes);
  return bytes.ok ? readDocument(bytes.value, kind) : bytes;
}

export const readDocumentOrThrow = <T>(path: string, kind: DocumentKind<T>): T =>
  orThrow(pathForMessage(path), readDocumentFile(path, kind));

/** What a document is: its `format` decides, and its name (`order.workflow.json`) only if that cannot be read. */
export function documentKindOf(path: string, maxBytes: number = LIMITS.documentBytes): string | undefined {
  const bytes = readBytes(path, maxBytes);
  const format = bytes.ok ? formatOf(bytes.value, maxBytes) : undefined;
  return format ?? /\.(task|workflow)\.[a-z.]+$/.exec(path.toLowerCase())?.[1];
}
