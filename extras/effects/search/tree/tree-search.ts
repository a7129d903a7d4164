/**
 * Searches the tree of schedules breadth first: no fault, every single fault, pairs, then seeded samples of three. `../search.ts` supplies `play`, which runs
 * one schedule. Each failure is then shrunk and confirmed. The `SearchDriver` runs work side by side, keeps each result in the journal, and knows which schedules
 * belong to this shard, the share of the search that one machine runs.
 */
import { setImmediate } from 'node:timers/promises';
import type * as z from 'zod';
import { SearchDriver, type SearchDriverOptions } from '../../../../conformance/harness/search/driver.ts';
import { type FaultSchedule, scheduleText } from '../../../../conformance/harness/search/faults.ts';
import type { Schedule } from '../../../../conformance/harness/search/saved.ts';
import { shrinkSchedule } from '../../../../conformance/harness/search/shrink.ts';
import { type ConfirmationOptions, Confirmations, type ViolatingRun } from './confirmations.ts';
import {
  type ComesLast,
  childrenOf,
  gotAllItsFaults,
  interleavedByFaultKind,
  likeliestFirst,
  mostReproducibleFirst,
  prunedChildren,
  type ScheduleWithRun,
  type SearchedRun,
  sampledChildren,
  seededNumberOf,
} from './tree.ts';

export interface TreePlan {
  /** The most faults in one schedule. */
  readonly depth: number;
  readonly isPruned: boolean;
  /** The most schedules with three faults. */
  readonly samples: number;
  readonly seed: string;
}

/** Why a schedule is run: for the first time (`search`), because its first run has missed a fault (`reach`), or because that run has failed (`confirm`). */
export type RunPurpose = 'search' | 'reach' | 'confirm';

export interface TreeOptions<Run extends SearchedRun> extends TreePlan, SearchDriverOptions, ConfirmationOptions<Run> {
  /** Runs a schedule. `root` is the run without faults, once it is known. The result is undefined if the run was cut short, or cannot be had. */
  play(schedule: FaultSchedule, root: Run | undefined, purpose: RunPurpose): Promise<Run | undefined>;
  /** The single faults that pruning keeps; by default all. */
  readonly prunedSingles?: (schedules: readonly FaultSchedule[], root: Run) => readonly FaultSchedule[];
  readonly comesLast?: ComesLast;
  /** Reads a run back from the journal. */
  readonly runSchema: z.ZodType<Run>;
  /** Chooses, of the schedules that violate one case, those that are worth showing. It must keep at least one. */
  readonly failuresWorthShowing?: (
    label: string,
    failing: readonly ScheduleWithRun<Run>[],
  ) => readonly ScheduleWithRun<Run>[];
  /** These schedules are run in place of the tree, after the run without faults. */
  readonly only?: readonly FaultSchedule[];
  /** True once no further schedule should begin. What has failed is still shrunk and confirmed. */
  readonly isEnough?: () => boolean;
  /** One more failure may be enough, so no schedule begins while one is being confirmed. */
  readonly awaitsConfirmations?: boolean;
  readonly onScheduleDone?: (node: ScheduleWithRun<Run>, done: number, planned: number) => void;
}

export interface Level<Run extends SearchedRun> {
  readonly faults: number;
  /** Schedules of this length that the runs of the level before allow. */
  readonly possible: number;
  /** Those that pruning, sampling and sharding left. */
  readonly planned: number;
  readonly nodes: readonly ScheduleWithRun<Run>[];
}

export interface TreeFailure<Run extends SearchedRun> extends ViolatingRun<Run> {
  /** How many schedules of the search violated the case. */
  readonly count: number;
  /** How many runs of this schedule violated the case, and how many there were. */
  readonly reproduced: readonly [failed: number, played: number];
}

export interface TreeResult<Run extends SearchedRun> {
  readonly levels: readonly Level<Run>[];
  /** One for each label that was confirmed, with the shortest schedule that breaks it reliably. */
  readonly failures: readonly TreeFailure<Run>[];
  /** One for each other label that a schedule has broken: the search was ended before it could be confirmed. */
  readonly unconfirmed: readonly ViolatingRun<Run>[];
  /** The first runs whose failure did not happen again. `levels` has the later runs in their place. */
  readonly unrepeated: readonly ViolatingRun<Run>[];
  /** The first runs for which `onNewFailure` was called, in that order. */
  readonly announced: readonly ViolatingRun<Run>[];
}

export async function searchTree<Run extends SearchedRun>(options: TreeOptions<Run>): Promise<TreeResult<Run>> {
  const driver = new SearchDriver(options);
  const tree = new TreeStrategy(driver, options);
  const failures = await driver.each(await tree.explore(), (label) => tree.examine(label));
  const unconfirmed = tree.firstViolations.filter(({ label }) => !failures.some((each) => each.label === label));
  const { unrepeated, announced } = tree.confirmations;
  return { levels: tree.levels, failures, unconfirmed, unrepeated, announced };
}

class TreeStrategy<Run extends SearchedRun> {
  readonly levels: Level<Run>[] = [];
  readonly confirmations: Confirmations<Run>;
  private readonly driver: SearchDriver;
  private readonly options: TreeOptions<Run>;
  private readonly runs = new Map<string, Promise<Run | undefined>>();

  constructor(driver: SearchDriver, options: TreeOptions<Run>) {
    this.driver = driver;
    this.options = options;
    this.confirmations = new Confirmations((schedule, number) => this.node(schedule, number), options);
  }

  async explore(): Promise<readonly string[]> {
    await this.runLevel(0, 1, [[]]);
    if (this.root !== undefined) await this.grow(this.root);
    return this.firstViolations.map(({ label }) => label);
  }

  /** Chooses the schedule to report for a case. The simplest need not be the one that was met first, and is shown only if it is confirmed too. */
  async examine(label: string): Promise<TreeFailure<Run> | undefined> {
    const { confirmations, options } = this;
    const fails = ({ run }: ScheduleWithRun<Run>) => run.broken.includes(label);
    const failing = this.nodes.filter(fails);
    const [simplest] = mostReproducibleFirst(options.failuresWorthShowing?.(label, failing) ?? failing);
    const again = simplest && (await confirmations.repeat(await this.shortest(simplest.schedule, fails)));
    const shown = again !== undefined && fails(again) ? again : confirmations.confirmed.find(fails);
    if (shown === undefined) return undefined;
    const { schedule, run, timesRun: plays } = shown;
    return { schedule, run, label, count: failing.length, reproduced: [2, plays] };
  }

  get firstViolations(): readonly ViolatingRun<Run>[] {
    const byLabel = new Map<string, ViolatingRun<Run>>();
    for (const node of this.nodes)
      for (const label of node.run.broken) if (!byLabel.has(label)) byLabel.set(label, { ...node, label });
    return [...byLabel.values()];
  }

  private get nodes(): readonly ScheduleWithRun<Run>[] {
    return this.levels.flatMap((level) => level.nodes);
  }

  private get root(): Run | undefined {
    return this.levels[0]?.nodes[0]?.run;
  }

  private async grow(root: Run): Promise<void> {
    const { depth, isPruned, samples, seed, only, prunedSingles, comesLast } = this.options;
    if (only !== undefined) {
      const given = only.filter((schedule) => schedule.length > 0);
      if (given.length > 0) await this.runLevel(Math.max(...given.map(({ length }) => length)), given.length, given);
      return;
    }
    let planned: readonly FaultSchedule[] = [];
    for (let faults = 1; faults <= depth; faults++) {
      const parents = this.levels.at(-1)?.nodes ?? [];
      const all = parents.flatMap(childrenOf);
      if (faults > 2) planned = sampledChildren(planned, parents, samples, seed);
      else if (!isPruned) planned = likeliestFirst(all, root, comesLast);
      else
        planned = likeliestFirst(
          faults === 2 ? prunedChildren(parents, root) : (prunedSingles?.(all, root) ?? all),
          root,
          comesLast,
        );
      await this.runLevel(faults, all.length, planned.filter(this.isMine));
    }
  }

  /** Whether this shard runs the schedule. Each pair goes to one shard, with all that grows from it. Every shard needs the single faults to know the pairs. */
  private readonly isMine = (schedule: FaultSchedule): boolean => {
    const shardedLength = Math.min(this.options.depth, 2);
    return (
      schedule.length < shardedLength || this.driver.isOfThisShard(seededNumberOf('', schedule.slice(0, shardedLength)))
    );
  };

  private async runLevel(faults: number, possible: number, planned: readonly FaultSchedule[]): Promise<void> {
    const { isEnough, onScheduleDone: played, comesLast, awaitsConfirmations } = this.options;
    let done = 0;
    const nodes = await this.driver.each(interleavedByFaultKind(planned, comesLast), async (schedule) => {
      /** After a turn of the event loop, the callback `onScheduleDone` has got the confirmed result, so `isEnough` is up to date. */
      if (awaitsConfirmations === true) await this.confirmations.underway.then(() => setImmediate());
      if (faults > 0 && isEnough?.() === true) return undefined;
      const node = await this.confirmations.confirmIfNewFailure(this.reached(schedule));
      if (node !== undefined) played?.(node, ++done, planned.length);
      return node;
    });
    /** The nodes are sorted as planned, so that what is reported and extended does not depend on the order of the runs. */
    const places = new Map(planned.map((schedule, place) => [schedule, place]));
    const placeOf = ({ schedule }: ScheduleWithRun<Run>) => places.get(schedule) ?? 0;
    this.levels.push({
      faults,
      possible,
      planned: planned.length,
      nodes: nodes.toSorted((a, b) => placeOf(a) - placeOf(b)),
    });
  }

  /** Calls that race may come in another order, so a fault that was missed gets a second chance. */
  private async reached(schedule: FaultSchedule): Promise<ScheduleWithRun<Run> | undefined> {
    const node = await this.node(schedule, 0);
    if (node === undefined || gotAllItsFaults(node) || node.run.broken.length > 0) return node;
    return this.node(schedule, 'again');
  }

  /** Up to pairs the first failure is the shortest, because every single fault was tried. */
  private async shortest(
    schedule: FaultSchedule,
    fails: (node: ScheduleWithRun<Run>) => boolean,
  ): Promise<FaultSchedule> {
    let best = schedule;
    const stillFails = async (candidate: Schedule) => {
      /** The cast is safe, since shrinking only removes steps. */
      const node = await this.node(candidate.steps as FaultSchedule, 0);
      if (node === undefined || !fails(node)) return undefined;
      best = node.schedule;
      return candidate;
    };
    if (schedule.length > 2 && this.options.only === undefined)
      await shrinkSchedule({ scenario: null, steps: schedule }, () => [], stillFails);
    return best;
  }

  private async node(schedule: FaultSchedule, play: number | 'again'): Promise<ScheduleWithRun<Run> | undefined> {
    const { options, driver, runs } = this;
    // Journals store this key, and `shards.ts` parses it. Run 0 is the first, and higher numbers are confirmations.
    const key = `play ${play} of ${scheduleText(schedule)}`;
    const root = schedule.length === 0 ? undefined : this.root;
    const purposeOfRepeat = play === 'again' ? 'reach' : 'confirm';
    if (!runs.has(key))
      runs.set(
        key,
        driver.runUnlessInJournal({ key, schema: options.runSchema }, () =>
          options.play(schedule, root, play === 0 ? 'search' : purposeOfRepeat),
        ),
      );
    const run = await runs.get(key);
    return run && { schedule, run };
  }
}
