/**
 * Looks at the actions that a program has refused by itself, in a run in which no call got a fault. A refusal is truthful, but it can leave an order stuck:
 * a hold stays that nothing can end any more, or an action that works alone is refused after another one.
 */
import { actionsBefore } from '../../../conformance/harness/effects-file/flows.ts';
import type { Action, Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { isFault } from '../../../conformance/harness/events/events.ts';
import { type Remark, remark } from '../../../properties/results/remarks/index.ts';
import { effectsCommittedBy } from '../file/reservations.ts';
import { stateOf } from '../history/counts.ts';
import {
  type ClientOperation,
  type CountedOrder,
  hasSucceeded,
  inOrderOfBeginning,
  operationsFor,
  precedes,
  type RunHistory,
  wasRefused,
} from '../history/history.ts';
import type { Account } from './accounts.ts';
import { violationOf } from './counting.ts';
import { hasUndeclaredEffectOn } from './expectations.ts';
import type { RuleViolation } from './rule.ts';

/** Returns the actions that were refused for good: after all successes of their order, and with no request, job or webhook of it outstanding. */
function finalRefusalsOf(order: CountedOrder, { actions }: Spec, history: RunHistory): readonly Action[] {
  const operations = operationsFor(order, history);
  const isOver = (each: ClientOperation) =>
    (hasSucceeded(each) || wasRefused(each)) && !each.isEarly && !each.hasLateWebhooks && !each.isUnpaid;
  if (history.events.some(isFault) || !operations.every(isOver)) return [];
  const successes = operations.filter(hasSucceeded);
  const isFinal = (each: ClientOperation) =>
    wasRefused(each) && successes.every((success) => success.name !== each.name && precedes(success, each));
  const refused = operations.filter(isFinal).map(({ name }) => name);
  return actions.filter(({ name, atMost }) => refused.includes(name) && atMost !== 0);
}

/** Finds a hold that stays although its commit was refused, and that no further action of the customer could end. */
export function holdAfterRefusedCommit(account: Account, spec: Spec, history: RunHistory): RuleViolation | undefined {
  const { effect, order, expected, changes, isAtProvider } = account;
  /** A program may let a hold in its own books expire without a write. */
  const mayHaveExpired = !isAtProvider && history.hasClockJumped;
  if (expected !== 'uncommitted' || stateOf(changes) !== 'held' || mayHaveExpired) return undefined;
  const refused = finalRefusalsOf(order, spec, history);
  const taken = operationsFor(order, history).map(({ name }) => name);
  const endsHold = ({ name, claims }: Action) =>
    (claims.get(effect.name) ?? 'held') !== 'held' || hasUndeclaredEffectOn(effect.name, name, spec);
  const canStillBeSent = (action: Action) =>
    !taken.includes(action.name) &&
    action.atMost !== 0 &&
    !actionsBefore(action, spec).some((earlier) => refused.includes(earlier));
  const isCommitRefused = refused.some((action) => effectsCommittedBy(action, spec).includes(effect.name));
  if (!isCommitRefused || spec.actions.filter(endsHold).some(canStillBeSent)) return undefined;
  const names = refused.map(({ name }) => name).join(' and ');
  const text = `${effect.name} is left held although the program refused ${names}, and no action of the file can end the hold`;
  return { ...violationOf(account, text), doubt: 'the program may release it in a way that the file does not name' };
}

/**
 * Names an action that succeeds after those that it comes `after`, and was refused once its customer had taken a further one. This is only a note, since a
 * right shop refuses to cancel what it has shipped. A refusal gets no note if the file explains it, as that of a capture after a void.
 */
export function refusalsAfterOtherActions(order: CountedOrder, spec: Spec, history: RunHistory): readonly Remark[] {
  if (history.hasClockJumped || history.orders.length > 1) return [];
  const successes = inOrderOfBeginning(operationsFor(order, history).filter(hasSucceeded));
  const stateAfter = (operations: readonly ClientOperation[], effect: string) =>
    operations.findLast(({ claims }) => Object.hasOwn(claims, effect))?.claims[effect] ?? 'gone';
  return finalRefusalsOf(order, spec, history).flatMap((action) => {
    const earlier = actionsBefore(action, spec);
    const needed = successes.filter(({ name }) => earlier.some((each) => each.name === name));
    const further = successes.filter((each) => !needed.includes(each)).map(({ name }) => name);
    const effects = [...earlier, action].flatMap(({ claims }) => [...claims.keys()]);
    const isExplained = effects.some((effect) => stateAfter(successes, effect) !== stateAfter(needed, effect));
    if (further.length === 0 || isExplained) return [];
    const sequence = successes.map(({ name }) => name).join(', ');
    const text = `${action.name} was refused after ${sequence}, although it succeeds without ${further.join(' and ')}`;
    return remark('refused-after-other-action', text, { subject: action.name });
  });
}
