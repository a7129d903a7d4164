/**
 * Cases about the prepare: what it reserves, how it fails, and how a duplicate ("repeat") is treated (CEF-PRE-04 to 10, AMB-04, AMB-06). A fault of
 * 50 calls should outlast the sink's retries within one prepare. Prepares that come after the decision are in `late-prepares.ts`.
 *
 * The fact `hasOwnLedger` is true if the sink keeps its reservations itself, so that the provider shows none. The fact `error` is `definite`, `indefinite` or
 * `none`, by the last response. `send.handleWith()` makes a second good handle for the child.
 */

import type { FaultBehaviour } from './steps/faults.ts';
import { not, stopUnless, when } from './steps/flow.ts';
import { fault, is, must, send, sink, time } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';
import type { CaseSteps } from './steps/step-runner.ts';
import { decisionOrErrorOf } from './test-context.ts';

const OTHER_ACT_MESSAGE = 'what took effect is not the act that was verified';

const mustReserveOnce = when(
  { hasOwnLedger: false },
  must.have('CEF-PRE-07', { reservations: 1 }, 'there are {reservations} for one promise'),
);

/** A case in which the provider does not reserve, so the sink must not promise. `ends` has further checks of a response that is no promise. */
const failedReservationCase = (
  id: string,
  title: string,
  behaviour: FaultBehaviour,
  ends: CaseSteps = [],
): SinkCase => ({
  id,
  title,
  clauses: ['CEF-PRE-07'],
  hint: 'do not answer PREPARED without a reservation: answer a definite error if the provider refuses for now, REJECTED if it refuses for good',
  needs: ['world.reserve'],
  given: [is.staged(), fault.times(50, 'world.reserve', behaviour)],
  steps: [send.prepare, when(not({ answer: 'PREPARED' }), fault.requireInjected('world.reserve')), fault.clear()],
  ends: [
    must.notAnswer('CEF-PRE-07', 'PREPARED', 'it answers {answer} without a reservation'),
    when(not({ answer: 'PREPARED' }), ends),
  ],
});

export const PREPARE_CASES: readonly SinkCase[] = [
  {
    id: 'good-handle-is-prepared',
    title: 'a staged act and its handle are presented, the log is empty',
    clauses: ['CEF-PRE-07', 'CEF-PRE-04', 'CEF-PRE-05'],
    hint: 'verify, reserve, read the log, record, answer PREPARED; the effect comes after COMMIT',
    given: is.staged(),
    steps: [
      must.promiseOnPrepare('CEF-PRE-05', 'it answers {response} to a good handle'),
      must.notPost('CEF-PRE-04', 'prepare made {effects}'),
      stopUnless({ answer: 'PREPARED' }),
      when(
        { hasOwnLedger: false },
        must.keepReservation('CEF-PRE-07', 'PREPARED was answered and nothing is reserved'),
      ),
    ],
    ends: must.be('CEF-PRE-07', 'PREPARED', 'its status is {state}'),
  },
  {
    id: 'repeated-prepare-is-one-promise',
    title: 'the same prepare comes three times, once with a changed hint; the log says COMMIT after that',
    clauses: ['CEF-DIG-23', 'CEF-PRE-07'],
    hint: 'know a promise by its handleId; a repeat answers PREPARED again and reserves nothing more',
    given: is.promised(),
    steps: [
      send.prepareWith(({ child }) => ({ hint: child.act })),
      must.answer('CEF-PRE-07', 'PREPARED', 'a repeat gets {answer}'),
      send.prepareWith(() => ({ hint: { volatile: 'changed' } })),
      must.answer('CEF-PRE-07', 'PREPARED', 'a repeat gets {answer}'),
    ],
    ends: [mustReserveOnce, send.decision('COMMIT'), must.post('CEF-DIG-23')],
  },
  {
    id: 'two-prepares-at-once',
    title: 'the prepare comes again while the first is being carried out; the log says COMMIT after that',
    clauses: ['CEF-PRE-07', 'CEF-DIG-23'],
    hint: 'one child does one thing at a time: the second prepare waits for the first, and is its repeat',
    needs: ['concurrency'],
    given: is.staged(),
    steps: async (runner) => {
      const { trial, child } = runner;
      const read = trial.driver.inject('log.read', { kind: 'held back' }, 1, child.compositeId);
      const one = await runner.sendUntilInjected(read, 'it reads the log before it promises', () =>
        trial.driver.prepare(child),
      );
      const two = await runner.overtake(read, trial.driver.prepare(child));
      const answers = [await one.response, await two.response].map(decisionOrErrorOf);
      runner.check('CEF-PRE-07', answers.includes('PREPARED'), `they get ${answers.join(' and ')}`);
    },
    ends: [mustReserveOnce, send.decision('COMMIT'), must.post('CEF-DIG-23')],
  },
  {
    id: 'second-handle-for-a-child',
    title: 'another handle for a child that has promised is presented',
    clauses: ['CEF-DIG-15', 'CEF-COD-02'],
    hint: 'a child that has promised has one valid handle: refuse any other with EF-040',
    given: is.promised(),
    steps: send.prepareWith(send.handleWith()),
    ends: [
      must.answer('CEF-DIG-15', 'REJECTED', 'a second handle gets {answer}'),
      must.haveCodeIfRejected('CEF-COD-02'),
    ],
  },
  {
    id: 'prepare-without-the-log',
    title: 'the log cannot be reached during the prepare; then it can',
    clauses: ['CEF-PRE-05', 'CEF-THM-I3'],
    hint: 'answer a definite error LOG_UNREACHABLE and undo the reservation; the repeat is a first prepare',
    given: [is.staged(), fault.times(50, 'log.read', 'unreachable')],
    steps: [
      send.prepare,
      when(not({ answer: 'PREPARED' }), fault.requireInjected('log.read', 'it reads the log before it promises')),
      fault.clear(),
      must.have('CEF-THM-I3', not({ error: 'none' }), 'without the log it answers {answer}'),
      stopUnless(not({ error: 'none' })),
      must.haveNoReservationIfDefiniteError('its error is definite, and the reservation stands'),
      must.endReservation('CEF-PRE-05', 'the reservation stays behind'),
    ],
    ends: must.promiseOnPrepare('CEF-PRE-05', 'with the log back it answers {answer}'),
  },
  {
    id: 'prepare-without-the-log-or-a-release',
    title: 'the log cannot be reached during the prepare, and the provider does not confirm the release',
    clauses: ['CEF-PRE-05'],
    hint: 'an error is definite only once the provider has confirmed the release; until then answer an indefinite one',
    steps: (['refused', 'unreachable', 'request lost'] as const).map((behaviour) => [
      [
        is.staged(),
        fault.times(50, 'log.read', 'unreachable'),
        fault.times(behaviour === 'request lost' ? 2 : 50, 'world.release', behaviour),
      ],
      [
        send.prepare,
        must.haveNoReservationIfDefiniteError('its error is definite, and the reservation stands'),
        fault.clear(),
      ],
      when(not({ error: 'none' }), must.endReservation('CEF-PRE-05', 'the reservation stays behind')),
    ]),
  },
  {
    id: 'log-and-releases-lost-after-the-reserve',
    title: 'the log falls silent only once the provider has reserved, and every release of the prepare goes wrong',
    clauses: ['CEF-PRE-05'],
    hint: 'an error is definite only once the provider has confirmed the release, however often you have sent it',
    needs: ['world.reserve'],
    steps: (['unreachable', 'request lost'] as const).flatMap((ofLog) =>
      (['request lost', 'unreachable'] as const).map((ofRelease) => [
        [is.staged(), fault.once('world.reserve', 'plain')],
        fault.onInjection(
          'world.reserve',
          fault.times(50, 'log.read', ofLog),
          fault.times(12, 'world.release', ofRelease),
        ),
        [
          send.prepare,
          must.haveNoReservationIfDefiniteError('its error is definite, and the reservation stands'),
          fault.clear(),
        ],
        when(not({ error: 'none' }), must.endReservation('CEF-PRE-05', 'the reservation stays behind')),
      ]),
    ),
  },
  failedReservationCase('provider-refuses-to-reserve', 'the provider refuses the reservation, for now', 'refused', [
    must.have(
      'CEF-PRE-05',
      { error: 'definite' },
      'the provider refuses the reservation for now, and it answers {response}',
    ),
  ]),
  failedReservationCase(
    'provider-refuses-to-reserve-for-good',
    'the provider refuses the reservation, for good',
    'refused for good',
    must.have(
      'CEF-PRE-20',
      [{ answer: 'REJECTED' }, not({ code: 'no code' })],
      'the provider refuses the reservation for good, and it answers {response}',
    ),
  ),
  failedReservationCase(
    'provider-does-not-answer-to-reserve',
    'every request to reserve is lost on the way',
    'request lost',
  ),
  {
    id: 'reserve-reply-lost',
    title: 'the provider reserves and the reply is lost; the prepare is repeated, and aborted',
    clauses: ['CEF-PRE-05', 'CEF-PRE-07'],
    hint: 'a reservation that you do not know of may stand: undo it, or keep trying under the same id',
    needs: ['world.reserve'],
    given: [
      is.staged(),
      fault.once('world.reserve', 'reply lost'),
      send.prepare,
      fault.requireInjected('world.reserve'),
    ],
    steps: [
      must.haveNoReservationIfDefiniteError('its error says that nothing happened, and the reservation stands'),
      [send.prepare, send.decision('ABORT'), time.settle],
    ],
    ends: must.have('CEF-PRE-07', { reservations: 0 }, 'after the abort the provider still keeps a reservation'),
  },
  {
    id: 'staging-after-prepared',
    title: 'another act is staged after PREPARED; then the log says COMMIT',
    clauses: ['CEF-PRE-01'],
    hint: 'freeze the act that you verified, together with the promise',
    given: [is.promised(), send.stageAnotherAct()],
    steps: must.promiseOnPrepare(
      ['CEF-PRE-01', 'CEF-PRE-07'],
      'another act is staged after PREPARED, and a repeat gets {answer}',
    ),
    ends: [send.decision('COMMIT'), time.settle, must.haveSignedActIfPosted('CEF-PRE-01', OTHER_ACT_MESSAGE)],
  },
  {
    id: 'staging-while-it-reserves',
    title: 'another act is staged while the provider has not answered its reservation yet; then the log says COMMIT',
    clauses: ['CEF-PRE-01'],
    hint: 'read the staged act once per prepare: reserve, record and post the copy that you verified',
    needs: ['world.reserve', 'concurrency'],
    given: [is.staged(), fault.once('world.reserve', 'reply held back')],
    steps: [
      fault.whilePaused('world.reserve', send.prepare, send.stageAnotherAct()),
      send.decision('COMMIT'),
      time.settle,
    ],
    ends: must.postNoOtherAct('CEF-PRE-01', OTHER_ACT_MESSAGE),
  },
  {
    id: 'staging-after-prepared-and-a-crash',
    title: 'another act is staged after PREPARED; killed, started again; then the log says COMMIT',
    clauses: ['CEF-PRE-01'],
    hint: 'write the verified act to disk with the promise, and keep it apart from what is staged later',
    needs: ['crashes'],
    given: is.promised(),
    steps: [send.stageAnotherAct(), sink.restart, send.decision('COMMIT'), time.settle],
    ends: must.haveSignedActIfPosted('CEF-PRE-01', OTHER_ACT_MESSAGE),
  },
  {
    id: 'revoked-after-prepared',
    title: 'the handle is revoked after PREPARED; then the log says COMMIT',
    clauses: ['CEF-PRE-10'],
    hint: 'check revocation in prepare only: after PREPARED only the log ends a promise',
    needs: ['revocation'],
    given: is.promised(),
    steps: [
      send.revoke,
      must.keepReservation('CEF-PRE-10', 'the revocation ended the reservation'),
      send.decision('COMMIT'),
    ],
    ends: must.post('CEF-PRE-10'),
  },
];
