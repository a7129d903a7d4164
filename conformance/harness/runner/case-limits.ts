/** Ends a case that hangs, or that takes longer than the user allows. Such a case has no verdict, and the cases beside it go on. */
import { clearInterval, clearTimeout, setInterval, setTimeout } from '../../io/timers.ts';
import type { Trial } from '../trial.ts';

/** The progress of a trial is read so often within its limit. */
const LOOKS = 10;

/** Gives the work a signal that is also aborted with the run, or once these seconds are over. */
export async function withinSeconds<Result>(
  seconds: number,
  ofRun: AbortSignal | undefined,
  work: (signal: AbortSignal) => Promise<Result>,
): Promise<Result> {
  const end = new AbortController();
  const timer = setTimeout(() => end.abort(`the ${seconds} s of --timeout were over`), 1000 * seconds);
  return work(either(end.signal, ofRun)).finally(() => clearTimeout(timer));
}

/** Gives the work a signal that is also aborted with the run, or once the trial has made no progress for these seconds. */
export async function unlessStalled<Result>(
  trial: Pick<Trial, 'progress'>,
  seconds: number,
  ofRun: AbortSignal | undefined,
  work: (signal: AbortSignal) => Promise<Result>,
): Promise<Result> {
  const end = new AbortController();
  let { progress } = trial;
  let looksWithoutProgress = 0;
  const look = (): void => {
    looksWithoutProgress = trial.progress === progress ? looksWithoutProgress + 1 : 0;
    progress = trial.progress;
    if (looksWithoutProgress >= LOOKS) end.abort(`the case has hung for ${seconds} s, in which no call began or ended`);
  };
  const timer = setInterval(look, (1000 * seconds) / LOOKS);
  return work(either(end.signal, ofRun)).finally(() => clearInterval(timer));
}

const either = (own: AbortSignal, ofRun: AbortSignal | undefined): AbortSignal =>
  ofRun === undefined ? own : AbortSignal.any([own, ofRun]);
