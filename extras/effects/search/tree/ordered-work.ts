/**
 * Lets tasks run side by side, while their *follow-ups* run in the order in which the tasks have begun. For example, if the second
 * of two schedules fails first, its confirmation still waits until the first schedule has its final result.
 */
export class OrderedWork {
  /** Resolves when every follow-up that is due so far has ended. */
  followUps: Promise<unknown> = Promise.resolve();
  /** Resolves when every task that has begun so far has its final result. */
  private results: Promise<unknown> = Promise.resolve();

  /** Takes a task as it begins. Returns its result, or that of `followUp` if `needsFollowUp` says so. */
  add<Result>(
    task: Promise<Result>,
    needsFollowUp: (result: Result) => boolean,
    followUp: (result: Result) => Promise<Result>,
  ): Promise<Result> {
    const earlierResults = this.results;
    const finalResult = task.then((result) => {
      if (!needsFollowUp(result)) return result;
      const followed = earlierResults.then(() => followUp(result));
      this.followUps = afterBoth(this.followUps, followed);
      return followed;
    });
    this.results = afterBoth(earlierResults, finalResult);
    return finalResult;
  }
}

async function afterBoth(one: Promise<unknown>, other: Promise<unknown>): Promise<void> {
  await Promise.allSettled([one, other]);
}
