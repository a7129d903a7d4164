/** Reads a saved failure that the user names by the path of its file, or by its id. An id is looked up in `.finality/failures`. */
import { existsSync } from 'node:fs';
import { type Parsed, parsed, refused } from '../../model/input.ts';
import { isJsonObject, type JsonValue } from '../../model/json/canonical-json.ts';
import { failurePath } from '../files.ts';
import { documentKindOf, FAILURE_FILE, readDocumentFile } from './document-file.ts';

export const isFailureId = (name: string): boolean => !/[/\\]|\.json$/.test(name) && existsSync(failurePath(name));

/** Whether an argument that may also be a document names a saved failure. */
export const isFailure = (name: string): boolean =>
  isFailureId(name) || FAILURE_FILE.kind.test(documentKindOf(name, FAILURE_FILE.maxBytes) ?? '');

function failureValue(value: JsonValue): Parsed<JsonValue> {
  if (isJsonObject(value) && FAILURE_FILE.kind.test(String(value.format))) return parsed(value);
  return refused('/format', 'it is not that of a saved failure', 'give a file from .finality/failures, or its id');
}

export function failureJson(name: string): { readonly path: string; readonly json: Parsed<unknown> } {
  const path = isFailureId(name) ? failurePath(name) : name;
  return { path, json: readDocumentFile(path, { ...FAILURE_FILE, read: failureValue }) };
}
