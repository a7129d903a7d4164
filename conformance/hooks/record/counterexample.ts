/**
 * A *counterexample* is a violation with the trace that shows it. A *failure* adds what is known of its cause, by which the report chooses
 * its advice. `failureOf` finds what the trace alone says. The first row that fits decides:
 *
 * | The trace has | `after` | What shows that it matters |
 * | --- | --- | --- |
 * | a crowd (many concurrent calls) that stands still | crowd | the same call has ended by itself just before |
 * | a transaction that a call has left open | open transaction | the relay has seen the cause |
 * | many orders, or a wait | many orders, wait | `../causes/wait-control.ts` shows whether they matter |
 * | a fault in the order's job | that fault | the same job has run three times without a fault |
 * | no interruption | such as plain call, or repeat | nothing could be left out |
 * | any other interruption | unknown | a control run (`../causes/`) must show whether the interruption matters |
 */

import type { Circumstances } from '../../../properties/results/reasons/hooks.ts';
import type { TrialCheck } from '../../harness/trial.ts';
import {
  circumstancesOfPlainCalls,
  hasInterruption,
  hasWaited,
  interruptedJobOf,
  isAmongManyOrders,
  isKillOfService,
} from './circumstances.ts';
import type { Order } from './facts.ts';
import type { StatementStep } from './statement-steps.ts';
import type { StatementRecord } from './statements.ts';
import type { Trace } from './trace.ts';
import { transactionLeftOpen } from './transactions.ts';
import { type HookViolation, RULE_OF_HOOK, reasonFor } from './violation.ts';

export interface HookCounterexample {
  readonly violation: HookViolation;
  readonly order: Order | undefined;
  readonly trace: Trace;
  /** The indexes of the few events of the trace that the report shows. */
  readonly events: readonly number[];
  /** The statements of a control run that has passed with the same calls. */
  readonly control?: readonly StatementStep[];
}

export interface HookFailure extends HookCounterexample {
  readonly circumstances: Circumstances;
  /** The hooks may only have been slow, so the runner reruns the case with more time. */
  readonly mayBeLate: boolean;
  /** The failed attempt has passed when it was repeated on hooks that had just started. */
  readonly hasPassedAlone?: true;
}

/** A call that has not done its work, although nothing has interrupted it. */
export interface FailedCall extends Pick<HookCounterexample, 'order' | 'trace'> {
  /** What the call has returned, as a whole sentence. */
  readonly saw: string;
}

function circumstancesInTrace({ violation, trace, order }: HookCounterexample): Circumstances {
  if (isAmongManyOrders(trace, order)) return { after: 'many orders' };
  const ofJob = interruptedJobOf(trace, order);
  if (ofJob !== undefined) return ofJob;
  if (hasWaited(trace)) return { after: 'wait', ...(isKillOfService(trace.events.at(-1)) && { killed: 'service' }) };
  return hasInterruption(trace) ? { after: 'unknown' } : circumstancesOfPlainCalls(trace, violation.hook, order);
}

/** Call this at the moment of the violation, which is `now`, since the transactions go on. `statements` are all of the case. */
export function failureOf(
  found: Omit<HookFailure, 'circumstances'>,
  statements: readonly StatementRecord[],
  now: number,
): HookFailure {
  const { violation, order, trace } = found;
  if (trace.calls.some(({ met }) => met === 'crowd')) return { ...found, circumstances: { after: 'crowd' } };
  const leftOpen = transactionLeftOpen(violation, order, trace, statements, now);
  if (leftOpen === undefined) return { ...found, circumstances: circumstancesInTrace(found) };
  const foundAs = `${violation.hook} ${violation.code}`;
  return { ...found, violation: leftOpen, circumstances: { after: 'open transaction', foundAs } };
}

/** Returns the failure with the counterexample of a control run that has needed no interruption. */
export function withSimplerRun(failure: HookFailure, simpler: HookCounterexample): HookFailure {
  const { hook, code } = failure.violation;
  const isSameBug = simpler.violation.hook === hook && simpler.violation.code === code;
  /** `foundAs` keeps the original hook and code, since the user may have listed those as a known failure. */
  const original = !isSameBug && { foundAs: `${hook} ${code}` };
  const circumstances = circumstancesOfPlainCalls(simpler.trace, simpler.violation.hook, simpler.order);
  return { ...failure, ...simpler, circumstances: { ...circumstances, ...original } };
}

/** Returns the failed check of the report. `shown` has the indexes of the steps that the report shows at first. */
export const failedCheckOf = (
  { violation, circumstances, mayBeLate }: HookFailure,
  shown: readonly number[],
): TrialCheck => ({
  clause: RULE_OF_HOOK[violation.hook],
  ok: false,
  saw: violation.saw,
  reason: reasonFor(violation, circumstances, shown),
  mayBeLate,
});
