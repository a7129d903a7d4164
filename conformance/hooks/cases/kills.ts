/** Kills hooks that keep their own books during a call: before each change of a file, or else at moments of time. */
import { sleep } from '../../../io/clock.ts';
import { Breakpoints } from '../pause-points/breakpoints.ts';
import { momentsIn, readyFor, usualCall, type Write } from '../pause-points/usual-call.ts';
import type { Called } from '../trial/history.ts';
import { ended, expectReleased, held, posted } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';

/** Of one hook. Each call that is killed uses up an order, and a vendor's stock or funds may cover no more. */
const MOST_KILLED_CALLS = 24;

const RARE_WORK = 'work that a store does more rarely than once in about twenty orders, such as a rare checkpoint';

interface TimedKill {
  /** So many calls begin one after the other, so that the kill finds each at another step. */
  readonly calls: number;
  /** The kill comes when the first call has had this share of its usual time. Without it, it comes with the first answer. */
  readonly share?: number;
}

/**
 * A program that takes one call at a time shows only one step to each kill, so there are further kills with few calls.
 * The calls add up to `MOST_KILLED_CALLS`.
 */
const TIMED_KILLS: readonly TimedKill[] = [
  { calls: 7 },
  { calls: 6, share: 0.45 },
  { calls: 7, share: 0.9 },
  { calls: 1, share: 0.25 },
  { calls: 1, share: 0.65 },
  { calls: 2, share: 1.3 },
];

/** Repeats a call that may have been killed, and takes its order to the end. */
async function recover(trial: HooksTrial, { hook, order, outcome }: Called): Promise<void> {
  /** Of a call that had ended, the cases with restarts say more. */
  await trial.blaming(outcome === 'unknown' ? { hook, code: 'hooks/half-done' } : undefined, async () => {
    await trial.finish(hook, order);
    if (hook === 'release') await expectReleased(trial, order, 'hooks/hold-left');
    else await trial.finish('lookUp', await ended(trial, order, 'post'));
  });
}

async function killAtMoments(trial: HooksTrial, hook: Write, usualMs: number): Promise<void> {
  for (const { calls, share } of TIMED_KILLS) {
    const orders = [await readyFor(trial, hook)];
    while (orders.length < calls) orders.push(await readyFor(trial, hook, {}));
    const spanMs = usualMs * (share ?? 0);
    const begun = momentsIn(spanMs, calls).map((ms) => sleep(ms));
    const open = orders.map(async (order, index) =>
      Promise.resolve(begun[index]).then(() => trial.driver.ask(hook, order)),
    );
    const answers = Promise.all(open);
    /** A start that fails also fails the calls that wait for it, before they are awaited below. */
    answers.catch(() => {});
    await Promise.all(begun);
    /** The last pause counts from here, or a busy harness would kill before it has sent the calls. */
    await (share === undefined ? Promise.race(open) : sleep(Math.max(1, spanMs / calls)));
    await trial.driver.kill();
    await trial.start();
    for (const called of await answers) await recover(trial, called);
  }
}

/**
 * A store does some work only after many writes, such as a checkpoint or a new segment. The first and the last order must outlast that
 * and a kill. The orders between them are released, unless the hooks can only post.
 */
async function killAfterMany(trial: HooksTrial, count: number): Promise<void> {
  const first = await posted(trial);
  for (let index = 2; index < count; index++)
    await ended(trial, await held(trial, {}), trial.canReserve ? 'release' : 'post');
  const last = await ended(trial, await held(trial, {}), 'post');
  await trial.driver.kill();
  for (const order of [first, last]) await trial.finish('lookUp', order);
}

export async function killAtWork(trial: HooksTrial): Promise<void> {
  const breakpoints = await Breakpoints.open(trial);
  trial.unseen.add(RARE_WORK);
  let killedPosts = 0;
  for (const hook of trial.canReserve ? (['post', 'reserve', 'release'] as const) : (['post'] as const)) {
    const { ms, changes } = await usualCall(trial, hook, breakpoints);
    const points = await breakpoints.killPointsAmong(changes, hook, MOST_KILLED_CALLS);
    if (hook === 'post') killedPosts = points.length === 0 ? MOST_KILLED_CALLS : points.length;
    if (points.length === 0) await killAtMoments(trial, hook, ms);
    for (const point of points) {
      const order = await readyFor(trial, hook);
      await recover(trial, await breakpoints.killAt(point, () => trial.driver.ask(hook, order)));
    }
  }
  /** The killed calls may have been many writes already. */
  const ordersLeft = MOST_KILLED_CALLS - killedPosts;
  if (ordersLeft > 1) await killAfterMany(trial, ordersLeft);
}
