/**
 * Does the work that all searches share, whichever schedules that search chooses: it runs work side by side, shares work out among shards, and
 * stores finished work in the journal of the run. So the same search over a full journal runs nothing, and has the same result.
 */
import type * as z from 'zod';
import type { WorkJournal } from '../../../sims/run/campaign/journal.ts';
import type { ShardPosition } from '../../../sims/run/campaign/parts.ts';
import { mapInWorkerPool } from './pooled.ts';

export interface SearchDriverOptions {
  /** How many schedules run at once. The default is 1. */
  readonly jobs?: number;
  readonly journal?: WorkJournal | undefined;
  /** This machine's shard. Without it, the machine does all the work. */
  readonly part?: ShardPosition | undefined;
}

/** A place in the journal. A value there that does not fit the schema counts as absent. */
export interface JournalSlot<Value> {
  readonly key: string;
  readonly schema: z.ZodType<Value>;
}

/** Shards get numbered work in turn: the second of three shards has the numbers 1, 4, 7 and so on. */
export const belongsToShard = (workNumber: number, shard: ShardPosition | undefined): boolean =>
  shard === undefined || workNumber % shard.of === shard.index - 1;

export class SearchDriver {
  readonly jobs: number;
  private readonly options: SearchDriverOptions;

  constructor(options: SearchDriverOptions) {
    this.options = options;
    this.jobs = options.jobs ?? 1;
  }

  /** Does the work for each item, `jobs` at a time. Returns the results that are not undefined, in the order of the items. */
  each<Item, Result>(
    items: readonly Item[],
    work: (item: Item) => Promise<Result | undefined>,
  ): Promise<readonly Result[]> {
    return mapInWorkerPool(items, this.jobs, work);
  }

  isOfThisShard(workNumber: number): boolean {
    return belongsToShard(workNumber, this.options.part);
  }

  recalled<Value>({ key, schema }: JournalSlot<Value>): Value | undefined {
    return schema.safeParse(this.options.journal?.recalled(key)).data;
  }

  /** Does the work unless the journal has its result. A result that is not final is not kept, so a resumed run tries again. */
  async runUnlessInJournal<Value, Result extends Value | undefined>(
    entry: JournalSlot<Value>,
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
