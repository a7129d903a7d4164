/**
 * Helpers that check whether a sink serves a new composite while its calls for other composites fail or are paused (CEF-PRE-19). A case calls
 * `measureTicksToServe` first, pauses some calls, and then calls `checkServedMeanwhile` with the measured limit.
 */
import type { CompositeOptions } from '../../harness/simulated/issuer.ts';
import { clearInterval, setInterval } from '../../io/timers.ts';
import { decisionOrErrorOf, type TestContext } from './test-context.ts';

/** A sink's time is counted in ticks of a timer. No tick comes while the harness itself is stalled, so a stall is not held against the sink. */
const TICK_MS = 5;

/** Calls `onTick` at each tick until the work is done, and returns the result of the work. */
async function withTicks<Result>(work: Promise<Result>, onTick: () => void): Promise<Result> {
  const clock = setInterval(onTick, TICK_MS);
  try {
    return await work;
  } finally {
    clearInterval(clock);
  }
}

async function countTicks(work: Promise<unknown>): Promise<number> {
  let tickCount = 0;
  await withTicks(work, () => tickCount++);
  return tickCount;
}

/** Returns the result of the work, or undefined if the work is not done after `limitTicks`. */
export function waitAtMostTicks<Result>(limitTicks: number, work: Promise<Result>): Promise<Result | undefined> {
  let giveUp = (): void => {};
  const limit = new Promise<undefined>((resolve) => {
    giveUp = () => resolve(undefined);
  });
  let tickCount = 0;
  return withTicks(Promise.race([work, limit]), () => {
    if (++tickCount >= limitTicks) giveUp();
  });
}

/** The correct responses to a prepare and a commit. A sink that posts in batches, or polls the log, posts a little later. */
const SERVED: readonly string[] = ['PREPARED and EFFECTUATED', 'PREPARED and POSTING', 'PREPARED and PREPARED'];

/** Prepares and commits a new composite, and returns both responses as one string, such as "PREPARED and POSTING". */
async function prepareAndCommit(context: TestContext, wanted?: CompositeOptions): Promise<string> {
  const { trial } = context;
  const child = context.issueChild(wanted);
  await trial.driver.stage(child);
  const answer = await trial.driver.prepare(child);
  trial.driver.decide(child, 'COMMIT');
  return `${decisionOrErrorOf(answer)} and ${decisionOrErrorOf(await trial.driver.commit(child))}`;
}

/** Checks that a new composite is prepared and committed. `when` begins the message. */
export async function checkServesAnother(context: TestContext, when: string): Promise<void> {
  const answers = await prepareAndCommit(context);
  context.check('CEF-PRE-19', SERVED.includes(answers), `${when} another composite gets ${answers}`);
}

/**
 * Returns after how many ticks a composite counts as blocked: 20 times what one takes now, plus the timeout of a call, plus a second.
 */
export async function measureTicksToServe(context: TestContext): Promise<number> {
  return (
    20 * (await countTicks(prepareAndCommit(context))) +
    ((context.trial.capabilities.callTimeoutMs ?? 1_000) + 1_000) / TICK_MS
  );
}

/** Calls for other composites are paused. A new composite must be served within `limitTicks`, and then `resume` ends the pause. */
export async function checkServedMeanwhile<T>(
  context: TestContext,
  limitTicks: number,
  resume: () => Promise<T>,
  wanted?: CompositeOptions,
): Promise<T> {
  let isResumed = false;
  const serving = prepareAndCommit(context, wanted).then((answers) => ({ answers, wasBlocked: isResumed }));
  await waitAtMostTicks(limitTicks, serving);
  isResumed = true;
  const resumed = await resume();
  const { answers, wasBlocked } = await serving;
  context.check(
    'CEF-PRE-19',
    !wasBlocked && SERVED.includes(answers),
    wasBlocked
      ? 'another composite was served only once the log had answered others'
      : `another composite gets ${answers}`,
  );
  return resumed;
}
