/**
 * Gives `check.ts` the warnings and notes about a run, which are worth knowing even if it violates no rule: it ended well only by luck, an accepted job was not
 * done, the client could not learn an outcome, or effects could not be compared. `remark(id, text, details)` makes one, and its id decides whether it is a
 * warning.
 *
 * An order `isAmbiguous` if a call to a provider may have been for it or for another order. An effect's `same` is the field by which its calls name their
 * order. `hasErrorStoredUnderKey` says that a provider repeats a stored 500 for every retry.
 */

import { formOf, type Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { isUnclear, requestsFor } from '../../../conformance/harness/events/events.ts';
import { type Remark, remark } from '../../../properties/results/remarks/index.ts';
import { hasErrorStoredUnderKey } from '../history/calls.ts';
import { stateOf } from '../history/counts.ts';
import {
  type ClientOperation,
  type CountedOrder,
  hasFaultIn,
  isOutcomeStillUnknown,
  operationsFor,
  type RunHistory,
  requestsOf,
  wasRefused,
} from '../history/history.ts';
import { endOf, timeOf } from '../history/time.ts';
import type { Account } from './accounts.ts';
import { isBookedAsFailed, placesThatMayKeepJobs } from './job-traces.ts';
import { nearMissWarningsFor } from './luck.ts';
import { demandOnPendingOperation, excuseForUndoneJob } from './queued-jobs.ts';
import { refusalsAfterOtherActions } from './refusals.ts';
import type { RuleInput } from './rule.ts';
import { uncomparedEffectsOf } from './rules/all-or-none.ts';
import { jobLeftNoRecord } from './vanished-jobs.ts';

const AMBIGUOUS =
  'two orders were open and a call to a provider named neither, so their effects there were not counted';
const HOW_TO_NAME = ' (a call names an order by {order} or a kept value)';

export function warningsOf({ spec, history, accounts }: RuleInput): readonly Remark[] {
  const askedForOnce = accounts.filter((account) => isAskedForOnce(account, history));
  const isEscalated = history.operations.some(({ outcome }) => outcome === 'escalated');
  return [
    ...askedForOnce.flatMap((account) => nearMissWarningsFor(account, spec, history)),
    ...uncomparedEffectsOf({ spec, history, accounts }).map((name) =>
      remark(
        'effects-not-compared',
        `"allOrNone" does not check ${name}: its "same" has no value in common with that of another effect`,
      ),
    ),
    ...history.operations.flatMap((operation) => abandonedJob(operation, { spec, history, accounts })),
    ...(isEscalated ? [remark('escalated', 'the program handed the order to a person')] : []),
    ...history.orders.flatMap((order) => [
      ...unknownOutcomes(order, { spec, history, accounts }),
      ...refusedRepeat(order, spec, history),
      ...refusalsAfterOtherActions(order, spec, history),
    ]),
    ...ambiguousOrders(spec, history),
  ];
}

function ambiguousOrders(spec: Spec, { orders }: RunHistory): readonly Remark[] {
  if (!orders.some(({ isAmbiguous }) => isAmbiguous)) return [];
  return [remark('effects-not-compared', formOf(spec) === 'actions' ? `${AMBIGUOUS}${HOW_TO_NAME}` : AMBIGUOUS)];
}

function abandonedJob(operation: ClientOperation, { spec, history, accounts }: RuleInput): readonly Remark[] {
  if (wasRefused(operation)) return [];
  const job = operation.order === null ? 'the job' : `the job of ${operation.name}`;
  const details = { subject: operation.order === null ? undefined : operation.name, rules: ['EFFECT-ACK'] };
  const isGivenUp = excuseForUndoneJob(operation, spec, history) === 'given up';
  const isUndone = accounts.some(({ order, effect, changes }) => {
    const claim =
      operation.order === null || order.name === operation.order ? operation.claims[effect.name] : undefined;
    return claim !== undefined && claim !== 'held' && effect.optional !== true && stateOf(changes) !== claim;
  });
  const isExcused = isGivenUp || demandOnPendingOperation(operation, spec, history) === 'a trace that cannot be read';
  if (!isUndone || !isExcused || isBookedAsFailed(operation, history)) return [];
  const doubt = jobLeftNoRecord(operation, spec, history)
    ? 'A retry may come after the horizon'
    : `The harness cannot read the dead letters of ${placesThatMayKeepJobs(spec).join(', ')}`;
  const warning = `${job} was accepted and not done, and no book shows it as failed. ${doubt}, so make sure that somebody learns of it`;
  return [remark('job-not-done', warning, details)];
}

/**
 * Warnings about luck are only for an effect at a provider that the client has asked for once. Otherwise a second call under
 * another key may be just what the client wanted.
 */
function isAskedForOnce({ isAtProvider, effect, order }: Account, history: RunHistory): boolean {
  const operations = operationsFor(order, history);
  const isAskedAgain = operations.some((each) => each.isRepeat || each.isRepeatedUnsafely);
  /** An operation that says nothing about the effect may have caused calls for it all the same. */
  const mayHaveOtherCause = operations.some((each) => !wasRefused(each) && !Object.hasOwn(each.claims, effect.name));
  return isAtProvider && !isAskedAgain && !mayHaveOtherCause;
}

const requestText = ({ name, verb }: Pick<ClientOperation, 'name' | 'verb'>): string =>
  verb === 'do' ? `the request for ${name}` : `the request to ${verb} ${name}`;

/**
 * Whether a retry was still unclear after the last fault had ended. Until then, a right program may have to respond with an error, and a client does not retry
 * at all if that is not safe. A refusal after an unclear try may mean "done already", so it is clear only if the operation has not taken effect.
 */
function isUnclearAfterFaults(operation: ClientOperation, { history, accounts }: RuleInput): boolean {
  const lastRetry = requestsOf(operation, history).slice(1).at(-1);
  const faults = history.events.filter((event) => hasFaultIn([event]));
  if (lastRetry === undefined || faults.some((fault) => endOf(fault) > timeOf(lastRetry))) return false;
  const isAsClaimed = ({ order, effect, changes }: Account) =>
    order.name === operation.order && operation.claims[effect.name] === stateOf(changes);
  return isUnclear(lastRetry) || accounts.some(isAsClaimed);
}

/** Warns of operations whose outcome the client could not learn. */
function unknownOutcomes(order: CountedOrder, { spec, history, accounts }: RuleInput): readonly Remark[] {
  const isAction = formOf(spec) === 'actions';
  const needsNoOutcome = ({ name, isPending }: ClientOperation) =>
    isAction && (isPending === true || spec.actions.some((each) => each.name === name && each.atMost === 0));
  const unanswered = operationsFor(order, history).filter(
    (each) =>
      isOutcomeStillUnknown(each) && !needsNoOutcome(each) && isUnclearAfterFaults(each, { spec, history, accounts }),
  );
  const consequence = `so its client cannot learn the outcome${whatIsLeft(order, accounts)}`;
  return unanswered.map((operation) => {
    const text = `${isAction ? operation.name : requestText(operation)} got no clear answer in any retry, ${consequence}`;
    return hasErrorStoredUnderKey(history.events)
      ? remark('stored-error', text)
      : remark('no-outcome', text, { subject: operation.name, rules: ['EFFECT-ENDS'] });
  });
}

/** Returns the end of a sentence, which says what the order has at its providers. */
function whatIsLeft(order: CountedOrder, accounts: readonly Account[]): string {
  const left = accounts
    .filter((account) => account.order === order && account.isAtProvider && stateOf(account.changes) !== 'gone')
    .map(
      ({ effect, changes }) => `${effect.name} ${stateOf(changes) === 'held' ? 'is held' : 'stands'} at ${effect.at}`,
    );
  return left.length === 0 ? '' : `, while ${left.join(' and ')}`;
}

/**
 * Warns if a request for a resource has succeeded and its duplicate gets an error. A client sends a duplicate because it has missed
 * the first result, so it needs that result again. An action is not warned of, since it may rightly refuse a second time.
 */
function refusedRepeat(order: CountedOrder, spec: Spec, history: RunHistory): readonly Remark[] {
  if (formOf(spec) !== 'resource' || history.clientFault !== 'repeat') return [];
  const [first, repeat] = requestsFor(order.name, history.events).slice(-2);
  const operation = operationsFor(order, history).find(({ verb }) => verb === repeat?.verb);
  const isRefused = first?.outcome === 'ok' && first.verb === repeat?.verb && repeat.outcome !== 'ok';
  if (operation === undefined || !isRefused) return [];
  const text = `${requestText(operation)} had succeeded, and its repeat gets an error, not the first result`;
  return [remark('repeat-refused', text, { subject: operation.name })];
}
