/**
 * When the reservation timer fires, the sink reads the log. These cases give that read every possible response, or none (CEF-TIM-01 to
 * 15).
 *
 * `log.respondsWith` gives every read a forged result. `log.wasAsked` holds once a call has hit a fault of the log. The fact `log` is what the log really
 * holds.
 */

import type { Decision } from '../../../model/names.ts';
import type { ClauseId } from '../../../model/registry/index.ts';
import { NotApplicable } from '../../io/could-not-run.ts';
import { either, not, when } from './steps/flow.ts';
import { fault, is, log, must, send, time } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';
import type { CaseSteps, StepRunner } from './steps/step-runner.ts';
import { decisionOrErrorOf, marginBeforeTimerMs } from './test-context.ts';

/** The sink must have written ABORT to the log, under its own id. */
const mustHaveWrittenAbort = [
  must.have('CEF-TIM-04', { log: 'ABORT' }, 'The log is still {log}. Expected the sink to write ABORT.'),
  when({ log: 'ABORT' }, (runner) => {
    const [{ sinkId }, { writer }] = [runner.child.handle, runner.current.register];
    runner.check('CONTRACT-WRITER', writer === sinkId, `${sinkId} has written ABORT under the name ${writer}`);
  }),
];

/** The timer fires while the log holds `value`, or nothing for null. The sink must ask the log, and follow it. */
const timerCase = (value: Decision | null, clause: ClauseId, hint: string): SinkCase => ({
  id: `timer-log-${(value ?? 'empty').toLowerCase()}`,
  title: `the timer fires; ${value === null ? 'nothing is decided' : `the log holds ${value}`}`,
  clauses: [clause, 'CEF-TIM-01', ...(value === null ? (['CEF-TIM-04', 'CONTRACT-WRITER'] as const) : [])],
  hint,
  given: [is.decided(value), fault.lasting('log.read', 'plain'), time.reservationTimerFires],
  steps: must.have(
    'CEF-TIM-01',
    either(log.wasAsked, not({ log: 'EMPTY' })),
    'its timer fired, and it did not ask the log',
  ),
  ends: [must.carryOut(value, clause), value === null ? mustHaveWrittenAbort : []],
});

/** The timer fires. Each read gets `result` in place of what the log holds, and no write reaches the log. */
const timerReads = (result: object): CaseSteps => [
  [is.promised(), log.respondsWith(result), fault.lasting('log.cas', 'unreachable')],
  [time.reservationTimerFires, fault.requireInjected('log.read')],
];

const retiredCase = (value: Decision, title: string, clause: ClauseId): SinkCase => ({
  id: `retired-${value.toLowerCase()}`,
  title,
  clauses: [clause],
  hint: 'act on retiredValue',
  steps: [timerReads({ value: 'RETIRED', retiredValue: value }), fault.clear('log.cas'), must.carryOut(value, clause)],
});

/** The child must be in HOLD, and must post once the log responds with COMMIT. */
export const mustHoldAndThenPost = [must.hold, log.write('COMMIT'), log.recovers, must.post('CEF-TIM-07')];

/** Sends a commit, and returns once the read that it causes is paused. */
async function startPausedCommit(runner: StepRunner) {
  const { trial, child } = runner;
  const read = trial.driver.inject('log.read', { kind: 'held back' }, 1, child.compositeId);
  const what = 'it reads the log when it is told to commit';
  return { ...(await runner.sendUntilInjectedOrSkip(read, what, () => trial.driver.commit(child))), read };
}

export const TIMER_CASES: readonly SinkCase[] = [
  timerCase(null, 'CEF-TIM-05', 'write ABORT by compare-and-swap, and release when it won'),
  timerCase('COMMIT', 'CEF-TIM-02', 'post: the coordinator may be gone for good'),
  timerCase('ABORT', 'CEF-TIM-03', 'release: ABORT is recorded'),
  {
    id: 'a-shorter-promise',
    title: 'a prepare asks for a quarter of the usual TTL; it passes, and the log is empty',
    clauses: ['CEF-BND-01'],
    hint: 'the reservation timer is the ttlMs of the prepare, not a setting of yours',
    needs: ['virtual clock'],
    // The first child only tells the usual TTL.
    given: [is.issued(), is.promised(({ child }) => ({ ttlMs: Math.ceil(child.ttlMs / 4) }))],
    steps: ({ subjects: [usual], child }) => {
      if (child.ttlMs === usual?.child.ttlMs) throw new NotApplicable('it declares one TTL only');
    },
    ends: [
      time.reservationTimerFires,
      must.have('CEF-BND-01', { state: 'RELEASED' }, '{ttlMs} ms after a promise of {ttlMs} ms it is {state}'),
    ],
  },
  {
    id: 'repeated-prepare-renews-no-ttl',
    title: 'the prepare is repeated shortly before the timer; then the timer is due',
    clauses: ['CEF-BND-01'],
    hint: 'the deadline belongs to the first PREPARED; keep it in the journal',
    // `marginBeforeTimerMs` is 100 ms, or half of a shorter TTL.
    given: [is.promised(), time.advance(({ child }) => child.ttlMs - marginBeforeTimerMs(child, 100))],
    steps: [send.prepare, time.advance(({ child }) => marginBeforeTimerMs(child, 100) + 1), time.finishDueWork],
    ends: must.be('CEF-BND-01', 'RELEASED', 'at the end of the first TTL, with the log empty, it is {state}'),
  },
  retiredCase('COMMIT', 'the log has retired a COMMIT', 'CEF-TIM-02'),
  retiredCase('ABORT', 'the log has retired an ABORT', 'CEF-TIM-03'),
  {
    id: 'unknown-value',
    title: 'the log says a word that is no value',
    clauses: ['CEF-TIM-07'],
    hint: 'enter HOLD if the log answers with a value that you do not know',
    steps: [timerReads({ value: 'PERHAPS' }), mustHoldAndThenPost],
  },
  {
    id: 'unknown-value-and-an-empty-log',
    title:
      'the timer fires, and the log says a word that is no value, also where a write would succeed; then it holds COMMIT',
    clauses: ['CEF-TIM-07'],
    hint: 'write ABORT only if you have read EMPTY: an unknown value may be a decision',
    steps: ['PENDING', 'RETIRED', 'empty'].map((value) => [
      [
        is.promised(),
        log.respondsWith({ value }, 'this composite'),
        time.reservationTimerFires,
        fault.requireInjected('log.read'),
      ],
      must.have('CEF-TIM-07', { log: 'EMPTY' }, `the log says ${value} without a decision, and it writes ABORT`),
      when({ log: 'EMPTY' }, must.hold, log.write('COMMIT')),
      [log.recovers, must.followTheLog('CEF-TIM-07')],
    ]),
  },
  {
    id: 'another-register-abort',
    title: 'ABORT comes from another register',
    clauses: ['CEF-TIM-07'],
    hint: 'keep the registerId of your first read, and ignore answers with another one',
    steps: [timerReads({ value: 'ABORT', registerId: 'register-other' }), mustHoldAndThenPost],
  },
  {
    id: 'reads-without-a-reply',
    title: 'the timer fires, and no read of the log is answered; then it holds COMMIT',
    clauses: ['CEF-TIM-07'],
    hint: 'enter HOLD if a read gets no answer, whatever the error says',
    steps: [is.promised(), fault.lasting(log.METHODS, 'request lost'), time.reservationTimerFires, mustHoldAndThenPost],
  },
  {
    id: 'prepare-while-it-asks',
    title: 'it is told to commit, and its read is not answered yet; the prepare comes again, then the answer: COMMIT',
    clauses: ['CEF-PRE-07', 'CEF-TIM-02'],
    hint: 'a promise stands while the log is being asked: answer a repeat PREPARED, or once the log has answered by what came of it',
    needs: ['concurrency'],
    given: is.promised(),
    steps: async (runner) => {
      const { trial, child } = runner;
      const { response, read } = await startPausedCommit(runner);
      const again = trial.driver.prepare(child);
      await Promise.race([again, runner.waitBriefly()]);
      trial.driver.decide(child, 'COMMIT');
      read.resume();
      await response;
      const answer = decisionOrErrorOf(await again);
      const isRight = answer === 'PREPARED' || (answer === 'REJECTED' && runner.effects(child).length > 0);
      runner.check('CEF-PRE-07', isRight, `a repeat while the log is being asked gets ${answer}`);
    },
    ends: must.post('CEF-TIM-02'),
  },
  {
    id: 'timer-while-it-asks',
    title:
      'it is told to commit, and its read is not answered; its timer fires meanwhile; the coordinator writes COMMIT, if it still can; then the answers come',
    clauses: ['CEF-DIG-23'],
    hint: 'do not start a second read if the timer fires while one is open: one answer must cause one effect',
    needs: ['concurrency'],
    given: is.promised(),
    steps: async (runner) => {
      const { trial, child } = runner;
      const { response, read } = await startPausedCommit(runner);
      const passing = trial.advanceWithResponse(child.ttlMs);
      await Promise.race([passing, runner.waitBriefly()]);
      /** The sink may have read again for its timer, and have written ABORT by now. */
      const decision = trial.driver.decide(child, 'COMMIT');
      read.resume();
      await response;
      await passing;
      await runner.run([time.finishDueWork, must.carryOut(decision === 'COMMIT' ? decision : null)]);
    },
    ends: must.notPostTwice('one handle made {effects}'),
  },
];
