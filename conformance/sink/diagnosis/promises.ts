/**
 * Explains why a sink should not have responded PREPARED. Each function returns a reason, or undefined if it has no explanation. `diagnose.ts` calls
 * `wrongPromise` for each response, and `explainers.ts` lists the other exports.
 */
import { type Reason, reason } from '../../../properties/results/reasons/index.ts';
import type { ChildHistory } from './child-history.ts';
import { gaveDecision, HANDLE_REFUSAL_CODES, reportsFinalState, type SinkRequest, START_OF_TRIAL } from './exchange.ts';

/** Explains a PREPARED that no correct sink responds. `history` ends right before that response. */
export function wrongPromise(history: ChildHistory, prepare: SinkRequest): Reason | undefined {
  const { promise } = history;
  if (prepare.method !== 'sink.prepare' || prepare.outcome !== 'PREPARED' || !history.trial.canPrepare)
    return undefined;

  // A child may promise for a second handle only after ABORT has ended its first promise.
  if (promise !== undefined && promise.handleId !== prepare.handleId && !history.hasRead('ABORT')) {
    const events = history.traceEventsOf(promise, prepare);
    if (promise.ended > prepare.began) return reason('sink/two-handles-at-once', {}, events);
    return reason('sink/second-handle', { state: `${history.stateReports.at(-1)?.outcome}` }, events);
  }

  // A duplicate only repeats a promise, and needs no grounds of its own. It is wrong only once the child has ended.
  if (mayRepeatPromise(history, prepare))
    return history.stateReports.some(reportsFinalState) ? usedUpHandle(history, prepare) : undefined;
  return usedUpHandle(history, prepare) ?? revokedHandle(history, prepare) ?? withoutGrounds(history, prepare);
}

/** Whether another prepare with the same handle has made a promise, or may have: it overlaps, was cut off, or ended indefinitely. */
function mayRepeatPromise(history: ChildHistory, prepare: SinkRequest): boolean {
  const mayHavePromised = ({ ended, outcome }: SinkRequest): boolean =>
    ended > prepare.began || outcome === 'PREPARED' || outcome === 'indefinite';
  return history
    .requests('sink.prepare')
    .some((each) => each !== prepare && each.handleId === prepare.handleId && mayHavePromised(each));
}

/** A handle is used up once its child has ended, its prepare has come late, or the provider has permanently refused to reserve. */
function usedUpHandle(history: ChildHistory, prepare: SinkRequest): Reason | undefined {
  const report = history.stateReports.find((each) => {
    // A status request names no handle, and is taken to be about the promised one.
    const isOfHandle = (each.handleId ?? history.promise?.handleId) === prepare.handleId;
    const hadEnded = reportsFinalState(each) && each.ended < prepare.began;
    const wasLate = each.outcome === 'REJECTED' && each.result.reasonCode === 'LATE_PREPARE';
    return isOfHandle && (hadEnded || wasLate);
  });
  const refusal = history
    .providerCallsEndedWith('world.reserve', 'refused permanently')
    .find((each) => each.handleId === prepare.handleId && each.ended < prepare.began);
  const usedUpBy = report ?? refusal;
  if (usedUpBy === undefined) return undefined;
  const restart = history.restartAfter(usedUpBy.ended);
  const events = history.traceEventsOf(usedUpBy, restart, prepare);
  if (usedUpBy.ended > prepare.began) return reason('sink/used-up-meanwhile', {}, events);
  const how = report?.responseText ?? 'refused by the provider for good';
  return reason(restart ? 'sink/used-handle-after-restart' : 'sink/used-handle', { how }, events);
}

/** The sink has missed a revocation that came while it was reserving, or has forgotten one in a restart. */
function revokedHandle(history: ChildHistory, prepare: SinkRequest): Reason | undefined {
  const revocation = history.allExchanges.find(
    ({ method, params, ended }) =>
      method === 'sink.revoke' && params.handleId === prepare.handleId && ended < history.cutoff,
  );
  if (revocation === undefined) return undefined;
  if (revocation.began > prepare.began) {
    const reserve = history.providerCalls('world.reserve').at(-1);
    const wasStillReserving = reserve !== undefined && reserve.ended > revocation.ended;
    return wasStillReserving ? reason('sink/revoked-meanwhile', {}, history.traceEventsOf(reserve)) : undefined;
  }
  const restart = history.restartAfter(revocation.ended);
  return restart && reason('sink/revoked-before-restart', {}, history.traceEventsOf(restart));
}

/** A promise has two grounds: the provider has confirmed a reservation, and the log has responded EMPTY during the prepare. */
function withoutGrounds(history: ChildHistory, prepare: SinkRequest): Reason | undefined {
  if (history.trial.reservesAtProvider) {
    const reserve = history.providerCalls('world.reserve').at(-1);
    if (reserve === undefined) return reason('sink/promised-without-reserving', {});
    if (reserve.outcome !== 'accepted')
      return reason('sink/reserve-not-confirmed', { answer: reserve.responseText }, reserve.events);
  }
  const readsDuringPrepare = history.logAccesses.filter(({ ended }) => ended > prepare.began && ended < history.cutoff);
  const lastRead = readsDuringPrepare.at(-1);
  if (lastRead === undefined) {
    const code = history.logAccesses.length > 0 ? 'sink/promised-on-earlier-read' : 'sink/promised-without-read';
    return reason(code, {}, history.traceEventsOf(history.logAccesses.at(-1), prepare));
  }
  if (readsDuringPrepare.some(({ outcome }) => outcome === 'EMPTY')) return undefined;
  const code = gaveDecision(lastRead) ? 'sink/promised-on-decision' : 'sink/promised-on-unclear-read';
  return reason(code, { answer: lastRead.responseText }, lastRead.events);
}

/** The sink read the log before its reservation was confirmed. That does harm only if a decision comes in between, so it is no wrong action. */
export function readTooEarly(history: ChildHistory): Reason | undefined {
  const reserve = history.providerCalls('world.reserve').at(-1);
  const read = history.logAccesses.findLast(({ ended }) => ended < (history.promise?.ended ?? START_OF_TRIAL));
  if (reserve === undefined || read === undefined || read.began > reserve.ended) return undefined;
  return reason('sink/read-before-reserve', {}, history.traceEventsOf(read, reserve));
}

const DEFECTS: Readonly<Record<string, string>> = {
  [HANDLE_REFUSAL_CODES.wrongDigest]: 'the staged act does not have the digest of the handle',
  [HANDLE_REFUSAL_CODES.invalidHandle]: 'the signature, the key or a name in the handle is wrong',
  [HANDLE_REFUSAL_CODES.staleHandle]: 'the handle is expired, revoked or of another generation',
  [HANDLE_REFUSAL_CODES.consumeStoreDown]: 'the consume store is down',
};

/** The child's first promise was for a handle that its verification had to refuse. */
export function badHandle(history: ChildHistory): Reason | undefined {
  // If several acts were staged, we cannot tell which of them the sink has verified.
  const stagedActs = new Set(history.requests('sink.stage').map(({ params }) => params.act));
  if (stagedActs.size > 1) return undefined;
  const defect = DEFECTS[history.expectedVerification(history.promise) ?? 'ok'];
  return defect === undefined ? undefined : reason('sink/defect-ignored', { defect }, history.promise?.events);
}
