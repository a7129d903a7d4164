/**
 * EFFECT-AMOUNT has two parts:
 * - The program has given back more than it took, or another currency: it charged 900, and refunded 500 twice.
 * - The provider has moved another amount than the file gives the action: `pay` is for 900, and 9 was charged.
 *
 * An effect's `amount` names the field of a request that has the amount, and an action's `sum` is the amount that it is for. On a route with `unchecked`, the
 * mock accepts what a provider would refuse. The steps of `given` run before the first action.
 */
import type { EffectSpec, Spec } from '../../../../conformance/harness/effects-file/spec.ts';
import type { EffectChange, EffectState } from '../../../../conformance/harness/events/events.ts';
import { isOtherCurrency, moneyText, sumOfAmounts } from '../../../../conformance/harness/events/money.ts';
import { type ClientOperation, hasSucceeded, operationsFor, snapshotAt, wasRefused } from '../../history/history.ts';
import { type Account, changesAt } from '../accounts.ts';
import { namesOf } from '../counting.ts';
import { amountOf, hasUndeclaredEffectOn } from '../expectations.ts';
import type { Rule, RuleInput, RuleViolation } from '../rule.ts';

/** A provider that checks amounts refuses to give back too much, so only an `unchecked` route can show it. */
const isUnchecked = ({ amount, routes }: EffectSpec): boolean =>
  amount !== undefined && routes.some(({ unchecked }) => unchecked);

const hasActionWithAmount = ({ name, amount }: EffectSpec, { actions }: Spec): boolean =>
  amount !== undefined && actions.some(({ sum, claims }) => sum !== undefined && claims.has(name));

/** A change with `isPart` is a partial refund, after which the effect is still applied. */
const isRefund = ({ to, isPart }: EffectChange): boolean => to === 'gone' || isPart === true;
const verbOf = ({ to }: EffectChange): string => (to === 'held' ? 'held' : 'taken');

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

/** Compares each hold or charge with what was given back of it. */
function excessRefund({ effect, changes, order }: Account): RuleViolation | undefined {
  if (!isUnchecked(effect)) return undefined;
  for (const [index, taken] of changes.entries()) {
    if (isRefund(taken) || taken.amount === undefined) continue;
    const refunds = refundsOf(taken, changes.slice(index + 1));
    const inOtherCurrency = refunds.find((refund) => isOtherCurrency(refund, taken));
    const refunded = { amount: totalOf(refunds), currency: (inOtherCurrency ?? taken).currency };
    if (inOtherCurrency === undefined && refunded.amount <= taken.amount) continue;
    const text = `${moneyText(refunded)} of ${effect.name} was given back, and ${moneyText(taken)} had been ${verbOf(taken)}`;
    const codeOfExcess = refunds.length > 1 ? 'amount/parts' : 'amount/too-much';
    const code = inOtherCurrency === undefined ? codeOfExcess : 'amount/other-currency';
    return { name: effect.name, order, text, seen: { code, facts: { count: refunds.length } } };
  }
  return undefined;
}

const totalOf = (changes: readonly EffectChange[]): number => sumOfAmounts(changes.map(({ amount }) => amount));

/** Returns the refunds of the same resource, until it is held or charged again. */
function refundsOf(taken: EffectChange, laterChanges: readonly EffectChange[]): readonly EffectChange[] {
  const ofResource = laterChanges.filter(({ id }) => id === taken.id);
  const takenAgain = ofResource.findIndex((change) => !isRefund(change));
  return takenAgain < 0 ? ofResource : ofResource.slice(0, takenAgain);
}

/** Compares what the provider has moved with the amounts of the actions, if every action that may have caused it has one. */
function otherAmountThanAsked(account: Account, { spec, history }: RuleInput): RuleViolation | undefined {
  const { effect, order } = account;
  if (!hasActionWithAmount(effect, spec)) return undefined;
  const changesByGivenSteps = changesAt(snapshotAt('start', history), order, effect, history);
  const changes = account.changes.slice(changesByGivenSteps.length);
  const operations = operationsFor(order, history).filter((operation) => !wasRefused(operation));
  const operationsLeadingTo = (state: EffectState) => operations.filter(({ claims }) => claims[effect.name] === state);
  const allHaveAmounts = (some: readonly ClientOperation[]) =>
    some.length > 0 && some.every((each) => amountOf(each, spec) !== undefined);
  const violation = (moved: string, asked: readonly ClientOperation[]): RuleViolation => ({
    name: effect.name,
    order,
    text: `${moved}, and ${asked.map((each) => `${each.name} is for ${amountOf(each, spec)}`).join(' and ')}`,
    seen: { code: 'amount/other-sum', facts: { service: effect.at ?? '' } },
  });

  /** Each hold or charge must have the amount of one of the actions that ask for it. */
  for (const taken of changes.filter((change) => !isRefund(change))) {
    const asked = operationsLeadingTo(taken.to);
    if (allHaveAmounts(asked) && asked.every((each) => amountOf(each, spec) !== taken.amount))
      return violation(`${moneyText(taken)} of ${effect.name} was ${verbOf(taken)}`, asked);
  }

  /** All refunds together must add up to the amounts of the actions that undo the effect. */
  const undos = operationsLeadingTo('gone');
  const refunded = totalOf(changes.filter(isRefund));
  const mayHaveOtherRefunds = operations.some(({ name }) => hasUndeclaredEffectOn(effect.name, name, spec));
  if (!allHaveAmounts(undos) || mayHaveOtherRefunds || possibleTotals(undos, spec).includes(refunded)) return undefined;
  return violation(`${refunded} of ${effect.name} was given back`, undos);
}

/**
 * Returns every total that the operations can have come to. One without a clear outcome may count or not, and so may a repeat. A successful refund of 300 and
 * an unclear one of 200 give 300 and 500.
 */
function possibleTotals(operations: readonly ClientOperation[], spec: Spec): readonly number[] {
  let totals: readonly number[] = [0];
  for (const operation of operations) {
    const withIt = totals.map((total) => sumOfAmounts([total, amountOf(operation, spec)]));
    const surelyCounts = hasSucceeded(operation) && !operation.isRepeat;
    totals = surelyCounts ? withIt : [...totals, ...withIt];
  }
  return totals;
}
