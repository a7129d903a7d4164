/** The steps that cases import as `sink`. They kill and start the sink, and switch its consume store off and on. */
import type { CaseStep, CaseSteps, Lazy } from './step-runner.ts';

/** Sends SIGKILL. If a fault has killed the sink already, this waits until it is gone. */
export const kill: CaseStep = ({ trial }) => trial.driver.crash();
export const shutDown: CaseStep = ({ trial }) => trial.incarnations.shutdown();
export const start: CaseStep = ({ trial }) => trial.restart();

/** Lets time pass while the sink is down. */
export function staysDown(ms: Lazy<number>): CaseStep {
  return (runner) => runner.trial.driver.time.pass(runner.resolve(ms));
}

export const restart: CaseSteps = [kill, start];
export const restartAfter = (ms: Lazy<number>): CaseSteps => [kill, staysDown(ms), start];

export const takeConsumeStoreDown: CaseStep = ({ trial }) => trial.driver.setConsumeStore('down');
export const bringConsumeStoreUp: CaseStep = ({ trial }) => trial.driver.setConsumeStore('up');
