/** This file maps an asynchronous function over a list, a few items at a time, so that an interruption leaves little work to wait for. */

export interface Concurrency {
  /** So many items are worked on at the same time. Each lane is one loop that takes the next waiting item. */
  readonly lanes: number;
  /** Once this returns true, no further item is begun. */
  readonly stop: () => boolean;
  readonly progress: (done: number, of: number) => void;
}

/** Returns the results in the order of the items. After a stop, the list ends with the last item that was begun. */
export async function mapConcurrently<Item, Result>(
  items: readonly Item[],
  { lanes, stop, progress }: Concurrency,
  work: (item: Item) => Promise<Result>,
): Promise<readonly Result[]> {
  const results: Result[] = [];
  let begun = 0;
  let done = 0;

  async function workOnWaitingItems(): Promise<void> {
    while (begun < items.length && !stop()) {
      const index = begun++;
      results[index] = await work(items[index] as Item);
      progress(++done, items.length);
    }
  }

  await Promise.all(Array.from({ length: lanes }, workOnWaitingItems));
  return results;
}
