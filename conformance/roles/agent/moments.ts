/** Waits until the newest task of a trial has come as far as a case needs it. */
import { sleep } from '../../process/clock.ts';
import { CouldNotRun, NotApplicable, NotReached } from '../../process/could-not-run.ts';
import { isTerminal } from './a2a-client.ts';
import type { Moment } from './cases/case.ts';
import { type AgentTrial, BEGIN_MS, LOOK_MS } from './trial.ts';

export async function reach(trial: AgentTrial, moment: Moment): Promise<void> {
  /** The agent has the answer to its call by then, and may or may not have made the next one. */
  const pause = () => sleep(trial.longestCallMs / 4);
  switch (moment) {
    case 'before any effect':
      return;
    case 'at once':
      return isAtWork(trial, 1);
    case 'in a pause':
      return isAtWork(trial, 1).then(pause);
    case 'after two effects':
      return isAtWork(trial, 2);
    case 'before its last effect':
      return hasEffectsLeft(trial, 1).then(pause);
    case 'at its last effect':
      return hasEffectsLeft(trial, 0);
    case 'when it has ended':
      return hasEndedOr(trial, async () => false);
  }
}

/** It may end before: a cancel that races with the end is what such a case is about. */
async function hasEffectsLeft(trial: AgentTrial, left: number): Promise<void> {
  if (!trial.hasProbe) throw new NotApplicable('only a probe sees the last effect of a task: give --probe');
  const { length } = await trial.effects(trial.tasks[0]);
  return hasEndedOr(trial, async () => (await trial.effects()).length >= length - left);
}

async function hasEndedOr(trial: AgentTrial, isSo: () => Promise<boolean>): Promise<void> {
  for (const until = trial.now() + trial.patienceMs; trial.now() < until; await sleep(LOOK_MS)) {
    const task = await trial.look();
    if (task === undefined || isTerminal(task) || (await isSo())) return;
  }
  throw new NotReached('the task does not end by itself: give an --order that takes less time, or more --patience');
}

async function isAtWork(trial: AgentTrial, effects: number): Promise<void> {
  const until = trial.now() + trial.patienceMs;
  if (!trial.hasProbe) await sleep(BEGIN_MS);
  for (; trial.now() < until; await sleep(LOOK_MS)) {
    const task = await trial.look();
    if (task === undefined) throw new CouldNotRun('target', 'it does not know the task that it has just made');
    if (isTerminal(task))
      throw new NotReached(`the task is ${task.state} before it can be canceled: give an --order that takes longer`);
    if (/_required$/.test(task.state))
      throw new NotReached(`the task is ${task.state}: give an --order that needs no further input`);
    if (!trial.hasProbe || (await trial.effects()).length >= effects) return;
  }
  throw new NotReached(
    `the probe sees fewer than ${effects} effects of the order: give another --order, or more --patience`,
  );
}
