/** Runs the work of a command on a pool of `workers` threads. The work shows a progress line, and Ctrl-C stops it and keeps its result so far. */
import { type Running, withWorkerPool } from '../../runs/library/work.ts';
import { withProgressAndInterrupt } from './attended.ts';

export const withCommandWorkers = <T>(workers: number, work: (running: Running) => Promise<T>): Promise<T> =>
  withProgressAndInterrupt((control) => withWorkerPool(workers, control, work));
