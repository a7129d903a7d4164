/** Waits until the newest task of a lane has come as far as a case needs it. */
import { sleep } from '../../../conformance/io/clock.ts';
import { CouldNotRun, NotApplicable, NotReached } from '../../../conformance/io/could-not-run.ts';
import { isTerminal } from './a2a-client.ts';
import type { Moment } from './cases/case.ts';
import { BEGIN_MS, type Lane } from './lane.ts';
import { LOOK_MS, WATCH_MS } from './trial.ts';

/** An effect that follows a cancel so late is none of a call that was under way. */
const MARGIN_MS = 1_000;

export async function reach(lane: Lane, moment: Moment): Promise<void> {
  /** The agent has the answer to its call by then, and may or may not have made the next one. */
  const pause = () => sleep(lane.trial.longestCallMs / 4);
  switch (moment) {
    case 'before any effect':
      return;
    case 'at once':
      return isAtWork(lane, 1);
    case 'in a pause':
      return isAtWork(lane, 1).then(pause);
    case 'after two effects':
      return isAtWork(lane, 2);
    case 'in a call':
      return isInItsThirdCall(lane);
    case 'at its first effect':
      return timeFirstEffect(lane);
    case 'before its first effect':
      return sleep(Math.max(0, lane.firstEffectMs - 2 * lane.trial.longestCallMs - MARGIN_MS));
    case 'before its last effect':
      return hasEffectsLeft(lane, 1).then(pause);
    case 'at its last effect':
      return hasEffectsLeft(lane, 0);
    case 'when it has ended':
      return hasEndedOr(lane, Number.POSITIVE_INFINITY);
  }
}

/** No probe sees a call before its effect. If the agent keeps the pace of its first two effects, the third is about to come. */
async function isInItsThirdCall(lane: Lane): Promise<void> {
  const { trial } = lane;
  await isAtWork(lane, 1);
  const first = trial.now();
  await isAtWork(lane, 2);
  const pace = trial.now() - first;
  await sleep(pace - Math.min(pace, trial.longestCallMs) / 3);
}

async function timeFirstEffect(lane: Lane): Promise<void> {
  if (!lane.trial.hasProbe) throw new NotApplicable('only a probe sees the first effect of a task: give --probe');
  const begun = lane.trial.now();
  await hasEndedOr(lane, 1);
  lane.firstEffectMs = lane.trial.now() - begun;
}

/** It may end before: a cancel that races with the end is what such a case is about. */
async function hasEffectsLeft(lane: Lane, left: number): Promise<void> {
  if (!lane.trial.hasProbe) throw new NotApplicable('only a probe sees the last effect of a task: give --probe');
  const { length } = await lane.effects(lane.tasks[0]);
  return hasEndedOr(lane, length - left);
}

/** Waits until the next look at the task is due, unless the probe sees so many effects before. Other lanes need no exact moment. */
async function comesTo(lane: Lane, effects: number): Promise<boolean> {
  const pause = lane.isFirst && Number.isFinite(effects) ? WATCH_MS : LOOK_MS;
  for (const until = lane.trial.now() + LOOK_MS; lane.trial.now() < until; await sleep(pause))
    if (Number.isFinite(effects) && (await lane.effects()).length >= effects) return true;
  return false;
}

async function hasEndedOr(lane: Lane, effects: number): Promise<void> {
  for (const until = lane.trial.now() + lane.trial.responseTimeoutMs; lane.trial.now() < until;) {
    const task = await lane.look();
    if (task === undefined || isTerminal(task) || (await comesTo(lane, effects))) return;
  }
  /** Without the extension this task only measures how long a canceled one is watched. */
  if (lane.trial.card.extension === undefined)
    return lane.trial.remark(
      'call-timed-out',
      'a task takes longer than --call-timeout, so a canceled one was watched only for that long',
    );
  throw new NotReached(
    'the task does not end by itself: give an --order that takes less time, or a longer --call-timeout',
  );
}

async function isAtWork(lane: Lane, effects: number): Promise<void> {
  const until = lane.trial.now() + lane.trial.responseTimeoutMs;
  if (!lane.trial.hasProbe) await sleep(BEGIN_MS);
  for (let hasRun = false; lane.trial.now() < until; hasRun = true) {
    const task = await lane.look();
    if (task === undefined) throw new CouldNotRun('target', 'it does not know the task that it has just made');
    if (isTerminal(task) && lane.trial.hasProbe && (await lane.effects()).length === 0)
      throw new NotReached(
        `the task is ${task.state}, and the probe saw no effect of it: check that --probe looks where the agent acts, and that the order has an effect`,
      );
    /** A task may end with the awaited effect. Whether the probe or the look notices that first is chance. */
    if (isTerminal(task) && hasRun && (await lane.effects()).length === effects) return;
    if (isTerminal(task))
      throw new NotReached(`the task is ${task.state} before it can be canceled: give an --order that takes longer`);
    if (/_required$/.test(task.state))
      throw new NotReached(`the task is ${task.state}: give an --order that needs no further input`);
    if (!lane.trial.hasProbe || (await comesTo(lane, effects))) return;
  }
  throw new NotReached(
    `the probe sees fewer than ${effects} effects of the order: give another --order, or a longer --call-timeout`,
  );
}
