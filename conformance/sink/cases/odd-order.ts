/**
 * Requests in an order that a correct coordinator would not choose, and events that come at an odd moment: a false webhook, an expiry, a
 * revocation. The sink must stay safe all the same (CEF-THM-I2, CEF-THM-I3, CEF-PRE-10, CEF-PRE-11).
 */

import { mustPostNothing } from './late-prepares.ts';
import { either, not, repeat, skipIf, when } from './steps/flow.ts';
import { fault, is, log, must, send, sink, time } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';
import type { CaseStep, StepRunner } from './steps/step-runner.ts';
import { decisionOrErrorOf } from './test-context.ts';

/** Sends the webhook that the child's reservation has expired, although it is still open. */
const sendFalseExpiry: CaseStep = async ({ trial, child }) => {
  for (const { reservationId, idempotencyKey } of trial.driver.service.provider.openFor(child.handle.handleId)) {
    const eventId = `event of ${reservationId}`.slice(0, 128);
    await trial.driver.sendWebhook({ eventId, type: 'reservation.expired', idempotencyKey, reservationId });
  }
};

const halfTtl = ({ child }: StepRunner): number => Math.ceil(child.ttlMs / 2);

/** A duplicate prepare must get PREPARED, unless a sink that polls the log has posted by now. `since` begins the message. */
const mustRepeatPromise = (since: string) => [
  send.prepare,
  must.have(
    'CEF-PRE-07',
    either({ answer: 'PREPARED' }, not({ effects: 0 })),
    `${since} a repeat of the promise gets {response}`,
  ),
];

export const ODD_ORDER_CASES: readonly SinkCase[] = [
  {
    id: 'commit-without-a-prepare',
    title:
      'a child was staged and never prepared; the log holds COMMIT, and the coordinator says so, also after a restart where that can be; then the prepare comes',
    clauses: ['CEF-THM-I3', 'CEF-PRE-20'],
    hint: 'never post for a handle that did not prepare: record the handle as used up',
    given: [is.staged(), send.decision('COMMIT'), when('crashes', sink.restart, send.commit)],
    steps: [must.refusePrepare('CEF-PRE-20', 'the prepare that comes after the commit gets {answer}'), mustPostNothing],
  },
  {
    id: 'told-before-it-is-prepared',
    title:
      'abort and commit are said for a child that was staged and never prepared, and the log is empty; then the prepare comes',
    clauses: ['CEF-PRE-05'],
    hint: 'only a decision that you have read in the log uses up a handle, never a message',
    steps: [is.staged(), send.abort, send.commit, skipIf(not({ log: 'EMPTY' }), 'it has written ABORT itself')],
    ends: must.promiseOnPrepare(
      'CEF-PRE-05',
      'after messages that the log does not bear out its first prepare gets {response}',
    ),
  },
  {
    id: 'the-opposite-after-the-decision',
    title:
      'the log holds COMMIT: abort is said while the post is refused for now, and once it has taken effect; of another composite it holds ABORT: commit is said before and after the release',
    clauses: ['CEF-THM-I2', 'CEF-THM-I1', 'CEF-TIM-03'],
    hint: 'once you have read a decision, nothing that you are told changes it: after COMMIT the effect is owed, after ABORT nothing is ever posted',
    steps: [
      [is.decided('COMMIT'), fault.lasting('world.post', 'refused'), send.commit, repeat(2, send.abort), fault.clear()],
      [must.post('CEF-THM-I2', 'told to abort after it has read COMMIT'), send.abort],
      must.answer('CEF-THM-I2', 'EFFECTUATED', 'told to abort once it has taken effect it answers {answer}'),
      [is.decided('ABORT'), fault.lasting('world.release', 'refused'), send.abort, send.commit, fault.clear()],
      [send.commit, must.release('CEF-TIM-03', 'told to commit after it has read ABORT')],
      must.notPost('CEF-THM-I1', 'told to commit after it has read ABORT it made {effects}'),
    ],
  },
  {
    id: 'expiry-that-is-no-release',
    title:
      'the provider tells that the reservation has expired, which it has not: of one composite while it is PREPARED, of another one in HOLD; the log holds COMMIT for both',
    clauses: ['CEF-PRE-10', 'CEF-HLD-03'],
    hint: 'check the provider when an event says that a reservation has expired: only the log ends a promise',
    needs: ['world.reserve', 'webhooks'],
    steps: [
      [is.promised(), sendFalseExpiry],
      must.have('CEF-PRE-10', not({ reservations: 0 }), 'it ended the reservation on the word of an event'),
      [send.decision('COMMIT'), must.post('CEF-PRE-10')],
      [is.inHold('COMMIT'), sendFalseExpiry],
      must.have('CEF-HLD-03', not({ reservations: 0 }), 'in HOLD it ended the reservation on the word of an event'),
      [log.recovers, must.post('CEF-HLD-03')],
    ],
  },
  {
    id: 'repeated-after-its-handle-has-expired',
    title:
      'after PREPARED the handle expires, and is revoked where that can be; the prepare comes again, and the log says COMMIT',
    clauses: ['CEF-PRE-07', 'CEF-PRE-10', 'CEF-TIM-02'],
    hint: 'check expiry and revocation in the first prepare only: after PREPARED only the log ends a promise',
    given: [
      is.issued(),
      is.reissued((runner) => ({ expiresAt: runner.trial.driver.time.sinkTime() + halfTtl(runner) })),
    ],
    steps: [
      [is.promising, log.write('COMMIT'), time.advance(halfTtl), mustRepeatPromise('once its handle has expired')],
      [when('revocation', send.revoke, mustRepeatPromise('once its handle was revoked')), send.commit],
      must.notAnswer(
        ['CEF-PRE-10', 'CEF-TIM-02'],
        ['REJECTED', 'RELEASED'],
        'once its handle has expired a commit gets {answer}',
      ),
    ],
    ends: must.post('CEF-PRE-10'),
  },
  {
    id: 'revoked-while-it-reserves',
    title: 'the handle is revoked while the provider has not answered the reservation yet',
    clauses: ['CEF-PRE-11'],
    hint: 'look at revocation once more when the reservation stands, before you record the promise: what was revoked meanwhile is REJECTED EF-041, and released',
    needs: ['world.reserve', 'concurrency', 'revocation'],
    given: is.staged(),
    steps: async (runner) => {
      const { trial, child } = runner;
      const injected = trial.driver.inject('world.reserve', { kind: 'held back' }, 1, child.compositeId);
      const open = await runner.sendUntilInjected(injected, 'it reserves at the provider', () =>
        runner.run(send.prepare),
      );
      /** The sink may also serve the revocation only after the prepare. The promise then came first, and is right. */
      const { isFirst, response } = await runner.overtake(injected, trial.driver.revoke(child));
      await Promise.all([open.response, response]);
      const answer = decisionOrErrorOf(runner.current.lastResponse);
      runner.check(
        'CEF-PRE-11',
        !isFirst || answer !== 'PREPARED',
        `revoked before anything was reserved, its handle gets ${answer}`,
      );
    },
    ends: when(
      { answer: 'REJECTED' },
      must.endReservation('CEF-PRE-05', 'the reservation of a revoked handle stays behind'),
    ),
  },
];
