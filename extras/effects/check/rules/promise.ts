/**
 * EFFECT-PROMISE: a program has said yes to a prepare, and does not carry out the commit. The other participants of the transaction may
 * have committed by then. With actions, the prepare is an action that `holds` an effect, and the commit a later one that `makes` it.
 *
 * `isDelay` finds a wait that the fault `time-passes` has injected, and `reservationLifetimeOf` is how long the file promises that a reservation lasts. An
 * operation `isEarly` if it was sent before the background work of the previous action was done. An action that `leaves` an effect does not change it.
 */
import { actionsBefore } from '../../../../conformance/harness/effects-file/flows.ts';
import { durationAsText } from '../../../../conformance/harness/effects-file/lengths.ts';
import { formOf, ownServiceAt, routeOf, type Spec } from '../../../../conformance/harness/effects-file/spec.ts';
import {
  type CallEvent,
  callsIn,
  type Event,
  isCrash,
  isFault,
} from '../../../../conformance/harness/events/events.ts';
import { effectsCommittedBy, reservationLifetimeOf } from '../../file/reservations.ts';
import { stateOf } from '../../history/counts.ts';
import {
  type ClientOperation,
  type CountedOrder,
  hasSucceeded,
  operationsFor,
  precedes,
  type RunHistory,
  recordIn,
  requestsOf,
  snapshotAt,
  wasRefused,
} from '../../history/history.ts';
import { endOf, isDelay, sentAt, timeOf } from '../../history/time.ts';
import { namesOf } from '../counting.ts';
import { hasPaymentPage, hasProviderDeclined } from '../declines.ts';
import type { Rule, RuleViolation } from '../rule.ts';

const NOT_LOGGED_IN = 401;
const CONFLICT = 409;

/** A successful prepare, and the commit that the client has sent after it. */
interface Reservation {
  readonly effect: string;
  readonly order: CountedOrder;
  readonly prepare: ClientOperation;
  readonly commit: ClientOperation;
}

export const PROMISE: Rule = {
  statement: 'After a successful prepare, the commit is not refused.',
  cases: promisedEffectsOf,
  check({ spec, history }) {
    /**
     * A refusal without any fault violates EFFECT-WORKS instead. If the clock has jumped without a delay of stated length, the reservation may rightly have
     * expired.
     */
    const isClientLate = history.hasClockJumped && !history.events.some(isDelay);
    if (history.isFaultless || isClientLate) return [];
    return history.orders
      .flatMap((order) => reservationsOf(order, spec, history))
      .flatMap((reservation) => violationOf(reservation, spec, history) ?? []);
  },
};

function promisedEffectsOf(spec: Spec): readonly string[] {
  if (formOf(spec) === 'script') return [];
  if (formOf(spec) === 'actions') return [...new Set(spec.actions.flatMap((each) => effectsCommittedBy(each, spec)))];
  return namesOf(spec.effects.filter((effect) => effect.at === undefined && routeOf(effect, 'commit') !== undefined));
}

const actionOf = ({ name }: ClientOperation, { actions }: Spec) => actions.find((action) => action.name === name);

function reservationsOf(order: CountedOrder, spec: Spec, history: RunHistory): readonly Reservation[] {
  const operations = operationsFor(order, history);
  return operations.flatMap((commit) => {
    const action = actionOf(commit, spec);
    const ofResource = commit.verb === 'commit' ? [commit.name] : [];
    return (action === undefined ? ofResource : effectsCommittedBy(action, spec)).flatMap((effect) => {
      const prepare = operations.find((each) => each.claims[effect] === 'held' && hasSucceeded(each));
      return prepare !== undefined && precedes(prepare, commit) ? { effect, order, prepare, commit } : [];
    });
  });
}

function violationOf(reservation: Reservation, spec: Spec, history: RunHistory): RuleViolation | undefined {
  const { effect, order, prepare, commit } = reservation;
  const [prepareRequest] = requestsOf(prepare, history);
  const refusal = refusalOf(reservation, spec, history);
  if (prepareRequest === undefined || refusal === undefined) return undefined;
  const between = history.events.filter(
    (each) => timeOf(each) >= timeOf(prepareRequest) && timeOf(each) <= endOf(refusal),
  );
  const isExcused =
    mayHaveBeenTakenAway(reservation, endOf(refusal), spec, history) ||
    hasProviderDeclined(order.name, spec, history) ||
    hasPaymentPage(order.name, history) ||
    prepare.hasLateWebhooks === true ||
    commit.isEarly === true ||
    elapsedMsIn(between) >= reservationLifetimeOf(spec);
  if (isExcused) return undefined;

  const delayMs = delayMsIn(between);
  const facts = {
    prepare: prepareRequest.label,
    commit: refusal.label,
    reply: refusal.briefReply ?? refusal.reply,
    length: durationAsText(delayMs),
    service: ownServiceAt(actionOf(prepare, spec)?.routes[0]?.at, spec).name,
  };
  const withoutDelay = between.some(isCrash) ? 'promise/forgotten' : 'promise/refused';
  const seen = { code: delayMs > 0 ? 'promise/expired' : withoutDelay, facts };
  return { name: effect, text: `${effect} was reserved, and its commit is refused`, order, operation: commit, seen };
}

/** Returns the request by which the program has turned the commit down. A 409 or a 500 leaves the outcome open, and needs more evidence. */
function refusalOf(reservation: Reservation, spec: Spec, history: RunHistory): CallEvent | undefined {
  const { commit } = reservation;
  const answered = requestsOf(commit, history).filter(({ status }) => status !== undefined && status !== NOT_LOGGED_IN);
  if (wasRefused(commit)) return answered.findLast(({ outcome }) => outcome === 'refused');
  /** A single error may come from a broken connection. */
  if (hasSucceeded(commit) || commit.isPending === true || answered.length < 2) return undefined;
  const isFinal =
    isReservationLost(reservation, spec, history) || isUnexplainedConflict(reservation, answered, history);
  return isFinal ? answered.at(-1) : undefined;
}

/** Whether the program's own records have lost the reservation, so that no later retry of the commit can succeed. */
function isReservationLost(reservation: Reservation, spec: Spec, history: RunHistory): boolean {
  const { effect, order } = reservation;
  const record = recordIn(snapshotAt('end', history), effect, order);
  const listed = [...spec.books, ...spec.effects].find(({ name }) => name === effect);
  const showsHolds = listed !== undefined && routeOf(listed, 'list')?.held !== undefined;
  if (!showsHolds || record === undefined || stateOf(record.changes) !== 'gone') return false;
  /** The records are read at the end, so a request after the last try of the commit may have changed them too. */
  if (mayHaveBeenTakenAway(reservation, Infinity, spec, history)) return false;
  /** If a fault explains the errors, the commit may be half done, or the reservation may rightly have expired in the time that passes at the end of a run. */
  if (callsIn(history.events).some(isFault))
    return record.revertedItems !== undefined && reservationLifetimeOf(spec) === Infinity;
  return history.events.some((event) => isDelay(event) || isCrash(event));
}

/** Whether every try got a 409, although the client has only waited between its two requests, so that no other work can be in progress. */
function isUnexplainedConflict(
  { effect, order, prepare }: Reservation,
  tries: readonly CallEvent[],
  history: RunHistory,
): boolean {
  const isBetweenRequests = (delay: Event): boolean =>
    requestsOf(prepare, history).every((request) => endOf(request) <= timeOf(delay)) &&
    tries.every((request) => timeOf(delay) <= timeOf(request));
  const delays = history.events.filter(isDelay);
  const hasOnlyWaited = delays.length > 0 && delays.every(isBetweenRequests) && !history.events.some(isFault);
  const record = recordIn(snapshotAt('end', history), effect, order);
  const isCommitted = record !== undefined && stateOf(record.changes) === 'stands';
  return hasOnlyWaited && !isCommitted && tries.every(({ status }) => status === CONFLICT);
}

/** Whether another request, sent before the time `until`, may have ended the reservation or have taken something else that the commit needs. */
function mayHaveBeenTakenAway(
  { effect, prepare, commit }: Reservation,
  until: number,
  spec: Spec,
  history: RunHistory,
): boolean {
  const action = actionOf(commit, spec);
  const wasSentInTime = (other: ClientOperation) => requestsOf(other, history).some((each) => sentAt(each) < until);
  function mayInterfere(other: ClientOperation): boolean {
    if (action === undefined) return other.order === commit.order;
    const needsMoreThanItsHolds = action.atMost === 1 || action.claims.size > effectsCommittedBy(action, spec).length;
    if (other.order !== commit.order) return needsMoreThanItsHolds;
    const isPrerequisite =
      other.isRepeat !== true && actionsBefore(action, spec).some(({ name }) => name === other.name);
    return !isPrerequisite && actionOf(other, spec)?.leaves?.includes(effect) !== true;
  }
  return history.operations.some(
    (other) => other !== prepare && other !== commit && mayInterfere(other) && wasSentInTime(other),
  );
}

const delayMsIn = (events: readonly Event[]): number =>
  events.reduce((sum, event) => sum + (event.type === 'note' ? (event.delayMs ?? 0) : 0), 0);

/** Returns the time on the program's clock from the first event to the end of the last. */
function elapsedMsIn(events: readonly Event[]): number {
  const beganMs = events[0]?.clockMs ?? 0;
  return events.reduce((most, event) => Math.max(most, (event.clockMs ?? beganMs) + delayMsIn([event]) - beganMs), 0);
}
