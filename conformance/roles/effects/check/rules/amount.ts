/** EFFECT-AMOUNT: more was given back than was taken, or a provider has moved another amount than the action is for. */
import type { Effect, Spec } from '../../file/spec.ts';
import type { Change, State } from '../../history/events.ts';
import { hasSucceeded, type Operation, operationsFor, snapshotAt, wasRefused } from '../../history/history.ts';
import { isOtherCurrency, moneyText, sumOf } from '../../history/money.ts';
import { type Account, changesAt } from '../accounts.ts';
import { namesOf } from '../counting.ts';
import { amountOf, mayDoAnythingTo } from '../expectations.ts';
import type { Rule, RuleInput, RuleViolation } from '../rule.ts';

/** A provider that checks amounts refuses to give back too much, so only an `unchecked` route can show it. */
const isUnchecked = ({ amount, routes }: Effect): boolean =>
  amount !== undefined && routes.some(({ unchecked }) => unchecked);

const hasActionWithAmount = ({ name, amount }: Effect, { actions }: Spec): boolean =>
  amount !== undefined && actions.some(({ sum, claims }) => sum !== undefined && claims.has(name));

const isRefund = ({ to, isPart }: Change): boolean => to === 'gone' || isPart === true;
const verbOf = ({ to }: Change): string => (to === 'held' ? 'held' : 'taken');

export const AMOUNT: Rule = {
  statement: 'Refunds never exceed what was paid, what is released is what was held, and an action is for its amount.',
  cases: (spec) => namesOf(spec.effects.filter((effect) => isUnchecked(effect) || hasActionWithAmount(effect, spec))),
  check: (input) =>
    input.accounts
      .filter(({ isAtProvider }) => isAtProvider)
      .flatMap((account) => excessRefund(account) ?? otherAmountThanAsked(account, input) ?? []),
  situation: {
    otherwise: 'nothing was given back',
    aroseFor: ({ spec, accounts }) =>
      accounts
        .filter(({ effect, changes }) => hasActionWithAmount(effect, spec) || changes.some(isRefund))
        .map(({ effect }) => effect.name),
  },
};

/** Each hold or capture is compared with what was given back before the next one. */
function excessRefund({ effect, changes, order }: Account): RuleViolation | undefined {
  if (!isUnchecked(effect)) return undefined;
  for (const [index, taken] of changes.entries()) {
    if (isRefund(taken) || taken.amount === undefined) continue;
    const later = changes.slice(index + 1).filter(({ id }) => id === taken.id);
    const nextTaking = later.findIndex((change) => !isRefund(change));
    const refunds = nextTaking < 0 ? later : later.slice(0, nextTaking);
    const foreign = refunds.find((refund) => isOtherCurrency(refund, taken));
    const refunded = { amount: sumOf(refunds.map(({ amount }) => amount)), currency: (foreign ?? taken).currency };
    if (foreign === undefined && refunded.amount <= taken.amount) continue;
    const text = `${moneyText(refunded)} of ${effect.name} was given back, and ${moneyText(taken)} had been ${verbOf(taken)}`;
    const excess = refunds.length > 1 ? 'amount/parts' : 'amount/too-much';
    const code = foreign === undefined ? excess : 'amount/other-currency';
    return { name: effect.name, order, text, seen: { code, facts: { count: refunds.length } } };
  }
  return undefined;
}

/** Compares what the provider has done with the amounts of the actions, if all actions that matter have one. */
function otherAmountThanAsked(account: Account, { spec, history }: RuleInput): RuleViolation | undefined {
  const { effect, order } = account;
  if (!hasActionWithAmount(effect, spec)) return undefined;
  const byGivenSteps = changesAt(snapshotAt('start', history), order, effect, history).length;
  const changes = account.changes.slice(byGivenSteps);
  const operations = operationsFor(order, history).filter((operation) => !wasRefused(operation));
  const leadingTo = (state: State) => operations.filter(({ claims }) => claims[effect.name] === state);
  const allHaveAmounts = (some: readonly Operation[]) =>
    some.length > 0 && some.every((each) => amountOf(each, spec) !== undefined);
  const violation = (moved: string, asked: readonly Operation[]): RuleViolation => ({
    name: effect.name,
    order,
    text: `${moved}, and ${asked.map((each) => `${each.name} is for ${amountOf(each, spec)}`).join(' and ')}`,
    seen: { code: 'amount/other-sum', facts: { service: effect.at ?? '' } },
  });

  for (const taken of changes.filter((change) => !isRefund(change))) {
    const asked = leadingTo(taken.to);
    if (allHaveAmounts(asked) && asked.every((each) => amountOf(each, spec) !== taken.amount))
      return violation(`${moneyText(taken)} of ${effect.name} was ${verbOf(taken)}`, asked);
  }
  const undos = leadingTo('gone');
  const refunded = sumOf(changes.filter(isRefund).map(({ amount }) => amount));
  const mayHaveOtherRefunds = operations.some(({ name }) => mayDoAnythingTo(effect.name, name, spec));
  if (!allHaveAmounts(undos) || mayHaveOtherRefunds || possibleTotals(undos, spec).includes(refunded)) return undefined;
  return violation(`${refunded} of ${effect.name} was given back`, undos);
}

/** Every total that the operations can have come to. One without a clear outcome may count or not, and so may a repeat. */
function possibleTotals(operations: readonly Operation[], spec: Spec): readonly number[] {
  let totals: readonly number[] = [0];
  for (const operation of operations) {
    const withIt = totals.map((total) => sumOf([total, amountOf(operation, spec)]));
    const surelyCounts = hasSucceeded(operation) && !operation.isRepeat;
    totals = surelyCounts ? withIt : [...totals, ...withIt];
  }
  return totals;
}
