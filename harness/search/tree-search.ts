/** The strategy that searches a tree of faults breadth first: no fault, every single fault, pairs, then seeded samples of three. */
import type * as z from 'zod';
import { confirmed, Driver, type DriverOptions, type Strategy } from './driver.ts';
import { type FaultSchedule, scheduleText } from './faults.ts';
import { pooled } from './pooled.ts';
import type { Schedule } from './saved.ts';
import { shrunkSchedule } from './shrink.ts';
import {
  type ComesLast,
  childrenOf,
  inTurns,
  isReached,
  likeliestFirst,
  lotOf,
  type Node,
  type Played,
  prunedChildren,
  sampledChildren,
  steadiestFirst,
} from './tree.ts';

export interface TreePlan {
  /** The most faults in one schedule. */
  readonly depth: number;
  readonly isPruned: boolean;
  /** The most schedules with three faults. */
  readonly samples: number;
  readonly seed: string;
}

export interface TreeOptions<Run extends Played> extends TreePlan, DriverOptions {
  /**
   * `root` is the run without faults, once it is known. `isRepeat`: an earlier play is to be confirmed. Undefined if the run
   * was cut short, or cannot be had.
   */
  play(schedule: FaultSchedule, root: Run | undefined, isRepeat: boolean): Promise<Run | undefined>;
  /** The single faults that pruning keeps; by default all. */
  readonly prunedSingles?: (schedules: readonly FaultSchedule[], root: Run) => readonly FaultSchedule[];
  readonly comesLast?: ComesLast;
  /** Reads a run back from the journal. */
  readonly runSchema: z.ZodType<Run>;
  /** A failure that may be the machine's fault counts only if a second play fails too. Otherwise it is `withdrawn`. */
  readonly doubt?: { applies(run: Run): boolean; withdrawn(run: Run): Run } | undefined;
  /** Of the schedules that break one rule, those that are worth showing; at least one. */
  readonly telling?: (label: string, failing: readonly Node<Run>[]) => readonly Node<Run>[];
  /** Played in place of the tree, after the run without faults. */
  readonly only?: readonly FaultSchedule[];
  /** True once no further schedule should begin. What has failed is still shrunk and confirmed. */
  readonly isEnough?: () => boolean;
  readonly played?: (node: Node<Run>, done: number, planned: number) => void;
}

export interface Level<Run extends Played> {
  readonly faults: number;
  /** Schedules of this length that the runs of the level before allow. */
  readonly possible: number;
  /** Those that pruning, sampling and sharding left. */
  readonly planned: number;
  readonly nodes: readonly Node<Run>[];
}

export interface TreeFailure<Run extends Played> extends Node<Run> {
  readonly label: string;
  /** How many schedules of the search broke it. */
  readonly count: number;
  /** How many plays of this schedule broke it, and how many there were. */
  readonly reproduced: readonly [failed: number, played: number];
}

export interface TreeResult<Run extends Played> {
  readonly levels: readonly Level<Run>[];
  /** One for each label, with the shortest schedule that breaks it reliably. */
  readonly failures: readonly TreeFailure<Run>[];
}

/** The numbers of the further plays of a failure. */
const REPLAYS = [1, 2];
/** So many schedules of one label are tried for one that fails every time. */
const CANDIDATES = 3;

export async function searchTree<Run extends Played>(options: TreeOptions<Run>): Promise<TreeResult<Run>> {
  const driver = new Driver(options);
  const tree = new TreeStrategy(driver, options);
  const failures = await driver.search(tree);
  return { levels: tree.levels, failures };
}

class TreeStrategy<Run extends Played> implements Strategy<string, TreeFailure<Run>> {
  readonly levels: Level<Run>[] = [];
  private readonly driver: Driver;
  private readonly options: TreeOptions<Run>;
  private readonly runs = new Map<string, Promise<Run | undefined>>();

  constructor(driver: Driver, options: TreeOptions<Run>) {
    this.driver = driver;
    this.options = options;
  }

  async explore(): Promise<readonly string[]> {
    await this.playLevel(0, 1, [[]]);
    if (this.root !== undefined) await this.grow(this.root);
    return [...new Set(this.nodes.flatMap(({ run }) => run.broken))];
  }

  async examine(label: string): Promise<TreeFailure<Run> | undefined> {
    const fails = ({ run }: Node<Run>) => run.broken.includes(label);
    const failing = this.nodes.filter(fails);
    const candidates = steadiestFirst(this.options.telling?.(label, failing) ?? failing).slice(0, CANDIDATES);
    const replay = ({ schedule }: Node<Run>) => pooled(REPLAYS, 1, (play) => this.node(schedule, play));
    const best = await confirmed(this.shortest(candidates, fails), replay, fails);
    return (
      best && {
        ...best.candidate,
        label,
        count: failing.length,
        reproduced: [1 + best.failing.length, 1 + best.replays],
      }
    );
  }

  private get nodes(): readonly Node<Run>[] {
    return this.levels.flatMap((level) => level.nodes);
  }

  private get root(): Run | undefined {
    return this.levels[0]?.nodes[0]?.run;
  }

  private async grow(root: Run): Promise<void> {
    const { depth, isPruned, samples, seed, only, prunedSingles, comesLast } = this.options;
    if (only !== undefined) {
      const given = only.filter((schedule) => schedule.length > 0);
      if (given.length > 0) await this.playLevel(Math.max(...given.map(({ length }) => length)), given.length, given);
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
      await this.playLevel(faults, all.length, planned.filter(this.isMine));
    }
  }

  /** Pairs are dealt out with all that grows from them. Every shard needs the single faults to know the pairs. */
  private readonly isMine = (schedule: FaultSchedule): boolean => {
    const dealt = Math.min(this.options.depth, 2);
    return schedule.length < dealt || this.driver.isMine(lotOf('', schedule.slice(0, dealt)));
  };

  private async playLevel(faults: number, possible: number, planned: readonly FaultSchedule[]): Promise<void> {
    const { isEnough, played, comesLast } = this.options;
    let done = 0;
    const nodes = await this.driver.each(inTurns(planned, comesLast), async (schedule) => {
      if (faults > 0 && isEnough?.() === true) return undefined;
      let node = await this.node(schedule, 0);
      /** Calls that race may come in another order, so a fault that was missed gets a second chance. */
      if (node !== undefined && !isReached(node) && node.run.broken.length === 0)
        node = (await this.node(schedule, 'again')) ?? node;
      node &&= await this.beyondDoubt(node);
      if (node !== undefined) played?.(node, ++done, planned.length);
      return node;
    });
    /** What is reported and extended does not depend on the order of play. */
    const places = new Map(planned.map((schedule, place) => [schedule, place]));
    const placeOf = ({ schedule }: Node<Run>) => places.get(schedule) ?? 0;
    this.levels.push({
      faults,
      possible,
      planned: planned.length,
      nodes: nodes.toSorted((a, b) => placeOf(a) - placeOf(b)),
    });
  }

  private async beyondDoubt(node: Node<Run>): Promise<Node<Run> | undefined> {
    const { doubt } = this.options;
    if (doubt?.applies(node.run) !== true) return node;
    const again = await this.node(node.schedule, 1);
    if (again === undefined) return undefined;
    return again.run.broken.length > 0 ? again : { ...node, run: doubt.withdrawn(node.run) };
  }

  /** Up to pairs the first failure is the shortest, because every single fault was tried. */
  private async *shortest(nodes: readonly Node<Run>[], fails: (node: Node<Run>) => boolean): AsyncGenerator<Node<Run>> {
    for (let best of nodes) {
      const stillFails = async (candidate: Schedule) => {
        /** Shrinking brings in no other fault. */
        const node = await this.node(candidate.steps as FaultSchedule, 0);
        if (node === undefined || !fails(node)) return undefined;
        best = node;
        return candidate;
      };
      if (best.schedule.length > 2 && this.options.only === undefined)
        await shrunkSchedule({ scenario: null, steps: best.schedule }, () => [], stillFails);
      yield best;
    }
  }

  private async node(schedule: FaultSchedule, play: number | 'again'): Promise<Node<Run> | undefined> {
    const { options, driver, runs } = this;
    const key = `play ${play} of ${scheduleText(schedule)}`;
    const root = schedule.length === 0 ? undefined : this.root;
    if (!runs.has(key))
      runs.set(
        key,
        driver.once({ key, schema: options.runSchema }, () => options.play(schedule, root, play !== 0)),
      );
    const run = await runs.get(key);
    return run && { schedule, run };
  }
}
