/** What befalls the sink's process. */
import type { FromPlayer, Step, Steps } from './player.ts';

/** SIGKILL. If a fault has killed it already, this waits until it is gone. */
export const kill: Step = ({ trial }) => trial.driver.crash();
export const shutDown: Step = ({ trial }) => trial.incarnations.shutdown();
export const start: Step = ({ trial }) => trial.restart();

export function staysDown(ms: FromPlayer<number>): Step {
  return (player) => player.trial.driver.time.pass(player.resolve(ms));
}

export const restart: Steps = [kill, start];
export const restartAfter = (ms: FromPlayer<number>): Steps => [kill, staysDown(ms), start];

export const storeDown: Step = ({ trial }) => trial.driver.setConsumeStore('down');
export const storeUp: Step = ({ trial }) => trial.driver.setConsumeStore('up');
