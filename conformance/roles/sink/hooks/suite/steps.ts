/** The ways that an order takes, which the cases are made of. */
import type { HookCall } from '../../../../../kit/sink/hooks.ts';
import type { Order } from './history.ts';
import type { Breach } from './judge.ts';
import type { HooksTrial } from './trial.ts';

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
