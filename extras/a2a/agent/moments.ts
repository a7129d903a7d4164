/**
 * Waits until the newest task of a `TaskSequence` has reached a `Moment`, such as "after two effects", so that a cancel or a kill hits it there. It polls the
 * agent and the probe, and throws `NotReached` (the case is not judged) if the order never gets that far.
 *
 * `timing.dueAt` is the latest time at which the moment had not come yet. timing.ts measures from there whether the next step is late.
 */
import { sleep } from '../../../conformance/io/clock.ts';
import { CouldNotRun, NotApplicable, NotReached } from '../../../conformance/io/could-not-run.ts';
import { isTerminal } from './a2a-client.ts';
import type { Moment } from './cases/case.ts';
import type { SeenEffect } from './effects-probe.ts';
import { type TaskSequence, TIME_TO_BEGIN_MS } from './task-sequence.ts';
import { FAST_PROBE_POLL_MS, TASK_POLL_MS } from './trial.ts';

/** A cancel comes at least this much earlier than needed, so that a first effect after it cannot stem from a call that was under way. */
const MARGIN_MS = 1_000;

export async function waitForMoment(sequence: TaskSequence, moment: Moment): Promise<void> {
  const pause = () => postponeMoment(sequence, pauseMsOf(sequence));
  if (moment !== 'before any effect') sequence.timing.dueAt = sequence.trial.now();
  switch (moment) {
    case 'before any effect':
      return;
    case 'at once':
      return waitWhileRunning(sequence, 1);
    case 'in a pause':
      return waitWhileRunning(sequence, 1).then(pause);
    case 'after two effects':
      return waitWhileRunning(sequence, 2);
    case 'in a call':
      return waitForThirdCall(sequence);
    case 'at its first effect':
      return timeFirstEffect(sequence);
    case 'before its first effect':
      return nearsFirstEffect(sequence);
    case 'before its last effect':
      return waitUntilEffectsLeft(sequence, 1).then(pause);
    case 'at its last effect':
      return waitUntilEffectsLeft(sequence, 0);
    case 'when it has ended':
      return waitForEndOrEffects(sequence, Number.POSITIVE_INFINITY);
  }
}

/** So long after an effect, the agent has the answer to its call, and may or may not have made the next one. */
export const pauseMsOf = ({ trial }: TaskSequence): number => trial.longestCallMs / 4;

/** Puts the moment off, so that the wait does not count as a delay of the next step. */
export function postponeMoment({ timing }: TaskSequence, ms: number): Promise<void> {
  timing.dueAt += ms;
  return sleep(ms);
}

/** Polls the probe, and notes that the moment had not come if the effects do not show it. */
export async function probeShows(
  sequence: TaskSequence,
  isMoment: (effects: readonly SeenEffect[]) => boolean,
): Promise<boolean> {
  const askedAt = sequence.trial.now();
  if (isMoment(await sequence.effects())) return true;
  sequence.timing.dueAt = askedAt;
  return false;
}

/** No probe sees a call before its effect. If the agent keeps the pace of its first two effects, the third is about to come. */
async function waitForThirdCall(sequence: TaskSequence): Promise<void> {
  const { trial } = sequence;
  await waitWhileRunning(sequence, 1);
  const first = trial.now();
  await waitWhileRunning(sequence, 2);
  const pace = trial.now() - first;
  await sleep(pace - Math.min(pace, trial.longestCallMs) / 3);
}

async function timeFirstEffect(sequence: TaskSequence): Promise<void> {
  if (!sequence.trial.hasProbe) throw new NotApplicable('only a probe sees the first effect of a task: give --probe');
  const begun = sequence.trial.now();
  await waitForEndOrEffects(sequence, 1);
  sequence.firstEffectMs = sequence.timing.dueAt - begun;
}

/** A busy machine may have slowed the earlier task, and then this one is quicker. */
async function nearsFirstEffect(sequence: TaskSequence): Promise<void> {
  const waitMs = sequence.firstEffectMs - 2 * sequence.trial.longestCallMs - MARGIN_MS;
  if (waitMs <= 0) return;
  await postponeMoment(sequence, waitMs);
  if ((await sequence.effects()).length > 0)
    sequence.timing.notePossibleMiss('the first effect came sooner than that of the earlier task');
}

/** Waits until the task has `left` effects fewer than the first task had. The task may end first: such a case is about that race. */
async function waitUntilEffectsLeft(sequence: TaskSequence, left: number): Promise<void> {
  if (!sequence.trial.hasProbe) throw new NotApplicable('only a probe sees the last effect of a task: give --probe');
  const { length } = await sequence.effects(sequence.tasks[0]);
  return waitForEndOrEffects(sequence, length - left);
}

/** Polls the probe for `TASK_POLL_MS`, and returns whether it has seen that many effects. Only the main sequence needs the exact moment, and polls fast. */
async function pollForEffects(sequence: TaskSequence, effects: number): Promise<boolean> {
  const pause = sequence.isMainSequence && Number.isFinite(effects) ? FAST_PROBE_POLL_MS : TASK_POLL_MS;
  for (const until = sequence.trial.now() + TASK_POLL_MS; sequence.trial.now() < until; await sleep(pause))
    if (Number.isFinite(effects) && (await probeShows(sequence, ({ length }) => length >= effects))) return true;
  return false;
}

async function waitForEndOrEffects(sequence: TaskSequence, effects: number): Promise<void> {
  for (const until = sequence.trial.now() + sequence.trial.responseTimeoutMs; sequence.trial.now() < until;) {
    const task = await sequence.poll();
    if (task === undefined || isTerminal(task) || (await pollForEffects(sequence, effects))) return;
  }
  /** Without the extension this task only measures how long a canceled one is watched. */
  if (sequence.trial.card.extension === undefined)
    return sequence.trial.remark(
      'call-timed-out',
      'a task takes longer than --call-timeout, so a canceled one was watched only for that long',
    );
  throw new NotReached(
    'the task does not end by itself: give an --order that takes less time, or a longer --call-timeout',
  );
}

async function waitWhileRunning(sequence: TaskSequence, effects: number): Promise<void> {
  const until = sequence.trial.now() + sequence.trial.responseTimeoutMs;
  if (!sequence.trial.hasProbe) await postponeMoment(sequence, TIME_TO_BEGIN_MS);
  for (let hasRun = false; sequence.trial.now() < until; hasRun = true) {
    const task = await sequence.poll();
    if (task === undefined) throw new CouldNotRun('target', 'it does not know the task that it has just made');
    if (isTerminal(task) && sequence.trial.hasProbe && (await sequence.effects()).length === 0)
      throw new NotReached(
        `the task is ${task.state}, and the probe saw no effect of it: check that --probe looks where the agent acts, and that the order has an effect`,
      );
    /** A task may end with the awaited effect. Whether the probe or the poll notices that first is chance. */
    if (isTerminal(task) && hasRun && (await sequence.effects()).length === effects) return;
    if (isTerminal(task))
      throw new NotReached(`the task is ${task.state} before it can be canceled: give an --order that takes longer`);
    if (/_required$/.test(task.state))
      throw new NotReached(`the task is ${task.state}: give an --order that needs no further input`);
    if (!sequence.trial.hasProbe || (await pollForEffects(sequence, effects))) return;
  }
  throw new NotReached(
    `the probe sees fewer than ${effects} effects of the order: give another --order, or a longer --call-timeout`,
  );
}
