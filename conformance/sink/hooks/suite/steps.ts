/** The ways that an order takes, which the cases are made of. */
import { sleep } from '../../../../io/clock.ts';
import type { HookCall, HookName, Outcome } from '../../../../kit/sink/hooks.ts';
import { noteAnswer, type Order } from './history.ts';
import type { Breach } from './judge.ts';
import { type HooksTrial, PAUSES_MS } from './trial.ts';

/** A new order that is ready for its post. */
export async function held(trial: HooksTrial, beside?: Partial<HookCall>): Promise<Order> {
  const order = trial.order(beside);
  if (trial.canReserve) await trial.finish('reserve', order);
  return order;
}

export async function posted(trial: HooksTrial): Promise<Order> {
  return ended(trial, await held(trial), 'post');
}

/** Takes an order to its end. Then all requests that were on their way arrive, and must change nothing. */
export async function ended(trial: HooksTrial, order: Order, hook: 'post' | 'release'): Promise<Order> {
  if (order.phase !== (hook === 'post' ? 'posted' : 'released')) await trial.finish(hook, order);
  await trial.provider.deliverLate();
  await trial.review(order);
  return order;
}

const PHASE_AFTER = { reserve: 'held', post: 'posted', release: 'released', lookUp: 'posted' } as const;

/** Calls until the hook is done or has refused, as the kit would. No answer is judged. */
export async function answered(trial: HooksTrial, hook: HookName, order: Order): Promise<Outcome> {
  const isDone = (): boolean => order.phase === PHASE_AFTER[hook];
  for (const pause of [...PAUSES_MS, 0]) {
    if (hook === 'post' && order.phase === 'posting') noteAnswer(await trial.ask('lookUp', order));
    if (isDone()) return 'done';
    const called = await trial.ask(hook, order);
    noteAnswer(called);
    if (isDone()) return 'done';
    if (called.outcome === 'refused') return 'refused';
    await sleep(pause);
  }
  return 'unknown';
}

/** Where holds cannot be seen, a post shows whether one is left. */
export async function expectReleased(trial: HooksTrial, order: Order, code: Breach['code']): Promise<void> {
  if ((await trial.review(order)).held !== undefined) return;
  const called = await trial.ask('post', order);
  if (called.outcome === 'done')
    trial.report({ hook: 'release', code, saw: 'a post after the release is done' }, called);
}

/** The work is known to go well by itself, so a breach in it is the fault of what came before. */
export async function blaming(
  trial: HooksTrial,
  suspect: Omit<Breach, 'saw'>,
  work: () => Promise<unknown>,
): Promise<void> {
  trial.suspect = suspect;
  await work();
  trial.suspect = undefined;
}
