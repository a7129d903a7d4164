/**
 * Reads a file that holds one document, however it was saved: JSON with or without comments, or YAML; UTF-8 or UTF-16;
 * plain or gzip. Every form gives the same value, and so the same digests and signatures.
 */
import { findNodeAtLocation, parseTree } from 'jsonc-parser';
import type * as z from 'zod';
import { type InputProblem, LIMITS, type Parsed, parsed, pathOf, refused } from '../input.ts';
import { isJsonObject, type JsonObject, type JsonValue } from '../json/canonical-json.ts';
import { problemsOfZodIssues } from '../json/schema-problems.ts';
import { decodeStrictUtf8, parseJson } from '../json/strict-json.ts';
import { utf8Of } from './encoding.ts';
import { declaredKind, type ExpectedFormat, otherFormatProblem } from './other-formats.ts';
import { noBreakSpaceProblem } from './pasted.ts';
import { parseYaml, type YamlOptions } from './yaml.ts';

const [TAB, LF, CR, SPACE, BACKTICK] = [0x09, 0x0a, 0x0d, 0x20, 0x60];

/** Returns the line of the value at a JSON pointer. A missing value has the line of the one that should contain it. */
export type LineOf = (pointer: string) => number | undefined;

/** What a caller expects of a file. `name` is used in messages, and `kind` matches the end of its field `format`. */
export interface DocumentKind<T> extends ExpectedFormat, YamlOptions {
  /** Checks the parsed value. It gets `lineOf` only if `namesLines` is true. */
  readonly read: (value: JsonValue, lineOf?: LineOf) => Parsed<T>;
  /** The largest allowed size, which is `LIMITS.documentBytes` by default. */
  readonly maxBytes?: number;
  /** If this is true, problems in JSON name their line, as those in YAML always do. */
  readonly namesLines?: boolean;
}

/** Makes a `read` function from a zod schema. */
export const readerFromSchema =
  <T>(schema: z.ZodType<T>) =>
  (value: JsonValue): Parsed<T> => {
    const result = schema.safeParse(value);
    return result.success
      ? parsed(result.data)
      : { ok: false, problems: problemsOfZodIssues(result.error.issues, value, schema) };
  };

/** Reads and checks a document, and never throws. If the file has another known format, the only problem says so. */
export function readDocument<T>(file: Uint8Array, kind: DocumentKind<T>): Parsed<T> {
  const { maxBytes = LIMITS.documentBytes } = kind;
  const bytes = utf8Of(file, maxBytes);
  if (!bytes.ok) return bytes;
  const inner = withoutFence(bytes.value);
  const document = isJson(inner) ? fromJson(inner, maxBytes, kind) : fromYaml(inner, kind);
  if (document.ok) return document;
  const cause = otherFormatProblem(bytes.value, kind) ?? noBreakSpaceProblem(new TextDecoder().decode(bytes.value));
  return cause === undefined ? document : { ok: false, problems: [cause] };
}

/** Returns the kind of one of our documents: `workflow` for the `format` `composite-finality/workflow`. */
export function formatOf(file: Uint8Array, maxBytes: number = LIMITS.documentBytes): string | undefined {
  const bytes = utf8Of(file, maxBytes);
  if (!bytes.ok) return undefined;
  const document = readDocument(bytes.value, { name: 'document', maxBytes, read: parsed });
  if (!document.ok) return declaredKind(bytes.value);
  const format = isJsonObject(document.value) ? document.value.format : undefined;
  return typeof format === 'string' ? /^composite-finality\/(.+)$/.exec(format)?.[1] : undefined;
}

/**
 * Removes the code fence of a text that was copied from Markdown. The first line break stays, so that lines keep their
 * numbers.
 */
function withoutFence(bytes: Uint8Array): Uint8Array {
  if (bytes[0] !== BACKTICK) return bytes;
  const decoded = (part: Uint8Array) => new TextDecoder().decode(part);
  const [start, end] = [bytes.indexOf(LF), bytes.lastIndexOf(LF, bytes.lastIndexOf(BACKTICK))];
  const isFenced =
    /^```\w*\s*$/.test(decoded(bytes.subarray(0, start))) && decoded(bytes.subarray(end)).trim() === '```';
  return isFenced ? bytes.subarray(start, end) : bytes;
}

/**
 * A text is taken for JSON if it begins with a bracket or a comment. So is an empty one, which gets that error message.
 */
function isJson(bytes: Uint8Array): boolean {
  const first = bytes.find((byte) => byte !== SPACE && byte !== LF && byte !== CR && byte !== TAB);
  return first === undefined || '{[/'.includes(String.fromCharCode(first));
}

function fromJson<T>(bytes: Uint8Array, maxBytes: number, { read, namesLines }: DocumentKind<T>): Parsed<T> {
  const json = parseJson(bytes, { bytes: maxBytes, syntax: 'with comments' });
  if (!json.ok) return json;
  const value = isJsonObject(json.value) ? withoutSchemaField(json.value) : json.value;
  if (namesLines !== true) return read(value);
  let lineOf: LineOf | undefined;
  const lazily: LineOf = (pointer) => {
    lineOf ??= linesOfJson(bytes);
    return lineOf(pointer);
  };
  return withLines(read(value, lazily), lazily);
}

function linesOfJson(bytes: Uint8Array): LineOf {
  const text = new TextDecoder().decode(bytes);
  const root = parseTree(text, [], { allowTrailingComma: true });
  return (pointer) => {
    let node = root;
    for (const name of pathOf(pointer)) {
      const child = node && findNodeAtLocation(node, [node.type === 'array' ? Number(name) : name]);
      if (child === undefined) break;
      node = child;
    }
    return text.slice(0, node?.offset ?? 0).split('\n').length;
  };
}

function fromYaml<T>(bytes: Uint8Array, { read, name, namesLines, isForeign = false }: DocumentKind<T>): Parsed<T> {
  if (bytes.length > LIMITS.yamlBytes)
    return refused(
      '',
      `The text is not JSON, and YAML may have at most ${LIMITS.yamlBytes} bytes.`,
      'Save it as JSON.',
    );
  const text = decodeStrictUtf8(bytes);
  const yaml = text.ok ? parseYaml(text.value.replace(/\r(?!\n)/g, '\n'), { isForeign }) : text;
  if (!yaml.ok) return yaml;
  const { value, lineOf } = yaml.value;
  if (!isJsonObject(value))
    return refused(
      '',
      `The text is neither a JSON object nor a YAML mapping: this is no ${name}.`,
      'docs/reference/formats.md lists the formats.',
    );
  const inner = withoutSchemaField(value);
  return withLines(namesLines === true ? read(inner, lineOf) : read(inner), lineOf);
}

function withLines<T>(document: Parsed<T>, lineOf: LineOf): Parsed<T> {
  if (document.ok) return document;
  const withLine = (problem: InputProblem): InputProblem => {
    const line = lineOf(problem.pointer);
    return line === undefined ? problem : { ...problem, reason: `line ${line}: ${problem.reason}` };
  };
  return { ok: false, problems: document.problems.map(withLine) };
}

/** `$schema` is for editors, and is no part of the document. */
export const withoutSchemaField = ({ $schema: _, ...rest }: JsonObject): JsonObject => rest;
