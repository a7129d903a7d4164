/**
 * The breadth-first search over faults at calls: no fault, every single fault, pairs, then seeded samples of three. The
 * result depends on the runs alone, not on jobs, shards or kills: every run is kept in the journal, and the same search
 * over a full journal plays nothing.
 */
import type * as z from 'zod';
import type { Journal } from '../../sims/run/journal.ts';
import type { Part } from '../../sims/run/parts.ts';
import { type FaultSchedule, scheduleText } from './faults.ts';
import { pooled } from './pooled.ts';
import { shrunk } from './shrink.ts';
import {
  childrenOf,
  isReached,
  likeliestFirst,
  lotOf,
  type Node,
  type Played,
  prunedChildren,
  sampledChildren,
} from './tree.ts';

export interface TreePlan {
  /** The most faults in one schedule. */
  readonly depth: number;
  readonly isPruned: boolean;
  /** The most schedules with three faults. */
  readonly samples: number;
  readonly seed: string;
}

export interface TreeOptions<Run extends Played> extends TreePlan {
  /** `root` is the run without faults, once it is known. Undefined if the run was cut short, or cannot be had. */
  play(schedule: FaultSchedule, root: Run | undefined): Promise<Run | undefined>;
  /** Reads a run back from the journal. */
  readonly runSchema: z.ZodType<Run>;
  /** A failure that may be the machine's fault counts only if a second play fails too. Otherwise it is `withdrawn`. */
  readonly doubt?: { applies(run: Run): boolean; withdrawn(run: Run): Run } | undefined;
  /** Of the schedules that break one rule, those that are worth showing; at least one. */
  readonly telling?: (label: string, failing: readonly Node<Run>[]) => readonly Node<Run>[];
  /** Played in place of the tree, after the run without faults. */
  readonly only?: readonly FaultSchedule[];
  readonly jobs?: number;
  readonly part?: Part;
  readonly journal?: Journal;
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

/** A failure is played this often in all. */
const PLAYS = 3;
/** So many schedules of one label are tried for one that fails every time. */
const CANDIDATES = 3;

export const searchTree = <Run extends Played>(options: TreeOptions<Run>): Promise<TreeResult<Run>> =>
  new TreeSearch(options).result();

class TreeSearch<Run extends Played> {
  private readonly options: TreeOptions<Run>;
  private readonly runs = new Map<string, Promise<Run | undefined>>();
  private root: Run | undefined;

  constructor(options: TreeOptions<Run>) {
    this.options = options;
  }

  async result(): Promise<TreeResult<Run>> {
    const levels = await this.levels();
    const nodes = levels.flatMap((level) => level.nodes);
    const labels = [...new Set(nodes.flatMap(({ run }) => run.broken))];
    const failures = await pooled(labels, this.options.jobs ?? 1, (label) =>
      this.failure(
        label,
        nodes.filter(({ run }) => run.broken.includes(label)),
      ),
    );
    return { levels, failures };
  }

  private async levels(): Promise<readonly Level<Run>[]> {
    const { depth, isPruned, samples, seed, only } = this.options;
    let level = await this.level(0, 1, [[]]);
    const levels = [level];
    const root = level.nodes[0]?.run;
    this.root = root;
    if (root === undefined) return levels;
    if (only !== undefined) {
      const given = only.filter((schedule) => schedule.length > 0);
      const faults = Math.max(0, ...given.map((schedule) => schedule.length));
      return given.length === 0 ? levels : [...levels, await this.level(faults, given.length, given)];
    }
    let planned: readonly FaultSchedule[] = [];
    for (let faults = 1; faults <= depth; faults++) {
      const all = level.nodes.flatMap(childrenOf);
      if (faults > 2) planned = sampledChildren(planned, level.nodes, samples, seed);
      else planned = likeliestFirst(faults === 2 && isPruned ? prunedChildren(level.nodes, root) : all, root);
      level = await this.level(faults, all.length, planned.filter(this.isMine));
      levels.push(level);
    }
    return levels;
  }

  /** Pairs are dealt out with all that grows from them. Every shard needs the single faults to know the pairs. */
  private readonly isMine = (schedule: FaultSchedule): boolean => {
    const { part, depth } = this.options;
    const dealt = Math.min(depth, 2);
    if (part === undefined || schedule.length < dealt) return true;
    return lotOf('', schedule.slice(0, dealt)) % part.of === part.index - 1;
  };

  private async level(faults: number, possible: number, planned: readonly FaultSchedule[]): Promise<Level<Run>> {
    const { jobs = 1, isEnough, played } = this.options;
    let done = 0;
    const nodes = await pooled(planned, jobs, async (schedule) => {
      if (faults > 0 && isEnough?.() === true) return undefined;
      let node = await this.node(schedule, 0);
      /** Calls that race may come in another order, so a fault that was missed gets a second chance. */
      if (node !== undefined && !isReached(node) && node.run.broken.length === 0)
        node = (await this.node(schedule, 'again')) ?? node;
      node &&= await this.confirmed(node);
      if (node !== undefined) played?.(node, ++done, planned.length);
      return node;
    });
    return { faults, possible, planned: planned.length, nodes };
  }

  private async confirmed(node: Node<Run>): Promise<Node<Run> | undefined> {
    const { doubt } = this.options;
    if (doubt?.applies(node.run) !== true) return node;
    const again = await this.node(node.schedule, 1);
    if (again === undefined) return undefined;
    return again.run.broken.length > 0 ? again : { ...node, run: doubt.withdrawn(node.run) };
  }

  private async failure(label: string, failing: readonly Node<Run>[]): Promise<TreeFailure<Run> | undefined> {
    let best: TreeFailure<Run> | undefined;
    for (const candidate of (this.options.telling?.(label, failing) ?? failing).slice(0, CANDIDATES)) {
      const node = await this.shortest(label, candidate);
      const again: Node<Run>[] = [];
      for (let play = 1; play < PLAYS; play++) again.push(...[(await this.node(node.schedule, play)) ?? []].flat());
      const failed = 1 + again.filter(({ run }) => run.broken.includes(label)).length;
      if (best === undefined || failed > best.reproduced[0])
        best = { ...node, label, count: failing.length, reproduced: [failed, 1 + again.length] };
      if (failed === 1 + again.length) break;
    }
    return best;
  }

  /** Up to pairs the first failure is the shortest, because every single fault was tried. */
  private async shortest(label: string, node: Node<Run>): Promise<Node<Run>> {
    if (node.schedule.length < 3 || this.options.only !== undefined) return node;
    let best = node;
    await shrunk(node.schedule, async (schedule) => {
      const shorter = await this.node(schedule, 0);
      if (shorter === undefined || !shorter.run.broken.includes(label)) return false;
      best = shorter;
      return true;
    });
    return best;
  }

  private async node(schedule: FaultSchedule, play: number | 'again'): Promise<Node<Run> | undefined> {
    const key = `play ${play} of ${scheduleText(schedule)}`;
    const known = this.runs.get(key) ?? this.recalledOrPlayed(key, schedule);
    this.runs.set(key, known);
    const run = await known;
    return run === undefined ? undefined : { schedule, run };
  }

  private async recalledOrPlayed(key: string, schedule: FaultSchedule): Promise<Run | undefined> {
    const { journal, runSchema, play } = this.options;
    const kept = journal?.recalled(key);
    const recalled = kept === undefined ? undefined : runSchema.safeParse(kept).data;
    if (recalled !== undefined) return recalled;
    const run = await play(schedule, schedule.length === 0 ? undefined : this.root);
    if (run !== undefined) journal?.keep(key, run);
    return run;
  }
}
