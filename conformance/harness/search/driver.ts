/**
 * Drives every search. A strategy chooses the schedules: the whole tree of faults, or walks and drawn scenarios. The driver
 * runs them side by side, deals them out to shards, keeps what they show in the journal, and confirms what fails. So a result
 * depends on the plays alone, and the same search over a full journal plays nothing.
 */
import type * as z from 'zod';
import type { Journal } from '../../../sims/run/campaign/journal.ts';
import type { Part } from '../../../sims/run/campaign/parts.ts';
import { pooled } from './pooled.ts';

export interface Strategy<Failure, Finding> {
  /** Plays its schedules, and returns one failure for each label that they broke. */
  explore(): Promise<readonly Failure[]>;
  /** Shrinks a failure by `shrink.ts`, confirms it by `confirmed`, and describes it. */
  examine(failure: Failure): Promise<Finding | undefined>;
}

export interface DriverOptions {
  /** How many schedules are played at once; absent: 1. */
  readonly jobs?: number;
  readonly journal?: Journal | undefined;
  /** This machine's shard; absent: it plays all. */
  readonly part?: Part | undefined;
}

/** A place in the journal. A value there that does not fit the schema counts as absent. */
export interface Entry<Value> {
  readonly key: string;
  readonly schema: z.ZodType<Value>;
}

export class Driver {
  readonly jobs: number;
  private readonly options: DriverOptions;

  constructor(options: DriverOptions) {
    this.options = options;
    this.jobs = options.jobs ?? 1;
  }

  async search<Failure, Finding>(strategy: Strategy<Failure, Finding>): Promise<readonly Finding[]> {
    return this.each(await strategy.explore(), (failure) => strategy.examine(failure));
  }

  each<Item, Result>(items: readonly Item[], work: (item: Item) => Promise<Result | undefined>) {
    return pooled(items, this.jobs, work);
  }

  /** Whether the work with this number, counted from 0, is dealt to this shard. */
  isMine(lot: number): boolean {
    const { part } = this.options;
    return part === undefined || lot % part.of === part.index - 1;
  }

  recalled<Value>({ key, schema }: Entry<Value>): Value | undefined {
    return schema.safeParse(this.options.journal?.recalled(key)).data;
  }

  /** Does the work unless the journal has its result. A result that is not final is not kept, so a resumed run tries again. */
  async once<Value, Result extends Value | undefined>(
    entry: Entry<Value>,
    work: () => Promise<Result>,
    isFinal: (value: Value) => boolean = () => true,
  ): Promise<Value | Result> {
    const recalled = this.recalled(entry);
    if (recalled !== undefined) return recalled;
    const value = await work();
    if (value !== undefined && isFinal(value)) this.options.journal?.keep(entry.key, value);
    return value;
  }
}

export interface Confirmed<Candidate, Run> {
  readonly candidate: Candidate;
  readonly failing: readonly Run[];
  readonly replays: number;
}

/**
 * Plays each candidate again, until one fails every time; otherwise the one that failed most often is returned. `replay`
 * gives the runs of one candidate that could be had.
 */
export async function confirmed<Candidate, Run>(
  candidates: Iterable<Candidate> | AsyncIterable<Candidate>,
  replay: (candidate: Candidate) => Promise<readonly Run[]>,
  fails: (run: Run) => boolean,
): Promise<Confirmed<Candidate, Run> | undefined> {
  let best: Confirmed<Candidate, Run> | undefined;
  for await (const candidate of candidates) {
    const runs = await replay(candidate);
    const failing = runs.filter(fails);
    if (best === undefined || failing.length > best.failing.length) best = { candidate, failing, replays: runs.length };
    if (failing.length === runs.length) break;
  }
  return best;
}
