/** Work that a person watches: it shows a progress line, and Ctrl-C stops it and keeps the result. */
import type { Control } from '../../runs/library/outcome.ts';
import { onInterrupt } from './interrupt.ts';
import { progressLine } from './terminal.ts';

/** Until the work has started, a signal ends the process as usual. */
export async function attended<T>(work: (control: Control) => Promise<T>): Promise<T> {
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
