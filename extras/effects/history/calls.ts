/**
 * Answers small questions about recorded calls: who made them, where they went, and how they ended. A call's `from` and `to` name parties, of which
 * `PROGRAM` is the user's code and `CLIENT` is the harness's client. Its `subject` names the order that it is for.
 */
import {
  type CallEvent,
  type CallOutcome,
  CLIENT,
  callsIn,
  type Event,
  PROGRAM,
} from '../../../conformance/harness/events/events.ts';

/** Whether the user's code made the call, and not the client or a provider. */
export const isCallByProgram = ({ to }: CallEvent): boolean => to !== PROGRAM;

export const isWebhook = ({ from, to }: CallEvent): boolean => to === PROGRAM && from !== CLIENT;

/** Whether the call is a burst of bytes in an unknown protocol, as at a port that the effects file lists under `allow`. */
export const isUnknownProtocolCall = ({ exchange }: CallEvent): boolean => exchange !== undefined;

/** Whether the call goes to a store, a broker or another of the user's services, and not to a provider. Only messages to the last two have a `sort`. */
export const isToStoreOrOwnService = (call: CallEvent): boolean =>
  call.isStatement === true || isUnknownProtocolCall(call) || call.sort !== undefined;

export const isToRedis = ({ access }: CallEvent): boolean => access?.isRedis === true;

export const isRestart = (event: Event): boolean => event.type === 'note' && event.kind === 'restart';

/** Counts the orders for which the client has sent requests. */
export const orderCountIn = (events: readonly Event[]): number =>
  new Set(
    callsIn(events)
      .filter(({ from }) => from === CLIENT)
      .map(({ subject }) => subject),
  ).size;

/** A provider has stored a 500 under an idempotency key. Every retry gets that error again, so no program can learn the outcome. */
export const hasErrorStoredUnderKey = (events: readonly Event[]): boolean =>
  callsIn(events).some(({ failure }) => failure === 'internal');

/**
 * Returns the last call that the program made for a request, if that call found a lock taken that never expires (its `lock` is `lasts`). Calls with a `phase`
 * are background work or part of `recover`, and so belong to no request.
 */
export function lastCallIfBlockedByLock(events: readonly Event[]): CallEvent | undefined {
  const last = callsIn(events).findLast((call) => isCallByProgram(call) && call.phase === undefined);
  return last?.lock === 'lasts' ? last : undefined;
}

/** These HTTP statuses mean "not now": timeout, conflict, locked, too early, and too many requests. */
const TRY_AGAIN = [408, 409, 423, 425, 429];

export function outcomeOfStatus(status: number): CallOutcome {
  if (status >= 200 && status < 300) return 'ok';
  if (TRY_AGAIN.includes(status)) return 'busy';
  return status >= 400 && status < 500 ? 'refused' : 'unknown';
}
