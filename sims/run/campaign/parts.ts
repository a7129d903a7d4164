/** This file divides work: the runs of a campaign into blocks for threads, and any list into shards for several machines. */
import { type Parsed, parsed, refused } from '../../../model/input.ts';

/** A block has so many `runs`, beginning with the index `from`. */
export interface Block {
  readonly from: number;
  readonly runs: number;
}

/** Divides `runs` into blocks of `blockRuns` runs. The last block may be smaller. */
export function blocksOf({ runs, blockRuns }: { readonly runs: number; readonly blockRuns: number }): readonly Block[] {
  return Array.from({ length: Math.ceil(runs / blockRuns) }, (_, index) => ({
    from: index * blockRuns,
    runs: Math.min(blockRuns, runs - index * blockRuns),
  }));
}

/** The second of eight shards is `{ index: 2, of: 8 }`. */
export interface ShardPosition {
  readonly index: number;
  readonly of: number;
}

/** Returns the items of one shard. Every item is in exactly one shard, and the sizes of the shards differ by at most one. */
export function itemsOfShard<Item>(items: readonly Item[], { index, of }: ShardPosition): readonly Item[] {
  return items.slice(Math.floor(((index - 1) * items.length) / of), Math.floor((index * items.length) / of));
}

/** Reads a shard as the command line writes it, such as `2/8`. `refused` takes the place of the mistake, a reason and a remedy. */
export function parseShard(text: string): Parsed<ShardPosition> {
  const [, index, of] = /^(\d{1,5})\/(\d{1,5})$/.exec(text) ?? [];
  const part = { index: Number(index), of: Number(of) };
  return part.index >= 1 && part.index <= part.of && part.of <= 10_000
    ? parsed(part)
    : refused('', `${text} is no part of a whole`, 'say 1/8 for the first of eight, up to 10,000 of them');
}
