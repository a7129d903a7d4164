/** What a search is asked, what it keeps in the journal, and its result from that. `--resume` and `finality runs merge` read it. */

import * as z from 'zod';
import { foundScheduleResultSchema } from '../../../properties/results/conformance-result.ts';
import type { Remark } from '../../../properties/results/remarks/index.ts';
import type { FoundScheduleResult, RandomResult } from '../../../properties/results/result.ts';
import { faultSchema } from '../../../properties/results/verdict.ts';
import type { Journal } from '../../../sims/run/campaign/journal.ts';
import { Driver, type Entry } from '../search/driver.ts';
import type { SavedSchedule } from '../search/saved.ts';
import { type Extent, extentSchema, type Outcome, outcomeSchema, Tally } from '../search/tally.ts';

export interface SearchPlan {
  readonly seed: string;
  /** Null: as many as the role says, doubled for each fault that `depth` adds to the default. */
  readonly runs: number | null;
  /** The most faults in a schedule of a base scenario. */
  readonly depth: number;
  /** The search ends after so many kinds of failure. */
  readonly mostFailures: number;
  /** Played first. */
  readonly corpus: readonly SavedSchedule[];
  /** No option has asked for the search, so it is left out if it does not apply to the target. */
  readonly isDefault: boolean;
}

export const SEARCH_DEFAULTS: SearchPlan = {
  seed: '1',
  runs: null,
  depth: 3,
  mostFailures: 3,
  corpus: [],
  isDefault: false,
};

export interface Searched {
  /** Null if a default search does not apply. */
  readonly random: RandomResult | null;
  readonly isDefault?: boolean;
  readonly remarks: readonly Remark[];
  readonly limitations: readonly string[];
}

/** A batch is one walk down a tree, and as many drawn scenarios. */
export const batchSize = ({ depth }: SearchPlan): number => 2 * depth;

const corpusSchema = z.object({
  found: z.array(foundScheduleResultSchema),
  stuck: z.object({ fault: faultSchema, why: z.string() }).nullable(),
});
export type Replayed = Pick<RandomResult, 'found' | 'stuck'>;
export const NO_CORPUS: Replayed = { found: [], stuck: null };

/** The entries of one kind in the journal, by their numbers. */
const entry =
  <Value>(name: string, schema: z.ZodType<Value>) =>
  (index = 0): Entry<Value> => ({ key: `${name} ${String(index).padStart(9, '0')}`, schema });

export const KEPT = {
  extent: entry('search', extentSchema),
  corpus: entry<Replayed>('search corpus', corpusSchema),
  batch: entry<readonly Outcome[]>('search batch', z.array(outcomeSchema)),
  found: entry<FoundScheduleResult>('search failure', foundScheduleResultSchema),
};

export interface Shown {
  readonly extent: Extent;
  readonly replayed: Replayed;
  readonly tally: Tally;
  readonly found: readonly FoundScheduleResult[];
}

export function searchedFrom(plan: SearchPlan, { extent, replayed, tally, found }: Shown, isPart: boolean): Searched {
  const { seed, corpus, depth, isDefault } = plan;
  const isLeftOut = isDefault && extent.runs === 0;
  const limitations = isLeftOut && extent.whyNot !== null ? [`generated schedules: ${extent.whyNot}`] : [];
  if (isLeftOut && corpus.length === 0) return { random: null, remarks: [], limitations };
  const own = tally.result(found, isPart);
  /** Two labels may shrink to one schedule. */
  const distinct = own.found.filter(({ id }, index) => own.found.findIndex((each) => each.id === id) === index);
  const stuck = replayed.stuck ?? (isLeftOut ? null : own.stuck);
  return {
    random: { seed, kept: corpus.length, ...own, found: [...replayed.found, ...distinct], stuck, depth },
    isDefault,
    remarks: tally.remarks,
    limitations,
  };
}

/** What one machine would have found, from what all shards have kept. `missing`: what is in none, as a phrase. */
export function mergedSearch(plan: SearchPlan, journal: Journal): Searched | { readonly missing: string } {
  const driver = new Driver({ journal });
  const extent = driver.recalled(KEPT.extent());
  const replayed = plan.corpus.length === 0 ? NO_CORPUS : driver.recalled(KEPT.corpus());
  if (extent === undefined || replayed === undefined) return { missing: 'the generated schedules' };
  const tally = new Tally(extent, plan.mostFailures);
  const runs = extent.whyNot === null ? (extent.runs ?? 0) : 0;
  for (let batch = 0; batch * batchSize(plan) < runs && !tally.isOver; batch++) {
    const outcomes = driver.recalled(KEPT.batch(batch));
    if (outcomes === undefined) return { missing: `generated schedules from number ${batch * batchSize(plan)} on` };
    tally.add(outcomes);
  }
  const found = tally.failures.flatMap(({ run }) => driver.recalled(KEPT.found(run)) ?? []);
  if (found.length < tally.failures.length) return { missing: 'the shrunken failures of the search' };
  return searchedFrom(plan, { extent, replayed, tally, found }, false);
}
