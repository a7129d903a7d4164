/**
 * Writes a statement and its result for a report. `SELECT "a"."id", "a"."free" FROM "accounts" AS "a" WHERE "a"."name" = $1` becomes:
 *
 *     SELECT … FROM accounts WHERE name = 'account-7' → id 7, free 1000000
 */
import { NO_RESPONSE_YET } from '../../../properties/results/timeline-steps.ts';
import type { Column } from '../../harness/stores/values.ts';
import type { HookFault } from './fault.ts';
import type { OwnedStatement } from './owners.ts';
import type { ShownValues } from './shown-values.ts';
import { hasCommitted, isWrite, type StatementPiece } from './statements.ts';

/** Without `verbose`, a longer statement loses its middle, and a row shows only its first columns. */
const LONGEST_STATEMENT = 220;
const MOST_COLUMNS = 6;
/** `SELECT a, b FROM`, if the list is long and calls no function. */
const LONG_COLUMN_LIST = /\b(select) [\w\s.,*]{30,}? (from)\b/gi;
const LONG_RETURNING = /\b(returning) [\w\s.,*]{30,}$/i;
const NAME_IN_QUOTES = /["`](\w+)["`]/g;
/** The first table of a statement, and the alias that an ORM has given it. */
const FIRST_TABLE =
  /\b(?:from|update|into) (?:\w+\.)?(\w+)((?: as)? (?!where|set|for|order|limit|group|values)(\w+))?/i;
/** Stands for a value while the code around it is shortened. */
const HOLE = '\0';

/** The codes with five characters are those of PostgreSQL, and those with four are those of MySQL. */
const MEANINGS_OF_ERRORS: Readonly<Record<string, string>> = {
  'error 23505': 'duplicate key',
  'error 23514': 'a check fails',
  'error 25006': 'the server is read-only',
  'error 25P02': 'the transaction has failed before',
  'error 40001': 'serialization failure',
  'error 40P01': 'deadlock',
  'error 55P03': 'the lock is taken',
  'error 1062': 'duplicate key',
  'error 1205': 'lock timeout',
  'error 1213': 'deadlock',
  'error 1290': 'the server is read-only',
};

export interface StatementStyle {
  readonly shown: ShownValues;
  /** The statement is not shortened, and shows all its values. */
  readonly isVerbose: boolean;
}

/** If a statement has only one table, its columns need not name that table. */
function withoutQualifiers(code: string): string {
  const [, table, aliasClause = '', alias = table] = FIRST_TABLE.exec(code) ?? [];
  const hasOneTable = !/\bjoin\b|\(\s*select\b|\bconflict\b|\bfrom \S+( \w+){0,2},|^update .* from /i.test(code);
  if (table === undefined || !hasOneTable) return code;
  const unqualified = code.replaceAll(new RegExp(`\\b${alias}\\.(?=[\\w*])`, 'g'), '');
  return unqualified === code ? code : unqualified.replace(`${table}${aliasClause}`, table);
}

function shortened(code: string): string {
  const plain = withoutQualifiers(code.replace(NAME_IN_QUOTES, '$1'));
  return plain.replace(LONG_COLUMN_LIST, '$1 … $2').replace(LONG_RETURNING, '$1 …');
}

/** Returns the text of a statement. Each piece is code or a value, and `shown` hides the values that may be secret. */
export function statementTextOf(pieces: readonly StatementPiece[], { shown, isVerbose }: StatementStyle): string {
  const values = pieces.flatMap((piece) => (typeof piece === 'string' ? [] : shown.textOf(piece, isVerbose)));
  const withHoles = pieces.map((piece) => (typeof piece === 'string' ? piece.replaceAll(HOLE, ' ') : HOLE)).join('');
  const code = withHoles.replace(/\s+/g, ' ').replace(/^ |[ ;]+$/g, '');
  const text = (isVerbose ? code : shortened(code)).replaceAll(HOLE, () => values.shift() ?? '?');
  if (text.length <= (isVerbose ? 20 : 1) * LONGEST_STATEMENT) return text;
  return isVerbose
    ? statementTextOf(pieces, { shown, isVerbose: false })
    : `${text.slice(0, LONGEST_STATEMENT / 2)} … ${text.slice(-LONGEST_STATEMENT / 2)}`;
}

/** A row leaves out the columns that would show nothing. An ORM may put its alias of the table before each name, as in `Account_free`. */
function rowText(row: readonly Column[], style: StatementStyle): string {
  const { isVerbose } = style;
  const prefix = /^\w+?_/.exec(row[0]?.name ?? '')?.[0] ?? '';
  /** The rest of `anon_1` would be no name. */
  const hasPrefix =
    row.length > 1 && row.every(({ name }) => name.startsWith(prefix) && /^[a-z]/i.test(name.slice(prefix.length)));
  const columns = row
    .map((column) => ({
      name: column.name.slice(hasPrefix ? prefix.length : 0),
      shown: style.shown.textOf(column, isVerbose),
    }))
    .filter(({ shown }) => shown !== '?' && shown !== "''")
    .map(({ name, shown }) => (row.length === 1 || !/^\w+$/.test(name) ? shown : `${name} ${shown}`));
  return (isVerbose || columns.length <= MOST_COLUMNS ? columns : [...columns.slice(0, MOST_COLUMNS), '…']).join(', ');
}

const rows = (count: number): string => (count === 0 ? 'no row' : `${count} ${count === 1 ? 'row' : 'rows'}`);

/** Describes the response of the store, with the first row that it has returned. The statement `isOpaque` if its store does not speak SQL. */
function responseText(
  { statement, contents: { firstRow, returnedRows } }: OwnedStatement,
  style: StatementStyle,
): string {
  const { response, kind } = statement;
  if (response === undefined) return statement.isOpaque ? '' : NO_RESPONSE_YET;
  const meaning = MEANINGS_OF_ERRORS[response.text];
  if (response.kind === 'error') return meaning === undefined ? response.text : `${response.text} (${meaning})`;
  if (kind === 'commit' && !hasCommitted(statement)) return 'rolled back';
  const row = rowText(firstRow, style);
  const { rowCount = returnedRows } = response;
  if (rowCount === undefined) return row || (firstRow.length > 0 && !statement.isOpaque ? 'a row' : '');
  if (response.kind === 'ok' && !isWrite(statement)) return '';
  if (row === '') return rows(rowCount);
  if (rowCount > 1) return `${rows(rowCount)}, the first with ${row}`;
  return isWrite(statement) ? `${rows(rowCount)}: ${row}` : row;
}

function faultText({ effect, reply }: HookFault): string {
  if (effect === 'late') return 'FAULT: the connection is cut, and it arrives late';
  return reply === 'none' ? 'FAULT: it is lost on its way' : 'FAULT: it fails with an error';
}

/** Returns an empty string if the result says nothing, as that of a BEGIN. */
export function resultTextOf(owned: OwnedStatement, style: StatementStyle): string {
  const { fault } = owned.statement;
  if (fault === undefined) return responseText(owned, style);
  if (fault.effect !== 'now') return faultText(fault);
  return `${responseText(owned, style) || 'done'}; FAULT: the response is lost`;
}
