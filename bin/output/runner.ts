/** Runs the work of a command on a pool of `workers` threads. The work shows a progress line, and Ctrl-C stops it and keeps its result so far. */
import { onWorkers, type Running } from '../../runs/library/work.ts';
import { attended } from './attended.ts';

export const withRunner = <T>(workers: number, work: (running: Running) => Promise<T>): Promise<T> =>
  attended((control) => onWorkers(workers, control, work));
