/**
 * Checks two duties of a sink for `trial.ts`: it must start again after a crash, and its clock must advance as requested. The rules for responses
 * about a child are in `response-rules.ts`. In a check, `saw` is the message, and `mayBeLate` says that more time could help.
 */
import type { TrialCheck } from '../harness/trial.ts';
import { CouldNotRun } from '../io/could-not-run.ts';
import type { SinkAnswer } from '../kit/contract/sink-methods.ts';
import type { ResponseFinding } from './response-rules.ts';

/** A sink that does not start again after a crash has lost its promises. Returns that failure, or undefined if the sink is not to blame. */
export function failureOfRestart(error: unknown): TrialCheck | undefined {
  const isFaultOfSink = error instanceof CouldNotRun && error.fault === 'target';
  if (!isFaultOfSink) return undefined;
  const saw = `after a crash it does not come up again: ${error.message}`;
  return { clause: 'CEF-PRE-08', ok: false, saw, mayBeLate: true };
}

/** After an advance by `ms`, the sink's clock must show `expected`. A sink that was killed meanwhile need not respond. */
export function checkClockAdvance(
  ms: number,
  expected: number,
  response: SinkAnswer<'clock.advance'>,
): readonly ResponseFinding[] {
  if (response.kind === 'crashed') return [];
  const actual = response.kind === 'answered' ? response.result.now : response.message;
  if (actual === expected) return [];
  return [{ clause: 'CONTRACT-CLOCK', saw: `at ${expected} ms clock.advance by ${ms} ms answers ${actual}` }];
}
