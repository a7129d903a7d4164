/**
 * The plan of a search, its entries in the journal of the run, and the result that is built from those. `--resume` and
 * `finality runs merge` read the entries, so their keys never change.
 */
import * as z from 'zod';
import { foundScheduleResultSchema } from '../../../properties/results/conformance-result.ts';
import type { Remark } from '../../../properties/results/remarks/index.ts';
import type { FoundScheduleResult, RandomResult } from '../../../properties/results/result.ts';
import { couldNotRunCauseSchema } from '../../../properties/results/verdict.ts';
import type { WorkJournal } from '../../../sims/run/campaign/journal.ts';
import { type JournalSlot, SearchDriver } from '../search/driver.ts';
import type { SavedSchedule } from '../search/saved.ts';
import { outcomeSchema, type SearchSize, searchSizeSchema, type TalliedOutcome, Tally } from '../search/tally.ts';

export interface SearchPlan {
  readonly seed: string;
  /** How many schedules are generated. If it is null, `search-size.ts` decides. */
  readonly runs: number | null;
  /** The most faults in a schedule of a base scenario. */
  readonly depth: number;
  /** The search ends when this many different rules have been broken. */
  readonly mostFailures: number;
  /** The saved schedules that are replayed first. */
  readonly corpus: readonly SavedSchedule[];
  /** True if no option has asked for the search. It is then left out if it does not apply to the target. */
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

export interface ScheduleSearchResult {
  /** The field `random` of the run's result. It is null if a default search does not apply. */
  readonly random: RandomResult | null;
  readonly isDefault?: boolean;
  readonly remarks: readonly Remark[];
  /** The lines under `Not tested` in the report. */
  readonly limitations: readonly string[];
}

/** Says as a phrase what a merge has found in no shard, such as "the generated schedules". */
export interface MissingFromShards {
  readonly missing: string;
}

/** A batch has one walk of up to `depth` schedules, and about as many schedules of drawn scenarios. */
export const batchSize = ({ depth }: SearchPlan): number => 2 * depth;

/** `found` has the saved schedules that have failed, and `stuck` the first reason why one has shown nothing. */
export type CorpusResult = Pick<RandomResult, 'found' | 'stuck'>;
export const NO_CORPUS: CorpusResult = { found: [], stuck: null };

const corpusResultSchema = z.object({
  found: z.array(foundScheduleResultSchema),
  stuck: z.object({ fault: couldNotRunCauseSchema, why: z.string() }).nullable(),
});
const batchSchema = z.array(outcomeSchema);

const numberedKey = (name: string, index: number): string => `${name} ${String(index).padStart(9, '0')}`;

export const JOURNAL_ENTRIES = {
  size: (): JournalSlot<SearchSize> => ({ key: numberedKey('search', 0), schema: searchSizeSchema }),
  corpus: (): JournalSlot<CorpusResult> => ({ key: numberedKey('search corpus', 0), schema: corpusResultSchema }),
  batch: (batch: number): JournalSlot<readonly TalliedOutcome[]> => ({
    key: numberedKey('search batch', batch),
    schema: batchSchema,
  }),
  /** The failure of the schedule with this number, after shrinking. */
  failure: (run: number): JournalSlot<FoundScheduleResult> => ({
    key: numberedKey('search failure', run),
    schema: foundScheduleResultSchema,
  }),
};

/** What the steps of a search have returned. `found` has the failures of the tally, after shrinking. */
interface SearchParts {
  readonly size: SearchSize;
  readonly corpus: CorpusResult;
  readonly tally: Tally;
  readonly found: readonly FoundScheduleResult[];
}

export function buildSearchResult(plan: SearchPlan, parts: SearchParts, isShard: boolean): ScheduleSearchResult {
  const { seed, depth, isDefault } = plan;
  const { size, corpus, tally } = parts;
  const isLeftOut = isDefault && size.runs === 0;
  const limitations = isLeftOut && size.whyNot !== null ? [`generated schedules: ${size.whyNot}`] : [];
  if (isLeftOut && plan.corpus.length === 0) return { random: null, remarks: [], limitations };

  const generated = tally.result(parts.found, isShard);
  // The failures of two rules may shrink to one schedule, which is then reported once.
  const distinct = generated.found.filter(({ id }, index, all) => all.findIndex((each) => each.id === id) === index);
  const found = [...corpus.found, ...distinct];
  const stuck = corpus.stuck ?? (isLeftOut ? null : generated.stuck);
  // In a stored result, `kept` counts the saved schedules, and `stuck` says why the search could not go on.
  const random = { seed, kept: plan.corpus.length, ...generated, found, stuck, depth };
  return { random, isDefault, remarks: tally.remarks, limitations };
}

/** Returns what one machine would have found, from the entries of all shards. */
export function mergeSearch(plan: SearchPlan, journal: WorkJournal): ScheduleSearchResult | MissingFromShards {
  const driver = new SearchDriver({ journal });
  const size = driver.recalled(JOURNAL_ENTRIES.size());
  const corpus = plan.corpus.length === 0 ? NO_CORPUS : driver.recalled(JOURNAL_ENTRIES.corpus());
  if (size === undefined || corpus === undefined) return { missing: 'the generated schedules' };

  const tally = new Tally(size, plan.mostFailures);
  const runs = size.whyNot === null ? (size.runs ?? 0) : 0;
  for (let batch = 0; batch * batchSize(plan) < runs && !tally.isOver; batch++) {
    const outcomes = driver.recalled(JOURNAL_ENTRIES.batch(batch));
    if (outcomes === undefined) return { missing: `generated schedules from number ${batch * batchSize(plan)} on` };
    tally.add(outcomes);
  }

  const found = tally.failures.flatMap(({ run }) => driver.recalled(JOURNAL_ENTRIES.failure(run)) ?? []);
  if (found.length < tally.failures.length) return { missing: 'the shrunken failures of the search' };
  return buildSearchResult(plan, { size, corpus, tally, found }, false);
}
