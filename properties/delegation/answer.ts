/**
 * GATE-ASK: the delegator requests the compensation that is due until it gets a response. GATE-ANSWER: the organization responds. These are
 * two rules, so that neither side is blamed for the other's silence.
 */
import { OPEN_OBLIGATIONS } from '../../model/delegation/vocabulary.ts';
import { defineProperty } from '../property.ts';

/**
 * So many unanswered requests in a row show that the delegator keeps asking, and that the organization is silent. Fewer may all have been
 * lost, or have arrived while the organization was still working.
 */
const MANY_REQUESTS = 20;
const onceMore = (asked: number): number => Math.min(asked + 1, MANY_REQUESTS);

interface Delegator {
  /** The delegator knows that the task has ended. */
  readonly knowsOfEnd: boolean;
  /** The obligation is open and not escalated to a person. */
  readonly isWaiting: boolean;
  /** This counts the requests since the delegator's record last changed or the delegator restarted. */
  readonly asked: number;
}

export const GATE_ASK = defineProperty<Delegator, null>({
  id: 'GATE-ASK',
  rule: 'The delegator keeps asking for compensation, also after a restart, while an obligation is open and not handed to a person.',
  clauses: ['GATE-28'],
  assumptions: [],
  kind: 'liveness',
  scope: 'listed',
  exercisedWhen: 'compensation is asked for again',
  observes: ['status.received', 'obligation', 'restarted', 'compensation.requested', 'task.ended'],
  monitor: () => ({
    whole: { knowsOfEnd: false, isWaiting: false, asked: 0 },
    child: null,
    step(whole, child, observation) {
      switch (observation.type) {
        case 'status.received':
          return { whole: { ...whole, knowsOfEnd: true, asked: 0 }, child };
        case 'obligation': {
          const isWaiting = OPEN_OBLIGATIONS.includes(observation.state) && observation.state !== 'escalated';
          return { whole: { ...whole, isWaiting, asked: 0 }, child };
        }
        case 'restarted':
          return { whole: observation.role === 'delegator' ? { ...whole, asked: 0 } : whole, child };
        case 'compensation.requested':
          return { whole: { ...whole, asked: onceMore(whole.asked) }, child, exercised: whole.asked > 0 };
        case 'task.ended': {
          const { knowsOfEnd, isWaiting, asked } = whole;
          return { whole, child, violated: observation.quiet && knowsOfEnd && isWaiting && asked < MANY_REQUESTS };
        }
        default:
          return { whole, child };
      }
    },
  }),
  counterpart: (_violating, earlier) => earlier.type === 'obligation',
});

interface Organization {
  readonly hasEnded: boolean;
  /** This counts the requests since the organization last answered one, or did anything else for the task. */
  readonly asked: number;
}

export const GATE_ANSWER = defineProperty<Organization, null>({
  id: 'GATE-ANSWER',
  rule: 'An organization that has ended a task answers about compensation if it is asked repeatedly.',
  clauses: ['GATE-29'],
  assumptions: [],
  kind: 'liveness',
  scope: 'listed',
  exercisedWhen: 'the organization is asked about compensation',
  observes: ['task.status', 'effect.committed', 'compensation.requested', 'evidence.sent', 'task.ended'],
  monitor: () => ({
    whole: { hasEnded: false, asked: 0 },
    child: null,
    step(whole, child, observation) {
      switch (observation.type) {
        case 'task.status':
          return { whole: { hasEnded: true, asked: 0 }, child };
        case 'effect.committed':
          return { whole: { ...whole, asked: 0 }, child };
        case 'compensation.requested':
          return { whole: { ...whole, asked: onceMore(whole.asked) }, child };
        case 'evidence.sent':
          return { whole: { ...whole, asked: 0 }, child, exercised: whole.asked > 0 };
        case 'task.ended': {
          const { quiet, organization } = observation;
          const isSilent = whole.hasEnded && whole.asked === MANY_REQUESTS;
          return { whole, child, violated: quiet && organization !== 'gone' && isSilent };
        }
        default:
          return { whole, child };
      }
    },
  }),
  counterpart: (_violating, earlier) => earlier.type === 'compensation.requested',
});
