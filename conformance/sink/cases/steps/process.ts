/** The steps that cases import as `sink`. They kill and start the sink, and switch its consume store off and on. */
import type { Lazy, Step, Steps } from './step-runner.ts';

/** Sends SIGKILL. If a fault has killed the sink already, this waits until it is gone. */
export const kill: Step = ({ trial }) => trial.driver.crash();
export const shutDown: Step = ({ trial }) => trial.incarnations.shutdown();
export const start: Step = ({ trial }) => trial.restart();

/** Lets time pass while the sink is down. */
export function staysDown(ms: Lazy<number>): Step {
  return (runner) => runner.trial.driver.time.pass(runner.resolve(ms));
}

export const restart: Steps = [kill, start];
export const restartAfter = (ms: Lazy<number>): Steps => [kill, staysDown(ms), start];

export const storeDown: Step = ({ trial }) => trial.driver.setConsumeStore('down');
export const storeUp: Step = ({ trial }) => trial.driver.setConsumeStore('up');
