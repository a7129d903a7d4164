/**
 * Finds the code that says what each value of an SQL statement is for, so that a report can hide the value of a secret.
 *
 * | In | the value gets the name |
 * | --- | --- |
 * | `WHERE id = 7 AND pin = lower($1)` | its *term*, which is `pin = lower ( )` |
 * | `INSERT INTO cards (id, pin) VALUES (7, $1)` | the column at its position, which is `pin` |
 */
import type { TypedValue } from '../../../harness/stores/values.ts';
import type { StatementPiece } from '../../record/statements.ts';

/** Stands for a value in the code. */
const HOLE = '\0';
const KEYWORD = /^(select|from|join|on|where|and|or|set|values|returning|limit|offset|having|conflict|duplicate|;)$/i;
/** A string in such a term is a number, as in `free - '1901'` and `'1901'::numeric`. */
const COMPUTES = /[+*]|-(?!\s*>)|: : (big|small)?(int|numeric|decimal)/i;

/** Returns the name of each value in these words and signs, in their order. */
function namesIn(tokens: readonly string[]): readonly string[] {
  const termsOfValues: string[][] = [];
  let term: string[] = [];
  /** The columns of an INSERT while its rows follow, and the position in the present row. */
  let [columns, position, depth]: [readonly string[] | undefined, number, number] = [undefined, 0, 0];
  for (const token of tokens) {
    if (token === '(') depth++;
    if (token === ')') depth--;
    const isInRow = columns !== undefined && depth === 1;
    if (KEYWORD.test(token)) {
      const beginsRows = token.toLowerCase() === 'values' && depth === 0 && term.at(-1) === ')';
      if (beginsRows)
        columns = term
          .slice(term.lastIndexOf('(') + 1, -1)
          .join('')
          .split(',');
      else if (depth === 0) columns = undefined;
      term = [];
    } else if (isInRow && (token === '(' || token === ',')) {
      position = token === '(' ? 0 : position + 1;
      term = [columns?.[position] ?? ''];
    } else if (token === ',' && depth === 0) term = [];
    else term.push(token);
    if (token === HOLE) termsOfValues.push(term);
  }
  /** The values of a long list share one term. */
  const names = new Map<string[], string>();
  return termsOfValues.map((each) =>
    names.getOrInsertComputed(each, () => each.filter((token) => token !== HOLE).join(' ')),
  );
}

export function withNamedValues(pieces: readonly (string | TypedValue)[]): readonly StatementPiece[] {
  const code = pieces.map((piece) => (typeof piece === 'string' ? piece.replaceAll(HOLE, ' ') : HOLE)).join('');
  const names = namesIn(code.match(/\w+|\S/g) ?? []).values();
  return pieces.map((piece) => {
    if (typeof piece === 'string') return piece;
    const name = names.next().value ?? '';
    return { ...piece, name, ...(piece.type === 'quoted' && COMPUTES.test(name) && { type: 'number' }) };
  });
}
