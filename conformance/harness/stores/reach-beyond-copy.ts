/**
 * Guards the user's own server by the text of each statement, which must stay inside the test's copy of the database. For example, `drop database shop` has
 * the *reach* `the database shop`, and is refused. This file finds other databases, and `server-statements.ts` finds the rest. It is a weaker guard than a
 * login without rights, since it cannot see a computed name.
 */
import type { DatabaseKind } from '../effects-file/flow-schema.ts';
import type { GuardScope } from './login-changes.ts';
import { serverChangeIn } from './server-statements.ts';
import { contentsOfComment } from './sql-code.ts';
import { SQL_TOKEN } from './statements.ts';

/** A text whose strings may be statements: `execute '…'`, `do $$ … $$`, `set @sql = '…'`, `create function …`. */
const RUNS_STRINGS = /\b(execute|prepare)\b|(^|;) ?(do|set ?@\w+|create (or replace )?(function|procedure))\b/;
const IF_EXISTS = '(?: if(?: not)? exists)?';
/**
 * Statements about a database, with its name as the first group: `drop database if exists shop`, `grant connect on database shop`,
 * `alter role ann in database shop`, and MySQL's `use shop`. MySQL's `alter database character set …` names none.
 */
const NAMED_DATABASE: Readonly<Record<DatabaseKind, RegExp>> = {
  postgres: new RegExp(
    `\\b(?:create|alter|drop|(?:comment|security label(?: for \\S+)?|(?:grant|revoke) [a-z ,]{1,80}) on|alter (?:role|user) \\S+ in) database${IF_EXISTS} (?![=.])((?:[^\\s;,]+ ?, ?)*[^\\s;]*)`,
    'g',
  ),
  mysql: new RegExp(
    `(?:\\b(?:create|replace|alter|drop) (?:database|schema)${IF_EXISTS}|(?:^|;) ?use) (?!(?:default|character|charset|collate|comment)[ =])([^\\s;]*)`,
    'g',
  ),
};
/** The server's own databases, which drivers and tools for migrations read. */
export const SYSTEM_DATABASE = /^(mysql|sys|(information|performance)_schema)$/;
/** Text after which a table stands: `insert into `, `left join (`. */
const ENDS_BEFORE_TABLE = /\b(into|from|\w*join|(?<!key )update|insert|ignore|delayed|\w+_priority|using|for)[ (]*$/;
/** Text that ends inside a list of tables: `select * from orders, `. */
const ENDS_IN_LIST_OF_TABLES = /\b((?<!key )update|from|delete)\b((?!\b(set|where|select|by)\b).)*,[ (]*$/;
/** These two patterns get only so many characters, which keeps a long statement cheap. */
const MAX_LOOKBEHIND = 500;

/**
 * The text in lower case, with single spaces, and without comments and quotes: ``USE `Shop` -- 'x'`` gives `use shop `.
 * A value becomes `?`, unless `keepsValues`.
 */
function plainTextOf(text: string, kind: DatabaseKind, keepsValues: boolean): string {
  const plain = text.replace(SQL_TOKEN[kind], (token, name?: string, value?: string) => {
    if (name !== undefined) return ` ${name.slice(1, -1)} `;
    /** MySQL runs the contents of a comment that begins with `/*!`. */
    if (/^\/\*M?!/.test(token)) return ` ${plainTextOf(contentsOfComment(token), kind, keepsValues)} `;
    if (value === undefined) return ' ';
    /** In its mode ANSI_QUOTES, MySQL reads `"shop"` as a name. */
    const mayBeName = /^"[^\s.]*"$/.test(value);
    return keepsValues || mayBeName ? ` ${value.replace(/['"`]/g, ' ')} ` : '?';
  });
  return plain
    .toLowerCase()
    .replace(/\s+/g, ' ')
    .replace(/ ?\. ?/g, '.');
}

/**
 * Whether a statement of MySQL names an object of the database, as `delete from shop.orders` does. In `select shop.id from shop`,
 * `shop.id` is a column: the statement has a table `shop`, and no table can stand in that place.
 */
function namesObjectOf(database: string, statement: string): boolean {
  if (!statement.includes(`${database}.`)) return false;
  if (SYSTEM_DATABASE.test(database) && /^ ?(select|show)\b/.test(statement)) return false;
  const name = RegExp.escape(database);
  const hasTableOfSameName = new RegExp(
    `^ ?(?=select|insert|update|delete|with).*\\b(from|join|update|into|as) (\\w+ )?${name}( |$)`,
  ).test(statement);
  const qualifiedName = new RegExp(`(?<![\\w$.@])${name}\\.[\\w$]*(\\.| ?\\()?`, 'g');
  return [...statement.matchAll(qualifiedName)].some(({ 1: dotOrBracket, index }) => {
    /** Neither `shop.orders.id` nor `shop.refund(` can be a column of a table `shop`. */
    if (!hasTableOfSameName || dotOrBracket !== undefined) return true;
    const before = statement.slice(Math.max(0, index - MAX_LOOKBEHIND), index);
    return ENDS_BEFORE_TABLE.test(before) || ENDS_IN_LIST_OF_TABLES.test(before);
  });
}

/** Returns the reach of the text, such as `the database shop`, or undefined if the text stays in `copy`. */
export function reachBeyondCopy(
  text: string,
  kind: DatabaseKind,
  copy: string,
  otherDatabases: readonly string[],
  protectedLogins: GuardScope['protectedLogins'] = [],
): string | undefined {
  const withoutValues = plainTextOf(text, kind, false);
  const plain = RUNS_STRINGS.test(withoutValues) ? plainTextOf(text, kind, true) : withoutValues;
  /** Migrations name their own database by `format('alter database %I …', current_database())`, or with `||`. */
  const isComputedNameOfCopy = (name: string) => /^(%[is]|\|\|)$/.test(name) && plain.includes('current_database');
  const named = [...plain.matchAll(NAMED_DATABASE[kind])].map(([, name = '']) => name);
  /** A connection to PostgreSQL cannot name the tables of another database. */
  const isReachedByObject = (database: string) =>
    kind === 'mysql' && plain.split(';').some((statement) => namesObjectOf(database.toLowerCase(), statement));
  const other =
    named.find((name) => name !== copy && !isComputedNameOfCopy(name)) ?? otherDatabases.find(isReachedByObject);
  if (other !== undefined) return `the database ${other.replace(/[^\w-]/g, '?')}`;
  return serverChangeIn(text, { kind, copy, protectedLogins });
}
