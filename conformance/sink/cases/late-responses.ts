/**
 * The log responds late to several composites, and in another order than it was asked. The sink must match each response to its call,
 * and serve other composites meanwhile (CEF-THM-I1, CEF-THM-I3, CEF-PRE-19).
 *
 * `context.checkFinalState` lets a child settle, and checks its state, its effects and its reservation. `skipIfDeferred` and `sendUntilInjectedOrSkip` skip the
 * case if the sink makes the expected call only after its response.
 */

import type { Decision } from '../../../model/names.ts';
import type { IssuedChild } from '../../harness/simulated/issuer.ts';
import type { ScriptedFault } from '../../harness/simulated/script.ts';
import { preciseTime, sleep } from '../../io/clock.ts';
import { NotReached } from '../../io/could-not-run.ts';
import { clearTimeout, setTimeout } from '../../io/timers.ts';
import type { Trial } from '../trial.ts';
import { checkServedMeanwhile, measureTicksToServe, waitAtMostTicks } from './serving.ts';
import type { SinkCase } from './steps/sink-case.ts';
import { decisionOrErrorOf, nextHitOfFault, numberWithNoun, type Response, type TestContext } from './test-context.ts';

/** What the log holds for each of the three composites whose read is paused. Null is an empty log. */
const LOG_VALUES: readonly (Decision | null)[] = ['ABORT', 'COMMIT', null];

/** The sink must serve one call more than there are paused ones. */
const servesEnoughCalls = (trial: Trial): string | null => {
  const { concurrency } = trial.capabilities;
  const isFew = typeof concurrency === 'number' && concurrency <= LOG_VALUES.length;
  return isFew ? `it declares that it serves ${concurrency} calls at a time` : null;
};

/** The longest `callTimeoutMs` that a case waits out in real time. */
const LONGEST_TIMEOUT_MS = 2_000;

/** A need: the sink must declare a timeout for its calls that is short enough to wait for. */
function hasShortCallTimeout({ capabilities: { callTimeoutMs } }: Trial): string | null {
  if (callTimeoutMs === undefined) return 'it declares no callTimeoutMs';
  return callTimeoutMs > LONGEST_TIMEOUT_MS ? 'it waits too long for an answer' : null;
}

/** How often the race of `lateAnswerMeetsOpenCall` is tried before the case gives up. */
const ROUNDS = 3;

export const LATE_RESPONSE_CASES: readonly SinkCase[] = [
  {
    id: 'three-decisions-answered-late',
    title:
      'three composites are told to commit, and no read of the log is answered; another one is driven from prepare to its effect; then the answers come, the last one first: EMPTY, COMMIT and ABORT',
    clauses: ['CEF-PRE-19', 'CEF-THM-I1', 'CEF-TIM-02'],
    hint: 'match answers by the id of the call, never by their order; hold no lock and no worker that others need while you wait for the log',
    needs: ['concurrency', servesEnoughCalls],
    steps: async (context) => {
      const { trial } = context;
      // `limitTicks` is the real time after which a composite counts as blocked. `checkServedMeanwhile` prepares and commits a new composite within
      // that time, and then calls its last argument to end the pauses.
      const limitTicks = await measureTicksToServe(context);
      const waiting = await sendAndPauseReads(context, limitTicks, async (value) => {
        const child = await context.issuePromised();
        if (value !== null) trial.driver.decide(child, value);
        return { child, ask: () => trial.driver.commit(child) };
      });
      await checkServedMeanwhile(context, limitTicks, () => resumeInReverse(waiting));
      for (const { child, value } of waiting) {
        const posts = context.effects(child).length;
        const isRight = value === 'COMMIT' || posts === 0;
        context.check(
          'CEF-THM-I1',
          isRight,
          `the log holds ${value ?? 'nothing'}, and it made ${numberWithNoun(posts, 'effect')}`,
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
    needs: ['concurrency', servesEnoughCalls],
    steps: async (context) => {
      const { trial } = context;
      const limitTicks = await measureTicksToServe(context);
      const waiting = await sendAndPauseReads(context, limitTicks, async () => {
        const child = context.issueChild();
        await trial.driver.stage(child);
        return { child, ask: () => trial.driver.prepare(child) };
      });
      for (const { child, value } of waiting) if (value !== null) trial.driver.decide(child, value);
      const answers = await checkServedMeanwhile(context, limitTicks, () => resumeInReverse(waiting));
      for (const [index, { value }] of waiting.entries()) {
        const answer = answers[index] ?? '';
        const isRight = value === null ? answer === 'PREPARED' : answer !== 'PREPARED';
        context.check('CEF-THM-I3', isRight, `the log holds ${value ?? 'nothing'}, and it answers ${answer}`);
      }
    },
  },
  {
    id: 'a-timer-that-waits-holds-up-no-other',
    title:
      'the reservation timers of two composites are due in the same moment, and the log does not answer the one; then the other way round',
    clauses: ['CEF-PRE-19'],
    hint: 'act on all timers that are due at once: one that waits for the log must not stop the next',
    needs: ['concurrency', servesEnoughCalls, 'virtual clock'],
    steps: async (context) => {
      const { trial } = context;
      const limitTicks = await measureTicksToServe(context);
      for (const pausedIndex of [0, 1]) {
        const children = [await context.issuePromised(), await context.issuePromised()] as const;
        const [held, other] = pausedIndex === 0 ? children : [children[1], children[0]];
        const pausedRead = trial.driver.inject('log.read', { kind: 'held back' }, 1, held.compositeId);
        const otherRead = trial.driver.inject('log.read', { kind: 'plain' }, 1, other.compositeId);
        const hasAsked = nextHitOfFault(otherRead);
        const advancing = trial.advanceWithResponse(held.ttlMs);
        await waitAtMostTicks(limitTicks, hasAsked);
        const isServed = otherRead.hits > 0;
        pausedRead.resume();
        await advancing;
        context.requireInjected(pausedRead, 'it reads the log after its timer');
        const message = 'a timer that was due did not ask the log until it had answered another composite';
        context.check('CEF-PRE-19', isServed, isServed ? 'no timer waits for another' : message);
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
    needs: [hasShortCallTimeout, 'concurrency'],
    steps: async (context) => {
      for (let round = 0; round < ROUNDS; round++) if (await lateAnswerMeetsOpenCall(context)) return;
      throw new NotReached('this machine is busy: whenever the late answer came, the second call had ended too');
    },
  },
];

/** The sink has surely given up a call after this multiple of its timeout. */
const TIMEOUT_MARGIN = 1.25;

/**
 * A late COMMIT for one composite must not be taken as the response to the open read of another.
 *
 * Returns false if the race was missed: on a busy machine the second read may time out too before the late response comes.
 */
async function lateAnswerMeetsOpenCall(context: TestContext): Promise<boolean> {
  const { trial } = context;
  const { driver } = trial;
  const timeoutMs = trial.capabilities.callTimeoutMs ?? 0;
  // In real time the promises must outlast the timeouts of both reads, with a margin.
  const wanted = trial.hasVirtualClock ? {} : { ttlMs: trial.timeoutFactor * (1_000 + 3 * timeoutMs) };
  const [first, second] = [await context.issuePromised(wanted), await context.issuePromised(wanted)];

  // 1. The first child reads COMMIT, but the reply is held back until the sink has given up the call.
  driver.decide(first, 'COMMIT');
  const firstRead = driver.inject('log.read', { kind: 'reply held back' }, 1, first.compositeId);
  const firstCommit = await context.sendUntilInjectedOrSkip(
    firstRead,
    'it reads the log when it is told to commit',
    () => driver.commit(first),
  );
  await Promise.race([firstCommit.response, sleep(TIMEOUT_MARGIN * timeoutMs)]);

  // 2. The second child reads its empty log, and that read is paused. If the first read blocks the second, a watchdog resumes the
  // first. The case `three-decisions-answered-late` is the one that fails such blocking.
  const secondRead = driver.inject('log.read', { kind: 'held back' }, 1, second.compositeId);
  let wasBlocked = false;
  const watchdog = setTimeout(() => {
    wasBlocked = true;
    firstRead.resume();
  }, LONGEST_TIMEOUT_MS);
  const secondSentAt = preciseTime();
  const secondCommit = await context.sendUntilInjected(secondRead, 'it reads the log for another composite', () =>
    driver.commit(second),
  );
  clearTimeout(watchdog);

  // 3. The late COMMIT arrives. The round trip of a status request gives the sink the time to act on it.
  firstRead.resume();
  await firstCommit.response;
  await driver.status(second);
  const wasSecondReadOpen = preciseTime() - secondSentAt < timeoutMs;
  const isConclusive = wasBlocked || wasSecondReadOpen;

  // 4. The second read gets ABORT, so the second child must have no effect.
  driver.decide(second, 'ABORT');
  secondRead.resume();
  await secondCommit.response;
  const posts = context.effects(second).length;
  if (isConclusive || posts > 0)
    context.check(
      'CEF-THM-I1',
      posts === 0,
      `a late COMMIT of another composite made ${numberWithNoun(posts, 'effect')}`,
    );

  // 5. Both children end as their logs say.
  await driver.commit(first);
  await context.checkFinalState(first, 'CEF-TIM-02', 'EFFECTUATED');
  await driver.abort(second);
  await context.checkFinalState(second, 'CEF-TIM-03', 'RELEASED');
  return isConclusive;
}

/** A request that waits for a paused read of the log. */
interface PausedRequest {
  readonly child: IssuedChild;
  readonly value: Decision | null;
  readonly answer: Promise<string>;
  readonly read: ScriptedFault;
}

/** Sets a child up for what the log will hold, and returns the request that will make the sink read the log. */
type SetUp = (value: Decision | null) => Promise<{ readonly child: IssuedChild; ask(): Promise<Response> }>;

/** Sends one request for each value of `LOG_VALUES`, and pauses its read. If one is blocked by the others, it fails and sends no more. */
async function sendAndPauseReads(
  context: TestContext,
  limitTicks: number,
  setUp: SetUp,
): Promise<readonly PausedRequest[]> {
  // All children are set up before any read is paused, so that a failure of the set-up is not blamed on a paused read.
  const requests = [];
  for (const value of LOG_VALUES) requests.push({ value, ...(await setUp(value)) });

  const waiting: PausedRequest[] = [];
  for (const { value, child, ask } of requests) {
    const read = context.trial.driver.inject('log.read', { kind: 'held back' }, 1, child.compositeId);
    const hit = nextHitOfFault(read);
    const answer = ask().then(decisionOrErrorOf);
    const first = await waitAtMostTicks(limitTicks, Promise.race([hit, answer.then(() => 'response' as const)]));
    if (first === 'response') await context.skipIfDeferred(read, 'it reads the log');
    waiting.push({ child, value, answer, read });
    if (read.hits > 0) continue;
    const others = numberWithNoun(waiting.length - 1, 'other composite');
    context.check('CEF-PRE-19', false, `while ${others} waited for the log, the next one could not even ask it`);
    break;
  }
  return waiting;
}

/** How long a resumed request gets for its response before the next one is resumed. */
const RESUME_GAP_MS = 50;

/** Returns the answers in the order of the requests. */
async function resumeInReverse(waiting: readonly PausedRequest[]): Promise<readonly string[]> {
  for (const { read, answer } of waiting.toReversed()) {
    read.resume();
    await Promise.race([answer, sleep(RESUME_GAP_MS)]);
  }
  return Promise.all(waiting.map(({ answer }) => answer));
}
