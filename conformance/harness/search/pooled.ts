/** Work on several items at once. */

/** The results that are not undefined, in the order of the items. After an error no further item begins. */
export async function pooled<Item, Result>(
  items: readonly Item[],
  jobs: number,
  work: (item: Item) => Promise<Result | undefined>,
): Promise<readonly Result[]> {
  const results: (Result | undefined)[] = [];
  const errors: unknown[] = [];
  const waiting = items.entries();
  const worker = async () => {
    for (const [index, item] of waiting) {
      if (errors.length > 0) return;
      results[index] = await work(item).catch((error: unknown) => void errors.push(error));
    }
  };
  await Promise.all(Array.from({ length: jobs }, worker));
  if (errors.length > 0) throw errors[0];
  return results.filter((result) => result !== undefined);
}
