/**
 * The strategy of walks, which searches a role after its named cases: the corpus, then numbered batches of generated schedules, then the
 * shrinking of what failed. A batch depends only on the seed and its number, so jobs and shards can deal them out.
 */

import type { ConformanceLevel, FoundScheduleResult } from '../../../properties/results/result.ts';
import type { Journal } from '../../../sims/run/campaign/journal.ts';
import type { Part } from '../../../sims/run/campaign/parts.ts';
import { CouldNotRun, unlessEnded } from '../../io/could-not-run.ts';
import { isError } from '../../io/realms.ts';
import type { Role } from '../role.ts';
import { Driver } from '../search/driver.ts';
import { scheduleText } from '../search/faults.ts';
import type { AnyGenerator } from '../search/generator.ts';
import { needsPowerLoss } from '../search/saved.ts';
import { Spare } from '../search/spare.ts';
import { type Extent, type Outcome, Tally } from '../search/tally.ts';
import type { TrialSettings } from '../trial.ts';
import { Batches } from './batches.ts';
import { type Play, SchedulePlayer } from './generated-case.ts';
import { introduced, type Notes, noteRemarks } from './one-case.ts';
import {
  batchSize,
  KEPT,
  NO_CORPUS,
  type Replayed,
  SEARCH_DEFAULTS,
  type Searched,
  type SearchPlan,
  searchedFrom,
} from './search-record.ts';

export interface SearchOptions extends TrialSettings {
  readonly level: ConformanceLevel;
  readonly journal?: Journal;
  readonly part?: Part;
  /** Failures of these rules do not end the search. */
  readonly knownRules?: ReadonlySet<string>;
  /** True once the time budget is used up. It limits the `runs` of the plan, and raises the role's default. */
  readonly isOutOfTime?: () => boolean;
  /** Given if the corpus was drawn without knowing the target, so that its faults need not find their calls. It is told of each run. */
  readonly onDrawnSchedule?: (play: Play) => void;
  /** Told after each batch. `of`: null if the time budget decides. */
  readonly searching?: (played: number, of: number | null, failures: number) => void;
}

export class Search {
  private readonly role: Role;
  private readonly generator: AnyGenerator;
  private readonly plan: SearchPlan;
  private readonly options: SearchOptions;
  private readonly notes: Notes;

  constructor(role: Role, generator: AnyGenerator, plan: SearchPlan, options: SearchOptions, notes: Notes) {
    this.role = role;
    this.generator = generator;
    this.plan = plan;
    this.options = options;
    this.notes = notes;
  }

  /** `jobs`: how many schedules may run at once, asked when the target is known. */
  async result(jobs: () => number): Promise<Searched> {
    const { role, generator, plan, options, notes } = this;
    const { journal, part } = options;
    const stuck = await this.startTarget();
    const driver = new Driver({ journal, part, jobs: jobs() });
    const player = new SchedulePlayer(role, generator, options, notes);
    const isFinal = () => stuck === null || part !== undefined;
    const extent = await driver.once(KEPT.extent(), async () => this.extent(stuck === null), isFinal);
    const tally = new Tally(extent, plan.mostFailures, options.knownRules);
    const replayed = stuck === null ? await this.replayed(driver, player) : { found: [], stuck };
    if (stuck !== null && part !== undefined && !this.isEnded) {
      journal?.keep(KEPT.corpus().key, replayed);
      journal?.keep(KEPT.batch().key, [
        { run: 0, verdict: { verdict: 'could not run', ...stuck }, faults: 0, isDrawn: false },
      ]);
    }
    tally.stuck = stuck;
    const found = await driver.search({
      explore: async () => {
        if (extent.runs !== 0 && extent.whyNot === null) await this.playBatches(driver, player, extent, tally);
        return tally.failures;
      },
      examine: async (failure) =>
        this.isEnded
          ? player.finding(failure.label, failure.run, failure)
          : driver.once(
              KEPT.found(failure.run),
              () => player.shrunk(failure),
              () => !this.isEnded,
            ),
    });
    return searchedFrom(plan, { extent, replayed, tally, found }, part !== undefined);
  }

  private get isEnded(): boolean {
    return this.options.signal?.aborted === true;
  }

  /** What has no verdict may get one another time, so it is not kept. But `merge` must know that a shard has tried it. */
  private get isWholePart(): boolean {
    return this.options.part !== undefined && !this.isEnded;
  }

  private get ending(): NonNullable<Replayed['stuck']> {
    return { fault: 'limit', why: String(this.options.signal?.reason) };
  }

  /** Starts the target once if no named case has. Returns why nothing can be played; null if something can. */
  private async startTarget(): Promise<Replayed['stuck']> {
    const { role, options, notes } = this;
    if (this.isEnded) return this.ending;
    if (notes.hopeless !== null) return { fault: 'limit', why: notes.hopeless };
    if (notes.identity !== null) return null;
    const trial = role.open({ ...options, name: 'search' }, notes.learnt);
    try {
      await unlessEnded(introduced(role, trial, notes), options.signal);
      notes.now = trial.now();
      return null;
    } catch (error) {
      if (!isError(error)) throw error;
      return { fault: error instanceof CouldNotRun ? error.fault : 'target', why: error.message };
    } finally {
      await trial.end();
    }
  }

  private extent(isKnown: boolean): Extent {
    const { generator, plan, notes } = this;
    const { isDriven, learnt } = notes;
    if (!isKnown) return { runs: plan.runs ?? 1, isDriven, whyNot: null };
    const whyNot = plan.runs === 0 ? null : (generator.whyNot?.(learnt, isDriven) ?? null);
    if (plan.isDefault && whyNot !== null) return { runs: 0, isDriven, whyNot };
    const isOpenEnded = plan.runs === null && this.options.isOutOfTime !== undefined;
    return { runs: isOpenEnded ? null : (plan.runs ?? this.defaultRuns), isDriven, whyNot };
  }

  private get defaultRuns(): number {
    const { learnt, isDriven } = this.notes;
    const { depth, isDefault } = this.plan;
    const usual = this.generator.defaultRuns(learnt, isDriven);
    return isDefault ? usual : Math.max(usual, batchSize(this.plan)) * 2 ** Math.max(0, depth - SEARCH_DEFAULTS.depth);
  }

  /** The first shard plays the corpus. A schedule of which no fault strikes any more has shown nothing. */
  private async replayed(driver: Driver, player: SchedulePlayer): Promise<Replayed> {
    if (this.plan.corpus.length === 0 || !driver.isMine(0)) return NO_CORPUS;
    return driver.once(
      KEPT.corpus(),
      () => this.playCorpus(player),
      ({ stuck }) => stuck === null || this.isWholePart,
    );
  }

  private async playCorpus(player: SchedulePlayer): Promise<Replayed> {
    const { onDrawnSchedule } = this.options;
    const whyNot = onDrawnSchedule && this.generator.whyNot?.(this.notes.learnt, this.notes.isDriven);
    if (whyNot) return { found: [], stuck: { fault: 'limit', why: whyNot } };
    const found: FoundScheduleResult[] = [];
    let stuck: Replayed['stuck'] = null;
    for (const [index, saved] of this.plan.corpus.entries()) {
      if (needsPowerLoss(saved) && this.options.powerLoss === undefined) {
        stuck ??= { fault: 'limit', why: 'a saved schedule was found with --power-loss, and shows nothing without it' };
        continue;
      }
      const play = await player.play(`saved-${index + 1}`, saved);
      onDrawnSchedule?.(play);
      const { verdict } = play.result;
      const label = play.broken.find((each) => saved.breaks.includes(each)) ?? play.broken[0];
      noteRemarks(this.notes, play.remarks);
      if (label !== undefined) found.push(player.finding(label, null, play));
      else if (verdict.verdict === 'could not run') stuck ??= { fault: verdict.fault, why: verdict.why };
      else if (verdict.verdict === 'not applicable') stuck ??= { fault: 'limit', why: verdict.why };
      else if (onDrawnSchedule === undefined && saved.steps.length > 0 && play.schedule.steps.length === 0)
        stuck ??= { fault: 'limit', why: `the target no longer makes the calls of ${scheduleText(saved.steps)}` };
    }
    return { found, stuck };
  }

  private async playBatches(driver: Driver, player: SchedulePlayer, { runs }: Extent, tally: Tally): Promise<void> {
    const { part, isOutOfTime, searching } = this.options;
    const batches = new Batches(this.generator, this.plan, player);
    const size = batchSize(this.plan);
    const stride = part?.of ?? 1;
    const atLeast = this.plan.runs === null ? this.defaultRuns : 0;
    const done = new Map<number, readonly Outcome[]>();
    let next = (part?.index ?? 1) - 1;
    let due = next;
    const isWanted = (batch: number): boolean =>
      !tally.isOver &&
      batch * size < (runs ?? Number.POSITIVE_INFINITY) &&
      (batch * size < atLeast || isOutOfTime?.() !== true);
    const job = async (spare: Spare): Promise<void> => {
      while (isWanted(next)) {
        const batch = next;
        next += stride;
        const count = Math.min(size, (runs ?? Number.POSITIVE_INFINITY) - batch * size);
        const play = () => batches.played(batch, count, spare, () => tally.isOver || this.isEnded);
        const isFinal = (all: readonly Outcome[]) =>
          all.length === count && (this.isWholePart || (!this.isEnded && all.every(isJudged)));
        const outcomes = await driver.once(KEPT.batch(batch), play, isFinal);
        done.set(batch, this.isEnded ? outcomes.filter(isJudged) : outcomes);
        for (; done.has(due); due += stride) {
          tally.add(done.get(due) ?? []);
          done.delete(due);
        }
        searching?.(tally.played, runs, tally.failures.length);
        if (this.isEnded) return;
      }
    };
    const spares = Array.from({ length: driver.jobs }, () => new Spare());
    await driver.each(spares, (spare) => job(spare).finally(() => spare.end()));
    if (this.isEnded && !tally.isOver) tally.stuck = this.ending;
  }
}

const isJudged = ({ verdict }: Outcome): boolean => verdict.verdict !== 'could not run';
