/** A second call for the same key, while the first is at work. */

import { alias } from '../../../harness/search/faults.ts';
import { sleep } from '../../../io/clock.ts';
import { Breakpoints } from '../pause-points/breakpoints.ts';
import { momentsIn, usualCall, type Write } from '../pause-points/usual-call.ts';
import type { Called, Order, Plan } from '../trial/history.ts';
import { RULE_OF } from '../trial/judge.ts';
import { ended, expectReleased, held } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { tryLoneAbort } from './lone-abort.ts';

export const SLOW: Plan = (_, isWrite) => (isWrite ? alias('request-slow', '') : undefined);
const SLOW_REPLY: Plan = () => alias('reply-slow', '');

/** Of one hook. */
const MOST_STOPPED_CALLS = 12;
const BOTH_ORDERS = [
  ['reserve', 'release'],
  ['release', 'reserve'],
] as const;

/** A provider can hold the first call up. Without one, the second call comes at many moments. */
async function meetingsOf(trial: HooksTrial, hook: Write): Promise<readonly (readonly [ms: number, plan?: Plan])[]> {
  if (trial.callsProvider) return [[0], [0], [40, SLOW], [40, SLOW_REPLY]];
  const usual = await usualCall(trial, hook);
  return [0, 0, 0, ...momentsIn(usual.ms, 8)].map((ms) => [ms]);
}

/** The requests of two calls for one key look alike, so only what they leave behind is judged. */
async function expectNoHold(trial: HooksTrial, order: Order, calls: readonly Called[]): Promise<void> {
  const hasReleased = ({ hook, outcome }: Called): boolean =>
    hook === 'release' && (outcome === 'done' || outcome === 'absent');
  if (calls.some(hasReleased)) order.phase = 'released';
  await expectReleased(trial, await ended(trial, order, 'release'), 'hooks/overtaken');
  trial.check({ clause: RULE_OF.release, ok: true, saw: 'no hold is left' });
}

/** Both calls pile up behind one for another key, so hooks with one thread begin them together, however slowly they are sent. */
async function meetBehindAnother(trial: HooksTrial, breakpoints: Breakpoints): Promise<void> {
  for (const hooks of BOTH_ORDERS) {
    const [ahead, order] = [trial.driver.order(), trial.driver.order({})];
    const callAhead = () => trial.driver.ask('reserve', ahead);
    const callBoth = () => Promise.all(hooks.map((hook) => trial.driver.ask(hook, order)));
    const [, both] = await breakpoints.overlapAt(1, callAhead, callBoth);
    await ended(trial, ahead, 'release');
    await expectNoHold(trial, order, both);
  }
}

async function meetAtChanges(trial: HooksTrial, breakpoints: Breakpoints): Promise<void> {
  for (const [first, second] of BOTH_ORDERS) {
    const undisturbed = trial.driver.order();
    const changes = await breakpoints.changesOf(() => trial.driver.ask(first, undisturbed));
    await ended(trial, undisturbed, 'release');
    for (const point of breakpoints.pointsAmong(changes, first, MOST_STOPPED_CALLS)) {
      const order = trial.driver.order();
      const callOf = (hook: Write) => () => trial.driver.ask(hook, order);
      await expectNoHold(trial, order, await breakpoints.overlapAt(point, callOf(first), callOf(second)));
    }
  }
}

async function meetAtMoments(trial: HooksTrial): Promise<void> {
  for (const [first, second] of BOTH_ORDERS)
    for (const [ms, plan] of await meetingsOf(trial, first)) {
      const order = trial.driver.order();
      await trial.driver.prepare();
      const open = trial.driver.ask(first, order, plan);
      if (ms > 0) await sleep(ms);
      await expectNoHold(trial, order, await Promise.all([open, trial.driver.ask(second, order)]));
    }
}

/** The moments of time are no mere fallback: while the only thread of a program is stopped at a change, no second call can run. */
export async function releaseMeetsReserve(trial: HooksTrial): Promise<void> {
  /** There the stops at statements find the same without luck. */
  if (trial.callsProvider || !trial.driver.fixture.sharesDatabase) await meetAtMoments(trial);
  if (!trial.callsProvider) {
    const breakpoints = await Breakpoints.open(trial);
    await meetAtChanges(trial, breakpoints);
    await meetBehindAnother(trial, breakpoints);
  }
  await tryLoneAbort(trial);
}

export async function lookUpMeetsPost(trial: HooksTrial): Promise<void> {
  for (const [ms, plan] of await meetingsOf(trial, 'post')) {
    const order = await held(trial);
    const open = trial.call('post', order, plan);
    const meanwhile = async (): Promise<void> => {
      await sleep(ms);
      const called = await trial.driver.ask('lookUp', order);
      if (called.outcome === 'done' && (await trial.driver.count(order)).posted === 0)
        trial.report(
          {
            hook: 'lookUp',
            code: 'hooks/done-without-effect',
            saw: `lookup(${order.name}) returned "done" before the post had its effect. Expected "absent".`,
          },
          called,
        );
    };
    await Promise.all([open, meanwhile()]);
    await trial.finish('lookUp', await ended(trial, order, 'post'));
  }
}
