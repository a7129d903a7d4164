/** Long work of one thread, in slices: between two of them signals are heard and progress is shown. */
import type { Progress } from '../../sims/explorer/explored.ts';
import type { Verified } from '../../sims/explorer/verified.ts';
import { onInterrupt } from './interrupt.ts';
import { note, progressLine } from './terminal.ts';

/** `words`: what a slice has to tell, after so many seconds. Who sends `true` back interrupts the work. */
export async function inSlices<Slice, Result>(
  slices: Generator<Slice, Result, boolean | undefined>,
  words: (slice: Slice, seconds: number) => string,
): Promise<{ readonly value: Result; readonly seconds: number }> {
  let interrupted = false;
  const release = onInterrupt(() => {
    interrupted = true;
  });
  const line = progressLine();
  const started = performance.now();
  const seconds = () => Math.max(0.001, (performance.now() - started) / 1000);
  try {
    for (let slice = slices.next(); ; slice = slices.next(interrupted)) {
      if (slice.done === true) return { value: slice.value, seconds: seconds() };
      line.show(words(slice.value, seconds()));
      await new Promise((resolve) => setImmediate(resolve));
    }
  } finally {
    line.done();
    release();
  }
}

/** The search, with its speed on the way and at the end. */
export async function explored(slices: Generator<Progress, Verified, boolean | undefined>): Promise<Verified> {
  const { value, seconds } = await inSlices(slices, ({ phase, states, waiting, depth, bytes }, soFar) => {
    if (phase !== undefined) return `${phase}: ${states} states`;
    const rate = Math.round(states / soFar);
    return `${states} states, ${rate} a second, ${waiting} waiting, depth ${depth}, ${Math.floor(bytes / 2 ** 20)} MiB`;
  });
  note(`${value.result.states} states in ${seconds.toFixed(1)} s`);
  return value;
}
