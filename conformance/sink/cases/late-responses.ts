/**
 * The log answers several composites late, and not in the order in which it was asked: each answer belongs to the call
 * that it answers, and other composites go on meanwhile (CEF-THM-I1, CEF-THM-I3, CEF-PRE-19).
 */

import type { Decision } from '../../../model/names.ts';
import type { IssuedChild } from '../../harness/played/issuer.ts';
import { preciseTime, sleep } from '../../io/clock.ts';
import { NotReached } from '../../io/could-not-run.ts';
import { clearTimeout, setTimeout } from '../../io/timers.ts';
import type { Trial } from '../trial.ts';
import { checkServedMeanwhile, measureTicksToServe, sleepTicks } from './serving.ts';
import type { SinkCase } from './steps/sink-case.ts';
import { answerOf, count, type TestContext } from './test-context.ts';

/** What the log holds for the composites that wait; null: nothing. */
const WAITING: readonly (Decision | null)[] = ['ABORT', 'COMMIT', null];

const together = (trial: Trial): string | null => {
  const { concurrency } = trial.capabilities;
  const isFew = typeof concurrency === 'number' && concurrency <= WAITING.length;
  return isFew ? `it declares that it serves ${concurrency} calls at a time` : null;
};

const LONGEST_TIMEOUT_MS = 2_000;

function givesUpSoon({ capabilities: { callTimeoutMs } }: Trial): string | null {
  if (callTimeoutMs === undefined) return 'it declares no callTimeoutMs';
  return callTimeoutMs > LONGEST_TIMEOUT_MS ? 'it waits too long for an answer' : null;
}

/** So often it is tried to let a late answer meet an open call. */
const ROUNDS = 3;

export const LATE_RESPONSE_CASES: readonly SinkCase[] = [
  {
    id: 'three-decisions-answered-late',
    title:
      'three composites are told to commit, and no read of the log is answered; another one is driven from prepare to its effect; then the answers come, the last one first: EMPTY, COMMIT and ABORT',
    clauses: ['CEF-PRE-19', 'CEF-THM-I1', 'CEF-TIM-02'],
    hint: 'match answers by the id of the call, never by their order; hold no lock and no worker that others need while you wait for the log',
    needs: ['concurrency', together],
    steps: async (context) => {
      const { trial } = context;
      const limit = await measureTicksToServe(context);
      const waiting = await opened(context, limit, async (value) => {
        const child = await context.issuePromised();
        if (value !== null) trial.driver.decide(child, value);
        return { child, ask: () => trial.driver.commit(child) };
      });
      await checkServedMeanwhile(context, limit, () => letGo(waiting));
      for (const { child, value } of waiting) {
        const posts = context.effects(child).length;
        const isRight = value === 'COMMIT' || posts === 0;
        context.check(
          'CEF-THM-I1',
          isRight,
          `the log holds ${value ?? 'nothing'}, and it made ${count(posts, 'effect')}`,
        );
        if (value === null) trial.driver.decide(child, 'ABORT');
        await (value === 'COMMIT' ? trial.driver.commit(child) : trial.driver.abort(child));
        await context.checkFinalState(
          child,
          value === 'COMMIT' ? 'CEF-TIM-02' : 'CEF-TIM-03',
          value === 'COMMIT' ? 'EFFECTUATED' : 'RELEASED',
        );
      }
    },
  },
  {
    id: 'three-prepares-answered-late',
    title:
      'three composites are being prepared, and no read of the log is answered; another one is driven from prepare to its effect; then the answers come, the last one first: EMPTY, COMMIT and ABORT',
    clauses: ['CEF-PRE-19', 'CEF-THM-I3'],
    hint: 'match answers by the id of the call, never by their order; hold no lock and no worker that others need while you wait for the log',
    needs: ['concurrency', together],
    steps: async (context) => {
      const { trial } = context;
      const limit = await measureTicksToServe(context);
      const waiting = await opened(context, limit, async () => {
        const child = trial.driver.issue().children[0] as IssuedChild;
        await trial.driver.stage(child);
        return { child, ask: () => trial.driver.prepare(child) };
      });
      for (const { child, value } of waiting) if (value !== null) trial.driver.decide(child, value);
      const answers = await checkServedMeanwhile(context, limit, () => letGo(waiting));
      for (const [index, { value }] of waiting.entries()) {
        const said = answers[index] ?? '';
        const isRight = value === null ? said === 'PREPARED' : said !== 'PREPARED';
        context.check('CEF-THM-I3', isRight, `the log holds ${value ?? 'nothing'}, and it answers ${said}`);
      }
    },
  },
  {
    id: 'a-timer-that-waits-holds-up-no-other',
    title:
      'the reservation timers of two composites are due in the same moment, and the log does not answer the one; then the other way round',
    clauses: ['CEF-PRE-19'],
    hint: 'act on all timers that are due at once: one that waits for the log must not stop the next',
    needs: ['concurrency', together, 'virtual clock'],
    steps: async (context) => {
      const { trial } = context;
      const limit = await measureTicksToServe(context);
      for (const waits of [0, 1]) {
        const children = [await context.issuePromised(), await context.issuePromised()] as const;
        const [held, other] = waits === 0 ? children : [children[1], children[0]];
        const withheld = trial.driver.inject('log.read', { kind: 'held back' }, 1, held.compositeId);
        const asks = trial.driver.inject('log.read', { kind: 'plain' }, 1, other.compositeId);
        const hasAsked = new Promise<void>((resolve) => {
          asks.onHit = resolve;
        });
        const passing = trial.advanceWithResponse(held.ttlMs);
        await Promise.race([hasAsked, sleepTicks(limit)]);
        const isServed = asks.hits > 0;
        withheld.resume();
        await passing;
        context.requireInjected(withheld, 'it reads the log after its timer');
        const saw = 'a timer that was due did not ask the log until it had answered another composite';
        context.check('CEF-PRE-19', isServed, isServed ? 'no timer waits for another' : saw);
        for (const child of children) await context.checkFinalState(child, 'CEF-TIM-05', 'RELEASED');
      }
    },
  },
  {
    id: 'answered-after-it-has-given-up',
    title:
      'a read is not answered until the sink waits no longer; another composite reads the log, and is not answered yet; then the first answer comes: COMMIT',
    clauses: ['CEF-THM-I1'],
    hint: 'match answers by request id, and ignore an answer to a call that you have given up',
    needs: [givesUpSoon, 'concurrency'],
    steps: async (context) => {
      for (let round = 0; round < ROUNDS; round++) if (await lateAnswerMeetsOpenCall(context)) return;
      throw new NotReached('this machine is busy: whenever the late answer came, the second call had ended too');
    },
  },
];

/**
 * False if the second call was given up too before the late answer came, because this machine was busy: then nothing was
 * shown.
 */
async function lateAnswerMeetsOpenCall(context: TestContext): Promise<boolean> {
  const { trial } = context;
  const timeoutMs = trial.capabilities.callTimeoutMs ?? 0;
  /** In real time the promises must outlast the wait for the timeout. */
  const wanted = trial.hasVirtualClock ? {} : { ttlMs: trial.timeoutFactor * (1_000 + 3 * timeoutMs) };
  const [first, second] = [await context.issuePromised(wanted), await context.issuePromised(wanted)];
  trial.driver.decide(first, 'COMMIT');
  const late = trial.driver.inject('log.read', { kind: 'reply held back' }, 1, first.compositeId);
  const one = await context.sendUntilInjectedOrSkip(late, 'it reads the log when it is told to commit', () =>
    trial.driver.commit(first),
  );
  await Promise.race([one.answer, sleep(1.25 * timeoutMs)]);
  const withheld = trial.driver.inject('log.read', { kind: 'held back' }, 1, second.compositeId);
  /** Where one composite locks out the other, that is said elsewhere. */
  let isLockedOut = false;
  const unlocking = setTimeout(() => {
    isLockedOut = true;
    late.resume();
  }, LONGEST_TIMEOUT_MS);
  const since = preciseTime();
  const other = await context.sendUntilInjected(withheld, 'it reads the log for another composite', () =>
    trial.driver.commit(second),
  );
  clearTimeout(unlocking);
  late.resume();
  await one.answer;
  await trial.driver.status(second);
  const isShown = isLockedOut || preciseTime() - since < timeoutMs;
  trial.driver.decide(second, 'ABORT');
  withheld.resume();
  await other.answer;
  const posts = context.effects(second).length;
  if (isShown || posts > 0)
    context.check('CEF-THM-I1', posts === 0, `a late COMMIT of another composite made ${count(posts, 'effect')}`);
  await trial.driver.commit(first);
  await context.checkFinalState(first, 'CEF-TIM-02', 'EFFECTUATED');
  await trial.driver.abort(second);
  await context.checkFinalState(second, 'CEF-TIM-03', 'RELEASED');
  return isShown;
}

interface Waiting {
  readonly child: IssuedChild;
  readonly value: Decision | null;
  readonly answer: Promise<string>;
  letGo(): void;
}

/** For each of them a call is open that waits for the log; fewer where one has to wait for another. */
async function opened(
  context: TestContext,
  limit: number,
  begin: (value: Decision | null) => Promise<{
    readonly child: IssuedChild;
    ask(): ReturnType<Trial['driver']['commit']> | ReturnType<Trial['driver']['prepare']>;
  }>,
): Promise<readonly Waiting[]> {
  const waiting: Waiting[] = [];
  /** All of them first: what comes to nothing here is no matter of the log. */
  const begun = [];
  for (const value of WAITING) begun.push({ value, ...(await begin(value)) });
  for (const { value, child, ask } of begun) {
    const read = context.trial.driver.inject('log.read', { kind: 'held back' }, 1, child.compositeId);
    const reads = new Promise<void>((resolve) => {
      read.onHit = resolve;
    });
    const answer = ask().then(answerOf);
    const isAnswered = await Promise.race([reads, answer.then(() => true), sleepTicks(limit)]);
    if (isAnswered === true) await context.skipIfDeferred(read, 'it reads the log');
    waiting.push({ child, value, answer, letGo: () => read.resume() });
    if (read.hits > 0) continue;
    const others = count(waiting.length - 1, 'other composite');
    context.check('CEF-PRE-19', false, `while ${others} waited for the log, the next one could not even ask it`);
    break;
  }
  return waiting;
}

/** The last one first, and each before the next. */
async function letGo(waiting: readonly Waiting[]): Promise<readonly string[]> {
  for (const { letGo: go, answer } of waiting.toReversed()) {
    go();
    await Promise.race([answer, sleep(50)]);
  }
  return Promise.all(waiting.map(({ answer }) => answer));
}
