/**
 * Implements `prove`, which proves the properties of a draft for any number of children and faults, or finds a counterexample. The code for
 * each kind of model says what is to be proved (`PreparedProof`). This file reads the options, runs the prover, and stores and reports the
 * result. The size of a proof is counted in *views*, each of which is one participant's state with the shared state.
 */

import { SEEDED_RUNS } from '../../properties/results/effort.ts';
import { remarksField } from '../../properties/results/remarks/index.ts';
import type { ProofResult } from '../../properties/results/result.ts';
import { proofText } from '../../reports/index.ts';
import type { FoundTrace } from '../../sims/model-checker/counterexamples/failure.ts';
import type { ProverInput } from '../../sims/prover/provable.ts';
import { proofOfDraft } from '../authors/verification/proof.ts';
import { usageError } from '../input-error.ts';
import { integerFrom } from '../inputs/documents.ts';
import { isUserModelFile } from '../inputs/drafts/draft-file.ts';
import { familyFrom } from '../inputs/drafts/family-draft.ts';
import { refuseEditsWithoutEffect } from '../inputs/drafts/file-details.ts';
import { STRICT_EXAMPLE_PATH } from '../inputs/examples.ts';
import { refuseUnknownFaults } from '../inputs/exploration.ts';
import { COMPOSITE_KIND } from '../kinds/composite.ts';
import { modelKindOf } from '../kinds/index.ts';
import type { PreparedProof } from '../kinds/searches.ts';
import { notice } from '../notices.ts';
import { refuseOverwriting, saveFailures, saveTraces, writeOrThrow } from '../store/results.ts';
import { headerOf } from '../store/run-header.ts';
import { type ResolvedInputs, resolveInputs } from './given.ts';
import { removeOldOutputsAndCheckOptions } from './option-names.ts';
import { finishRunAndReport, type Outcome, openRun } from './outcome.ts';
import type { ProveOptions } from './prove-options.ts';
import { headerWithWarningRules, resultWithWarningRules, warningRulesFrom } from './warning-rules.ts';
import { runWithProgressAndAbort } from './work.ts';

export interface Proof extends Outcome<ProofResult> {
  /** The counterexample of each violation: `check` takes its lines. */
  readonly traces: readonly FoundTrace[];
  /** The content of the failure file of each violation, which `replay` takes. */
  readonly failures: readonly { readonly id: string; readonly property: string }[];
}

export const MAX_VIEWS = '2000000';
export const CROSS_CHECK_RUNS = '300';

export async function prove(options: ProveOptions = {}): Promise<Proof> {
  if (typeof options !== 'object' || options instanceof URL)
    throw usageError('prove takes options: write prove({ draft, document })');
  removeOldOutputsAndCheckOptions('prove', options);
  const asked = resolveInputs(options.document ?? STRICT_EXAMPLE_PATH, options);
  const mostViews = integerFrom('--max-views', options.maxViews ?? MAX_VIEWS, 1, 100_000_000);
  const runs = integerFrom('--runs', options.runs ?? CROSS_CHECK_RUNS, 0, 1_000_000);
  refuseOverwriting(asked.file, options);
  /** `file` has the remarks of the draft's file. `around` lets a kind of model wrap the proof, and `test` identifies the document for the CI gate. */
  const { provable, faults, test, file, tables, change, around } = await prepareProof(asked, options);
  refuseEditsWithoutEffect(file);
  if (options.tables !== undefined) writeTables(options.tables, tables);
  /** The first file is the document. The built-in example is no input of the run. */
  const files = options.document === undefined ? asked.files.slice(1) : asked.files;
  const effort = { atLeast: { [SEEDED_RUNS]: runs }, with: faults };
  const plan = { draft: provable.system.name, subject: provable.subject, effort };
  const header = headerWithWarningRules({ ...headerOf('proof', files, plan), test }, warningRulesFrom(options, file));
  const run = openRun(header, options);
  const { value, seconds } = await runWithProgressAndAbort(
    (control) => {
      const proofOfOne = (each: ProverInput) => proofOfDraft(each, { maxViews: mostViews, runs, change }, control);
      return around?.(proofOfOne) ?? proofOfOne(provable);
    },
    ({ phase = 'search for a counterexample', states }) => `${phase}: ${states} so far`,
    options,
  );
  const { traces, files: failures } = value;
  const remarks = [...(file?.remarks ?? []), ...(value.result.remarks ?? [])];
  const result = resultWithWarningRules({ ...value.result, ...remarksField(remarks) }, header);
  notice(`${result.settings.reduce((sum, { views }) => sum + views, 0)} views in ${seconds.toFixed(1)} s`);
  if (run.isStored) saveTraces(traces);
  if (run.isStored) saveFailures(failures.map((failure) => ({ failure })));
  const report = { kind: 'proof', result, interrupted: options.signal?.aborted === true } as const;
  return {
    ...finishRunAndReport(run, report, (paint, isVerbose) => proofText(result, paint, isVerbose), options),
    traces,
    failures,
  };
}

function writeTables(path: string, tables: PreparedProof['tables']): void {
  if (tables === undefined)
    throw usageError('--tables: only a draft of composites can be written as tables', 'Leave the option out.');
  writeOrThrow(path, `${JSON.stringify(tables())}\n`);
}

/** Proves only the properties `ids`, and stores no record. */
export async function proofOf(ids: readonly string[], options: ProveOptions): Promise<ProofResult> {
  const { provable } = await prepareProof(resolveInputs(options.document ?? STRICT_EXAMPLE_PATH, options), options);
  const { value } = await runWithProgressAndAbort(
    (control) => proofOfDraft(provable, { maxViews: Number(MAX_VIEWS), only: ids }, control),
    () => 'proving',
    options,
  );
  return value.result;
}

/** The file of a draft tells its kind only once it has run, so wrong faults of a composite are refused before that. */
async function prepareProof(asked: ResolvedInputs, options: ProveOptions): Promise<PreparedProof> {
  const { file, draft, inline } = asked;
  if (modelKindOf(file, draft) === COMPOSITE_KIND) refuseUnknownFaults(options.allow);
  const family = isUserModelFile(file) ? undefined : familyFrom(draft, inline.definition);
  const searches = await modelKindOf(file, family?.reference.name ?? draft).searches();
  return searches.proof(asked, options);
}
