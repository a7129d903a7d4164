/**
 * Adds up the outcomes of a search's schedules, in the order of their numbers, and says when the search has found enough. So neither the
 * result nor the end of the search depends on jobs, on shards, or on whether the run was resumed.
 */

import * as z from 'zod';
import { caseResultSchema } from '../../../properties/results/conformance-result.ts';
import type { Plain } from '../../../properties/results/plain.ts';
import { type Remark, remark } from '../../../properties/results/remarks/index.ts';
import { storedRemarkSchema } from '../../../properties/results/remarks/migration.ts';
import type { FoundScheduleResult, RandomResult } from '../../../properties/results/result.ts';
import { checkVerdictSchema } from '../../../properties/results/verdict.ts';

/** What the journal stores of one schedule. */
export const outcomeSchema = z.object({
  /** The number of the schedule, or null for a saved schedule of the user. */
  run: z.int().nullable(),
  verdict: checkVerdictSchema,
  /** How many faults were injected. */
  faults: z.int(),
  /** True if the scenario was drawn at random, and false for a base scenario. */
  isDrawn: z.boolean(),
  warnings: z.array(storedRemarkSchema).optional(),
  failure: z
    .object({
      label: z.string(),
      schedule: z.object({ scenario: z.unknown(), steps: z.array(z.object({ at: z.string(), fault: z.string() })) }),
      result: caseResultSchema,
    })
    .optional(),
});
export type TalliedOutcome = Plain<typeof outcomeSchema>;
export type TalliedFailure = NonNullable<TalliedOutcome['failure']> & { readonly run: number };

/** How much a search is to run, once the target is known. The journal stores this too. */
export const searchSizeSchema = z.object({
  /** How many schedules, or null if they go on until the time budget is used up. */
  runs: z.int().nullable(),
  /** True if the target is on a virtual clock. */
  isDriven: z.boolean(),
  /** Why no generated schedule applies to the target, or null if they do. */
  whyNot: z.string().nullable(),
});
export type SearchSize = z.infer<typeof searchSizeSchema>;

/** Why a search could not go on, and who is to blame for that. A result has it in the field `stuck`. */
export type SearchBlocker = NonNullable<RandomResult['stuck']>;

/** A failing schedule is slow to run. So the search also ends after this many failing schedules for each wanted label, whatever their labels. */
const FAILING_RUNS_PER_LABEL = { onVirtualClock: 8, inRealTime: 2 } as const;
/** The share of schedules that may stay without a verdict. */
const MAX_UNJUDGED_SHARE = 0.1;
/** For that share, a search that only a time budget ends counts as at least this many schedules. */
const ASSUMED_RUNS = 100;
/** In fewer schedules than these, chance may have it that no fault is injected. */
const MIN_RUNS_WITH_FAULTS = 20;
const MAX_REMARKS = 20;

export class Tally {
  /** The first failure of each label. */
  readonly failures: TalliedFailure[] = [];
  /** How many schedules have ended, with a verdict or without. */
  finished = 0;
  private readonly size: SearchSize;
  private readonly maxLabels: number;
  /** Failures with these labels are reported, but do not end the search. */
  private readonly knownRules: ReadonlySet<string>;
  private blocker: SearchBlocker | null = null;
  private readonly failingRunsByLabel = new Map<string, number>();
  private readonly remarksByPattern = new Map<string, Remark>();
  /** At index n, how many schedules with n faults have passed or failed. */
  private readonly judgedRunsByFaults: number[] = [];
  private judgedDrawnRuns = 0;
  /** For each schedule that has no verdict although nobody is to blame, the reason. */
  private readonly unjudgedReasons: string[] = [];

  constructor(size: SearchSize, maxLabels: number, knownRules: ReadonlySet<string> = new Set()) {
    this.size = size;
    this.maxLabels = maxLabels;
    this.knownRules = knownRules;
  }

  /** True if no further schedule should run, or count. */
  get isOver(): boolean {
    return this.blocker !== null || this.hasFoundEnough || this.hasTooManyUnjudged;
  }

  private get hasFoundEnough(): boolean {
    const newLabels = [...this.failingRunsByLabel].filter(([label]) => !this.knownRules.has(label));
    const failingRuns = newLabels.reduce((sum, [, count]) => sum + count, 0);
    const { onVirtualClock, inRealTime } = FAILING_RUNS_PER_LABEL;
    const maxFailingRuns = this.maxLabels * (this.size.isDriven ? onVirtualClock : inRealTime);
    return newLabels.length >= this.maxLabels || failingRuns >= maxFailingRuns;
  }

  /** True if the search would be inconclusive even if all its remaining schedules had a verdict. */
  private get hasTooManyUnjudged(): boolean {
    const allRuns = Math.max(this.finished, this.size.runs ?? ASSUMED_RUNS);
    return this.unjudgedReasons.length > MAX_UNJUDGED_SHARE * allRuns;
  }

  /** Ends the search for a reason that no schedule has shown, such as a target that does not start. */
  block(blocker: SearchBlocker): void {
    this.blocker = blocker;
  }

  /** Counts the outcomes one by one, and ignores those that come after the end of the search. */
  add(outcomes: readonly TalliedOutcome[]): void {
    for (const outcome of outcomes) {
      if (this.isOver) return;
      this.finished++;
      for (const warning of outcome.warnings ?? []) this.addRemark(warning);
      const { run, verdict } = outcome;
      if (verdict.verdict === 'not applicable') continue;
      // The `fault` of a verdict names who is to blame, and `limit` means that nobody is.
      if (verdict.verdict !== 'could not run') this.addJudged(outcome);
      else if (verdict.fault === 'limit') this.unjudgedReasons.push(verdict.why);
      else this.blocker = { fault: verdict.fault, why: `in schedule ${run}: ${verdict.why}` };
    }
  }

  private addJudged({ run, faults, isDrawn, failure }: TalliedOutcome): void {
    this.judgedRunsByFaults[faults] = (this.judgedRunsByFaults[faults] ?? 0) + 1;
    if (isDrawn) this.judgedDrawnRuns++;
    if (failure === undefined || run === null) return;
    const earlierFailures = this.failingRunsByLabel.get(failure.label) ?? 0;
    this.failingRunsByLabel.set(failure.label, earlierFailures + 1);
    if (earlierFailures === 0) this.failures.push({ ...failure, run });
  }

  /** Remarks that differ only in numbers or hashes are given once. The first remark of each id is kept also beyond the limit. */
  private addRemark(added: Remark): void {
    const pattern = `${added.id} ${added.text.replace(/\b[\da-f]{8,}\b|\d+/g, '')}`;
    const isFirstOfItsId = ![...this.remarksByPattern.values()].some(({ id }) => id === added.id);
    const hasRoom = isFirstOfItsId || this.remarksByPattern.size < MAX_REMARKS;
    if (hasRoom && !this.remarksByPattern.has(pattern)) this.remarksByPattern.set(pattern, added);
  }

  get remarks(): readonly Remark[] {
    const ofSchedules = [...this.remarksByPattern.values()];
    const [firstReason] = this.unjudgedReasons;
    if (firstReason === undefined) return ofSchedules;
    const text = `${this.unjudgedReasons.length} of the generated schedules had no verdict, the first because: ${firstReason}`;
    return [...ofSchedules, remark('schedules-without-verdict', text)];
  }

  /**
   * `found` has the failures after shrinking. The result has three counts:
   *
   * - `runs` is the number of schedules that have passed or failed.
   * - `requested` equals `runs`, unless the search is stuck. A search that has found enough, or has used its time, did all that was asked.
   * - `planned` exists only if the time budget has cut the search short. It is what `runs` would have been.
   */
  result(found: readonly FoundScheduleResult[], isShard: boolean): Omit<RandomResult, 'seed' | 'kept'> {
    const byFaults = Array.from(this.judgedRunsByFaults, (count = 0) => count);
    const runs = byFaults.reduce((sum, count) => sum + count, 0);
    // A shard may have got few schedules or none, so only the merge can say whether the search has shown enough.
    const mayBeInconclusive = this.failures.length === 0 && !isShard;
    const why = mayBeInconclusive ? this.whyInconclusive(runs) : null;
    const stuck: SearchBlocker | null = this.blocker ?? (why === null ? null : { fault: 'limit', why });
    const hasEndedByBudget = stuck === null && !isShard && !this.isOver;
    const runsLeftOut = hasEndedByBudget ? (this.size.runs ?? 0) - this.finished : 0;
    return {
      runs,
      requested: stuck === null ? runs : (this.size.runs ?? runs),
      ...(runsLeftOut > 0 ? { planned: runs + runsLeftOut } : {}),
      found: found.map((each) => ({ ...each, schedules: this.failingRunsByLabel.get(each.label) ?? 1 })),
      stuck,
      byFaults,
      drawn: this.judgedDrawnRuns,
    };
  }

  /** Returns why a search without failures must not count as passed, or null if it may. */
  private whyInconclusive(judgedRuns: number): string | null {
    const { unjudgedReasons, finished, size } = this;
    if (size.whyNot !== null || size.runs === 0) return size.whyNot;
    if (unjudgedReasons.length > MAX_UNJUDGED_SHARE * finished)
      return `${unjudgedReasons.length} of ${finished} schedules had no verdict: ${unjudgedReasons[0]}`;
    if (judgedRuns === 0) return finished === 0 ? 'no schedule was begun in time' : 'no schedule applies to the target';
    const hasInjectedFault = this.judgedRunsByFaults.length > 1;
    if (judgedRuns >= MIN_RUNS_WITH_FAULTS && !hasInjectedFault)
      return `no fault was injected in ${judgedRuns} schedules: the target made no call at which one can be`;
    return null;
  }
}
