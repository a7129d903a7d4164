/**
 * GATE-DURA, GATE-FINAL, GATE-LATE and GATE-SURF say how the records of a task may change. Each side keeps a record of
 * the task's status, and the delegator's record also has the state of the obligation.
 */
import { OPEN_OBLIGATIONS, type TerminalStatus } from '../../model/delegation/vocabulary.ts';
import type { Observation } from '../../model/observation.ts';
import { defineProperty } from '../property.ts';

const isOpenAfter = (before: boolean, observation: Observation): boolean =>
  observation.type === 'obligation' ? OPEN_OBLIGATIONS.includes(observation.state) : before;

/**
 * The monitor's state is whether an obligation is open. It may be discharged or written off, but not return to `none`.
 */
export const GATE_DURA = defineProperty<boolean, null>({
  id: 'GATE-DURA',
  rule: 'A restart of the delegator loses no open obligation.',
  clauses: ['GATE-20', 'GATE-24'],
  assumptions: [],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'the delegator restarts with an open obligation',
  observes: ['obligation', 'restarted'],
  monitor: () => ({
    whole: false,
    child: null,
    step(isOpen, child, observation) {
      const isLost = isOpen && observation.type === 'obligation' && observation.state === 'none';
      return {
        whole: isOpenAfter(isOpen, observation),
        child,
        exercised: isOpen && observation.type === 'restarted' && observation.role === 'delegator',
        violated: isLost,
      };
    },
  }),
  counterpart: (_violating, earlier) => earlier.type === 'obligation',
});

/** This is the first terminal status in each of the two records. */
interface Ended {
  readonly delegator: TerminalStatus | null;
  readonly organization: TerminalStatus | null;
}

export const GATE_FINAL = defineProperty<Ended, null>({
  id: 'GATE-FINAL',
  rule: 'The first terminal status that is recorded stays, on either side.',
  clauses: ['GATE-24', 'GATE-33', 'GATE-07'],
  assumptions: [],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'another terminal status arrives after the first',
  observes: ['status.received', 'task.status'],
  monitor: () => ({
    whole: { delegator: null, organization: null },
    child: null,
    step(whole, child, observation) {
      /** `task.status` changes the organization's record. `status.received` may change the delegator's. */
      const side = observation.type === 'task.status' ? 'organization' : 'delegator';
      const { status } = observation;
      const isRecorded = observation.type !== 'status.received' || observation.recorded;
      const isOther = whole[side] !== null && whole[side] !== status;
      return {
        whole: isRecorded ? { ...whole, [side]: status } : whole,
        child,
        exercised: isOther,
        violated: isOther && isRecorded,
      };
    },
  }),
  counterpart: (violating, earlier) => earlier.type === violating.type,
});

/** In `late.success`, the delegator learns of a success after it has recorded another end. Its field `owed` says that an obligation is kept. */
export const GATE_LATE = defineProperty<null, null>({
  id: 'GATE-LATE',
  rule: 'A success that arrives after another end means that there was an effect, so there must be an obligation for it.',
  clauses: ['GATE-03', 'GATE-26'],
  assumptions: [],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'such a success arrives',
  observes: ['late.success'],
  monitor: () => ({
    whole: null,
    child: null,
    step: (whole, child, observation) => ({
      whole,
      child,
      exercised: true,
      violated: observation.type === 'late.success' && !observation.owed,
    }),
  }),
  counterpart: (_violating, earlier) => earlier.type === 'status.received',
});

/**
 * Two background jobs of the delegator visit its records. Reconciliation asks whether a record is pending or settled,
 * and the answer is observed as `surfaced`. The archive job removes old records, and must hand one with an open
 * obligation to reconciliation instead. The monitor's state is whether an obligation is open.
 */
export const GATE_SURF = defineProperty<boolean, null>({
  id: 'GATE-SURF',
  rule: 'A record with an open obligation is shown to reconciliation as pending, and never archived.',
  clauses: ['GATE-25', 'GATE-26', 'GATE-27'],
  assumptions: [],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'reconciliation comes to a record with an open obligation',
  observes: ['obligation', 'surfaced', 'archived'],
  monitor: () => ({
    whole: false,
    child: null,
    step(isOpen, child, observation) {
      if (observation.type === 'obligation') return { whole: isOpenAfter(isOpen, observation), child };
      const isShownAsPending = observation.type === 'surfaced' && observation.as === 'pending';
      const hasReconciliationAsked = observation.type === 'surfaced' && observation.insteadOf !== 'archived';
      return {
        whole: isOpen,
        child,
        exercised: isOpen && hasReconciliationAsked,
        violated: isOpen && !isShownAsPending,
      };
    },
  }),
  counterpart: (_violating, earlier) => earlier.type === 'obligation',
});
