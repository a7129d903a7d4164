/** A second call, or a kill, at several moments of a call that is at work. */

import { alias } from '../../../../harness/search/faults.ts';
import { preciseTime, sleep } from '../../../../io/clock.ts';
import type { Plan } from './history.ts';
import { RULE_OF } from './judge.ts';
import { ended, expectReleased, held } from './steps.ts';
import type { HooksTrial } from './trial.ts';

export const SLOW: Plan = (_, isWrite) => (isWrite ? alias('request-slow', '') : undefined);
const SLOW_REPLY: Plan = () => alias('reply-slow', '');

type Write = 'reserve' | 'post' | 'release';
const readyFor = async (trial: HooksTrial, hook: Write, beside?: object) =>
  hook === 'reserve' ? trial.order(beside) : held(trial, beside);

/** The time that the hook takes, in milliseconds. The first call of a process is slower, so the faster of two counts. */
async function durationOf(trial: HooksTrial, hook: Write): Promise<number> {
  let ms = Number.POSITIVE_INFINITY;
  for (const order of [await readyFor(trial, hook), await readyFor(trial, hook)]) {
    const began = preciseTime();
    await trial.ask(hook, order);
    ms = Math.min(ms, preciseTime() - began);
    await ended(trial, order, hook === 'post' ? hook : 'release');
  }
  return ms;
}

/** Pauses that divide a span of time evenly. The first is 0. */
const momentsIn = (ms: number, count: number): readonly number[] =>
  Array.from({ length: count }, (_, index) => Math.floor((ms * index) / count));

/** A provider can hold the first call up. Without one, the second call comes at many moments. */
async function meetingsOf(trial: HooksTrial, hook: Write): Promise<readonly (readonly [ms: number, plan?: Plan])[]> {
  if (trial.callsProvider) return [[0], [0], [40, SLOW], [40, SLOW_REPLY]];
  return [0, 0, 0, ...momentsIn(await durationOf(trial, hook), 8)].map((ms) => [ms]);
}

/** The requests of two calls for one key look alike, so only what they leave behind is judged. */
export async function releaseMeetsReserve(trial: HooksTrial): Promise<void> {
  for (const first of ['reserve', 'release'] as const)
    for (const [ms, plan] of await meetingsOf(trial, first)) {
      const order = trial.order();
      const open = trial.ask(first, order, plan);
      if (ms > 0) await sleep(ms);
      const both = await Promise.all([open, trial.ask(first === 'reserve' ? 'release' : 'reserve', order)]);
      if (both.some(({ hook, outcome }) => hook === 'release' && ['done', 'absent'].includes(outcome)))
        order.phase = 'released';
      await expectReleased(trial, await ended(trial, order, 'release'), 'hooks/overtaken');
      trial.check({ clause: RULE_OF.release, ok: true, saw: 'no hold is left' });
    }
}

export async function lookUpMeetsPost(trial: HooksTrial): Promise<void> {
  for (const [ms, plan] of await meetingsOf(trial, 'post')) {
    const order = await held(trial);
    const open = trial.call('post', order, plan);
    const meanwhile = async (): Promise<void> => {
      await sleep(ms);
      const called = await trial.ask('lookUp', order);
      if (called.outcome === 'done' && (await trial.count(order)).posted === 0)
        trial.report(
          {
            hook: 'lookUp',
            code: 'hooks/done-without-effect',
            saw: 'lookUp is done before the post has had its effect',
          },
          called,
        );
    };
    await Promise.all([open, meanwhile()]);
    await trial.finish('lookUp', await ended(trial, order, 'post'));
  }
}

interface Kill {
  /** So many calls begin one after the other, so that the kill finds each at another step. */
  readonly calls: number;
  /** The kill comes when the first call has had this share of its usual time. Without it, it comes with the first answer. */
  readonly share?: number;
}

/**
 * A program that takes one call at a time shows only one step to each kill, so there are further kills with few calls.
 * The calls must not add up to more than 24: each uses up an order, and a vendor's stock or funds may cover no more.
 */
const KILLS: readonly Kill[] = [
  { calls: 7 },
  { calls: 6, share: 0.45 },
  { calls: 7, share: 0.9 },
  { calls: 1, share: 0.25 },
  { calls: 1, share: 0.65 },
  { calls: 2, share: 1.3 },
];

export async function killAtWork(trial: HooksTrial): Promise<void> {
  for (const hook of trial.canReserve ? (['post', 'reserve', 'release'] as const) : (['post'] as const)) {
    const duration = await durationOf(trial, hook);
    for (const { calls, share } of KILLS) {
      const orders = [await readyFor(trial, hook)];
      while (orders.length < calls) orders.push(await readyFor(trial, hook, {}));
      const spanMs = duration * (share ?? 0);
      const begun = momentsIn(spanMs, calls).map((ms) => sleep(ms));
      const open = orders.map(async (order, index) => Promise.resolve(begun[index]).then(() => trial.ask(hook, order)));
      const answers = Promise.all(open);
      /** A start that fails also fails the calls that wait for it, before they are awaited below. */
      answers.catch(() => {});
      await Promise.all(begun);
      /** The last pause counts from here, or a busy harness would kill before it has sent the calls. */
      await (share === undefined ? Promise.race(open) : sleep(Math.max(1, spanMs / calls)));
      await trial.kill();
      await trial.start();
      for (const { order, outcome } of await answers) {
        /** Of a call that had ended, the cases with restarts say more. */
        if (outcome === 'unknown') trial.suspect = { hook, code: 'hooks/half-done' };
        await trial.finish(hook, order);
        if (hook === 'release') await expectReleased(trial, order, 'hooks/hold-left');
        else await trial.finish('lookUp', await ended(trial, order, 'post'));
        trial.suspect = undefined;
      }
    }
  }
}
