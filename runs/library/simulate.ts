/**
 * Implements `simulate` and `finality sim`. A campaign is many seeded runs of one model, each of which is checked against every property. The
 * runs are divided into *blocks*, which worker threads run and the record stores one by one, so that a campaign can be resumed or split into
 * shards. This file also repeats one run by its number (`traceOfRun`), and runs one fault plan (`runOfPlan`).
 *
 * `journaled` makes a runner skip the blocks that the record has, and store the others. A `CampaignPreview` makes the first runs in this thread.
 */

import type { Remark } from '../../properties/results/remarks/index.ts';
import type { CampaignResult } from '../../properties/results/result.ts';
import { campaignText, earlyFailureText, NO_COLOURS } from '../../reports/index.ts';
import { journaled } from '../../sims/run/campaign/block-journal.ts';
import type { FailingRun } from '../../sims/run/campaign/block-result.ts';
import { scenarioOf } from '../../sims/run/campaign/campaign.ts';
import { CampaignPreview } from '../../sims/run/campaign/preview.ts';
import { searchCampaign } from '../../sims/run/campaign/search-campaign.ts';
import { draftDigestOf, type ReadPlan } from '../../sims/run/campaign/stored-plan.ts';
import { SeededChoices } from '../../sims/run/choices.ts';
import { traceLines } from '../../sims/run/observations/trace-lines.ts';
import { runWithChoices } from '../../sims/run/run.ts';
import { systemInThread } from '../../sims/run/systems/in-thread.ts';
import type { AnyScenario, System } from '../../sims/system.ts';
import {
  runAndJudgeCampaign,
  unreachedChangeRemarks,
  warningsOfViolationsOutsideBounds,
} from '../authors/verification/campaign.ts';
import { EXIT, type ExitCode } from '../exit.ts';
import { pathForMessage } from '../files.ts';
import { normalFormOfCampaign } from '../fingerprints/campaign-form.ts';
import { usageError } from '../input-error.ts';
import { readDocumentOrThrow } from '../inputs/document-file.ts';
import { type Count, corpusFrom, durationFrom, integerFrom, shardFrom } from '../inputs/documents.ts';
import {
  FILE_DETAILS_BY_DRAFT,
  type FileWarnings,
  refuseEditsWithoutEffect,
  trackEditedTransitionsOf,
} from '../inputs/drafts/file-details.ts';
import { draftOf } from '../inputs/recorded-system.ts';
import type { SettingOptions } from '../inputs/settings.ts';
import { kindRecordedAs, modelKindOf } from '../kinds/index.ts';
import type { SimulationInput } from '../kinds/kind.ts';
import { notice } from '../notices.ts';
import type { OpenRun } from '../store/open-run.ts';
import { MOST_RUNS, refuseOverwriting, resolveRandomSeed, saveFailures } from '../store/results.ts';
import { headerOf } from '../store/run-header.ts';
import { onDemandPool } from '../workers/worker-pool.ts';
import { faultPlanModelOf, PLAN_FILE, PlanRun } from './fault-plan.ts';
import {
  type DraftInput,
  type Input,
  type ResolvedInputs,
  refuseOptionsWithoutEffect,
  resolveInputs,
} from './given.ts';
import { removeOldOutputsAndCheckOptions } from './option-names.ts';
import { finishRunAndReport, finishShard, type Outcome, openRun, type RunOptions } from './outcome.ts';
import { type WarningOptions, warningRulesFrom } from './warning-rules.ts';
import { type WorkerOptions, withWorkerPool, workersFrom } from './work.ts';

export const SIMULATE_DEFAULTS = { runs: '20000', seed: '1', faults: 'main', minimum: '1' } as const;

/** The number of runs in a block. It is small, so that a kill, a time budget or a shard wastes little work. */
const BLOCK_RUNS = 2_000;

export interface TraceOptions extends SettingOptions {
  /** The draft whose rules the model follows: a name, a file, or what `defineDraft` returns. The default is `reference`. */
  readonly draft?: DraftInput;
  /** Scenarios or faults by name, joined by commas, or a scenario file. */
  readonly faults?: string;
  /** The seed of all random choices. The same seed gives the same runs. */
  readonly seed?: string;
  /** Go on with a document that the lint refuses. */
  readonly despiteLint?: boolean;
}

export interface PlanOptions extends TraceOptions, WarningOptions {
  /** How many runs to simulate. */
  readonly runs?: Count;
  /** A property counts as held only if the runs exercised it this often. */
  readonly minimum?: Count;
  /** A folder of failure files, which are replayed first. */
  readonly corpus?: string;
}

export interface CampaignOptions extends RunOptions, WorkerOptions {
  /** Seconds, or `90s`, `10m`, `2h`: no run starts after this time. */
  readonly timeBudget?: number | string;
  /** Given the first counterexample as soon as there is one, long before the shortest is known. */
  readonly onFirstFailure?: (text: string) => void;
}

export interface SimulateOptions extends PlanOptions, CampaignOptions {
  /** Do only part `i` of `n`, written as `i/n`. `finality runs merge` puts the parts together. */
  readonly shard?: string;
}

export interface Simulated extends Outcome<CampaignResult> {
  /** The shortest schedule of each violation, as the content of a failure file: `replay` takes it. */
  readonly failures: readonly { readonly id: string; readonly property: string }[];
}

/**
 * Runs a model many times under seeded faults, as `finality sim` does. `failures` has a shrunk schedule for each violation.
 *
 * @example
 * const { ok, text } = await simulate('invoice.composite.json', { runs: 10_000, seed: 'nightly' });
 * expect(ok, text).toBe(true);
 */
export async function simulate(input: Input, options: SimulateOptions = {}): Promise<Simulated> {
  removeOldOutputsAndCheckOptions('simulate', options);
  const shard = options.shard === undefined ? null : shardFrom(options.shard);
  /** A wrong value of `workers` is refused here, before a record begins. */
  workersFrom(options);
  if (budgetOf(options) !== undefined && shard !== null)
    throw usageError(
      '--shard cannot be used with --time-budget: parts that end by the clock do not make one campaign; use --runs',
    );
  const asked = resolveInputs(input, options);
  refuseOverwriting(asked.file, options);
  const planned = planFrom(asked, options);
  const header = {
    ...headerOf('campaign', asked.files, planned.plan, shard),
    test: normalFormOfCampaign(planned, options.faults),
  };
  return runCampaign(planned, openRun(header, options), options);
}

/**
 * Returns one run of a simulation, by its number, as the lines of a trace. The same arguments give the same bytes on every machine.
 *
 * @example
 * console.log(traceOfRun('invoice.composite.json', 7, { seed: 'nightly' }).join('\n'));
 */
export function traceOfRun(input: Input, run: Count, options: TraceOptions = {}): readonly string[] {
  const index = integerFrom('--trace', run, 0, 999_999_999);
  const { system, act, scenarios } = subjectOf(resolveInputs(input, options), options);
  const scenario = scenarioOf({ scenarios }, index);
  const choices = new SeededChoices(`${options.seed ?? SIMULATE_DEFAULTS.seed}/${index}`);
  const simulation = system.simulation(act, scenario);
  simulation.run(choices);
  return traceLines(
    draftOf(system),
    runWithChoices(system, act, scenario, choices.toSequence(simulation.choicePoints)).trace,
  );
}

/** The run of the fault plan in a file, and its verdict. A plan that did not happen as written is no pass. */
export function runOfPlan(
  input: Input,
  path: string,
  options: TraceOptions = {},
): { readonly lines: readonly string[]; readonly exitCode: ExitCode } {
  const subject = faultPlanModelOf(subjectOf(resolveInputs(input, options), options));
  const run = new PlanRun(subject, readDocumentOrThrow(path, PLAN_FILE), pathForMessage(path));
  const ending = (exitCode: ExitCode, verdict: string) => ({ exitCode, lines: [...String(run).split('\n'), verdict] });
  const violation = run.violation();
  if (violation !== undefined) return ending(EXIT.violated, `violated: ${violation}`);
  const undecided = run.undecided();
  if (undecided !== undefined) return ending(EXIT.inconclusive, `inconclusive: ${undecided}`);
  if (run.unapplied.length > 0)
    return ending(
      EXIT.inconclusive,
      'inconclusive: no required property is violated, but not all of the plan has applied',
    );
  return ending(EXIT.held, `held: this one run violates no property that is required of ${subject.system.name}`);
}

function subjectOf(asked: ResolvedInputs, options: TraceOptions): SimulationInput {
  const kind = modelKindOf(asked.file, asked.draft);
  refuseOptionsWithoutEffect(options, kind.nameInMessages, (option) => kind.optionsRefusedBySim.includes(option));
  return kind.simulation(asked.file, { ...options, ...asked, faults: options.faults ?? SIMULATE_DEFAULTS.faults });
}

/** `remarks` has what reading the document has found. A campaign that is put together from records lacks those. */
type PlannedCampaign = ReadPlan & Pick<SimulationInput, 'remarks'>;

/** Returns an empty object for a user-defined system or protocol, which has no draft. */
const draftIn = (system: System): object => ('draft' in system ? Object(system.draft) : {});

/** Returns the remarks and the accepted warnings of the user's model file or draft file. */
function fileOf(kind: SimulationInput['kind'], system: System): FileWarnings | undefined {
  return kindRecordedAs(kind).fileOf?.(system) ?? FILE_DETAILS_BY_DRAFT.get(draftIn(system));
}

export function planFrom(asked: ResolvedInputs, options: PlanOptions): PlannedCampaign {
  const runs = integerFrom('--runs', options.runs ?? SIMULATE_DEFAULTS.runs, 1, MOST_RUNS);
  const minimum = integerFrom('--minimum', options.minimum ?? SIMULATE_DEFAULTS.minimum, 1, 1_000_000_000);
  const seed = resolveRandomSeed(String(options.seed ?? SIMULATE_DEFAULTS.seed));
  const { kind, system, act, scenarios, remarks = [] } = subjectOf(asked, options);
  const file = fileOf(kind, system);
  refuseEditsWithoutEffect(file);
  const warningRules = warningRulesFrom(options, file);
  // A plan with the default rules reads as it has in every release, so the runs of those releases can be resumed.
  const rules = warningRules.fails && warningRules.accepted.length === 0 ? {} : { warningRules };
  const corpus = options.corpus === undefined ? [] : corpusFrom(options.corpus, system);
  const what = { kind, draft: system.name, written: draftDigestOf(system), act, scenarios: [...scenarios] };
  return { plan: { ...what, seed, runs, minimum, corpus, blockRuns: BLOCK_RUNS, ...rules }, system, remarks };
}

const budgetOf = ({ timeBudget }: CampaignOptions): number | undefined =>
  timeBudget === undefined ? undefined : durationFrom('--time-budget', String(timeBudget));

/** Runs the blocks that the record does not have yet. */
export async function runCampaign(
  { plan, system, remarks: ofDocument = [] }: PlannedCampaign,
  run: OpenRun,
  options: CampaignOptions,
): Promise<Simulated> {
  const [workers, budgetMs] = [workersFrom(options), budgetOf(options)];
  if (options.workers !== undefined && workers > 1 && systemInThread(system.sent) !== undefined)
    notice(`note: ${system.name} is made of functions, so it runs in one thread; --shard spreads it over processes`);
  const { shard } = run.header;
  const { onFirstFailure } = options;
  const started = performance.now();
  const preview = new CampaignPreview(system, plan);
  const isOnDemand = options.workers === undefined || workers === 1;
  const pool = isOnDemand ? onDemandPool(workers, system, plan.runs / (shard?.of ?? 1)) : workers;
  let ofChange: readonly Remark[] = [];
  const {
    result: judged,
    found,
    interrupted,
  } = await withWorkerPool(pool, options, ({ runner, stop, campaign, show }) => {
    const failing = onFirstFailure && showingFirst(preview, onFirstFailure);
    /** These remarks name the edited transitions that no run takes. They are computed first, since the blocks may or may not fill the same tables. */
    ofChange = unreachedChangeRemarks(system, plan, preview, trackEditedTransitionsOf(draftIn(system)));
    return runAndJudgeCampaign(system, (model) =>
      searchCampaign(journaled(runner, run), model, plan, plan.runs, plan.minimum, {
        corpus: plan.corpus,
        blockRuns: plan.blockRuns,
        inFlight: workers * 2,
        stop,
        ...(budgetMs === undefined ? {} : { isEnough: () => performance.now() - started > budgetMs }),
        ...(shard === null ? {} : { part: shard }),
        progress: campaign(system.name),
        ...(failing === undefined ? {} : { failing }),
        shortening: (property, done, of) => show(`shortening the schedules of ${property}, ${done + 1} of ${of}`),
      }),
    );
  });
  const remarks = [
    ...(fileOf(plan.kind, system)?.remarks ?? []),
    ...ofDocument,
    ...(interrupted ? [] : ofChange),
    ...(kindRecordedAs(plan.kind).blindSpotsAfterCampaign?.(system, judged.runs, found.length > 0) ?? []),
    ...warningsOfViolationsOutsideBounds(judged),
  ];
  const result =
    remarks.length === 0 ? judged : { ...judged, remarks, warningRules: plan.warningRules ?? warningRulesFrom({}) };
  if (interrupted) notice(`interrupted: what is printed covers ${result.runs} of ${result.requested} runs`);
  const report = { kind: 'campaign', result, interrupted } as const;
  const failures = found.map(({ failure }) => failure);
  if (shard !== null)
    return { ...finishShard(run, report, `${result.runs} of ${plan.runs} runs of ${system.name}`, options), failures };
  if (run.isStored) saveFailures(found);
  /** After a time budget, the same plan with this many runs gives the same result. */
  const done = { ...plan, runs: result.requested };
  return {
    ...finishRunAndReport(run, report, (paint, isVerbose) => campaignText(result, paint, isVerbose), options, done),
    failures,
  };
}

/** Shows one counterexample early. If the first runs have none, it returns a listener that looks for one among the failing runs of each block. */
function showingFirst(
  preview: CampaignPreview<unknown, AnyScenario>,
  show: (text: string) => void,
): ((runs: readonly FailingRun[]) => void) | undefined {
  let found = preview.firstFailure();
  if (found !== undefined) return void show(earlyFailureText(found, NO_COLOURS));
  return (runs) => {
    if (found !== undefined) return;
    found = preview.firstFailureAmong(runs);
    if (found !== undefined) show(earlyFailureText(found, NO_COLOURS));
  };
}
