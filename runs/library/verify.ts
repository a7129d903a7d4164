/**
 * Implements `verify`, which model-checks every schedule of a composite, a delegated task, a saga or a user's model up to a bound. The code
 * for each kind of model supplies a `Verifier`, which prepares the search. This file applies the defaults, runs the search, and stores and
 * reports its result.
 */

import { remarksField } from '../../properties/results/remarks/index.ts';
import type { VerificationResult } from '../../properties/results/result.ts';
import { verificationText } from '../../reports/index.ts';
import type { FoundTrace } from '../../sims/model-checker/counterexamples/failure.ts';
import type { Progress } from '../../sims/model-checker/slices.ts';
import { integerFrom } from '../inputs/documents.ts';
import { refuseEditsWithoutEffect } from '../inputs/drafts/file-details.ts';
import { modelKindOf } from '../kinds/index.ts';
import type { PreparedVerification, Verifier } from '../kinds/searches.ts';
import { notice } from '../notices.ts';
import { refuseOverwriting, saveFailures, saveTraces } from '../store/results.ts';
import { headerOf } from '../store/run-header.ts';
import { type Input, type ResolvedInputs, resolveInputs } from './given.ts';
import { removeOldOutputsAndCheckOptions } from './option-names.ts';
import { finishRunAndReport, type Outcome, openRun } from './outcome.ts';
import { remarksOfUnrequired } from './unrequired-violations.ts';
import { VERIFY_DEFAULTS, type VerifyOptions, type VerifySettings } from './verify-options.ts';
import { headerWithWarningRules, resultWithWarningRules, warningRulesFrom } from './warning-rules.ts';
import { runWithProgressAndAbort } from './work.ts';

export interface Verification extends Outcome<VerificationResult> {
  /** The shortest schedule of each violation: `check` takes its lines. */
  readonly traces: readonly FoundTrace[];
  /** The content of the failure file of each violation, which `replay` takes. */
  readonly failures: readonly { readonly id: string; readonly property: string }[];
}

async function verifierFor(asked: ResolvedInputs, options: VerifyOptions): Promise<Verifier> {
  const searches = await modelKindOf(asked.file, asked.draft).searches();
  return searches.verifier(asked, options);
}

async function prepareSearch(
  search: Verifier,
  asked: ResolvedInputs,
  options: VerifyOptions,
): Promise<PreparedVerification> {
  const chosen = Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined));
  const settings: VerifySettings = { ...VERIFY_DEFAULTS, ...chosen, ...asked };
  return search(settings, {
    mostStates: integerFrom('--max-states', settings.maxStates, 1, 500_000_000),
    mostBytes: integerFrom('--memory', settings.memory, 1, 1_000_000) * 2 ** 20,
  });
}

/** The result alone, without a record, files or notices. */
export async function verificationOf(input: Input, options: VerifyOptions): Promise<VerificationResult> {
  const asked = resolveInputs(input, options);
  const search = await prepareSearch(await verifierFor(asked, options), asked, options);
  return (await runWithProgressAndAbort(search.verify, progressText, options)).value.result;
}

export async function verify(input: Input, options: VerifyOptions = {}): Promise<Verification> {
  removeOldOutputsAndCheckOptions('verify', options);
  const asked = resolveInputs(input, options);
  const search = await verifierFor(asked, options);
  refuseOverwriting(asked.file, options);
  /**
   * `plan` and `test` go into the record's header. `file` has the remarks of the user's file, `unchecked` names the handlers that nothing can
   * trigger, and `reported` lets the kind of model adjust the result.
   */
  const {
    plan,
    test,
    model,
    verify: verifyModel,
    unchecked,
    file,
    reported,
  } = await prepareSearch(search, asked, options);
  refuseEditsWithoutEffect(file);
  const header = headerWithWarningRules(
    { ...headerOf('verification', asked.files, plan), test },
    warningRulesFrom(options, file),
  );
  const run = openRun(header, options);
  const { value: found, seconds } = await runWithProgressAndAbort(verifyModel, progressText, options);
  notice(`${found.result.states} states in ${seconds.toFixed(1)} s`);
  const value = reported?.(found) ?? found;
  const { interrupted, traces, files: failures } = value;
  const remarks = [
    ...(file?.remarks ?? []),
    ...(value.result.remarks ?? []),
    ...remarksOfUnrequired(value.result.properties),
  ];
  const searched: VerificationResult = {
    ...value.result,
    ...(model && { model }),
    ...(unchecked && { unchecked }),
    ...remarksField(remarks),
  };
  const result = resultWithWarningRules(searched, header);
  if (run.isStored) saveTraces(traces);
  if (run.isStored) saveFailures(failures.map((failure) => ({ failure })));
  const report = { kind: 'verification', result, interrupted } as const;
  return {
    ...finishRunAndReport(run, report, (paint, isVerbose) => verificationText(result, paint, isVerbose), options),
    traces,
    failures,
  };
}

function progressText({ phase, states, waiting, depth, bytes }: Progress, seconds: number): string {
  if (phase !== undefined) return `${phase}: ${states} states`;
  const rate = Math.round(states / seconds);
  return `${states} states, ${rate} a second, ${waiting} waiting, depth ${depth}, ${Math.floor(bytes / 2 ** 20)} MiB`;
}
