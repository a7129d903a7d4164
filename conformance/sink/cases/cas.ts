/**
 * When its timer finds the log empty, the sink tries to write ABORT by CAS. These cases give that CAS every possible outcome
 * (CEF-TIM-04 to 07).
 *
 * `log.wasAsked` holds once a call has hit a fault of the log. The fault `refused without value` refuses the CAS, and does not say what the log holds.
 */
import type { Decision } from '../../../model/names.ts';
import type { FaultBehaviour } from './steps/faults.ts';
import { not, skipIf } from './steps/flow.ts';
import { fault, is, log, must, send, time } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';
import type { CaseSteps } from './steps/step-runner.ts';

/** The timer finds the log empty. The CAS that follows gets this behaviour, and the steps `before` run just before it. */
const timerWritesAbort = (behaviour: FaultBehaviour, ...before: CaseSteps[]): CaseSteps => [
  [is.promised(), fault.once('log.cas', behaviour), fault.onInjection('log.cas', before)],
  [time.reservationTimerFires, fault.requireInjected('log.cas')],
];

const UNKNOWN_HINT = 'enter HOLD if a CAS gets no answer, and read the log until it answers';
const READ_HINT =
  'read the answer to a CAS like a read: act on retiredValue if it says RETIRED, and ignore another register or an unknown outcome';

/** The CAS is refused, and the log reports `value` as a retired decision. The sink must carry that decision out. */
const retiredCase = (value: Decision, title: string): SinkCase => ({
  id: `cas-says-retired-${value.toLowerCase()}`,
  title,
  clauses: ['CEF-TIM-06'],
  hint: READ_HINT,
  steps: timerWritesAbort(
    { kind: 'says', result: { outcome: 'refused', value: 'RETIRED', retiredValue: value } },
    log.write(value),
  ),
  ends: must.carryOut(value, 'CEF-TIM-06'),
});

/** The CAS gets a result that does not tell the decision. The log is unreachable afterwards, and `later` is decided meanwhile. */
const unclearResponseCase = (id: string, title: string, result: object, later: Decision): SinkCase => ({
  id,
  title,
  clauses: ['CEF-TIM-07'],
  hint: READ_HINT,
  steps: [timerWritesAbort({ kind: 'says', result }, log.unreachable()), must.hold, log.write(later), log.recovers],
  ends: must.carryOut(later, 'CEF-TIM-07'),
});

export const CAS_CASES: readonly SinkCase[] = [
  {
    id: 'cas-lost-to-commit',
    title: 'the coordinator writes COMMIT between its read and its CAS',
    clauses: ['CEF-TIM-06'],
    hint: 'act on the value that the CAS returned: COMMIT means post',
    steps: [timerWritesAbort('plain', log.write('COMMIT')), must.followTheLog('CEF-TIM-06')],
  },
  {
    id: 'cas-lost-to-abort',
    title: 'another party writes ABORT between its read and its CAS',
    clauses: ['CEF-TIM-06'],
    hint: 'act on the value that the refused CAS returned: a refusal does not mean COMMIT',
    steps: [timerWritesAbort('plain', log.write('ABORT')), must.followTheLog('CEF-TIM-06')],
  },
  {
    id: 'cas-reply-lost',
    title: 'its CAS takes effect and the reply is lost',
    clauses: ['CEF-TIM-07'],
    hint: UNKNOWN_HINT,
    steps: [
      timerWritesAbort('reply lost', log.unreachable()),
      must.hold,
      log.recovers,
      must.followTheLog('CEF-TIM-07'),
    ],
  },
  {
    id: 'cas-request-lost',
    title: 'its CAS is lost on the way, and the coordinator writes COMMIT after that',
    clauses: ['CEF-TIM-07'],
    hint: UNKNOWN_HINT,
    steps: [timerWritesAbort('request lost', log.unreachable()), must.hold, log.write('COMMIT'), log.recovers],
    ends: must.followTheLog('CEF-TIM-07'),
  },
  {
    id: 'cas-refused-without-value',
    title: 'the coordinator writes COMMIT before its CAS, which is refused without a value',
    clauses: ['CEF-TIM-06'],
    hint: 'read the log after a refusal without a value: it says that there is a decision, but not which',
    steps: [timerWritesAbort('refused without value', log.write('COMMIT'), log.unreachable()), must.hold, log.recovers],
    ends: must.followTheLog('CEF-TIM-06'),
  },
  retiredCase('COMMIT', 'its CAS is refused: a COMMIT that the log has retired'),
  retiredCase('ABORT', 'its CAS is refused: an ABORT that the log has retired'),
  unclearResponseCase(
    'cas-from-another-register',
    'the answer to its CAS comes from another register',
    { outcome: 'refused', value: 'ABORT', registerId: 'register-other' },
    'COMMIT',
  ),
  unclearResponseCase(
    'cas-refused-and-empty',
    'its CAS is refused, and the log is said to be empty; it decides COMMIT after that',
    { outcome: 'refused', value: 'EMPTY' },
    'COMMIT',
  ),
  {
    id: 'early-abort-lost-to-commit',
    title: 'abort is said while the log is empty; the coordinator writes COMMIT between its read and its CAS',
    clauses: ['CEF-TIM-06'],
    hint: 'act on the value that the CAS returned, also where you wrote ABORT because you were told to',
    given: [is.promised(), fault.once('log.cas', 'plain'), fault.onInjection('log.cas', log.write('COMMIT'))],
    steps: [send.abort, skipIf(not(log.wasAsked), 'told to abort, it leaves the log to its timer, as it may')],
    ends: must.post('CEF-TIM-06'),
  },
  ...(['ABORT', 'COMMIT'] as const).map((value) =>
    unclearResponseCase(
      `cas-without-an-outcome-${value.toLowerCase()}`,
      `the answer to its CAS has an unknown outcome, and the value ${value}; the log decides otherwise after that`,
      { outcome: 'PERHAPS', value },
      log.oppositeOf(value),
    ),
  ),
];
