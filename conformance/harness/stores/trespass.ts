/** What the text of a statement shows of a reach beyond the copy. This is the weaker guard: it cannot see a name that is computed. */
import type { DatabaseKind } from '../effects-file/flow-schema.ts';
import { type Surroundings, serverChangeIn } from './server-statements.ts';
import { TOKEN } from './statements.ts';

/** Its strings may be statements. */
const DYNAMIC = /\b(execute|prepare)\b|(^|;) ?(do|set ?@\w+|create (or replace )?(function|procedure))\b/;
const IF = '(?: if(?: not)? exists)?';
/** The first group is the name of a database. */
const NAMES: Readonly<Record<DatabaseKind, RegExp>> = {
  postgres: new RegExp(
    `\\b(?:create|alter|drop|(?:comment|security label(?: for \\S+)?|(?:grant|revoke) [a-z ,]{1,80}) on|alter (?:role|user) \\S+ in) database${IF} (?![=.])((?:[^\\s;,]+ ?, ?)*[^\\s;]*)`,
    'g',
  ),
  mysql: new RegExp(
    `(?:\\b(?:create|replace|alter|drop) (?:database|schema)${IF}|(?:^|;) ?use) (?!(?:default|character|charset|collate|comment)[ =])([^\\s;]*)`,
    'g',
  ),
};
/** The server's own databases, which drivers and tools for migrations read. */
export const CATALOG = /^(mysql|sys|(information|performance)_schema)$/;
const TABLE_FOLLOWS = /\b(into|from|\w*join|(?<!key )update|insert|ignore|delayed|\w+_priority|using|for)[ (]*$/;
const IN_LIST_OF_TABLES = /\b((?<!key )update|from|delete)\b((?!\b(set|where|select|by)\b).)*,[ (]*$/;

/** In small letters, without comments and quotes. */
function wordsOf(text: string, kind: DatabaseKind, withStrings: boolean): string {
  const words = text.replace(TOKEN[kind], (whole, name?: string, value?: string) => {
    if (name !== undefined) return ` ${name.slice(1, -1)} `;
    /** MySQL runs what a comment with a version holds, and may read double quotes as those of a name. */
    if (/^\/\*M?!/.test(whole)) return ` ${wordsOf(whole.replace(/^\/\*M?!\d*|\*\/$/g, ''), kind, withStrings)} `;
    if (value === undefined) return ' ';
    return withStrings || /^"[^\s.]*"$/.test(value) ? ` ${value.replace(/['"`]/g, ' ')} ` : '?';
  });
  return words
    .toLowerCase()
    .replace(/\s+/g, ' ')
    .replace(/ ?\. ?/g, '.');
}

/** `shop.id` is a column if the statement has a table `shop`, and if no table can stand there. */
function isQualifiedBy(database: string, statement: string): boolean {
  if (!statement.includes(`${database}.`)) return false;
  if (CATALOG.test(database) && /^ ?(select|show)\b/.test(statement)) return false;
  const name = database.replace(/[^\w]/g, '\\$&');
  const table = new RegExp(
    `^ ?(?=select|insert|update|delete|with).*\\b(from|join|update|into|as) (\\w+ )?${name}( |$)`,
  );
  const hasTable = table.test(statement);
  return [...statement.matchAll(new RegExp(`(?<![\\w$.@])${name}\\.[\\w$]*(\\.| ?\\()?`, 'g'))].some((found) => {
    const before = statement.slice(Math.max(0, found.index - 500), found.index);
    return !hasTable || found[1] !== undefined || TABLE_FOLLOWS.test(before) || IN_LIST_OF_TABLES.test(before);
  });
}

/** What the statement reaches, in a few words; undefined if it stays in `own`. `others`: the databases of the server. */
export function trespassIn(
  text: string,
  kind: DatabaseKind,
  own: string,
  others: readonly string[],
  logins: Surroundings['logins'] = [],
): string | undefined {
  const code = wordsOf(text, kind, false);
  const words = DYNAMIC.test(code) ? wordsOf(text, kind, true) : code;
  const isOwn = (name: string) => name === own || (/^(%[is]|\|\|)$/.test(name) && words.includes('current_database'));
  const other =
    [...words.matchAll(NAMES[kind])].map(([, name = '']) => name).find((name) => !isOwn(name)) ??
    others.find((name) => kind === 'mysql' && words.split(';').some((each) => isQualifiedBy(name.toLowerCase(), each)));
  if (other !== undefined) return `the database ${other.replace(/[^\w-]/g, '?')}`;
  return serverChangeIn(text, { kind, own, logins });
}
