/**
 * Builds the rows and the result of a mutation matrix, which has a row for each mutation and a column for each property. Listed mutations (`matrix.ts`) and
 * omissions share these functions, so that one report prints both.
 */

import type { PropertyId } from '../../../properties/property.ts';
import type { MatrixRow, MutationMatrixResult } from '../../../properties/results/matrix-result.ts';

export type RowOutcome = Pick<MatrixRow, 'outcome'> & Partial<MatrixRow>;

const EMPTY = {
  title: '',
  clauses: [],
  rules: [],
  states: 0,
  bounded: null,
  why: null,
  falls: [],
  missed: [],
} as const;

export const matrixRowWithDefaults = (row: RowOutcome & Pick<MatrixRow, 'mutation' | 'judgedBy'>): MatrixRow => ({
  ...EMPTY,
  ...row,
});

/** The columns are those of `properties` that some mutation violates. */
export function matrixOf(
  draft: string,
  properties: readonly PropertyId[],
  rows: readonly MatrixRow[],
): MutationMatrixResult {
  const violated = new Set(rows.flatMap(({ falls }) => falls.map(({ by }) => by)));
  return { draft, properties: properties.filter((id) => violated.has(id)), rows, controls: [], necessity: null };
}
