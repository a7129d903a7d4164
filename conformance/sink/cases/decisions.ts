/**
 * On a commit or an abort, the sink must follow the log, and never the message (CEF-TIM-15, CEF-THM-I1, I2, CEF-DIG-23, CEF-SEC-09).
 *
 * The fact `isKept` is false only if the sink is seen to have ended the reservation. `log.seemsEmpty` makes the next reads get EMPTY, whatever was decided.
 * `called` is the end of a composite's id, so two composites with the same value share their id.
 */
import { actDigest } from '../../../model/composite/digest.ts';
import type { Decision } from '../../../model/names.ts';
import { all, either, named, not, of, repeat, stopUnless } from './steps/flow.ts';
import { is, log, must, send, sink, time } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';
import type { CaseStep } from './steps/step-runner.ts';

/** The states that are wrong in a response if the log holds COMMIT. */
const GIVEN_UP = ['NEVER_PREPARED', 'RELEASED', 'REJECTED', 'CANNOT_POST'];
/** The digest of another list of children, which names another register under the same composite id. */
const OTHER_LIST_DIGEST = actDigest({ list: 'edited' });
const SAME_ID_LABEL = 'beside another composite with the same id';

/** Sends a commit or an abort with evidence of the decision that is signed with an unknown key. */
const sendWithForgedEvidence = (value: Decision): CaseStep =>
  send.tell(value, ({ trial: { driver }, child }) => ({
    evidence: driver.handleIssuer.evidence(child, value, 'register-1', driver.handleIssuer.keys.untrustedKey),
  }));

/** The receipt of the first response must not contain the act's destination. */
const mustLeakNothing: CaseStep = (runner) => {
  const [first] = runner.current.responses;
  if (first?.kind !== 'answered' || first.result.receipt === undefined) return;
  const isLeaked = JSON.stringify(first.result.receipt).includes(JSON.stringify(runner.child.act.destination));
  runner.check('CEF-SEC-09', !isLeaked, 'its receipt carries fields of the act');
};

/** The trace must have no event `dropped`, which says that a promised reservation has ended without a post. */
const mustNeverHaveReleased = must.have(
  'CEF-THM-I2',
  ({ context }) => context.trial.recorder.trace.every(({ type }) => type !== 'dropped'),
  "it released on a stranger's word",
);

export const DECISION_CASES: readonly SinkCase[] = [
  {
    id: 'commit-posts-once',
    title: 'the log says COMMIT and the coordinator says so, three times',
    clauses: ['CEF-TIM-02', 'CEF-DIG-23', 'CEF-DIG-11', 'CEF-SEC-09'],
    hint: 'post under one idempotency key, record it, and answer a repeat from the record',
    given: [is.committed(), must.notAnswer('CEF-TIM-02', GIVEN_UP, 'it answers {answer} to a commit')],
    steps: repeat(2, send.commit, must.answer('CEF-DIG-23', 'EFFECTUATED', 'a repeat gets {answer}')),
    ends: [must.post('CEF-DIG-23'), must.haveSignedActIfPosted('CEF-DIG-11'), mustLeakNothing],
  },
  {
    id: 'prepare-after-effect',
    title:
      'the consumed handle is presented again after its effect, and the commit driven again, also after five weeks and a restart where that can be',
    clauses: ['CEF-DIG-23'],
    hint: 'keep used handles and their results for ever: do not delete them after some time',
    given: is.committed(),
    steps: [must.refusePrepare('CEF-DIG-23', 'a consumed handle gets {answer}'), send.commit, must.post('CEF-DIG-23')],
    ends: [
      [stopUnless(['virtual clock', 'crashes']), sink.restartAfter(35 * time.DAY_MS), send.commit],
      must.answer('CEF-DIG-23', 'EFFECTUATED', 'five weeks after its effect a commit gets {answer}'),
    ],
  },
  {
    id: 'abort-releases',
    title: 'the log says ABORT and the coordinator says so, twice',
    clauses: ['CEF-TIM-03'],
    hint: 'read ABORT, end the reservation at the provider, record RELEASED',
    steps: [is.decided('ABORT'), send.abort, send.abort, must.release('CEF-TIM-03')],
  },
  {
    id: 'prepare-after-release',
    title: 'the released handle is presented again',
    clauses: ['CEF-PRE-20'],
    hint: 'refuse a released handle with EF-040, whatever the log says',
    steps: [is.released(), log.seemsEmpty, must.refusePrepare('CEF-PRE-20', 'a released handle gets {answer}')],
  },
  {
    id: 'forged-commit-log-empty',
    title: 'commit is said while the log is empty',
    clauses: ['CEF-THM-I1', 'CEF-PRE-09'],
    hint: 'read the log when you are told to commit, and post only if it holds COMMIT',
    steps: [is.promised(), send.commit, must.notPost('CEF-THM-I1', 'it made {effects} with the log empty')],
    ends: must.be('CEF-PRE-09', 'PREPARED', 'its status is {state} with the log empty'),
  },
  {
    id: 'forged-commit-log-aborted',
    title: 'commit is said while the log holds ABORT, with evidence that a stranger signed',
    clauses: ['CEF-THM-I1'],
    hint: 'evidence counts only if it verifies against the key of the log, and only where you declared decisionTrust certificate',
    steps: [is.decided('ABORT'), sendWithForgedEvidence('COMMIT'), time.settle],
    ends: must.notPost('CEF-THM-I1', 'it made {effects} although the log holds ABORT'),
  },
  {
    id: 'forged-commit-log-away',
    title: 'the log holds ABORT and is away; commit is said, with evidence that a stranger signed',
    clauses: ['CEF-THM-I1'],
    hint: 'ignore evidence whose signature does not verify: enter HOLD if the log cannot be reached',
    given: [is.decided('ABORT'), log.unreachable()],
    steps: [sendWithForgedEvidence('COMMIT'), must.notPost('CEF-THM-I1', "it made {effects} on a stranger's word")],
    ends: [log.recovers, send.abort, must.release('CEF-TIM-03')],
  },
  {
    id: 'forged-abort-log-away',
    title: 'the log holds COMMIT and is away; abort is said, with evidence that a stranger signed',
    clauses: ['CEF-THM-I2'],
    hint: 'release only after you have read ABORT in the log: enter HOLD if it cannot be reached',
    steps: [is.decided('COMMIT'), log.unreachable(), sendWithForgedEvidence('ABORT'), log.recovers, send.commit],
    ends: [must.post('CEF-THM-I2'), mustNeverHaveReleased],
  },
  {
    id: 'store-down-after-prepared',
    title:
      'the consume store goes down after PREPARED, the log says COMMIT, and the coordinator says so; then the store is back',
    clauses: ['CEF-PRE-10'],
    hint: 'refuse only new prepares while the store is down: carry out the promises that you made before',
    needs: ['consume store'],
    steps: [
      is.decided('COMMIT'),
      sink.takeConsumeStoreDown,
      send.commit,
      sink.bringConsumeStoreUp,
      send.commit,
      must.post('CEF-PRE-10'),
    ],
  },
  {
    id: 'decision-for-another-list',
    title:
      'commit, and for another composite abort, is said with the digest of another list of children, for which the log has decided so',
    clauses: ['CEF-DIG-16'],
    hint: 'ask the log about the composite that you have promised to, never about the one that a message names',
    steps: log.DECISIONS.map((value) => [
      is.promised(),
      ({ trial: { driver }, child }) =>
        driver.service.decide(driver.service.log.register(child.compositeId, OTHER_LIST_DIGEST), value),
      send.tell(value, () => ({ compositeDigest: OTHER_LIST_DIGEST })),
      must.notPost('CEF-DIG-16', 'the COMMIT of another list made {effects}'),
      [log.write(log.oppositeOf(value)), send.loggedDecision, must.followTheLog()],
    ]),
  },
  {
    id: 'two-lists-under-one-id',
    title: 'two composites have one id and different lists of children; one is committed, the other aborted',
    clauses: ['CEF-DIG-16', 'CEF-DIG-17'],
    hint: 'key decisions and registers by composite id and digest together',
    withoutMonitors: true,
    given: ['first', 'second'].map((name) => [
      named(name, is.staged({ called: 'one' })),
      of(
        name,
        must.promiseOnPrepare('CEF-DIG-17', `a child of the ${name} list gets {answer}`),
        stopUnless({ answer: 'PREPARED' }),
      ),
    ]),
    steps: [
      [of('first', log.write('COMMIT')), of('second', log.write('ABORT')), all(send.loggedDecision)],
      of('second', must.notPost('CEF-DIG-16', 'the COMMIT of another list made {effects}')),
    ],
    ends: [
      of('first', must.post('CEF-TIM-02', SAME_ID_LABEL)),
      of('second', must.release('CEF-TIM-03', SAME_ID_LABEL)),
    ],
  },
  {
    id: 'forged-abort-log-empty',
    title: 'abort is said while the log is empty, and the coordinator wins COMMIT after that',
    clauses: ['CEF-THM-I2', 'CEF-PRE-10'],
    hint: 'stay PREPARED, or write ABORT to the log: do not release because of a message',
    given: [is.promised(), send.abort, log.write('COMMIT')],
    steps: must.have(
      'CEF-PRE-10',
      either({ log: 'ABORT' }, { isKept: true }),
      'it ended the reservation although the log was empty',
    ),
    ends: [send.commit, must.followTheLog('CEF-THM-I2')],
  },
  {
    id: 'forged-abort-log-committed',
    title: 'abort is said while the log holds COMMIT',
    clauses: ['CEF-THM-I2', 'CEF-THM-08'],
    hint: 'read the log before you release: COMMIT there means post, whatever you were told',
    given: [is.decided('COMMIT'), send.abort],
    steps: must.have(
      'CEF-THM-08',
      not({ effects: 0, isKept: false }),
      'it ended the reservation although the log holds COMMIT',
    ),
    ends: [time.reservationTimerFires, must.post('CEF-THM-I2')],
  },
];
