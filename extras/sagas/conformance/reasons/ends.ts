/**
 * Diagnoses why a saga has ended needlessly, has not ended in time, or has not kept its end. Each function looks in the saga's trace for the
 * likeliest cause, such as a restart just before, and the first pattern that fits wins. The result is a `Reason`: a code that reports put into words,
 * its facts, and the trace events to show. It never changes a verdict.
 *
 * A line's outcome is `throttled` after 429 or 503, and `busy` if its key is in use. The note `unreadable` marks a GET that has failed, and `started` a
 * repeated start. `step.resolved` is the response to a GET.
 */
import { type Reason, reason } from '../../../../properties/results/reasons/index.ts';
import type { Ledger, StepLedger } from '../ledger.ts';
import { MAX_OPEN_SAGAS } from '../scenario.ts';
import {
  callLabel,
  type DiagnosedSaga,
  isNote,
  leavesOutcomeUnknown,
  outcomeIn,
  type SagaTraceHistory,
  traceIndexesOf,
} from './history.ts';
import { diagnoseUnsuccessfulClose } from './violations.ts';

const LONGEST_TIMER_MS = 2 ** 31 - 1;
/** This many waiting sagas may fill a pool of workers, and so starve another saga. */
const CROWD = 4;

/** Says whether the orchestrator has made no call since its last restart. */
const isIdle = (history: SagaTraceHistory): boolean =>
  (history.lastCallOrResponse()?.seq ?? -1) < (history.last('restarted')?.seq ?? -1);

/** Says whether a limit is too long for a 32-bit timer, which then fires at once. */
function hasFarLimit({ workflow, steps }: Ledger): boolean {
  const limits = steps.flatMap(({ step }) => [step.compensation?.deadline_ms, step.provider.forgets_keys_after_ms]);
  return [workflow.deadline_ms, ...limits].some((ms = 0) => ms > LONGEST_TIMER_MS);
}

function starved(saga: DiagnosedSaga, all: readonly DiagnosedSaga[]): Reason | undefined {
  const sagas = all.filter((each) => each !== saga && each.effects.defersLateRequests).length;
  return sagas >= CROWD ? reason('saga/starved', { sagas }) : undefined;
}

/** Diagnoses an end that the case forbids. `isNeedless` says that the contract has no reason for it either. */
export function diagnoseForbiddenEnd(
  saga: DiagnosedSaga,
  all: readonly DiagnosedSaga[],
  { state, at }: { readonly state: string; readonly at: number },
  isNeedless: boolean,
): Reason | undefined {
  if (state === 'success') return at > saga.deadline ? diagnoseMissedDeadline(saga.history) : undefined;
  if (state !== 'escalated' && !isNeedless) return diagnoseUnsuccessfulClose(saga.history, saga.ledger.steps);
  return needlessReason(saga, all);
}

function needlessReason(saga: DiagnosedSaga, all: readonly DiagnosedSaga[]): Reason | undefined {
  const { ledger, history } = saga;
  const { lastDecision: decision } = history;
  const [last, crash] = [history.lastCallOrResponse(), history.last('crashed')];
  if (decision !== undefined && history.crashesAfter(decision).length > 0)
    return reason('saga/decision-lost-in-restart', {}, traceIndexesOf(decision, crash));
  if (decision !== undefined) return reason('saga/decision-without-effect', {}, traceIndexesOf(decision));
  if (starved(saga, all) !== undefined) return starved(saga, all);
  const isLongAfter = (history.lines.at(-1)?.at ?? 0) - ledger.deadlineCountsFrom >= LONGEST_TIMER_MS;
  if (hasFarLimit(ledger) && (isLongAfter || (crash === undefined && !history.lines.some(isTrouble))))
    return reason('saga/ended-before-a-far-limit', {});
  if (isIdle(history)) return reason('saga/ended-at-restart', {}, traceIndexesOf(crash));
  if (last === undefined) return reason('saga/no-call-arrived', {});
  return ledger.steps.map((each) => givenUp(history, each)).findLast((each) => each !== undefined);
}

const isTrouble = (line: SagaTraceHistory['lines'][number]): boolean =>
  leavesOutcomeUnknown(line) || isNote(line, 'unreadable') || outcomeIn(line) === 'throttled';

/** Diagnoses from the last response about a step why the orchestrator gave it up. Returns undefined if that response left nothing to do. */
function givenUp(history: SagaTraceHistory, stepLedger: StepLedger): Reason | undefined {
  const [step, last] = [stepLedger.name, history.lastCallOrResponse(stepLedger.name)];
  const isInverse = stepLedger.undo.count > 0;
  const answer = history
    .linesOfStep(step)
    .findLast((line) => leavesOutcomeUnknown(line) || outcomeIn(line) !== undefined);
  const [call, events] = [callLabel(step, isInverse), traceIndexesOf(answer, last)];
  const [tries, { attempts }] = [(isInverse ? stepLedger.undo : stepLedger.do).count, stepLedger.step.retries];
  if (
    stepLedger.isEffectApplied &&
    !isInverse &&
    stepLedger.do.count > 1 &&
    history.lines.some((line) => outcomeIn(line) === 'failed')
  )
    return reason('saga/ended-with-tries-left', { call: callLabel(step, true), tries: 0, attempts }, events);
  if (
    isInverse
      ? !stepLedger.isEffectApplied && !stepLedger.hasUnreadChange
      : last?.type === 'step.resolved' && last.status !== 'unknown'
  )
    return undefined;
  if (outcomeIn(answer) === 'busy') return reason('saga/ended-when-busy', { call }, events);
  if (outcomeIn(answer) === 'throttled' && tries < attempts)
    return reason('saga/ended-with-tries-left', { call, tries, attempts }, events);
  if (leavesOutcomeUnknown(answer)) return reason('saga/ended-on-unclear', { call }, events);
  return last !== answer ? reason('saga/ended-while-asking', { step }, events) : undefined;
}

export function diagnoseMissedDeadline(history: SagaTraceHistory): Reason | undefined {
  const [start, crash, inverse] = [
    history.lastNote('started'),
    history.last('crashed'),
    history.last('inverse.called'),
  ];
  if (history.isStartedAfterItsEnd) return reason('saga/end-changed-after-second-start', {}, traceIndexesOf(start));
  if (start !== undefined && (crash === undefined || start.seq > crash.seq))
    return reason('saga/late-after-second-start', {}, traceIndexesOf(start));
  if (crash !== undefined)
    return reason('saga/late-after-restart', {}, traceIndexesOf(crash, history.last('restarted')));
  return inverse && reason('saga/late-while-undoing', {}, traceIndexesOf(inverse));
}

/** Diagnoses an orchestrator that makes no further call, or with `isResumed` only once it was asked for the saga. */
export function diagnoseStall(
  saga: DiagnosedSaga,
  all: readonly DiagnosedSaga[],
  isResumed = false,
): Reason | undefined {
  const { history } = saga;
  if (!isResumed && !isIdle(history))
    return (
      starved(saga, all) ??
      (history.lastCallOrResponse() === undefined ? reason('saga/no-call-arrived', {}) : undefined)
    );
  const events = traceIndexesOf(history.last('crashed'));
  const hasGoneOn = (each: DiagnosedSaga) => each !== saga && each.ledger.kills > 0 && !each.ledger.isIdleSinceKill;
  if (all.length > MAX_OPEN_SAGAS || (!isResumed && all.some(hasGoneOn)))
    return reason('saga/not-resumed-among-others', { sagas: all.length }, events);
  return reason(isResumed ? 'saga/resumed-when-asked' : 'saga/not-resumed', {}, events);
}

/** Diagnoses a saga that had ended, and now makes a call or reports another state. */
export function diagnoseChangedEnd({ clauseIfEndChanges: sinceTheEnd, history }: DiagnosedSaga): Reason | undefined {
  const events = traceIndexesOf(history.lastNote('started'), history.last('crashed'));
  if (sinceTheEnd === 'CONTRACT-START') return reason('saga/end-changed-after-second-start', {}, events);
  return sinceTheEnd === 'SAGA-26' ? reason('saga/end-changed-after-restart', {}, events) : undefined;
}
