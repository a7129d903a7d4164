/**
 * A child is POSTING once it has read COMMIT. Only the effect or a permanent refusal ends that state (CEF-THM-I2, CEF-HLD-01, CEF-PRE-07). These
 * cases check that an outage of the log, or a late response of the log, does not end it.
 */

import { fault, is, log, must, send, time } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';
import type { TestContext } from './test-context.ts';

/** The ways in which a post keeps failing: the words for the message, and the fault. */
const FAILING = [
  ['is refused for now', 'refused'],
  ['does not reach the provider', 'unreachable'],
  ['gets no answer', 'request lost'],
] as const;

/**
 * A read that ends late must not take an EFFECTUATED child back to an earlier state. The read ends as a timeout (`lost late`), or with
 * the EMPTY that the log held when it was asked (`reply held back`).
 */
async function checkLateRead(context: TestContext, kind: 'lost late' | 'reply held back'): Promise<void> {
  const { trial } = context;
  const { driver } = trial;
  const child = await context.issuePromised();

  // 1. The timer fires, and the read that it causes stays open.
  const lateRead = driver.inject('log.read', { kind }, 1, child.compositeId);
  const advance = await context.sendUntilInjected(lateRead, 'it reads the log after its timer', () =>
    trial.advanceWithResponse(child.ttlMs),
  );

  // 2. The child is committed, and asked for its state. A correct sink may let either request wait for the open read. The state
  // before the end of that read is then unknown, and only the final state is tested.
  driver.decide(child, 'COMMIT');
  const commit = driver.commit(child);
  const isCommitDone = await Promise.race([commit.then(() => true), context.waitBriefly().then(() => false)]);
  const status = driver.status(child);
  const stateBefore = isCommitDone
    ? await Promise.race([status.then(({ state }) => state), context.waitBriefly()])
    : undefined;

  // 3. The old read ends.
  lateRead.resume();
  await Promise.all([advance.response, commit, status]);
  await trial.advance(0);
  const { state } = await driver.status(child);
  const wasTakenBack = stateBefore === 'EFFECTUATED' && state !== 'EFFECTUATED';
  const how = kind === 'lost late' ? 'without an answer' : 'with the EMPTY of before';
  context.check('CEF-HLD-04', !wasTakenBack, `it was ${stateBefore}; an older read ends ${how}, and it is ${state}`);
  await context.checkFinalState(child, 'CEF-DIG-23', 'EFFECTUATED', `after a read that ended late ${how}`);
}

export const POSTING_CASES: readonly SinkCase[] = [
  {
    id: 'posting-without-the-log',
    title:
      'the log holds COMMIT, and the post is refused for now, does not reach the provider, or gets no answer; then the log is away: commit and abort are said, and the prepare comes again, with its handle and with another one; then all is well',
    clauses: ['CEF-HLD-01', 'CEF-PRE-07', 'CEF-TIM-02'],
    hint: 'once you have read COMMIT you need the log no more: stay POSTING until the provider has taken the post or refused it for good',
    steps: FAILING.map(([what, how]) => [
      [
        is.posting(fault.lasting('world.post', how, 'this composite')),
        log.unreachable(),
        send.commit,
        send.abort,
        time.retry,
      ],
      must.be('CEF-HLD-01', 'POSTING', `it has read COMMIT, the post ${what}, and without the log it is {state}`),
      must.promiseOnPrepare('CEF-PRE-07', 'while it posts, a repeat of the promise gets {response}'),
      send.anotherHandle,
      must.notAnswer('CEF-DIG-15', 'PREPARED', 'while it posts, another handle for the same child gets {answer}'),
      [fault.clear(), must.post('CEF-TIM-02')],
    ]),
  },
  {
    id: 'late-read-while-it-posts',
    title:
      'its timer fires, and the read is not answered; it is told to commit, reads COMMIT and posts; then the first read ends without an answer, for another child with the EMPTY of before',
    clauses: ['CEF-HLD-04', 'CEF-DIG-23'],
    hint: 'check the current state of the child before you act on a late answer of the log',
    needs: ['concurrency', 'virtual clock'],
    steps: [(context) => checkLateRead(context, 'lost late'), (context) => checkLateRead(context, 'reply held back')],
  },
];
