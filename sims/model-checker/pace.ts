/** Long passes over a graph, which pause now and then so that Ctrl-C is heard. */
import type { Progress } from './search/options.ts';
import type { Slices } from './slices.ts';

/** Work that its caller may drop at any pause. It has a result only at its end. */
export type Pausing<Result> = Generator<undefined, Result, undefined>;

const ITEMS_BETWEEN_PAUSES = 4_096;
/** Work that is interrupted may still end within so many pauses, so that a small graph gets its verdicts. */
const PAUSES_OF_GRACE = 32;

/** Counts the items of all passes together, since many short passes take as long as a long one. */
export class Pace {
  private items = 0;

  /** Counts one item. */
  isPauseDue(): boolean {
    return ++this.items % ITEMS_BETWEEN_PAUSES === 0;
  }

  *find(items: Int32Array, test: (item: number) => boolean): Pausing<number | undefined> {
    for (let index = 0; index < items.length; index++) {
      if (test(items[index] as number)) return items[index];
      if (this.isPauseDue()) yield;
    }
    return undefined;
  }

  *some(items: Int32Array, test: (item: number) => boolean): Pausing<boolean> {
    return (yield* this.find(items, test)) !== undefined;
  }

  *every(items: Int32Array, test: (item: number) => boolean): Pausing<boolean> {
    return (yield* this.find(items, (item) => !test(item))) === undefined;
  }

  *each(items: Int32Array, act: (item: number) => void): Pausing<void> {
    for (let index = 0; index < items.length; index++) {
      act(items[index] as number);
      if (this.isPauseDue()) yield;
    }
  }

  *filter(items: Int32Array, test: (item: number) => boolean): Pausing<Int32Array> {
    const kept = new Int32Array(items.length);
    let count = 0;
    yield* this.each(items, (item) => {
      if (test(item)) kept[count++] = item;
    });
    return kept.subarray(0, count);
  }
}

/** Reports `progress` at each pause. The result is undefined if the work was dropped after an interruption. */
export function* unlessDropped<Result>(
  work: Pausing<Result | undefined>,
  progress: Progress,
  wasInterrupted: boolean,
): Slices<{ readonly result: Result | undefined; readonly isInterrupted: boolean }> {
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
