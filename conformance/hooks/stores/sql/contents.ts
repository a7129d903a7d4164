/**
 * Splits an SQL statement into its code and its values, so that a report can show the statement and hide values that may be secrets. For example, `update t
 * set a = $1` with the parameter 5 gives the pieces `update t set a = ` and `{ value: '5' }`. Comments are dropped.
 */
import type { DatabaseKind } from '../../../harness/effects-file/flow-schema.ts';
import { kindOfSqlShape, SQL_TOKEN, tablesOf } from '../../../harness/stores/statements.ts';
import type { StatementValues, TypedValue } from '../../../harness/stores/values.ts';
import type { StatementContents, StatementRecord } from '../../record/statements.ts';
import { withNamedValues } from './value-names.ts';

/** MySQL commits an open transaction at a further BEGIN, which its wire reports as `commit by BEGIN`. */
const ANY_BEGIN = /^(commit by )?(begin|start transaction)\b[^;]*$/i;
const ROLLBACK = /^rollback(?!.*\bto\b)/i;
/** `select … for update`, and `lock table`. */
const ONLY_LOCKS = /^(lock|select)\b(?!.*\binto\b)/i;

const UNREAD: TypedValue = { value: undefined };

/** Sorts a statement for the report, by its *shape*, which is its text without values. `upkeep` is a statement that touches no row, such as `SET`. */
export function kindOfStatement(shape: string): StatementRecord['kind'] {
  if (ANY_BEGIN.test(shape)) return 'begin';
  if (ROLLBACK.test(shape)) return 'rollback';
  const kind = kindOfSqlShape(shape);
  if (kind === 'upkeep') return 'other';
  if (kind === 'commit') return kind;
  const { isRead, names } = tablesOf(shape, kind);
  if (kind === 'read') return isRead ? 'read' : 'lock';
  if (names.length === 0 || ONLY_LOCKS.test(shape)) return 'lock';
  return /^update\b/i.test(shape) ? 'update' : 'write';
}

/** `'it''s'` gives `it's`, `$2` the second parameter, and a number itself. */
function valueOfToken(token: string, parameters: readonly TypedValue[]): TypedValue {
  if (/^\$\d+$/.test(token)) return parameters[Number(token.slice(1)) - 1] ?? UNREAD;
  const inDollars = /^\$\w*\$(.*)\$\w*\$$/s.exec(token)?.[1];
  const [, quote = '', inQuotes] = /^E?(['"])(.*)\1$/is.exec(token) ?? [];
  const text = inDollars ?? inQuotes?.replaceAll(quote + quote, quote).replace(/\\(['"\\])/g, '$1');
  return text === undefined ? { value: token, type: 'number' } : { value: text, type: 'quoted' };
}

export function contentsOf(text: string, dialect: DatabaseKind, values?: StatementValues): StatementContents {
  const { parameters = [], firstRow = [], returnedRows } = values ?? {};
  const pieces: (string | TypedValue)[] = [];
  /** A placeholder of MySQL and SQLite is a question mark, and stands for the next parameter. */
  const unused = [...parameters];
  function addCode(code: string): void {
    for (const [index, part] of (dialect === 'postgres' ? [code] : code.split('?')).entries())
      pieces.push(...(index === 0 ? [] : [unused.shift() ?? UNREAD]), part);
  }
  // `SQL_TOKEN` matches a quoted name (group 1), a value (group 2), or a comment (no group).
  let end = 0;
  for (const { 0: token, 1: quotedName, 2: value, index } of text.matchAll(SQL_TOKEN[dialect])) {
    addCode(text.slice(end, index));
    pieces.push(quotedName ?? (value === undefined ? ' ' : valueOfToken(value, parameters)));
    end = index + token.length;
  }
  /** The rest of a string that is not closed may be a secret too. */
  addCode(text.slice(end).replace(/['"].*/s, ' …'));
  return { pieces: withNamedValues(pieces), firstRow, returnedRows, text };
}
