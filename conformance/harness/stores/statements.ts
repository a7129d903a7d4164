/**
 * What the text of an SQL statement shows: its shape, a name that is the same in every run, its kind, and its tables.
 * All functions but `sqlShapeOf` take a shape. They are heuristics, and in doubt they take a statement for a write.
 */
import { hash } from 'node:crypto';
import type { DatabaseKind } from '../effects-file/flow-schema.ts';
import type { StatementKind } from '../events/events.ts';

const MAX_NAME = 72;

// A comment: /* … */
const BLOCK_COMMENT = /\/\*[\s\S]*?\*\//.source;
/** `7` or `7.5`. */
const DECIMAL = /\d+(?:\.\d+)?/.source;

/** The sources of the patterns for one dialect. */
interface Lexicon {
  readonly quotedName: string;
  readonly lineComment: string;
  /** The first that matches wins. */
  readonly values: readonly string[];
}

const POSTGRES_LEXICON: Lexicon = {
  quotedName: /"[^"]*"/.source,
  lineComment: /--.*/.source,
  values: [
    // E'it\'s', in which a backslash escapes
    /\bE'[^'\\]*(?:(?:''|\\[\s\S])[^'\\]*)*'/.source,
    // 'it''s', read as two strings that touch
    /(?:'[^']*')+/.source,
    // the parameter $1
    /\$\d+/.source,
    // $tag$it's$tag$. The tag is group 3 of the whole pattern, so no part before this one may add a group.
    String.raw`\$(\w*)\$[\s\S]*?\$\3\$`,
    String.raw`\b${DECIMAL}\b`,
  ],
};

const MYSQL_LEXICON: Lexicon = {
  quotedName: /`[^`]*`/.source,
  lineComment: /(?:--\s|#).*/.source,
  values: [
    // 'it\'s' or 'it''s'
    /(?:'[^'\\]*(?:\\[\s\S][^'\\]*)*')+/.source,
    // the same between double quotes
    /(?:"[^"\\]*(?:\\[\s\S][^"\\]*)*")+/.source,
    // 0x1f or 7.5
    String.raw`\b(?:0x[\da-f]+|${DECIMAL})\b`,
  ],
};

const tokenOf = ({ quotedName, lineComment, values }: Lexicon): RegExp =>
  new RegExp(`(${quotedName})|${lineComment}|${BLOCK_COMMENT}|(${values.join('|')})`, 'gi');

/** Matches a quoted name (group 1), a value (group 2), or a comment (no group). */
export const SQL_TOKEN: Readonly<Record<DatabaseKind, RegExp>> = {
  postgres: tokenOf(POSTGRES_LEXICON),
  mysql: tokenOf(MYSQL_LEXICON),
};

/** What drivers put before a statement: a time limit, or a cursor whose name is new each time. */
const WRAPPER = /^ ?(set statement .*?|declare .*? cursor\b.*?) for /i;

/**
 * The statement without its comments and values, which may be secret and differ from run to run.
 * `select * from t where id in (1, 'b'); -- note` has the shape `select * from t where id in (?)`.
 */
export const sqlShapeOf = (text: string, dialect: DatabaseKind = 'postgres'): string =>
  text
    .replace(SQL_TOKEN[dialect], (_, name?: string, value?: string) => name ?? (value === undefined ? ' ' : '?'))
    .replace(/\s+/g, ' ')
    .replace(WRAPPER, '')
    .replace(/\?(?: ?, ?\?)+/g, '?')
    .replace(/^ |[ ;]+$/g, '');

/** `select a, b from`. The `from` in `extract(year from day)` does not end the list. */
const COLUMN_LIST = /^(select) .*? (?<!extract\(\S+ )(from )/i;

/** A short shape is its own name. A long one loses its list of columns, is cut off, and gets a digest: `select … from t wh… (3fa81c)`. */
export function shortNameOfShape(shape: string): string {
  if (shape.length <= MAX_NAME) return shape;
  const digest = hash('sha256', shape).slice(0, 6);
  return `${shape.replace(COLUMN_LIST, '$1 … $2').slice(0, MAX_NAME)}… (${digest})`;
}

export type Kind = StatementKind;

/** Statements that touch no row of the program: `begin`, `set names utf8`, `select 1`, `select version()`. */
const UPKEEP =
  /^($|(begin(?! not atomic)|start transaction|xa (start|begin|end)|rollback|savepoint|release|set|show|reset|use|discard|deallocate|listen|unlisten|fetch|close)\b|select (\?|(pg_catalog\.)?version\(\)|@@)(?!.*\bfrom\b))/i;
/** A driver looks up types and columns: `select oid from pg_type`. That counts as upkeep too. */
const READ_OF_CATALOG =
  /^(select|with)\b(?!.*\b(insert|update|delete)\b).*\b(from|join) [("`]*(pg_(catalog|type|class|attribute|index)|information_schema)\b/i;
/** A select from a table. `select refund(?)`, `select * from refund(?)` and `select * into t from u` do not match, since they may write. */
const SELECT_FROM_TABLE = /^select (?!.*\binto [^@]).*? from [\w."`]+(?![\w."`]| ?\()/i;
/** Signs that a `with` clause writes: `into`, `update` (but not `for update`), `delete`, or a function in place of a table. */
const MAY_WRITE = /\b(into|(?<!(for|key) )update|delete)\b|\bfrom [\w."`]+ ?\(/i;

function isRead(part: string): boolean {
  if (/^xa recover\b/i.test(part)) return true;
  /** A `with` clause that cannot write is skipped up to its first select. Any other stays, and then the pattern does not match. */
  const fromFirstSelect = MAY_WRITE.test(part) ? part : part.replace(/^with .*?(?=\bselect )/i, '');
  return SELECT_FROM_TABLE.test(fromFirstSelect);
}

/** The functions of the server itself that change something. */
const BUILT_IN_WITH_EFFECT = /\b(pg_(try_)?advisory\w+|(get|release)_lock|nextval|setval|pg_notify) ?\(/i;

/** The names, in small letters, of the program's own functions that may write. A table with a trigger is there as `trigger on NAME`. */
export type WritingRoutines = ReadonlySet<string>;

/** One text may hold several statements. */
const partsOf = (shape: string): readonly string[] => shape.split(/ ?; ?/);
const callsRoutine = (shape: string, routines: WritingRoutines): boolean =>
  routines.size > 0 &&
  [...shape.matchAll(/\b(\w+)["`]? ?\(/g)].some(([, name = '']) => routines.has(name.toLowerCase()));

/** The kind of a text is the first of these that one of its statements has: commit, write, read, upkeep. */
export function kindOfSqlShape(shape: string, routines: WritingRoutines = new Set()): Kind {
  const callsFunctionWithEffect = BUILT_IN_WITH_EFFECT.test(shape) || callsRoutine(shape, routines);
  const parts = partsOf(shape).filter((part) => !UPKEEP.test(part) && !READ_OF_CATALOG.test(part));
  if (parts.some((part) => /^(commit|end)\b/i.test(part))) return 'commit';
  if (callsFunctionWithEffect || !parts.every(isRead)) return 'write';
  return parts.length === 0 ? 'upkeep' : 'read';
}

const READS_AND_WRITES = new RegExp(
  [
    // several statements
    ';',
    // merge into t …; execute p(?), which runs a statement that was prepared earlier, and whose text is not seen here
    '^(merge|execute)',
    // insert into t select …, update t join u …
    String.raw`^(?!select).*\b(select|join)\b`,
    // update t set a = u.a from u
    '^update .* from ',
  ].join('|'),
  'i',
);

/** Whether a write may first read and then act on what it has read, as `insert … where not exists` does. A procedure may commit, so it is left out. */
export const readsBeforeWriting = (shape: string, routines: WritingRoutines): boolean =>
  kindOfSqlShape(shape, routines) === 'write' &&
  partsOf(shape).every((part) => /^(insert|update|delete|merge|execute|with|select)\b/i.test(part)) &&
  (READS_AND_WRITES.test(shape) || callsRoutine(shape, routines) || firesTrigger(shape, routines));

const firesTrigger = (shape: string, routines: WritingRoutines): boolean =>
  tablesOf(shape, 'write').names.some((table) => routines.has(`trigger on ${table}`));

/** Only these writes are known to stay inside their transaction. A procedure, a prepared text or DDL may commit it. */
export const staysInTransaction = (shape: string): boolean =>
  partsOf(shape).every((part) => /^\(*(insert|replace|update|delete|select|with|set|savepoint|release)\b/i.test(part));

export interface StatementTables {
  readonly isRead: boolean;
  /** Of a write, those that it writes; none if its text does not show them, as in the call of a function. */
  readonly names: string[];
}

/** The name of a table, as group 1, after any modifiers: `only public."Orders"`. */
const TABLE = /(?:only |ignore |low_priority )*((?:"[^"]*"|`[^`]*`|[^\s"`(),;])+)/.source;
/**
 * A read has its tables after `from`, `join` or a comma, unless a subquery begins there. A write has them after `into`, `update`,
 * `delete from` and the like. No table follows the `update` of `on conflict do update`, `for update` or `on duplicate key update`.
 */
const TABLES_OF = {
  read: new RegExp(`(?:\\b(?:from|join) |, ?)\\(*(?!\\(|select )${TABLE}`, 'gi'),
  write: new RegExp(
    `\\b(?:into|(?<!(?:do|for|key) )update|delete from|^(?:lock|truncate|copy)(?: tables?)?) ${TABLE}`,
    'gi',
  ),
};
/** MySQL may write to every table that it joins. The groups are `a join b` in `update a join b set …` and `delete a from a join b`. */
const JOINED = /(?:^|[;)] ?)(?:update (.*?) set |delete (?!from ).*? from (.*?)(?: where |$))/gi;
const LOCKING = /\bfor (no key |key )?(update|share)\b|\block in share mode\b/i;

/**
 * A read that takes a lock counts as a write. `names` may have too many, as `b` for `select * from t order by a, b`. That is the safe
 * side: a needless name only keeps the search from skipping a fault.
 */
export function tablesOf(shape: string, kind: 'read' | 'write'): StatementTables {
  /** The commas before `from` separate columns. A read without `from` leaves only its last character, and so has no tables. */
  const text = kind === 'read' ? shape.slice(shape.search(/ from /i)) : shape;
  const joined = [...shape.matchAll(JOINED)].map(([, updated, deleted]) => `from ${updated ?? deleted}`).join(' ');
  const names = [...text.matchAll(TABLES_OF[kind]), ...joined.matchAll(TABLES_OF.read)].map(([, name = '']) =>
    name.replace(/.*\.|["`]/g, '').toLowerCase(),
  );
  return { isRead: kind === 'read' && !LOCKING.test(shape), names: [...new Set(names)] };
}
