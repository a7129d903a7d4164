/**
 * CUR: a handle must be current, that is neither revoked nor expired, at the moment at which it is used. A child uses
 * its handle when it promises. The composite's own handle (EH_C) is used when the log records COMMIT (AMB-14). The second
 * demand can hold only if the log checks that handle as part of the write, which is the assumption `ehc_check is
 * in_cas`.
 */
import type { Observation } from '../../model/observation.ts';
import { STALE_HANDLE } from '../error-codes.ts';
import { defineProperty, type MonitorStep } from '../property.ts';
import { decisionProvenBy, isOfSecondRegister } from './evidence.ts';

interface Child {
  /** Since the child's last answer, a prepare has arrived with a current handle, or with a stale one. */
  readonly gotCurrentHandle: boolean;
  readonly gotStaleHandle: boolean;
  /** In recorded traces only: the child's handle was revoked, and the trace has shown no prepare since. */
  readonly isRevoked: boolean;
}

const NO_PREPARE: Child = { gotCurrentHandle: false, gotStaleHandle: false, isRevoked: false };

/** All fields but the first serve recorded traces, which may not show when the log took its decision. */
interface GlobalState {
  /** The composite's handle has been revoked. */
  readonly isRevoked: boolean;
  /** Some party has learned the decision. */
  readonly isDecided: boolean;
  /** The trace shows the changes of the register itself. */
  readonly showsChanges: boolean;
  /** These parties have an open CAS that began before the revocation, and so may have taken effect before it. */
  readonly earlyWriters: readonly string[];
}

export const CUR = defineProperty<GlobalState, Child>({
  id: 'CUR',
  rule: 'A child promises only under a handle that is current then, and COMMIT is recorded only while EH_C is current.',
  clauses: ['CEF-PRE-11', 'CEF-THM-16', 'CEF-COO-06', 'CEF-COO-07', 'CEF-COD-03', 'AMB-14'],
  assumptions: ['honest coordinator', 'ehc_check is in_cas'],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'a handle that is not current is presented and answered, or the log decides after EH_C was revoked',
  observes: [
    'revoked',
    'handle.checked',
    'prepare.received',
    'prepare.failed',
    'prepared',
    'rejected',
    'crashed',
    'log.invoked',
    'log.answered',
    'certificate.accepted',
    'log.effective',
  ],
  monitor: ({ witness: traceSource }) => ({
    whole: { isRevoked: false, isDecided: false, showsChanges: false, earlyWriters: [] },
    child: NO_PREPARE,
    step(whole, child, observation, membership) {
      const isRecorded = traceSource === 'recorder';
      switch (observation.type) {
        case 'revoked': {
          const isCompositeHandle = membership === 'none';
          if (isCompositeHandle) return { whole: { ...whole, isRevoked: true }, child };
          return { whole, child: isRecorded ? { ...NO_PREPARE, isRevoked: true } : child };
        }
        /** A recorded trace may show the revocation only as the result of the coordinator's check. */
        case 'handle.checked':
          return { whole: isRecorded && !observation.current ? { ...whole, isRevoked: true } : whole, child };
        /** `truth` is the result of the oracle's own verification of the handle. */
        case 'prepare.received': {
          const got = observation.truth === STALE_HANDLE ? { gotStaleHandle: true } : { gotCurrentHandle: true };
          return { whole, child: { ...child, isRevoked: false, ...got } };
        }
        case 'prepared': {
          /** To repeat an earlier promise is no use of the handle. */
          if (observation.repeat === true && child.isRevoked) return { whole, child };
          const isStale = child.gotStaleHandle || child.isRevoked;
          const violated = observation.repeat !== true && isStale && !child.gotCurrentHandle;
          return { whole, child: NO_PREPARE, exercised: isStale, violated };
        }
        case 'rejected':
          return { whole, child: { ...NO_PREPARE, isRevoked: child.isRevoked }, exercised: child.gotStaleHandle };
        case 'crashed':
        case 'prepare.failed':
          return { whole, child: { ...NO_PREPARE, isRevoked: child.isRevoked } };
        case 'log.effective': {
          const { value, foreign } = observation;
          const isOfThisComposite = !isOfSecondRegister(observation) && foreign !== true;
          const decidesAfterRevocation =
            isOfThisComposite && whole.isRevoked && (value === 'COMMIT' || value === 'ABORT');
          return {
            whole: isRecorded ? { ...whole, showsChanges: true } : whole,
            child,
            exercised: decidesAfterRevocation,
            violated: decidesAfterRevocation && value === 'COMMIT',
          };
        }
        default:
          return isRecorded && !whole.showsChanges ? judgeAccess(whole, child, observation) : { whole, child };
      }
    },
  }),
  counterpart: (violating, earlier) =>
    earlier.type === 'revoked' ||
    (earlier.type === 'handle.checked' && !earlier.current) ||
    (earlier.type === 'prepare.received' && earlier.party === violating.party),
});

/** If a trace does not show when the log took COMMIT, that moment lies between the writer's request and its answer. */
function judgeAccess(before: GlobalState, child: Child, observation: Observation): MonitorStep<GlobalState, Child> {
  const { party } = observation;
  const isEarlyWriter = before.earlyWriters.includes(party);
  if (observation.type === 'log.invoked') {
    const beginsEarly = observation.operation === 'cas' && !before.isRevoked && !isEarlyWriter;
    return { whole: beginsEarly ? { ...before, earlyWriters: [...before.earlyWriters, party].sort() } : before, child };
  }
  const endsAccess = observation.type === 'log.answered';
  const earlyWriters = endsAccess ? before.earlyWriters.filter((other) => other !== party) : before.earlyWriters;
  const evidence = decisionProvenBy(observation);
  const whole = { ...before, earlyWriters, isDecided: before.isDecided || evidence !== undefined };
  if (evidence === undefined || !before.isRevoked) return { whole, child };
  const hasWon = observation.type === 'log.answered' && observation.outcome === 'won';
  /** The write may lie on either side of the revocation if its CAS spans it, or if a mere read is the first news. */
  const isOrderUnknown = hasWon ? isEarlyWriter : !before.isDecided;
  return {
    whole,
    child,
    exercised: hasWon || !before.isDecided,
    violated: evidence === 'COMMIT' && hasWon && !isEarlyWriter,
    unjudged: evidence === 'COMMIT' && isOrderUnknown,
    lacks: '"log.effective": when the log took COMMIT, before or after the revocation',
  };
}
