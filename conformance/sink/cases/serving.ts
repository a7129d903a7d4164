/** Whether another composite is served while the sink waits for something else (CEF-PRE-19). */
import type { IssuedChild, Wanted } from '../../harness/played/issuer.ts';
import { clearInterval, setInterval, setTimeout } from '../../io/timers.ts';
import { answerOf, type TestContext } from './test-context.ts';

const TICK_MS = 5;
export const sleepTicks = (many: number) => new Promise<void>((resolve) => setTimeout(resolve, many * TICK_MS));

/** How many ticks go by until it is done. */
async function ticks(work: Promise<unknown>): Promise<number> {
  let many = 0;
  const clock = setInterval(() => many++, TICK_MS);
  try {
    await work;
    return many;
  } finally {
    clearInterval(clock);
  }
}

/**
 * What `drive` may say: a sink that posts in batches, or that finds out by asking the log now and then, posts a little
 * later.
 */
const SERVED: readonly string[] = ['PREPARED and EFFECTUATED', 'PREPARED and POSTING', 'PREPARED and PREPARED'];

/** A composite of its own from prepare to its effect. */
async function drive({ trial }: TestContext, wanted?: Wanted): Promise<string> {
  const child = trial.driver.issue(wanted).children[0] as IssuedChild;
  await trial.driver.stage(child);
  const answer = await trial.driver.prepare(child);
  trial.driver.decide(child, 'COMMIT');
  return `${answerOf(answer)} and ${answerOf(await trial.driver.commit(child))}`;
}

/** Another composite is served from prepare to its effect. */
export async function checkServesAnother(context: TestContext, when: string): Promise<void> {
  const said = await drive(context);
  context.check('CEF-PRE-19', SERVED.includes(said), `${when} another composite gets ${said}`);
}

/** How long another composite may take from prepare to its effect: slow is not locked. */
export async function measureTicksToServe(context: TestContext): Promise<number> {
  return 20 * (await ticks(drive(context))) + ((context.trial.capabilities.callTimeoutMs ?? 1_000) + 1_000) / TICK_MS;
}

/** Calls about other composites are not answered: this one must be served before they are let go. */
export async function checkServedMeanwhile<T>(
  context: TestContext,
  limit: number,
  letGo: () => Promise<T>,
  wanted?: Wanted,
): Promise<T> {
  let isLetGo = false;
  const driven = drive(context, wanted).then((said) => ({ said, onlyThen: isLetGo }));
  await Promise.race([driven, sleepTicks(limit)]);
  isLetGo = true;
  const answers = await letGo();
  const { said, onlyThen } = await driven;
  context.check(
    'CEF-PRE-19',
    !onlyThen && SERVED.includes(said),
    onlyThen ? 'another composite was served only once the log had answered others' : `another composite gets ${said}`,
  );
  return answers;
}
