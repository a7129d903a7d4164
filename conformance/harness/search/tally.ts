/**
 * Adds up what the schedules of a search have shown, in the order of their numbers. So the result, and the point at which
 * enough was found, depend neither on jobs nor on shards or kills.
 */

import * as z from 'zod';
import { caseResultSchema } from '../../../properties/results/conformance-result.ts';
import type { Plain } from '../../../properties/results/plain.ts';
import { type Remark, remark, storedRemarkSchema } from '../../../properties/results/remarks/index.ts';
import type { FoundScheduleResult, RandomResult } from '../../../properties/results/result.ts';
import { checkVerdictSchema } from '../../../properties/results/verdict.ts';

export const outcomeSchema = z.object({
  /** The number of the schedule; null for one of a corpus. */
  run: z.int().nullable(),
  verdict: checkVerdictSchema,
  /** How many faults struck. */
  faults: z.int(),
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
export type Outcome = Plain<typeof outcomeSchema>;
export type Failure = NonNullable<Outcome['failure']> & { readonly run: number };

/** What a search is to play, once the target is known. */
export const extentSchema = z.object({
  /** Null: until the time budget is used up. */
  runs: z.int().nullable(),
  isDriven: z.boolean(),
  /** Why no generated schedule applies to the target; null if they do. */
  whyNot: z.string().nullable(),
});
export type Extent = z.infer<typeof extentSchema>;

/** A failing schedule is slow to play, so the search ends after so many for each kind of failure that is wanted. */
const FAILING_PER_KIND = { driven: 8, real: 2 } as const;
/** The share of schedules that may stay without a verdict. */
const MAX_NOT_JUDGED = 0.1;
/** In fewer schedules than these, chance may have it that no fault strikes. */
const MIN_RUNS_WITH_FAULTS = 20;
const MAX_REMARKS = 20;

export class Tally {
  /** The first failure of each label. */
  readonly failures: Failure[] = [];
  stuck: RandomResult['stuck'] = null;
  /** Schedules that were played, with a verdict or without. */
  played = 0;
  private readonly extent: Extent;
  private readonly maxFailures: number;
  /** Their failures do not count as enough. */
  private readonly knownRules: ReadonlySet<string>;
  private readonly failing = new Map<string, number>();
  private readonly remarked = new Map<string, Remark>();
  private readonly byFaults: number[] = [];
  private readonly notJudged: string[] = [];
  private drawn = 0;

  constructor(extent: Extent, maxFailures: number, knownRules: ReadonlySet<string> = new Set()) {
    this.knownRules = knownRules;
    this.extent = extent;
    this.maxFailures = maxFailures;
  }

  get isOver(): boolean {
    const fresh = [...this.failing].filter(([label]) => !this.knownRules.has(label));
    const failing = fresh.reduce((sum, [, count]) => sum + count, 0);
    const enough = this.maxFailures * FAILING_PER_KIND[this.extent.isDriven ? 'driven' : 'real'];
    const isHopeless = this.notJudged.length > MAX_NOT_JUDGED * Math.max(this.played, this.extent.runs ?? 100);
    return this.stuck !== null || fresh.length >= this.maxFailures || failing >= enough || isHopeless;
  }

  add(outcomes: readonly Outcome[]): void {
    for (const { run, verdict, faults, isDrawn, warnings = [], failure } of outcomes) {
      if (this.isOver) return;
      this.played++;
      for (const each of warnings) this.addRemark(each);
      if (verdict.verdict === 'not applicable') continue;
      if (verdict.verdict === 'could not run') {
        if (verdict.fault === 'limit') this.notJudged.push(verdict.why);
        else this.stuck = { fault: verdict.fault, why: `in schedule ${run}: ${verdict.why}` };
        continue;
      }
      this.byFaults[faults] = (this.byFaults[faults] ?? 0) + 1;
      if (isDrawn) this.drawn++;
      if (failure === undefined || run === null) continue;
      const before = this.failing.get(failure.label) ?? 0;
      this.failing.set(failure.label, before + 1);
      if (before === 0) this.failures.push({ ...failure, run });
    }
  }

  /** Remarks that differ only in numbers are given once. The first remark of each id is kept also beyond the limit. */
  private addRemark(added: Remark): void {
    const key = `${added.id} ${added.text.replace(/\b[\da-f]{8,}\b|\d+/g, '')}`;
    const isFirstOfItsId = ![...this.remarked.values()].some(({ id }) => id === added.id);
    const hasRoom = isFirstOfItsId || this.remarked.size < MAX_REMARKS;
    if (hasRoom && !this.remarked.has(key)) this.remarked.set(key, added);
  }

  get remarks(): readonly Remark[] {
    const [why] = this.notJudged;
    const open = `${this.notJudged.length} of the generated schedules had no verdict, the first because: ${why}`;
    return [...this.remarked.values(), ...(why === undefined ? [] : [remark('schedules-without-verdict', open)])];
  }

  /** `found`: the failures, shrunk. `isPart`: of one shard, which may have got few schedules or none. */
  result(found: readonly FoundScheduleResult[], isPart: boolean): Omit<RandomResult, 'seed' | 'kept'> {
    const byFaults = Array.from(this.byFaults, (count = 0) => count);
    const runs = byFaults.reduce((sum, count) => sum + count, 0);
    const why = this.failures.length > 0 || isPart ? null : this.whyInconclusive(runs);
    const stuck = this.stuck ?? (why === null ? null : ({ fault: 'limit', why } as const));
    const isCut = stuck === null && !isPart && !this.isOver;
    const unplayed = isCut ? (this.extent.runs ?? 0) - this.played : 0;
    return {
      runs,
      /** A search that has found enough, or has used its time, did all that was asked. */
      requested: stuck === null ? runs : (this.extent.runs ?? runs),
      ...(unplayed > 0 ? { planned: runs + unplayed } : {}),
      found: found.map((each) => ({ ...each, schedules: this.failing.get(each.label) ?? 1 })),
      stuck,
      byFaults,
      drawn: this.drawn,
    };
  }

  private whyInconclusive(runs: number): string | null {
    const { notJudged, played, byFaults, extent } = this;
    if (extent.whyNot !== null || extent.runs === 0) return extent.whyNot;
    if (notJudged.length > MAX_NOT_JUDGED * played)
      return `${notJudged.length} of ${played} schedules had no verdict: ${notJudged[0]}`;
    if (runs === 0) return played === 0 ? 'no schedule was begun in time' : 'no schedule applies to the target';
    if (runs >= MIN_RUNS_WITH_FAULTS && byFaults.length < 2)
      return `no fault was injected in ${runs} schedules: the target made no call at which one can be`;
    return null;
  }
}
