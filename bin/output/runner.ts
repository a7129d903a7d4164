/** Worker threads for a command, with a progress line and Ctrl-C. */
import { onWorkers, type Running } from '../../runs/library/work.ts';
import { attended } from './attended.ts';

export const withRunner = <T>(workers: number, work: (running: Running) => Promise<T>): Promise<T> =>
  attended((control) => onWorkers(workers, control, work));
