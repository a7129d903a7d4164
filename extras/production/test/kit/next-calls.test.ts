/** The suite for hooks goes on after each response as its table `NEXT_CALLS` says. This holds that table against the real kit. */
import { setImmediate as breathe } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { NEXT_CALLS, nextCall } from '../../../../conformance/hooks/record/next-calls.ts';
import { type HookName, OUTCOMES, type Outcome } from '../../../../conformance/kit/sink/hooks.ts';
import type { SinkClock } from '../../sink/index.ts';
import { scene } from './scene.ts';

type Decision = 'COMMIT' | 'ABORT';

/** Returns the calls of the kit for one child. The first call of `hook` gets `outcome`, and the calls before it lead there. */
async function callsOfKit(hook: HookName, outcome: Outcome, decision: Decision): Promise<readonly HookName[]> {
  let now = Date.now();
  const timers = new Set<{ time: number; fire(): void }>();
  const clock: SinkClock = {
    now: () => now,
    at(time, fire) {
      const timer = { time, fire };
      timers.add(timer);
      return () => timers.delete(timer);
    },
  };
  const calls: HookName[] = [];
  const first = { ...(hook === 'lookUp' && { post: 'unknown' }), [hook]: outcome };
  const scripted = (name: HookName) => () => {
    const isFirst = !calls.includes(name);
    calls.push(name);
    return (isFirst && Reflect.get(first, name)) || 'done';
  };
  const [reserve, post, release, lookup] = (['reserve', 'post', 'release', 'lookUp'] as const).map(scripted);
  const { sink, log, issue } = await scene(() => Object({ clock, hooks: { reserve, post, release, lookup } }));
  const child = issue();
  await sink.handle('sink.stage', child);
  const vote = await sink.handle('sink.prepare', child).catch(() => ({}));
  /** Only a promise can lead to COMMIT. */
  const decided = Reflect.get(vote, 'decision') === 'PREPARED' ? decision : 'ABORT';
  log.decided.set(child.compositeId, decided);
  await sink.handle(decided === 'COMMIT' ? 'sink.commit' : 'sink.abort', child).catch(() => {});
  for (let round = 0; round < 5; round++) {
    now += 60_000;
    for (const timer of [...timers]) if (timer.time <= now && timers.delete(timer)) timer.fire();
    for (let turn = 0; turn < 20; turn++) await breathe();
  }
  return calls;
}

const DECISIONS: Record<HookName, readonly Decision[]> = {
  reserve: ['COMMIT', 'ABORT'],
  post: ['COMMIT'],
  lookUp: ['COMMIT'],
  release: ['ABORT'],
};
const RESPONSES = (Object.keys(OUTCOMES) as HookName[]).flatMap((hook) =>
  OUTCOMES[hook].map((outcome) => [hook, outcome] as const),
);

test.each(RESPONSES)('after %s has returned "%s", the kit makes the calls of the table', async (hook, outcome) => {
  const seen = new Set<HookName>();
  for (const decision of DECISIONS[hook]) {
    const calls = await callsOfKit(hook, outcome, decision);
    const next = calls[calls.indexOf(hook) + 1];
    expect([calls.includes(hook), next], calls.join()).toEqual([true, nextCall(hook, outcome, decision)]);
    if (next !== undefined) seen.add(next);
  }
  expect([...seen]).toEqual(Reflect.get(NEXT_CALLS[hook], outcome));
});
