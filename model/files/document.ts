/**
 * Reads a file that holds one document, however it was saved: JSON with or without comments, or YAML; UTF-8 or UTF-16; plain or
 * gzip. Every form gives the same value, and so the same digests and signatures.
 */
import type * as z from 'zod';
import { type InputProblem, LIMITS, type Parsed, parsed, refused } from '../input.ts';
import { isJsonObject, type JsonObject, type JsonValue } from '../json/canonical-json.ts';
import { problemsOf } from '../json/schema-problems.ts';
import { parseJson, strictText } from '../json/strict-json.ts';
import { utf8Of } from './encoding.ts';
import { declaredKind, type Expected, otherFormatProblem } from './other-formats.ts';
import { parseYaml } from './yaml.ts';

export interface DocumentKind<T> extends Expected {
  readonly read: (value: JsonValue) => Parsed<T>;
  /** LIMITS.documentBytes by default. */
  readonly maxBytes?: number;
  /** Problems in JSON name their line too, as those in YAML always do. Only for small files. */
  readonly namesLines?: boolean;
}

/** The `read` of a kind that a schema describes. */
export const bySchema =
  <T>(schema: z.ZodType<T>) =>
  (value: JsonValue): Parsed<T> => {
    const result = schema.safeParse(value);
    return result.success ? parsed(result.data) : { ok: false, problems: problemsOf(result.error.issues, value) };
  };

/** Never throws. If the file is of another kind or another system, the one problem says so. */
export function readDocument<T>(file: Uint8Array, kind: DocumentKind<T>): Parsed<T> {
  const { maxBytes = LIMITS.documentBytes } = kind;
  const bytes = utf8Of(file, maxBytes);
  if (!bytes.ok) return bytes;
  const inner = withoutFence(bytes.value);
  const document = isJson(inner) ? fromJson(inner, maxBytes, kind) : fromYaml(inner, kind);
  const other = document.ok ? undefined : otherFormatProblem(bytes.value, kind);
  return other === undefined ? document : { ok: false, problems: [other] };
}

/** The end of the `format` of a document of ours, such as `workflow`. */
export function formatOf(file: Uint8Array, maxBytes: number = LIMITS.documentBytes): string | undefined {
  const bytes = utf8Of(file, maxBytes);
  if (!bytes.ok) return undefined;
  const document = readDocument(bytes.value, { name: 'document', maxBytes, read: parsed });
  if (!document.ok) return declaredKind(bytes.value);
  const format = isJsonObject(document.value) ? document.value.format : undefined;
  return typeof format === 'string' ? /^composite-finality\/(.+)$/.exec(format)?.[1] : undefined;
}

/** A text that was copied from Markdown with its code fence. The first line break stays, so that lines keep their numbers. */
function withoutFence(bytes: Uint8Array): Uint8Array {
  if (bytes[0] !== 0x60) return bytes;
  const decoded = (part: Uint8Array) => new TextDecoder().decode(part);
  const [start, end] = [bytes.indexOf(0x0a), bytes.lastIndexOf(0x0a, bytes.lastIndexOf(0x60))];
  const isFenced =
    /^```\w*\s*$/.test(decoded(bytes.subarray(0, start))) && decoded(bytes.subarray(end)).trim() === '```';
  return isFenced ? bytes.subarray(start, end) : bytes;
}

/** JSON begins with a bracket or one of its comments; an empty file gets the message of JSON. */
function isJson(bytes: Uint8Array): boolean {
  const first = bytes.find((byte) => byte !== 0x20 && byte !== 0x0a && byte !== 0x0d && byte !== 0x09);
  return first === undefined || '{[/'.includes(String.fromCharCode(first));
}

function fromJson<T>(bytes: Uint8Array, maxBytes: number, { read, namesLines }: DocumentKind<T>): Parsed<T> {
  const json = parseJson(bytes, { bytes: maxBytes, syntax: 'with comments' });
  if (!json.ok) return json;
  const document = read(isJsonObject(json.value) ? withoutSchemaMember(json.value) : json.value);
  if (document.ok || namesLines !== true) return document;
  /** Without its comments JSON is YAML. */
  const blanked = (part: string) => (part.startsWith('"') ? part : part.replace(/[^\n]/g, ' '));
  const yaml = parseYaml(
    new TextDecoder().decode(bytes).replace(/"(?:\\.|[^"\\])*"|\/\/.*|\/\*[\s\S]*?\*\/|\t/g, blanked),
  );
  return yaml.ok
    ? { ok: false, problems: document.problems.map((each) => withLine(each, yaml.value.lines)) }
    : document;
}

function fromYaml<T>(bytes: Uint8Array, { read, name }: DocumentKind<T>): Parsed<T> {
  if (bytes.length > LIMITS.yamlBytes)
    return refused(
      '',
      `The text is not JSON, and YAML may have at most ${LIMITS.yamlBytes} bytes.`,
      'Save it as JSON.',
    );
  const text = strictText(bytes);
  const yaml = text.ok ? parseYaml(text.value.replace(/\r(?!\n)/g, '\n')) : text;
  if (!yaml.ok) return yaml;
  const { value, lines } = yaml.value;
  if (!isJsonObject(value))
    return refused(
      '',
      `The text is neither a JSON object nor a YAML mapping: this is no ${name}.`,
      'docs/formats.md lists the formats.',
    );
  const document = read(withoutSchemaMember(value));
  return document.ok ? document : { ok: false, problems: document.problems.map((each) => withLine(each, lines)) };
}

/** A member that is missing has the line of the value that should contain it. */
function withLine(problem: InputProblem, lines: ReadonlyMap<string, number>): InputProblem {
  let { pointer } = problem;
  while (pointer.includes('/') && !lines.has(pointer)) pointer = pointer.slice(0, pointer.lastIndexOf('/'));
  return { ...problem, reason: `line ${lines.get(pointer) ?? 1}: ${problem.reason}` };
}

/** `$schema` is for editors, and is no part of the document. */
export const withoutSchemaMember = ({ $schema: _, ...rest }: JsonObject): JsonObject => rest;
