/** A failure by its id, looked up where failures are kept, or by the path of its file. */
import { existsSync } from 'node:fs';
import type { Parsed } from '../../model/input.ts';
import { parseJson } from '../../model/json/strict-json.ts';
import { failurePath, readBytes } from '../files.ts';
import { MOST_FAILURE_BYTES } from './documents.ts';

const isFailureId = (name: string): boolean => !/[/\\]|\.json$/.test(name) && existsSync(failurePath(name));

/** Whether a file that may also be a document is a failure: each format says so in its first member. */
export function isFailure(name: string): boolean {
  if (isFailureId(name)) return true;
  const { json } = name.endsWith('.json') ? failureJson(name) : { json: undefined };
  const value = json?.ok === true ? json.value : undefined;
  if (typeof value !== 'object' || value === null || !('format' in value)) return false;
  return /^composite-finality\/([a-z]+-)?failure$/.test(String(value.format));
}

export function failureJson(name: string): { readonly path: string; readonly json: Parsed<unknown> } {
  const path = isFailureId(name) ? failurePath(name) : name;
  const bytes = readBytes(path, MOST_FAILURE_BYTES);
  return { path, json: bytes.ok ? parseJson(bytes.value, { bytes: MOST_FAILURE_BYTES }) : bytes };
}
