/** Small questions about recorded calls: who has made them, where they went, and how they ended. */
import {
  type CallEvent,
  CLIENT,
  callsIn,
  type Event,
  type Outcome,
  PROGRAM,
} from '../../../conformance/harness/events/events.ts';

/** The user's code has made it, and not the client or a provider. */
export const isOwnCall = ({ to }: CallEvent): boolean => to !== PROGRAM;

export const isWebhook = ({ from, to }: CallEvent): boolean => to === PROGRAM && from !== CLIENT;

/** It is an exchange at a port under `allow`. */
export const isPortCall = ({ exchange }: CallEvent): boolean => exchange !== undefined;

/** It goes to a store, a broker or another service of the program's own, and not to a provider. */
export const isInternal = (call: CallEvent): boolean =>
  call.isStatement === true || isPortCall(call) || call.sort !== undefined;

export const isToRedis = ({ access }: CallEvent): boolean => access?.isRedis === true;

export const isRestart = (event: Event): boolean => event.type === 'note' && event.kind === 'restart';

/** For how many orders the client has sent requests. */
export const orderCountIn = (events: readonly Event[]): number =>
  new Set(
    callsIn(events)
      .filter(({ from }) => from === CLIENT)
      .map(({ subject }) => subject),
  ).size;

/** A provider has stored a 500 under an idempotency key. Every retry gets that error again, so no program can learn the outcome. */
export const hasStoredError = (events: readonly Event[]): boolean =>
  callsIn(events).some(({ failure }) => failure === 'internal');

/** The last call that the program made for a request, if that call found a lock taken which never expires. */
export function lockedOutAt(events: readonly Event[]): CallEvent | undefined {
  const last = callsIn(events).findLast((call) => isOwnCall(call) && call.phase === undefined);
  return last?.lock === 'lasts' ? last : undefined;
}

const TRY_AGAIN = [408, 409, 423, 425, 429];

export function outcomeOfStatus(status: number): Outcome {
  if (status >= 200 && status < 300) return 'ok';
  if (TRY_AGAIN.includes(status)) return 'busy';
  return status >= 400 && status < 500 ? 'refused' : 'unknown';
}
