/** EFFECT-ALL-OR-NONE: of the effects that belong together, one is applied and another is not. */
import { countsOf } from '../../history/counts.ts';
import { type History, isOpen, wasRefused } from '../../history/history.ts';
import type { Account } from '../accounts.ts';
import type { Rule, RuleViolation } from '../rule.ts';

export const ALL_OR_NONE: Rule = {
  statement: 'Of the effects that the file lists under allOrNone, all stand or none does.',
  cases: ({ allOrNone }) => (allOrNone === undefined ? [] : [null]),
  check({ spec, history, accounts }) {
    if (!isFinished(history)) return [];
    const listed = accounts.filter(({ effect }) => spec.allOrNone?.includes(effect.name));
    const orders = new Set(listed.map(({ order }) => order.stableName));
    return [...orders].flatMap((order) => violationFor(order, listed) ?? []);
  },
};

/** A program that fails even without faults breaks EFFECT-WORKS instead. */
const isFinished = ({ operations, isFaultless }: History): boolean =>
  !operations.some((operation) => isOpen(operation) || (isFaultless && wasRefused(operation)));

/** Effects belong together if they are for the same order. One that has only a single order belongs to all. */
function violationFor(order: string | undefined, listed: readonly Account[]): RuleViolation | undefined {
  const together = listed.filter((account) => [order, undefined].includes(account.order.stableName));
  const isApplied = ({ changes }: Account) => countsOf(changes).stands > 0;
  const applied = together.filter(isApplied);
  const missing = together.filter((account) => !isApplied(account));
  if (applied.length === 0 || missing.length === 0) return undefined;
  const names = (accounts: readonly Account[]) => accounts.map(({ effect }) => effect.name).join(' and ');
  return {
    name: null,
    text: `${names(applied)} stands without ${names(missing)}${order === undefined ? '' : ` (${order})`}`,
  };
}
