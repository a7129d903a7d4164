/**
 * CAUSE: a coordinator has a reason for what it attempts, and the receipt of an abort names it. Only the first
 * coordinator is judged, up to its first crash, because afterwards it does not know the reasons any more.
 */
import type { Observation } from '../../model/observation.ts';
import { defineProperty, type Step } from '../property.ts';

interface Whole {
  /** The coordinator that is judged; null until it has asked a child. */
  readonly party: string | null;
  /** The number of children in R that can prepare, and of promises that this coordinator has received. */
  readonly promising: number;
  readonly votes: number;
  /** Codes of the refusals that it has received, sorted. */
  readonly refusals: readonly string[];
  /** An ABORTED receipt must have one of these codes; `null`: any code or none. */
  readonly owed: readonly string[] | null;
  readonly stage: 'collecting' | 'attempted' | 'over';
  /** Recorded traces only: children whose last vote is a refusal. */
  readonly refusing: number;
}

/** Used for recorded traces only. */
interface Child {
  /** The last vote that the coordinator received. */
  readonly vote: 'none' | 'PREPARED' | 'REJECTED';
  /** The trace shows the child's own promise. */
  readonly hasPromised: boolean;
}

const BEGIN: Whole = {
  party: null,
  promising: 0,
  votes: 0,
  refusals: [],
  owed: null,
  stage: 'collecting',
  refusing: 0,
};
const OVER: Whole = { ...BEGIN, stage: 'over' };
const EH_C = ['EF-041'] as const;

/** The codes that can explain an attempt at ABORT. */
function causeOf({ refusals, votes, promising, party }: Whole): Whole['owed'] {
  if (refusals.length > 0) return refusals;
  /** If every child has promised, or none was asked, EH_C is the only possible cause. */
  return votes === promising || party === null ? EH_C : null;
}

export const CAUSE = defineProperty<Whole, Child>({
  id: 'CAUSE',
  rule: 'A coordinator attempts COMMIT with every vote, and ABORT for a refusal, a missing vote or a revoked EH_C; the receipt says which.',
  clauses: ['CEF-COO-04', 'CEF-COO-05', 'CEF-COO-07', 'CEF-COO-17', 'CEF-COO-25', 'CEF-COD-03'],
  assumptions: ['honest coordinator', 'prevention is claimed'],
  kind: 'safety',
  scope: 'promising',
  exercisedWhen: 'a coordinator attempts a decision',
  observes: [
    'composite.issued',
    'prepare.sent',
    'prepared',
    'vote.received',
    'log.invoked',
    'log.answered',
    'child.receipt',
    'crashed',
    'receipt',
  ],
  monitor: ({ witness, isComplete }) => ({
    whole: isComplete || witness === 'recorder' ? BEGIN : OVER,
    child: { vote: 'none', hasPromised: false },
    step(whole, child, observation) {
      if (!isComplete) return recorded(whole, child, observation);
      if (observation.type === 'composite.issued' && whole.stage === 'collecting') {
        const promising = observation.children.filter((each) => each.required && each.unprepared !== true).length;
        return { whole: { ...whole, promising }, child };
      }
      const { party, role } = observation;
      if (whole.stage === 'over' || role !== 'coordinator' || (whole.party ?? party) !== party) return { whole, child };
      switch (observation.type) {
        case 'crashed':
          return { whole: OVER, child };
        case 'prepare.sent':
          return { whole: whole.stage === 'collecting' ? { ...whole, party } : whole, child };
        case 'vote.received': {
          if (whole.stage !== 'collecting') return { whole, child };
          if (observation.vote === 'PREPARED') return { whole: { ...whole, votes: whole.votes + 1 }, child };
          const refusals = [...new Set([...whole.refusals, observation.code ?? ''])].sort();
          return { whole: { ...whole, refusals }, child };
        }
        case 'log.invoked': {
          if (whole.stage !== 'collecting' || observation.operation !== 'cas') return { whole, child };
          /** The earlier facts are not needed any more. */
          const attempted = { ...BEGIN, party, stage: 'attempted' } as const;
          if (observation.value === 'ABORT')
            return { whole: { ...attempted, owed: causeOf(whole) }, child, exercised: true };
          const isEarly = whole.votes < whole.promising || whole.refusals.length > 0;
          return { whole: attempted, child, exercised: true, violated: isEarly };
        }
        /** The log decides whether EH_C is current. */
        case 'log.answered':
          return { whole: observation.outcome === 'refused_handle' ? { ...whole, owed: EH_C } : whole, child };
        case 'receipt': {
          const isNamed = whole.owed === null || whole.owed.includes(observation.code ?? '');
          return { whole: OVER, child, violated: observation.state === 'ABORTED' && !isNamed };
        }
        default:
          return { whole, child };
      }
    },
  }),
  counterpart: (violating, earlier) =>
    earlier.party === violating.party && (earlier.type === 'vote.received' || earlier.type === 'log.answered'),
});

/** Recorded traces may miss any line, so only the votes that they show can contradict an attempt at COMMIT. */
function recorded(whole: Whole, child: Child, observation: Observation): Step<Whole, Child> {
  const { party, role } = observation;
  const same = { whole, child };
  if (whole.stage === 'over') return same;
  switch (observation.type) {
    case 'composite.issued': {
      const promising = observation.children.filter((each) => each.required && each.unprepared !== true).length;
      return { whole: { ...whole, promising }, child };
    }
    case 'prepared':
      return { whole, child: { ...child, hasPromised: true } };
    /** The coordinator has counted a vote that the child never gave, for example an answer of the transport. */
    case 'child.receipt': {
      const isInvented = child.vote === 'PREPARED' && !child.hasPromised && observation.state === 'NEVER_PREPARED';
      return { ...same, violated: whole.stage === 'attempted' && isInvented };
    }
    default:
      if (role !== 'coordinator' || (whole.party ?? party) !== party) return same;
  }
  switch (observation.type) {
    case 'crashed':
      return { whole: OVER, child };
    case 'vote.received': {
      /** A refusal after the promise belongs to an earlier attempt. */
      const vote = child.vote === 'PREPARED' ? child.vote : observation.vote;
      const moved = (wanted: Child['vote']) => Number(vote === wanted) - Number(child.vote === wanted);
      const votes = whole.votes + moved('PREPARED');
      return {
        whole: { ...whole, party, votes, refusing: whole.refusing + moved('REJECTED') },
        child: { ...child, vote },
      };
    }
    case 'log.invoked':
    case 'log.answered': {
      const isTried =
        observation.type === 'log.invoked' ? observation.operation === 'cas' : observation.outcome === 'won';
      /** A trace without any votes may simply not record them. */
      const isShown = whole.votes + whole.refusing > 0;
      if (whole.stage !== 'collecting' || !isTried || observation.value !== 'COMMIT' || !isShown) return same;
      return {
        whole: { ...whole, stage: 'attempted' },
        child,
        exercised: true,
        violated: whole.refusing > 0,
        unjudged: whole.refusing === 0 && whole.votes < whole.promising,
        lacks: '"vote.received" of every child, before the coordinator writes COMMIT',
      };
    }
    default:
      return same;
  }
}
