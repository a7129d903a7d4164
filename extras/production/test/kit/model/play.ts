/** Plays a story as the coordinator, the sink's service and the operator, on a virtual clock. */
import { vi } from 'vitest';
import { LONG_MS, type Story } from './stories.ts';
import type { Trip } from './trip.ts';
import { World } from './world.ts';

export const START = Date.UTC(2030, 0);
const wait = (ms: number): Promise<unknown> => vi.advanceTimersByTimeAsync(ms);

async function send(world: World, trip: Trip, method: string): Promise<void> {
  const { isPostOnly } = world.story;
  const isCommitted = trip.decision === 'COMMIT';
  /** A post-only sink takes the coordinator's word. */
  if (isPostOnly && (!isCommitted || method !== 'sink.commit' || trip.seen.has('cannot.post'))) return;
  if (isCommitted) trip.say({ type: 'decision.received', value: 'COMMIT' });
  const { decision = '' } = (await world.call(method, trip.message)) ?? {};
  if (isPostOnly && decision === 'REJECTED') trip.say({ type: 'cannot.post' });
  if (isCommitted) trip.answered(decision);
}

async function prepare(world: World, trip: Trip, act = trip.message.act): Promise<void> {
  await world.call('sink.stage', { ...trip.message, act });
  const answer = await world.call('sink.prepare', trip.message);
  if (world.story.isPostOnly || answer?.decision === 'PREPARED') trip.hasVote = true;
  if (answer?.decision !== 'REJECTED') return;
  world.present(trip, act);
  trip.say({ type: 'rejected', code: 'any', handleUsable: true });
}

async function playAbout(world: World, step: Extract<Story['steps'][number], { trip: number }>): Promise<unknown> {
  const trip = world.trip(step.trip);
  const { handleId } = trip.message.handle;
  switch (step.do) {
    case 'prepare':
      return prepare(world, trip);
    case 'decide':
      if (!trip.hasVote || !world.isAtHome(trip)) return;
      world.write(trip, 'COMMIT');
      return step.isTold && send(world, trip, 'sink.commit');
    case 'give up':
      return trip.hasVote && world.isAtHome(trip) && world.write(trip, 'ABORT');
    case 'send':
      return send(world, trip, step.method);
    case 'stage another act':
      return prepare(world, trip, { to: 'somebody else' });
    case 'webhook':
      return world.call('world.event', { type: 'effect.accepted', eventId: 'event', idempotencyKey: handleId });
    case 'compensate': {
      const refund = trip.refund(step.attempt, world.generation);
      await world.call('sink.stage', refund);
      return world.call('sink.compensate', refund);
    }
    case 'revoke': {
      const generation = world.generation + 1;
      await world.call('sink.revoke', step.what === 'handle' ? { handleId } : { generation });
      if (step.what === 'handle') world.revoked.add(handleId);
      else world.generation = generation;
      return;
    }
  }
}

/** The operator repeats the revocations, as the manual says. */
async function restore(world: World): Promise<void> {
  world.rows = new Map(world.backup);
  world.isRestored = true;
  world.restart();
  await world.call('sink.revoke', { generation: world.generation });
  for (const handleId of world.revoked) await world.call('sink.revoke', { handleId });
}

/** Only an alert excuses a committed child that is still open after a long wait. */
async function waitAndLook(world: World, ms: number): Promise<void> {
  const committed = [...world.trips.values()].filter(({ decision }) => decision === 'COMMIT');
  await wait(ms);
  if (ms < LONG_MS || world.isRestored) return;
  for (const trip of committed) if (!trip.seen.has('alert')) trip.say({ type: 'bound.passed', bound: 'T_close' });
}

/** No step waits for an answer, so calls overlap while a hook or the log takes its time. */
async function playStep(world: World, step: Story['steps'][number]): Promise<void> {
  if ('trip' in step) void playAbout(world, step);
  else if (step.do === 'wait') await waitAndLook(world, step.ms);
  else if (step.do === 'set the clock') vi.setSystemTime(Date.now() + step.by);
  else if (step.do === 'hooks answer') world.bank.mishaps = step.mishaps;
  else if (step.do === 'log answers') world.logAnswers = step.how;
  else if (step.do === 'crash' && step.after === 0) world.restart();
  else if (step.do === 'crash') world.crashIn = step.after;
  else if (world.story.loses === 'log') {
    world.log = step.do === 'lose' ? new Map() : (world.logs[step.which] ?? world.log);
    if (step.do === 'lose') world.logs.push(world.log);
  } else if (step.do === 'lose') await restore(world);
  else world.backupIn = step.which + 1;
  await wait(1);
}

/** All faults end, and each log comes back for a while. The kit must close every child with no message. */
async function end(world: World): Promise<void> {
  world.bank.mishaps = [];
  world.logAnswers = 'well';
  world.crashIn = Infinity;
  for (const log of world.logs) {
    world.log = log;
    if (world.logs.length > 1) world.restart();
    await wait(LONG_MS);
  }
  for (const trip of world.trips.values()) {
    if (!trip.seen.has('prepared') && trip.decision === undefined) trip.decided('ABORT');
    const A4 = !trip.seen.has('cannot.post') && !world.isRestored;
    trip.say({ type: 'run.ended', quiet: true, assumptions: { A4, A5: true, A6: true, A7: true } }, 'coordinator');
    if (A4 && [...world.bank.holds.values()].includes(trip)) world.failures.push(new Error('a hold is left'));
    await send(world, trip, 'sink.commit');
  }
}

/** Throws if a monitor is violated, and else gives those that were exercised. */
export async function play(story: Story): Promise<readonly string[]> {
  vi.useFakeTimers({ now: START, toFake: ['Date', 'performance', 'setTimeout', 'clearTimeout'] });
  const world = new World(story);
  if (story.beginsSlow) world.bank.mishaps = ['slow'];
  try {
    world.restart();
    await wait(0);
    for (const step of story.steps) await playStep(world, step);
    await end(world);
  } finally {
    vi.useRealTimers();
  }
  const exercised = [...world.trips.values()].flatMap(({ id, judge, lines }) => {
    const violated = judge.results().filter(({ first }) => first !== undefined);
    if (violated.length > 0)
      throw new Error(`${violated.map((each) => each.id)} violated in ${id}:\n${lines.join('\n')}`);
    return judge.results().filter(({ tally }) => tally.exercised > 0);
  });
  if (world.failures.length > 0) throw world.failures[0];
  return exercised.map(({ id }) => id);
}
