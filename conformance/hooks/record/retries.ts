/** How long the suite waits for a definite response, as functions of the history. */
import { isDefinite } from './calls.ts';
import type { CallRecord } from './facts.ts';
import type { CaseHistory } from './history.ts';

/** The timeout of one call, which is the same as in the kit. */
export const HOOK_TIMEOUT_MS = 10_000;
/** The delays between the tries for a definite response. They double, and add up to three seconds. */
export const RETRY_DELAYS_MS: readonly number[] = [25, 50, 100, 200, 400, 800, 1_600];
/** A balance may lag this long behind the responses. */
export const MAX_LAG_MS = 3_000;
/** The tries for a definite response end after this time, also if some delays are left. */
export const MAX_TRYING_MS: number = 3 * HOOK_TIMEOUT_MS;
/** A circuit breaker may open after this many failed calls, and stay open for a minute. */
const BREAKER_FAILURES = 3;
const RECOVERY_MS = 65_000;
/** This many calls without any response show that a command does not speak stdio. */
const SILENT_CALLS = 3;

const isUnclear = ({ outcome }: CallRecord): boolean => outcome !== undefined && !isDefinite(outcome);

/** Whether a circuit breaker may still be open: after an outage, or once it was seen to turn a call away after several faults. */
export function mayBreakerBeOpen({ calls, state }: CaseHistory, now: number): boolean {
  const lastTurnedAway = calls.findLastIndex((each) => isUnclear(each) && each.sent.length === 0);
  const failed = calls
    .slice(0, lastTurnedAway + 1)
    .filter((each) => isUnclear(each) && each.sent.some(({ fault }) => fault !== undefined));
  const openedAt = failed.length >= BREAKER_FAILURES ? failed.at(-1)?.endedAt : undefined;
  return [openedAt, state.outageEndedAt].some((since) => since !== undefined && now <= since + RECOVERY_MS);
}

/** MongoDB keeps the transaction of a lost connection for a minute, and looks for such transactions every 30 seconds. */
const LEASE_MS = 100_000;

/** Whether a store may still keep a lock for a client that is gone. */
export const mayLostLockRemain = ({ state: { connectionLostAt = -Infinity } }: CaseHistory, now: number): boolean =>
  now <= connectionLostAt + LEASE_MS;

/** This many unclear responses take about as long as one timeout, since the tries after the usual ones come once a second. */
const UNCLEAR_IN_LOCKOUT = 2 * RETRY_DELAYS_MS.length + 2;

/** True if these calls of one attempt have waited long for a lock after a kill or a fault in a store. */
export function waitedForLostLock(calls: readonly CallRecord[]): boolean {
  const fault = calls.findIndex(({ storeFault, wasKilled, met }) => (storeFault ?? wasKilled ?? met) !== undefined);
  const later = fault === -1 ? [] : calls.slice(fault + 1);
  return later.some(({ hasTimedOut }) => hasTimedOut) || later.filter(isUnclear).length >= UNCLEAR_IN_LOCKOUT;
}

/** True if the first calls have all timed out without a request, as happens if a command does not speak stdio. */
export const seemsNotToSpeakStdio = ({ calls }: CaseHistory): boolean =>
  calls.length >= SILENT_CALLS && calls.every(({ hasTimedOut, sent }) => hasTimedOut === true && sent.length === 0);
