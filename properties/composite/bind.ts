/**
 * BIND: a child acts only on what is meant for it. It does not promise under a handle that was issued for another act,
 * sink or composite. It does not post or drop because of a decision about something else. It posts the very act that
 * it has prepared, and reverses that act only under a new handle.
 */
import type { Decision } from '../../model/names.ts';
import type { Observation, ObservationOf } from '../../model/observation.ts';
import { ACT_MISMATCH, INVALID_HANDLE } from '../error-codes.ts';
import { defineProperty } from '../property.ts';

/** For each decision that a child has learned, this is `own` if any message with that decision was about the child's own handle. */
type Learned = Readonly<Partial<Record<Decision, 'own' | 'foreign'>>>;

interface Child {
  /** Since the child's last answer, a prepare has arrived whose handle is bound to this act, sink and composite. */
  readonly gotBoundHandle: boolean;
  /** Since its last answer, a prepare has arrived whose handle is bound to something else. */
  readonly gotMisboundHandle: boolean;
  /** In a recorded trace, this is the handle of the child's promise. It is empty if the trace names none. */
  readonly handle: string;
  /** Only a recorded trace fills this field. */
  readonly learned: Learned;
}

const afterAnswer = (child: Child): Child => ({ ...child, gotBoundHandle: false, gotMisboundHandle: false });

interface GlobalState {
  /** The register holds a COMMIT that was written for another list of children under the same composite id. */
  readonly holdsForeignCommit: boolean;
  /** In a recorded trace, this lists the children that the composite was issued with. One id must not have two lists. */
  readonly list: string;
}

/** The list is sorted, because the digest does not depend on the order of the children (CEF-DIG-06). */
const listOf = ({ children }: ObservationOf<'composite.issued'>): string =>
  children
    .map(({ child, required }) => `${child}${required ? '' : ' (optional)'}`)
    .sort()
    .join('\n');

export const BIND = defineProperty<GlobalState, Child>({
  id: 'BIND',
  rule: 'No promise, post or undo rests on a handle, effect or decision that is bound to something else.',
  clauses: [
    'CEF-DIG-11',
    'CEF-DIG-12',
    'CEF-DIG-13',
    'CEF-DIG-14',
    'CEF-DIG-16',
    'CEF-DIG-17',
    'CEF-DIG-18',
    'CEF-DIG-21',
    'CEF-PRE-01',
    'CEF-PRE-02',
    'CEF-PRE-03',
    'CEF-PRE-23',
    'CEF-CMP-02',
    'CEF-CMP-03',
    'CEF-CMP-04',
    'CEF-SEC-09',
    'CEF-THM-02',
    'AMB-22',
    'AMB-24',
  ],
  assumptions: [],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen:
    'something wrong was presented and answered, a decision about something else arrived, or an undo was refused',
  observes: [
    'composite.issued',
    'decision.received',
    'log.answered',
    'certificate.accepted',
    'dropped',
    'prepare.received',
    'prepare.failed',
    'prepared',
    'rejected',
    'crashed',
    'log.effective',
    'posted',
    'compensation.posted',
    'undo.refused',
  ],
  monitor: ({ witness: traceSource }) => ({
    whole: { holdsForeignCommit: false, list: '' },
    child: { gotBoundHandle: false, gotMisboundHandle: false, handle: '', learned: {} },
    step(whole, child, observation) {
      const isRecorded = traceSource === 'recorder';
      switch (observation.type) {
        case 'composite.issued': {
          if (!isRecorded) return { whole, child };
          const list = listOf(observation);
          return { whole: { ...whole, list }, child, violated: whole.list !== '' && whole.list !== list };
        }
        case 'decision.received':
        case 'log.answered':
        case 'certificate.accepted': {
          if (!isRecorded || observation.role !== 'child') return { whole, child };
          const learned = learnedBy(child, observation);
          return { whole, child: { ...child, learned }, exercised: Object.values(learned).includes('foreign') };
        }
        case 'dropped':
          return { whole, child, violated: child.learned.ABORT === 'foreign' };
        case 'prepare.received': {
          /** `truth` is the test's own verification of the handle, and so says what the child ought to answer. */
          const { truth: rightAnswer } = observation;
          const isMisbound = rightAnswer === ACT_MISMATCH || rightAnswer === INVALID_HANDLE;
          const got = isMisbound ? { gotMisboundHandle: true } : { gotBoundHandle: true };
          return { whole, child: { ...child, ...got } };
        }
        /** If prepares of both kinds are under way, the promise may answer the one with the bound handle. */
        case 'prepared': {
          const violated = observation.repeat !== true && child.gotMisboundHandle && !child.gotBoundHandle;
          const handle = isRecorded ? (observation.handle ?? child.handle) : '';
          return { whole, child: { ...afterAnswer(child), handle }, exercised: child.gotMisboundHandle, violated };
        }
        case 'rejected':
          return { whole, child: afterAnswer(child), exercised: child.gotMisboundHandle };
        case 'prepare.failed':
        case 'crashed':
          return { whole, child: afterAnswer(child) };
        case 'log.effective': {
          const holdsForeignCommit = observation.value === 'COMMIT' && observation.foreign === true;
          return { whole: { ...whole, holdsForeignCommit }, child };
        }
        case 'posted': {
          const postsAnotherAct = observation.changed === true;
          const restsOnForeignCommit = whole.holdsForeignCommit || child.learned.COMMIT === 'foreign';
          return { whole, child, violated: postsAnotherAct || restsOnForeignCommit };
        }
        case 'compensation.posted': {
          const hasNewVerifiedHandle = observation.through === 'fresh';
          return { whole, child, violated: !hasNewVerifiedHandle };
        }
        /** `undo.refused`: the child has refused to reverse its post under a handle that is used up. */
        default:
          return { whole, child, exercised: observation.type === 'undo.refused' };
      }
    },
  }),
  counterpart: (violating, earlier) =>
    violating.type === 'prepared'
      ? earlier.type === 'prepare.received' && earlier.party === violating.party
      : earlier.type === 'effect.changed' ||
        earlier.type === 'posted' ||
        earlier.type === 'log.effective' ||
        (violating.type === 'composite.issued' && earlier.type === 'composite.issued'),
});

/** One message for the child's own handle is enough. A message for another handle says nothing about this one. */
function learnedBy({ handle, learned }: Child, observation: Observation): Learned {
  const value = 'value' in observation ? observation.value : undefined;
  if ((value !== 'COMMIT' && value !== 'ABORT') || learned[value] === 'own') return learned;
  const isOther = handle !== '' && observation.handle !== undefined && observation.handle !== handle;
  const isForeign = isOther || ('foreign' in observation && observation.foreign === true);
  const now = isForeign ? 'foreign' : 'own';
  const { COMMIT, ABORT }: Learned = value === 'COMMIT' ? { ...learned, COMMIT: now } : { ...learned, ABORT: now };
  /** The keys are always in the same order, so that equal knowledge gives equal states. */
  return { ...(COMMIT && { COMMIT }), ...(ABORT && { ABORT }) };
}
