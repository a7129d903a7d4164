/** How much memory `check` and `saga` keep for each closed saga: the growth of the heap while a journal is read. */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { SagaJournal } from '../../extras/incidents/recovery/journal.ts';
import { LINES_PER_GENERATION } from '../../extras/incidents/trace-checker/latest-lines.ts';
import { TraceCheck } from '../../extras/incidents/trace-checker/trace-check.ts';

/** What is kept of the latest lines swings with this period, so both measurements are at its multiples. */
const FIRST = 2 * LINES_PER_GENERATION;

function used(): number {
  setFlagsFromString('--expose-gc');
  runInNewContext('gc(); gc()');
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

/** `lines`: a header, and sagas one after the other. */
export function keptBytes(command: 'check' | 'saga', lines: readonly string[]): number {
  /** A saga without `saga.ended` counts as open. */
  const reader = command === 'check' ? new TraceCheck({ mostOpen: lines.length }) : new SagaJournal();
  const last = Math.floor((lines.length - 1) / LINES_PER_GENERATION) * LINES_PER_GENERATION;
  const read = (from: number, to: number) => {
    for (let at = from; at < to; at += 500) {
      const written = reader.write(Buffer.from(`${lines.slice(at, Math.min(to, at + 500)).join('\n')}\n`));
      if (!written.ok) throw new Error(JSON.stringify(written.problems));
    }
    return used();
  };
  const before = read(0, FIRST + 1);
  const after = read(FIRST + 1, last + 1);
  const sagas = lines.slice(FIRST + 1, last + 1).filter((line) => line.includes('"saga.closed"')).length;
  /** The reader is used once more, so that it cannot be collected before the second measurement. */
  reader.write(new Uint8Array(0));
  return (after - before) / sagas;
}
