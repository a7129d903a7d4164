/**
 * Reads `.env` and `env_file` in the dialect of Compose. Node's `parseEnv` does not do here: it loses the order of the lines, and
 * whether a value was in single quotes, and interpolation needs both.
 */

export interface EnvEntry {
  readonly name: string;
  /** The value, still to be interpolated. */
  readonly template: string;
}

export interface EnvFile {
  readonly entries: readonly EnvEntry[];
  /** The numbers of the lines that are neither an assignment nor a comment. */
  readonly badLines: readonly number[];
}

const NAME = String.raw`(?:export[ \t]+)?(?<name>[\w.-]+)[ \t]*`;
const VALUE = String.raw`'(?<single>(?:\\[^]|[^'\\])*)'.*|"(?<double>(?:\\[^]|[^"\\])*)".*|(?<bare>.*)`;
const lineWith = (value: string): RegExp =>
  new RegExp(String.raw`^[ \t]*(?:${NAME}(?:${value})?|#.*|(?<bad>.+))?$`, 'gm');
const LINE = lineWith(String.raw`[=:][ \t]*(?:${VALUE})`);
const RAW_LINE = lineWith('=(?<raw>.*)');
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', $: '$$' };

/** Parses a file. In the format `raw`, quotes and dollars are a part of the value. */
export function readEnvFile(written: string, format?: string): EnvFile {
  const text = written.replace(/\r\n?/g, '\n');
  const entries: EnvEntry[] = [];
  const badLines: number[] = [];
  for (const { groups = {}, index } of text.matchAll(format === 'raw' ? RAW_LINE : LINE)) {
    if (groups.bad !== undefined) badLines.push(text.slice(0, index).split('\n').length);
    if (groups.name !== undefined) entries.push({ name: groups.name, template: templateOf(groups) });
  }
  return { entries, badLines };
}

/** Returns the value as a template for `interpolation.ts`, in which `$$` is a literal dollar. A name without a value takes that of the environment. */
function templateOf({ name, raw, single, double, bare }: Readonly<Record<string, string | undefined>>): string {
  const literal = raw ?? single?.replaceAll("\\'", "'");
  if (literal !== undefined) return literal.split('$').join('$$');
  if (double !== undefined) return double.replace(/\\([nrt$"\\])/g, (_, letter: string) => ESCAPES[letter] ?? letter);
  return bare?.replace(/(?:^|[ \t])#[ \t].*|[ \t]#.*/, '').trim() ?? `\${${name}}`;
}
