/** Runs the long work of a command with a progress line, and lets Ctrl-C stop that work without losing its result so far. */
import type { AbortAndProgressOptions } from '../../runs/library/outcome.ts';
import { onInterrupt } from './interrupt.ts';
import { progressLine } from './terminal.ts';

/** `work` gets an abort signal and two callbacks. Until it calls `onStart`, Ctrl-C ends the process as usual. */
export async function withProgressAndInterrupt<T>(work: (control: AbortAndProgressOptions) => Promise<T>): Promise<T> {
  const end = new AbortController();
  const line = progressLine();
  let release = (): void => {};
  const onStart = (): void => {
    release = onInterrupt(() => end.abort('it was interrupted'));
  };
  try {
    return await work({ signal: end.signal, onStart, onProgress: line.show });
  } finally {
    line.done();
    release();
  }
}
