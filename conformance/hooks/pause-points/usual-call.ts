/** What a call of a hook does when nothing disturbs it. Kills and second calls are placed by that. */
import { preciseTime } from '../../../io/clock.ts';
import type { Order } from '../trial/history.ts';
import { ended, held } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';
import type { Breakpoints } from './breakpoints.ts';
import type { Change } from './watch.ts';

export type Write = 'reserve' | 'post' | 'release';

export interface UsualCall {
  readonly ms: number;
  readonly changes: readonly Change[];
}

export const readyFor = async (trial: HooksTrial, hook: Write, beside?: object): Promise<Order> =>
  hook === 'reserve' ? trial.driver.order(beside) : held(trial, beside);

/** Without breakpoints it sees no changes. */
export async function measured(call: () => Promise<unknown>, breakpoints?: Breakpoints): Promise<UsualCall> {
  const began = preciseTime();
  const changes = await (breakpoints === undefined ? call().then(() => []) : breakpoints.changesOf(call));
  return { ms: preciseTime() - began, changes };
}

/** It takes two orders, since the first call of a process is slower, and may create files. */
export async function usualCall(trial: HooksTrial, hook: Write, breakpoints?: Breakpoints): Promise<UsualCall> {
  const once = async (): Promise<UsualCall> => {
    const order = await readyFor(trial, hook);
    await trial.driver.prepare();
    const call = await measured(() => trial.driver.ask(hook, order), breakpoints);
    await ended(trial, order, hook === 'post' ? hook : 'release');
    return call;
  };
  const [first, second] = [await once(), await once()];
  return { ms: Math.min(first.ms, second.ms), changes: second.changes };
}

/** Pauses that divide a span of time evenly. The first is 0. */
export const momentsIn = (ms: number, count: number): readonly number[] =>
  Array.from({ length: count }, (_, index) => Math.floor((ms * index) / count));
