/** Kills and starts the sink, and switches its consume store. */
import type { Lazy, Step, Steps } from './step-runner.ts';

/** SIGKILL. If a fault has killed it already, this waits until it is gone. */
export const kill: Step = ({ trial }) => trial.driver.crash();
export const shutDown: Step = ({ trial }) => trial.incarnations.shutdown();
export const start: Step = ({ trial }) => trial.restart();

export function staysDown(ms: Lazy<number>): Step {
  return (runner) => runner.trial.driver.time.pass(runner.resolve(ms));
}

export const restart: Steps = [kill, start];
export const restartAfter = (ms: Lazy<number>): Steps => [kill, staysDown(ms), start];

export const storeDown: Step = ({ trial }) => trial.driver.setConsumeStore('down');
export const storeUp: Step = ({ trial }) => trial.driver.setConsumeStore('up');
