/**
 * Searches for a schedule of faults that breaks the target, after the named cases have run:
 *
 * 1. The target is started once, if no case has done so, since the size of the search depends on it (`search-size.ts`).
 * 2. The saved schedules of the user are replayed (`corpus.ts`).
 * 3. Numbered batches of generated schedules run (`batches.ts`), until the budget is used up or enough has failed.
 * 4. The first failure of each rule is shrunk, and run again to confirm it (`schedule-runner.ts`).
 *
 * A batch depends only on the seed and its number, so jobs and shards can share the batches. `SearchDriver.runUnlessInJournal` stores
 * a new result only if its last argument, when there is one, says that the result is final. `options.part` is this machine's shard.
 */
import type { FoundScheduleResult } from '../../../properties/results/result.ts';
import { CouldNotRun, unlessSignalAborts } from '../../io/could-not-run.ts';
import { isError } from '../../io/realms.ts';
import { SearchDriver } from '../search/driver.ts';
import { ReuseSlot } from '../search/reuse-slot.ts';
import {
  type SearchBlocker,
  type SearchSize,
  type TalliedFailure,
  type TalliedOutcome,
  Tally,
} from '../search/tally.ts';
import { Batches } from './batches.ts';
import { replayCorpus } from './corpus.ts';
import { startTarget } from './one-trial.ts';
import { ScheduleRunner } from './schedule-runner.ts';
import type { ScheduleSearchOptions, SearchContext } from './search-options.ts';
import {
  batchSize,
  buildSearchResult,
  type CorpusResult,
  JOURNAL_ENTRIES,
  NO_CORPUS,
  type ScheduleSearchResult,
} from './search-record.ts';
import { defaultRuns, sizeOfSearch, sizeWithoutTarget } from './search-size.ts';

/** The context of a search whose target is known. */
interface RunningSearch extends SearchContext {
  readonly driver: SearchDriver;
  readonly runner: ScheduleRunner;
}

/** `jobs` returns how many schedules may run at once. It is called after the target has started. */
export async function runSearch(context: SearchContext, jobs: () => number): Promise<ScheduleSearchResult> {
  const { state, generator, plan, options } = context;
  const { journal, part } = options;
  const startBlocker = await ensureTargetHasStarted(context);
  const driver = new SearchDriver({ journal, part, jobs: jobs() });
  if (startBlocker !== null) return resultWithoutTarget(context, driver, startBlocker);

  const search: RunningSearch = { ...context, driver, runner: new ScheduleRunner(state, generator, options) };
  const size = await driver.runUnlessInJournal(JOURNAL_ENTRIES.size(), async () => sizeOfSearch(context));
  const corpus = await replayCorpusOnce(search);
  const tally = new Tally(size, plan.mostFailures, options.knownRules);
  const hasSchedules = size.runs !== 0 && size.whyNot === null;
  if (hasSchedules) await runBatches(search, size, tally);
  const found = await driver.each(tally.failures, (failure) => shrinkOnce(search, failure));
  return buildSearchResult(plan, { size, corpus, tally, found }, part !== undefined);
}

const isAborted = ({ signal }: ScheduleSearchOptions): boolean => signal?.aborted === true;
const blockerOfAbort = ({ signal }: ScheduleSearchOptions): SearchBlocker => ({
  fault: 'limit',
  why: String(signal?.reason),
});
const hasVerdict = ({ verdict }: TalliedOutcome): boolean => verdict.verdict !== 'could not run';

/**
 * Work that has no verdict usually stays out of the journal, so that `--resume` tries it again. A shard that was not aborted stores such
 * work all the same, because `runs merge` must know that it was tried.
 */
const storesUnjudgedWork = (options: ScheduleSearchOptions): boolean =>
  options.part !== undefined && !isAborted(options);

/** Starts the target once, unless a named case has done so. Returns why no schedule can run, or null if schedules can. */
async function ensureTargetHasStarted({ state, options }: SearchContext): Promise<SearchBlocker | null> {
  const { role, facts } = state;
  if (isAborted(options)) return blockerOfAbort(options);
  if (facts.fatalReason !== null) return { fault: 'limit', why: facts.fatalReason };
  if (facts.identity !== null) return null;
  const trial = role.open({ ...options, name: 'search' }, facts.learnt);
  try {
    const afterStart = await unlessSignalAborts(startTarget(role, trial, facts), options.signal);
    state.addFacts({ ...afterStart, clockMs: trial.now() });
    return null;
  } catch (error) {
    if (!isError(error)) throw error;
    return { fault: error instanceof CouldNotRun ? error.fault : 'target', why: error.message };
  } finally {
    await trial.end();
  }
}

/**
 * Returns the result of a search that could not begin. A merge needs the size, the corpus and the first batch, or it takes the shard for
 * unfinished. So a shard stores all three, as if the target had failed to start in schedule 0.
 */
async function resultWithoutTarget(
  context: SearchContext,
  driver: SearchDriver,
  blocker: SearchBlocker,
): Promise<ScheduleSearchResult> {
  const { plan, options } = context;
  const isShard = options.part !== undefined;
  const size = await driver.runUnlessInJournal(
    JOURNAL_ENTRIES.size(),
    async () => sizeWithoutTarget(context),
    () => isShard,
  );
  const corpus: CorpusResult = { found: [], stuck: blocker };
  if (storesUnjudgedWork(options)) {
    const firstSchedule: TalliedOutcome = {
      run: 0,
      verdict: { verdict: 'could not run', ...blocker },
      faults: 0,
      isDrawn: false,
    };
    options.journal?.keep(JOURNAL_ENTRIES.corpus().key, corpus);
    options.journal?.keep(JOURNAL_ENTRIES.batch(0).key, [firstSchedule]);
  }
  const tally = new Tally(size, plan.mostFailures);
  tally.block(blocker);
  return buildSearchResult(plan, { size, corpus, tally, found: [] }, isShard);
}

/** Only the first shard replays the corpus. */
async function replayCorpusOnce(search: RunningSearch): Promise<CorpusResult> {
  const { plan, options, driver, runner } = search;
  if (plan.corpus.length === 0 || !driver.isOfThisShard(0)) return NO_CORPUS;
  return driver.runUnlessInJournal(
    JOURNAL_ENTRIES.corpus(),
    () => replayCorpus(search, runner),
    ({ stuck }) => stuck === null || storesUnjudgedWork(options),
  );
}

/** Each job takes the next batch of this shard, until no further batch is wanted. */
async function runBatches(search: RunningSearch, { runs }: SearchSize, tally: Tally): Promise<void> {
  const { generator, plan, options, driver, runner } = search;
  const batches = new Batches(generator, plan, runner);
  // A time budget may end the search anywhere between `minRuns` and `maxRuns`. It cuts short a number that the user has given
  // (`plan.runs`), but never the role's default. Without such a number, only the budget ends the search, and `runs` is null.
  const maxRuns = runs ?? Number.POSITIVE_INFINITY;
  const minRuns = plan.runs === null ? defaultRuns(search) : 0;

  // The second of three shards has the batches 1, 4, 7 and so on. `turn` counts the batches of this shard from 0.
  const { index: shard, of: shards } = options.part ?? { index: 1, of: 1 };
  const batchAt = (turn: number): number => shard - 1 + turn * shards;
  const isWanted = (batch: number): boolean => {
    const firstRun = batch * batchSize(plan);
    return !tally.isOver && firstRun < maxRuns && (firstRun < minRuns || options.isOutOfTime?.() !== true);
  };

  const runBatchOnce = (batch: number, reuse: ReuseSlot): Promise<readonly TalliedOutcome[]> => {
    const count = Math.min(batchSize(plan), maxRuns - batch * batchSize(plan));
    const shouldStop = (): boolean => tally.isOver || isAborted(options);
    const belongsInJournal = (outcomes: readonly TalliedOutcome[]): boolean =>
      outcomes.length === count && !isAborted(options) && (storesUnjudgedWork(options) || outcomes.every(hasVerdict));
    return driver.runUnlessInJournal(
      JOURNAL_ENTRIES.batch(batch),
      () => batches.run(batch, count, reuse, shouldStop),
      belongsInJournal,
    );
  };

  const addToTally = inOrder((outcomes: readonly TalliedOutcome[]) => tally.add(outcomes));
  let nextTurn = 0;
  const job = async (reuse: ReuseSlot): Promise<void> => {
    while (isWanted(batchAt(nextTurn))) {
      const turn = nextTurn++;
      const outcomes = await runBatchOnce(batchAt(turn), reuse);
      // A schedule that the abort has cut short says nothing about the target.
      addToTally(turn, isAborted(options) ? outcomes.filter(hasVerdict) : outcomes);
      options.onSearchProgress?.(tally.finished, runs, tally.failures.length);
      if (isAborted(options)) return;
    }
  };
  const slots = Array.from({ length: driver.jobs }, () => new ReuseSlot());
  await driver.each(slots, (reuse) => job(reuse).finally(() => reuse.end()));
  if (isAborted(options) && !tally.isOver) tally.block(blockerOfAbort(options));
}

/** Returns a function that takes numbered values in any order, and passes them on to `consume` in the order 0, 1, 2 and so on. */
function inOrder<Value extends object>(consume: (value: Value) => void): (index: number, value: Value) => void {
  const waiting = new Map<number, Value>();
  let nextIndex = 0;
  return (index, value) => {
    waiting.set(index, value);
    for (let next = waiting.get(nextIndex); next !== undefined; next = waiting.get(nextIndex)) {
      waiting.delete(nextIndex++);
      consume(next);
    }
  };
}

/** After an abort, the failure is reported as it was found, and a resumed run shrinks it. */
async function shrinkOnce(
  { options, driver, runner }: RunningSearch,
  failure: TalliedFailure,
): Promise<FoundScheduleResult> {
  if (isAborted(options)) return runner.describeFailure(failure.label, failure.run, failure);
  return driver.runUnlessInJournal(
    JOURNAL_ENTRIES.failure(failure.run),
    () => runner.shrinkAndConfirm(failure),
    () => !isAborted(options),
  );
}
