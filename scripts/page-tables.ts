/**
 * Generates the Markdown tables inside the pages of the manual, for `npm run generate -- pages`. A line such as `<!-- fields of docs/system.schema.json#/ -->`
 * names the kind (see `HEADS`) and the source of the table below it. A source is a schema, or TypeScript whose comments are read by regular expressions, so
 * each description is written once, where an editor shows it too.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import * as z from 'zod';
import { ROUTE_NAMES, rowsOfBugs } from './verdict-table.ts';

type TableRow = readonly [name: string, ...cells: string[]];

const HEADS = {
  fields: ['Field', 'Meaning'],
  faults: ['Fault', 'What happens'],
  interruptions: ['Name', 'What happens'],
  omissions: ['Left out', 'Why'],
  methods: ['Method', 'Required params', 'Meaning'],
  functions: ['Function', 'What it does'],
  claims: ['Group', 'What it says'],
  bugs: ['Bug', 'What is wrong', ...Object.values(ROUTE_NAMES)],
} as const;
type Kind = keyof typeof HEADS;

interface JsonSchema {
  readonly description?: string;
  readonly default?: unknown;
  readonly properties?: Readonly<Record<string, JsonSchema>>;
}

const MARKED_TABLE =
  /^<!-- (fields|faults|interruptions|omissions|methods|functions|claims|bugs) of (.+) -->\n(?:\|.*\n)*/gm;
/** A member of an interface, with the comment before it if it has one. */
const MEMBER = /^(?: +\/\*\*(?<comment>(?:[^*]|\*(?!\/))*)\*\/\n)?(?<indent> +)readonly (?<name>\w+)\??:/gm;

/** A key of an object at the top of a file, with the comment before it if it has one. */
const ENTRY = /^(?: {2}\/\*\*(?<comment>(?:[^*]|\*(?!\/))*)\*\/\n)? {2}'?(?<name>[\w.-]+)'?:/gm;

/** An exported function whose comment has an example. The summary is the first paragraph of that comment. */
const FUNCTION_WITH_EXAMPLE =
  /^\/\*\*(?<summary>\n(?: \* .*\n)+) \*\n(?: \*(?: .*)?\n)*? \* @example\n(?: \*(?: .*)?\n)+ \*\/\nexport (?:async )?(?:function|const) (?<name>\w+)/gm;

const exportsOf = <Value>(file: string): Promise<Record<string, Value>> => import(pathToFileURL(resolve(file)).href);

const inOneLine = (comment: string): string => comment.replace(/\s*\n *\*? */g, ' ').trim();

/** Reads the entries of a constant object, each of which must have a comment. */
function rowsOfRegistry(file: string, constant: string): readonly TableRow[] {
  const body =
    new RegExp(`^(?:export )?const ${constant} = {$[^]*?^}`, 'm').exec(readFileSync(file, 'utf8'))?.[0] ?? '';
  return [...body.matchAll(ENTRY)].map(({ groups = {} }): TableRow => {
    const { comment, name = '' } = groups;
    if (comment === undefined) throw new Error(`${file}: ${name} of ${constant} needs a comment`);
    return [name, inOneLine(comment)];
  });
}

/** The required params come from the method's schema. Its comment tells of the optional ones. */
async function rowsOfMethods(file: string, constant: string): Promise<readonly TableRow[]> {
  const exported = await exportsOf<Record<string, { readonly params: z.ZodObject }>>(file);
  return rowsOfRegistry(file, constant).map(([name, ...meaning]): TableRow => {
    const params = Object.entries(exported[constant]?.[name]?.params.shape ?? {});
    const required = params.filter(([, schema]) => !(schema instanceof z.ZodOptional)).map(([param]) => `\`${param}\``);
    return [name, required.join(', ') || 'none', ...meaning];
  });
}

/** The members of an interface that have a comment. Those of an object inside it are named like `network.order`. */
function rowsOfInterface(file: string, name: string): readonly TableRow[] {
  const body = new RegExp(`^(?:export )?interface ${name}\\b[^]*?^}`, 'm').exec(readFileSync(file, 'utf8'))?.[0] ?? '';
  const path: string[] = [];
  return [...body.matchAll(MEMBER)].flatMap(({ groups = {} }): TableRow[] => {
    const { comment, indent = '', name: member = '' } = groups;
    const depth = indent.length / 2 - 1;
    path.splice(depth, path.length, member);
    if (comment === undefined && depth === 0) throw new Error(`${file}: ${name}.${member} needs a comment`);
    return comment === undefined ? [] : [[path.join('.'), inOneLine(comment)]];
  });
}

/** Follows one key of a JSON pointer. A zod schema is converted to its JSON Schema on the way. */
function childOf(parent: unknown, key: string): unknown {
  const child: unknown = Reflect.get(Object(parent), key);
  return child instanceof z.ZodType ? z.toJSONSchema(child, { io: 'input', unrepresentable: 'any' }) : child;
}

/** `pointer` leads to the schema of an object, as in `/properties/effects/items`. In a module it begins with an export. */
async function rowsOfSchema(file: string, pointer: string): Promise<readonly TableRow[]> {
  const keys = pointer.split('/').filter((key) => key !== '');
  const root: unknown = file.endsWith('.json') ? JSON.parse(readFileSync(file, 'utf8')) : await exportsOf(file);
  const schema = keys.reduce(childOf, root) as JsonSchema | undefined;
  return Object.entries(schema?.properties ?? {}).map(([name, { description, default: value }]): TableRow => {
    if (description === undefined) throw new Error(`${file}#${pointer}: ${name} needs a description`);
    return [name, value === undefined ? description : `${description} Default: \`${JSON.stringify(value)}\`.`];
  });
}

/** For each name, the constant has a string, or an object with a `text`. */
async function rowsOfTexts(file: string, constant: string): Promise<readonly TableRow[]> {
  const entries: Record<string, string | { readonly text: string }> = Object(await exportsOf(file))[constant] ?? {};
  return Object.entries(entries).map(([name, entry]) => [name, typeof entry === 'string' ? entry : entry.text]);
}

/** Of the overloads of a function, the last one is the most general, so its comment counts. */
function rowsOfFunctions(file: string): readonly TableRow[] {
  const summaries = new Map<string, string>();
  for (const { groups = {} } of readFileSync(file, 'utf8').matchAll(FUNCTION_WITH_EXAMPLE)) {
    const { name = '', summary = '' } = groups;
    summaries.set(name, inOneLine(summary));
  }
  return [...summaries];
}

/** A source may end in `only` or `without` and some names, so that fields which several objects share stand in one table. */
function selected(rows: readonly TableRow[], [selection, ...names]: readonly string[]): readonly TableRow[] {
  const unknown = names.find((name) => !rows.some(([each]) => each === name));
  if (unknown !== undefined) throw new Error(`there is no field ${unknown}`);
  return rows.filter(([name]) => names.includes(name) === (selection === 'only'));
}

async function rowsOf(kind: Kind, source: string): Promise<readonly TableRow[]> {
  const [path = '', ...selection] = source.split(' ');
  const [file = '', place = ''] = path.split('#');
  const namesAnInterface = /^[A-Z][a-z]/.test(place);
  const rowsOfFields = namesAnInterface ? rowsOfInterface : rowsOfSchema;
  const read = {
    fields: rowsOfFields,
    faults: rowsOfRegistry,
    interruptions: rowsOfTexts,
    omissions: rowsOfTexts,
    methods: rowsOfMethods,
    functions: rowsOfFunctions,
    claims: rowsOfTexts,
    bugs: rowsOfBugs,
  }[kind];
  return selected(await read(file, place), selection);
}

/** The first cell of each row is set as code. */
export function markdownTable(head: readonly string[], rows: readonly TableRow[]): string {
  const cells = [head, head.map(() => '---'), ...rows.map(([name, ...rest]) => [`\`${name}\``, ...rest])];
  return cells.map((row) => `| ${row.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`).join('\n');
}

/** One table may have several sources, with ` + ` between them. */
export async function tableFromSources(kind: Kind, sources: string): Promise<string> {
  const rows: TableRow[] = [];
  for (const source of sources.split(' + ')) {
    const own = await rowsOf(kind, source);
    if (own.length === 0) throw new Error(`there are no ${kind} of ${source}`);
    rows.push(...own);
  }
  return markdownTable(HEADS[kind], rows);
}

/** Returns the path and the updated text of each page that has such tables. */
export async function pagesWithTables(): Promise<readonly (readonly [path: string, text: string])[]> {
  const names = readdirSync('docs', { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.md'));
  const pages: [string, string][] = [];
  for (const path of names.sort().map((name) => `docs/${name}`)) {
    let text = readFileSync(path, 'utf8');
    const marked = [...text.matchAll(MARKED_TABLE)];
    for (const [written, kind = '', source = ''] of marked) {
      const table = await tableFromSources(kind as Kind, source);
      text = text.replace(written, () => `<!-- ${kind} of ${source} -->\n${table}\n`);
    }
    if (marked.length > 0) pages.push([path, text]);
  }
  return pages;
}
