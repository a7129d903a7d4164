/** The rule about how much is taken and given back. */
import { advise } from '../advice/reasons.ts';
import type { Effect, Spec } from '../file/spec.ts';
import { isOtherCurrency, type Money, sumOf } from '../provider/ledger.ts';
import { isSilentOn } from '../verdict/claims.ts';
import { type Change, changesIn } from '../verdict/events.ts';
import type { ActionsRun, Attempt, CustomerRun } from '../verdict/runs.ts';
import type { Breach, RuleRecord } from './rule.ts';

const isReturn = ({ to, isPart }: Change): boolean => to === 'gone' || isPart === true;
const moneyText = ({ amount, currency = '' }: Money): string => `${amount} ${currency}`.trim();

/** `changes`: those of one order. Each hold or capture is compared with what was given back before the next. */
function excessIn(changes: readonly Change[]): Breach | undefined {
  for (const [index, given] of changes.entries()) {
    if (isReturn(given) || given.amount === undefined) continue;
    const later = changes.slice(index + 1).filter(({ id, effect }) => id === given.id && effect === given.effect);
    const next = later.findIndex((change) => !isReturn(change));
    const returns = next < 0 ? later : later.slice(0, next);
    const { effect } = given;
    const other = returns.find((change) => isOtherCurrency(change, given));
    const back = { amount: sumOf(returns.map(({ amount }) => amount)), currency: (other ?? given).currency };
    if (other === undefined && back.amount <= given.amount) continue;
    const harm = `${moneyText(back)} of ${effect} was given back, and ${moneyText(given)} had been ${given.to === 'held' ? 'held' : 'taken'}`;
    const code =
      other !== undefined ? 'amount/other-currency' : returns.length > 1 ? 'amount/parts' : 'amount/too-much';
    return { effect, harm, ...advise(code, { count: returns.length }) };
  }
  return undefined;
}

/** Every sum that the attempts can have come to: one without a clear answer may count or not, and so may a repeat. */
const sumsOf = (attempts: readonly Attempt[]): readonly number[] =>
  attempts.reduce<readonly number[]>(
    (sums, { effect, heard, isAgain }) => [
      ...(heard.do === 'ok' && !isAgain ? [] : sums),
      ...sums.map((sum) => sumOf([sum, effect.sum])),
    ],
    [0],
  );

/** Compares what the provider has done for one customer with the amounts of the actions, if all that matter have one. */
function otherSumIn(
  { events, attempts }: ActionsRun,
  { name, opening }: CustomerRun,
  effect: Effect,
): Breach | undefined {
  const changes = events
    .flatMap(changesIn)
    .filter((each) => each.effect === effect.name && each.subject === name && !opening.provided.includes(each));
  const own = attempts.filter((each) => each.name === name && each.heard.do !== 'refused');
  const leadingTo = (state: Change['to']) => own.filter((each) => each.effect.claims.get(effect.name) === state);
  const areSums = (some: readonly Attempt[]) => some.length > 0 && some.every((each) => each.effect.sum !== undefined);
  const said = (some: readonly Attempt[]) =>
    some.map((each) => `${each.effect.name} is for ${each.effect.sum}`).join(' and ');
  const advice = advise('amount/other-sum', { service: effect.at ?? '' });
  for (const change of changes.filter((each) => !isReturn(each))) {
    const asked = leadingTo(change.to);
    if (areSums(asked) && asked.every((each) => each.effect.sum !== change.amount))
      return {
        harm: `${moneyText(change)} of ${effect.name} was ${change.to === 'held' ? 'held' : 'taken'}, and ${said(asked)}`,
        ...advice,
      };
  }
  const [undos, back] = [leadingTo('gone'), sumOf(changes.filter(isReturn).map(({ amount }) => amount))];
  const isSilent = own.some((each) => isSilentOn(effect.name, each.effect));
  if (!areSums(undos) || isSilent || sumsOf(undos).includes(back)) return undefined;
  return { harm: `${back} of ${effect.name} was given back, and ${said(undos)}`, ...advice };
}

const effectsWithSums = ({ effects, actions }: Spec): readonly Effect[] =>
  effects.filter(
    ({ name, amount }) =>
      amount !== undefined && actions.some(({ sum, claims }) => sum !== undefined && claims.has(name)),
  );

const isUnchecked = ({ amount, routes }: Effect): boolean =>
  amount !== undefined && routes.some(({ unchecked }) => unchecked);

/** A provider that checks refuses such a request, so the rule has a case only where an undo is `unchecked`, or an action has an amount. */
export const AMOUNT: RuleRecord = {
  statement: 'Refunds never exceed what was paid, what is released is what was held, and an action is for its amount.',
  appliesToEffect: ({ effect }) => isUnchecked(effect),
  casesOfActions: effectsWithSums,
  judgeActions: (run) =>
    (run.isAmbiguous ? [] : run.customers).flatMap((customer) =>
      effectsWithSums(run.spec).flatMap((effect) => {
        const breach = otherSumIn(run, customer, effect);
        return breach === undefined ? [] : [{ ...breach, effect: effect.name }];
      }),
    ),
  judgeCaller: ({ spec, events }) =>
    excessIn(events.flatMap(changesIn).filter((change) => isJudged(change, spec.effects))),
  judgeOrder: ({ providers, events, name }) =>
    excessIn(events.flatMap(changesIn).filter((change) => change.subject === name && isJudged(change, providers))),
};

const isJudged = (change: Change, effects: readonly Effect[]): boolean =>
  effects.some((effect) => effect.name === change.effect && isUnchecked(effect));
