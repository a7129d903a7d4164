/**
 * Puts two time limits on a case: `withinSeconds` for `--timeout`, and `unlessStalled` for a case that hangs. Both only abort the signal that they give to
 * the work, which must then end by itself. Such a case has no verdict, and the cases beside it go on.
 */
import { clearInterval, clearTimeout, setInterval, setTimeout } from '../../io/timers.ts';
import type { Trial } from '../trial.ts';

/** `unlessStalled` reads the trial's progress counter this many times within its limit. */
const POLLS_PER_LIMIT = 10;

/** Gives the work a signal that is also aborted with the run, or once these seconds are over. */
export async function withinSeconds<Result>(
  seconds: number,
  runSignal: AbortSignal | undefined,
  work: (signal: AbortSignal) => Promise<Result>,
): Promise<Result> {
  const end = new AbortController();
  const timer = setTimeout(() => end.abort(`the ${seconds} s of --timeout were over`), 1000 * seconds);
  return work(either(end.signal, runSignal)).finally(() => clearTimeout(timer));
}

/** Gives the work a signal that is also aborted with the run, or once the trial has made no progress for these seconds. */
export async function unlessStalled<Result>(
  trial: Pick<Trial, 'progress'>,
  seconds: number,
  runSignal: AbortSignal | undefined,
  work: (signal: AbortSignal) => Promise<Result>,
): Promise<Result> {
  const end = new AbortController();
  let { progress } = trial;
  let pollsWithoutProgress = 0;
  const poll = (): void => {
    pollsWithoutProgress = trial.progress === progress ? pollsWithoutProgress + 1 : 0;
    progress = trial.progress;
    if (pollsWithoutProgress >= POLLS_PER_LIMIT)
      end.abort(`the case has hung for ${seconds} s, in which no call began or ended`);
  };
  const timer = setInterval(poll, (1000 * seconds) / POLLS_PER_LIMIT);
  return work(either(end.signal, runSignal)).finally(() => clearInterval(timer));
}

const either = (own: AbortSignal, runSignal: AbortSignal | undefined): AbortSignal =>
  runSignal === undefined ? own : AbortSignal.any([own, runSignal]);
