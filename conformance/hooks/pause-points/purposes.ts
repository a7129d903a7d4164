/**
 * Tells the work of a job from the housekeeping beside it. A queue library sends dozens of statements in each round, and a sample of all steps would mostly
 * hit those.
 */
import { hasChangedRows, valuesIn } from '../record/statements.ts';
import type { CallStep } from './pause-points.ts';

export const hasTransactionChangedRows = ({ inJob }: CallStep): boolean =>
  inJob?.transaction?.some(hasChangedRows) === true;

function namesOrder({ inJob }: CallStep, names: readonly string[]): boolean {
  const values = (inJob?.transaction ?? []).flatMap((statement) => valuesIn(statement.contents()));
  return values.some(({ value }) => names.some((name) => value?.includes(name)));
}

/**
 * Call this once the step's transaction has ended. A sweep may end all due holds by one statement, which names none and is sent in every round. That statement
 * is work all the same, since it changes no rows while there is no order.
 */
export function purposeOf(
  step: CallStep,
  names: readonly string[],
  { changesRowsWhenIdle }: { readonly changesRowsWhenIdle: boolean },
): CallStep['purpose'] {
  /** The relay to a store without SQL has looked for the names already. */
  if ((step.names ?? []).length > 0 || namesOrder(step, names)) return 'names the order';
  const hasFoundWork = hasTransactionChangedRows(step) && !changesRowsWhenIdle;
  return step.isPoll !== true || hasFoundWork ? 'other work' : 'housekeeping';
}
