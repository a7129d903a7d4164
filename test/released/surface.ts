/** What programs and scripts can name of this package, as lists of words. `COMMIT/surface.json` has those that a release has added. */
import { readFileSync } from 'node:fs';
import type { Command } from 'commander';
import { parse } from 'yaml';

export interface Surface {
  /** By entry point: values and types. */
  readonly exports: Readonly<Record<string, readonly string[]>>;
  /** By command: `--flag`, `--flag VALUE`, `--flag=CHOICE`, and `argument N`. */
  readonly flags: Readonly<Record<string, readonly string[]>>;
  /** By role. */
  readonly cases: Readonly<Record<string, readonly string[]>>;
  /** By role: what may follow `builtin:`. */
  readonly builtins: Readonly<Record<string, readonly string[]>>;
  readonly action: readonly string[];
  /** By kind of result: the paths of the keys that `--json` prints. */
  readonly results: Readonly<Record<string, readonly string[]>>;
  /** By command line: the paths of the keys that it prints, and the ids that it lists. */
  readonly printed: Readonly<Record<string, readonly string[]>>;
}

export const inRepository = (path: string): URL => new URL(`../../${path}`, import.meta.url);

const unique = (names: readonly string[]): readonly string[] => [...new Set(names)].sort();

/** The names that a module exports, types included. The type checker has made sure that each of them exists. */
export function exportedNames(file: URL, text: string = readFileSync(file, 'utf8')): readonly string[] {
  const all = (pattern: RegExp): readonly string[] => [...text.matchAll(pattern)].map((match) => match[1] ?? '');
  return unique([
    ...all(/^export (?:type )?\{([^}]*)\}/gm).flatMap((list) => list.match(/\w+(?=\s*(,|$))/g) ?? []),
    ...all(/^export (?:async )?(?:const|function|class|interface|type|\* as) (\w+)/gm),
    ...all(/^export \* from '(.+)'/gm).flatMap((path) => exportedNames(new URL(path, file))),
  ]);
}

/** The values that a module exports; members of a namespace as `outputs.name`. */
export async function exportedValues(file: URL): Promise<readonly string[]> {
  const values: { outputs?: object } = await import(file.pathname);
  const members = Object.keys(values.outputs ?? {}).map((name) => `outputs.${name}`);
  return [...Object.keys(values), ...members].map((name) => `value ${name}`);
}

/** The flags of a command and of its subcommands. Hidden flags count, because scripts still use them. */
export function flagsOf(command: Command, name: string = command.name()): Surface['flags'] {
  const flags = command.options.flatMap(({ long, short, required, argChoices = [] }) => [
    ...[long, short].flatMap((flag) => (flag === undefined ? [] : [required ? `${flag} VALUE` : flag])),
    ...argChoices.map((choice) => `${long}=${choice}`),
  ]);
  const places = command.registeredArguments.map((_, index) => `argument ${index + 1}`);
  const below = command.commands.map((each) => flagsOf(each, `${name} ${each.name()}`));
  return Object.assign({ [name]: unique([...flags, ...places]) }, ...below);
}

export function actionNames(file: URL): readonly string[] {
  const { inputs = {}, outputs = {} } = parse(readFileSync(file, 'utf8')) as { inputs?: object; outputs?: object };
  return [
    ...Object.keys(inputs).map((name) => `input ${name}`),
    ...Object.keys(outputs).map((name) => `output ${name}`),
  ];
}

/** `failures[].id` for `{ "failures": [{ "id": 1 }] }`. */
export function keysOfValue(value: unknown, path = ''): readonly string[] {
  if (Array.isArray(value)) return unique(value.flatMap((each) => keysOfValue(each, `${path}[]`)));
  if (typeof value !== 'object' || value === null) return [];
  return unique(
    Object.entries(value).flatMap(([key, each]) => [`${path}.${key}`, ...keysOfValue(each, `${path}.${key}`)]),
  );
}

export interface JsonSchema {
  readonly $ref?: string;
  readonly $defs?: Readonly<Record<string, JsonSchema>>;
  readonly const?: unknown;
  readonly properties?: Readonly<Record<string, JsonSchema>>;
  readonly items?: JsonSchema;
  readonly anyOf?: readonly JsonSchema[];
  readonly oneOf?: readonly JsonSchema[];
  readonly allOf?: readonly JsonSchema[];
}

/** The same paths for all values that fit a schema. */
export function keysOfSchema(schema: JsonSchema, root: JsonSchema = schema, path = ''): readonly string[] {
  const { $ref, properties = {}, items, anyOf = [], oneOf = [], allOf = [] } = schema;
  const named = $ref === undefined ? undefined : root.$defs?.[$ref.slice('#/$defs/'.length)];
  return unique([
    ...[...(named === undefined ? [] : [named]), ...anyOf, ...oneOf, ...allOf].flatMap((each) =>
      keysOfSchema(each, root, path),
    ),
    ...(items === undefined ? [] : keysOfSchema(items, root, `${path}[]`)),
    ...Object.entries(properties).flatMap(([key, each]) => [
      `${path}.${key}`,
      ...keysOfSchema(each, root, `${path}.${key}`),
    ]),
  ]);
}

export function keysOfResults(result: JsonSchema, recovery: JsonSchema): Surface['results'] {
  const kinds = (result.anyOf ?? []).map((each) => [each.properties?.kind?.const, keysOfSchema(each, result)]);
  return { ...Object.fromEntries(kinds), recovery: keysOfSchema(recovery) };
}

/** The keys of what a command prints and, of a list, the id or name of each row. */
export function namesPrinted(text: string): readonly string[] {
  const value: unknown = JSON.parse(text);
  const rows: readonly { id?: string; name?: string; claim?: string }[] = Array.isArray(value) ? value : [];
  return [...keysOfValue(value), ...unique(rows.flatMap(({ id, name, claim }) => id ?? name ?? claim ?? []))];
}
