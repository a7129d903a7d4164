/**
 * A long pass over a graph must pause now and then, so that the command can react to Ctrl-C. Unlike `InterruptibleWork` (a generator that reports
 * progress, and stops early if it is sent `true`), such a pass has no partial result. `PauseCounter` offers loops that pause, and
 * `runAbandoningIfInterrupted` runs a pass as `InterruptibleWork`.
 */
import type { InterruptibleWork, Progress } from './slices.ts';

/** A pass yields at each pause, where its caller may abandon it. */
export type PausableWork<Result> = Generator<undefined, Result, undefined>;

const ITEMS_BETWEEN_PAUSES = 4_096;
/** After an interruption, a pass may go on for so many pauses, so that a small graph still gets its verdicts. */
const PAUSES_OF_GRACE = 32;

/** This class counts the items of all loops together, since many short loops take as long as one long loop. */
export class PauseCounter {
  private items = 0;

  /** Counts one item, and says whether the loop should yield now. */
  isPauseDue(): boolean {
    return ++this.items % ITEMS_BETWEEN_PAUSES === 0;
  }

  *find(items: Int32Array, test: (item: number) => boolean): PausableWork<number | undefined> {
    for (let index = 0; index < items.length; index++) {
      if (test(items[index] as number)) return items[index];
      if (this.isPauseDue()) yield;
    }
    return undefined;
  }

  *some(items: Int32Array, test: (item: number) => boolean): PausableWork<boolean> {
    return (yield* this.find(items, test)) !== undefined;
  }

  *every(items: Int32Array, test: (item: number) => boolean): PausableWork<boolean> {
    return (yield* this.find(items, (item) => !test(item))) === undefined;
  }

  *each(items: Int32Array, act: (item: number) => void): PausableWork<void> {
    for (let index = 0; index < items.length; index++) {
      act(items[index] as number);
      if (this.isPauseDue()) yield;
    }
  }

  *filter(items: Int32Array, test: (item: number) => boolean): PausableWork<Int32Array> {
    const kept = new Int32Array(items.length);
    let count = 0;
    yield* this.each(items, (item) => {
      if (test(item)) kept[count++] = item;
    });
    return kept.subarray(0, count);
  }
}

/** Runs a pass, and reports `progress` at each pause. The result is undefined if an interruption has made it abandon the pass. */
export function* runAbandoningIfInterrupted<Result>(
  work: PausableWork<Result | undefined>,
  progress: Progress,
  wasInterrupted: boolean,
): InterruptibleWork<{ readonly result: Result | undefined; readonly isInterrupted: boolean }> {
  let isInterrupted = wasInterrupted;
  let pausesLeft = PAUSES_OF_GRACE;
  let step = work.next();
  while (step.done !== true) {
    if (isInterrupted) pausesLeft--;
    else isInterrupted = (yield progress) === true;
    step = pausesLeft === 0 ? work.return(undefined) : work.next();
  }
  return { result: step.value, isInterrupted };
}
