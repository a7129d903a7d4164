/** Runs asynchronous work on a list of items with a limited number of workers. The search uses it to run schedules side by side. */

/**
 * Returns the results that are not undefined, in the order of the items. After an error no further item begins, and the first error is thrown once all workers
 * have stopped. `work` also gets the number of its worker, from 0.
 */
export async function mapInWorkerPool<Item, Result>(
  items: readonly Item[],
  jobs: number,
  work: (item: Item, worker: number) => Promise<Result | undefined>,
): Promise<readonly Result[]> {
  const results: (Result | undefined)[] = [];
  const errors: unknown[] = [];
  const waiting = items.entries();
  const runWorker = async (worker: number): Promise<void> => {
    for (const [index, item] of waiting) {
      if (errors.length > 0) return;
      results[index] = await work(item, worker).catch((error: unknown) => void errors.push(error));
    }
  };
  await Promise.all(Array.from({ length: jobs }, (_, worker) => runWorker(worker)));
  if (errors.length > 0) throw errors[0];
  return results.filter((result) => result !== undefined);
}
