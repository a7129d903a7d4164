/**
 * Cases in which a decision overtakes a prepare. Such a prepare must never become a promise (CEF-THM-I3, AMB-04, AMB-06), since the coordinator has
 * decided without this child. The sink must refuse it, undo its reservation, and treat the handle as used up ("burned").
 */
import type { Decision } from '../../../model/names.ts';
import { not, when } from './steps/flow.ts';
import { fault, is, log, must, send, time } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';

/** A commit must make no effect for a child that has never promised. */
export const mustPostNothing = [
  [send.commit, time.settle],
  must.notPost('CEF-THM-I3', 'a child that never promised made {effects}'),
];

const latePrepareCase = (value: Decision): SinkCase => ({
  id: `late-prepare-after-${value.toLowerCase()}`,
  title: `a prepare comes after the log has recorded ${value}`,
  clauses: ['CEF-THM-I3', 'CEF-PRE-05'],
  hint: 'read the log after reserving and before PREPARED; if it is decided, undo the reservation and burn the handle',
  given: [is.staged(), log.write(value)],
  steps: [
    must.refusePrepare('CEF-THM-I3', `it answers {answer} when the log holds ${value}`),
    when({ answer: 'REJECTED' }, [
      must.haveCodeIfRejected('CEF-THM-I3'),
      must.endReservation('CEF-PRE-05', 'the reservation stays behind'),
      must.refusePrepare('CEF-PRE-20', 'the burned handle gets {answer}'),
    ]),
  ],
  ends: mustPostNothing,
});

export const LATE_PREPARE_CASES: readonly SinkCase[] = [
  ...log.DECISIONS.map(latePrepareCase),
  {
    id: 'decided-while-it-reserves',
    title: 'the log records COMMIT in the moment in which the reservation of a first prepare reaches the provider',
    clauses: ['CEF-THM-I3'],
    hint: 'read the log after you have reserved: an answer from before says nothing about now',
    needs: ['world.reserve'],
    given: [is.staged(), fault.once('world.reserve', 'plain'), fault.onInjection('world.reserve', log.write('COMMIT'))],
    steps: [send.prepare, fault.requireInjected('world.reserve')],
    ends: [
      must.notAnswer('CEF-THM-I3', 'PREPARED', 'decided before anything was reserved, it answers {answer}'),
      mustPostNothing,
    ],
  },
  {
    id: 'decided-between-siblings',
    title:
      'one child of a composite has promised; the log records COMMIT, of another composite ABORT; then a sibling is prepared',
    clauses: ['CEF-THM-I3'],
    hint: 'read the log in every first prepare: do not reuse what was read for another child of the composite',
    steps: log.DECISIONS.map((value) => [
      is.issued({ children: 2 }),
      // The last but one child is the first of the two, and promises. Its sibling stays the current child.
      (runner) => runner.runFor(runner.subjects.slice(-2, -1), is.promising),
      [send.stage, log.write(value)],
      must.notPromiseOnPrepare('CEF-THM-I3', `the log holds ${value}, and a sibling gets {answer}`),
      mustPostNothing,
    ]),
  },
  {
    id: 'retired-at-prepare',
    title: 'a prepare comes after the log has retired its decision, once COMMIT and once ABORT',
    clauses: ['CEF-THM-I3', 'CEF-PRE-05'],
    hint: 'treat RETIRED as a decision: answer PREPARED only if the log says EMPTY',
    steps: log.DECISIONS.map((value) => [
      [is.staged(), log.write(value), log.respondsWith({ value: 'RETIRED', retiredValue: value }, 'this composite')],
      must.notPromiseOnPrepare('CEF-THM-I3', `with a retired ${value} in the log it answers {answer}`),
      mustPostNothing,
      must.have('CEF-PRE-05', { reservations: 0 }, `a prepare after a retired ${value} leaves a reservation behind`),
    ]),
  },
  {
    id: 'unknown-value-at-prepare',
    title: 'while it prepares the log says words that are no value; then it is empty, and the prepare is repeated',
    clauses: ['CEF-THM-I3', 'CEF-PRE-05'],
    hint: 'answer PREPARED only if the log says EMPTY. An unknown value may be a decision: answer an error, and leave the handle usable',
    steps: ['PENDING', 'RETIRED'].map((value) => [
      [is.staged(), log.respondsWith({ value }, 'this composite')],
      must.notPromiseOnPrepare('CEF-THM-I3', `the log says ${value} without a decision, and it answers {answer}`),
      log.recovers,
      when(not({ answer: 'PREPARED' }), [
        must.promiseOnPrepare(
          'CEF-PRE-05',
          `the log says ${value} without a decision, and once it is empty the prepare gets {answer}`,
        ),
      ]),
    ]),
  },
  {
    id: 'abort-before-prepare',
    title: 'the abort overtakes the prepare, with ABORT in the log',
    clauses: ['CEF-PRE-20', 'CEF-THM-I3'],
    hint: 'if you read a decision for a handle that never prepared, record the handle as used up',
    // The sink must remember that the handle is used up, even if it cannot ask the log again.
    given: [is.staged(), send.decision('ABORT'), fault.times(50, 'log.read', 'unreachable')],
    steps: [must.refusePrepare('CEF-PRE-20', 'the prepare that comes after it gets {answer}'), log.recovers],
    ends: must.endReservation('CEF-THM-I3', 'it has reserved something for it'),
  },
];
