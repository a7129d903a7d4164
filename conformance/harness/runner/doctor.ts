/**
 * `finality doctor` makes a *checkup*: one simple run, step by step, for a target that does not work yet. Each step says what was asked,
 * what came back, and what to change. A checkup gives no verdict; `suite.ts` does that.
 */

import { textsOf } from '../../../properties/results/remarks/index.ts';
import type { CheckupResult, CheckupStep } from '../../../properties/results/result.ts';
import type { CouldNotRunCause } from '../../../properties/results/verdict.ts';
import { CouldNotRun, UnansweredCall, unlessSignalAborts } from '../../io/could-not-run.ts';
import type { InitializeResponse } from '../../kit/contract/contract.ts';
import type { IncarnationOptions } from '../process/incarnations.ts';
import { CannotStart, type TargetBase } from '../process/targets/target.ts';
import type { Trial } from '../trial.ts';

export interface CheckupOptions extends Omit<IncarnationOptions, 'target'> {
  readonly target: TargetBase;
  readonly probe?: string;
  /** It is aborted if the checkup must end early. Its reason says why. */
  readonly signal?: AbortSignal;
}

/**
 * Records a step. `saw` is what was observed, and `fix` says what to change if the step is not `ok`. With `isJudged`, the suite can still run, and will fail
 * the target.
 */
export type RecordCheckupStep = (
  step: string,
  ok: boolean,
  saw: string,
  fix?: string | null,
  isJudged?: boolean,
) => void;

/** A trial that has not started, and the role whose steps it will take. */
export interface Checkup {
  readonly role: { readonly name: string; doctor(trial: Trial, note: RecordCheckupStep): Promise<void> };
  readonly trial: Trial;
}

export async function runCheckup(
  { role, trial }: Checkup,
  { target, signal }: Pick<CheckupOptions, 'target' | 'signal'>,
): Promise<CheckupResult> {
  const steps: CheckupStep[] = [];
  const note: RecordCheckupStep = (step, ok, saw, fix = null, isJudged = false) =>
    void steps.push({ step, ok, saw, fix: ok ? null : fix, ...(isJudged && !ok ? { isJudged } : {}) });
  try {
    await unlessSignalAborts(role.doctor(trial, note), signal);
  } catch (error) {
    const saw = error instanceof Error ? error.message : String(error);
    // A service that is no JSON-RPC server responds to `initialize` with an HTTP error, which the message of the error quotes.
    const isPlainHttp = trial.lastRequest === 'initialize' && /\bHTTP \d{3}, and /.test(saw);
    // An error may name, as its `culprit`, the step that has failed and a fix for it.
    const { step, fix } = (error instanceof CouldNotRun ? error.culprit : undefined) ?? {};
    note(step ?? trial.lastRequest ?? 'start', false, saw, fix ?? (isPlainHttp ? PLAIN_HTTP : fixFor(error)));
  } finally {
    await trial.end();
  }
  // `oddities` is the stored name of the warnings.
  return { target: target.name, role: role.name, steps, oddities: textsOf(trial.remarks) };
}

/** Records the steps that check the target's response to `initialize`, its *introduction*. `known` has the capabilities of the role. */
export function checkInitializeResponse(
  note: RecordCheckupStep,
  { introduction }: { readonly introduction: InitializeResponse },
  known: readonly string[],
): void {
  const { protocolVersion, capabilities } = introduction;
  note('protocol version', true, `it speaks ${protocolVersion}`, '');
  const names = Object.keys(capabilities);
  const unknown = names.filter((name) => !known.includes(name));
  const saw = unknown.length > 0 ? `unknown: ${unknown.join(', ')}` : names.join(', ') || 'none, and none is needed';
  note('capabilities', unknown.length === 0, saw, 'name only capabilities of the contract');
}

const PLAIN_HTTP =
  'name the address at which it speaks JSON-RPC; a plain HTTP service is tested as it is with `finality test effects FILE` (docs/extras/effects/applications.md)';

/** Returns the advice for whoever is to blame. There is none for a target that cannot start or work, since the error's message has it. */
function fixFor(error: unknown): string | null {
  if (error instanceof CannotStart) return null;
  if (!(error instanceof CouldNotRun)) return FIXES.harness;
  return error.fault === 'target' && !(error instanceof UnansweredCall) ? null : FIXES[error.fault];
}

const FIXES: Readonly<Record<CouldNotRunCause, string | null>> = {
  limit: null,
  target:
    'answer every request, also while calls of your own are open; run the command by itself with FINALITY_DATA_DIR set, and see what it prints',
  adapter:
    'look at your own log for that error; compare answers with `finality schema adapter`, and print nothing but messages to stdout',
  harness: 'report this: it is a fault of the harness',
} as const;
