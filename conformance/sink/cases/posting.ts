/**
 * POSTING: COMMIT was read, and the effect is owed. Nothing but the effect or a final refusal ends it (CEF-THM-I2,
 * CEF-HLD-01, CEF-PRE-07).
 */
import { fault, is, log, must, send, time } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';

const FAILING = [
  ['is refused for now', 'refused'],
  ['does not reach the provider', 'unreachable'],
  ['gets no answer', 'request lost'],
] as const;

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
    steps: async (context) => {
      const { trial } = context;
      for (const kind of ['lost late', 'reply held back'] as const) {
        const child = await context.issuePromised();
        const late = trial.driver.inject('log.read', { kind }, 1, child.compositeId);
        const passing = await context.sendUntilInjected(late, 'it reads the log after its timer', () =>
          trial.advanceWithResponse(child.ttlMs),
        );
        trial.driver.decide(child, 'COMMIT');
        const telling = trial.driver.commit(child);
        const isTold = await Promise.race([telling.then(() => true), context.waitBriefly().then(() => false)]);
        /** A sink may keep the question waiting as well. */
        const asking = trial.driver.status(child);
        const before = isTold
          ? await Promise.race([asking.then(({ state }) => state), context.waitBriefly()])
          : undefined;
        late.resume();
        await Promise.all([passing.answer, telling, asking]);
        await trial.advance(0);
        const { state } = await trial.driver.status(child);
        /** A sink that asks once at a time has only now learned of the COMMIT. */
        const isRight = before !== 'EFFECTUATED' || state === 'EFFECTUATED';
        const how = kind === 'lost late' ? 'without an answer' : 'with the EMPTY of before';
        context.check('CEF-HLD-04', isRight, `it was ${before}; an older read ends ${how}, and it is ${state}`);
        await context.checkFinalState(child, 'CEF-DIG-23', 'EFFECTUATED', `after a read that ended late ${how}`);
      }
    },
  },
];
