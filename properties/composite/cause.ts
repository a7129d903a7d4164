/**
 * CAUSE: a coordinator tries to write COMMIT only when every vote is in and none is a refusal, and its receipt for an
 * abort has the code of the real cause. Only the first coordinator is judged, and only up to its first crash, because
 * it has forgotten the votes afterwards. `running-cause.ts` has a stricter monitor for a coordinator under test.
 */
import type { Observation } from '../../model/observation.ts';
import { STALE_HANDLE } from '../error-codes.ts';
import { defineProperty, type MonitorStep } from '../property.ts';
import { countVoters } from './listed-children.ts';

interface GlobalState {
  /** This names the coordinator that is checked. It is null until one has dealt with a child. */
  readonly coordinator: string | null;
  /** These count the children that must vote, and the yes votes that the coordinator has received. */
  readonly voters: number;
  readonly yesVotes: number;
  /** These are the codes of the refusals that the coordinator has received, sorted. */
  readonly refusalCodes: readonly string[];
  /** An ABORTED receipt must have one of these codes. Null allows any code, or none. */
  readonly allowedCodes: readonly string[] | null;
  /** `collecting`: the coordinator waits for votes. `attempted`: it has sent its CAS. `over`: nothing more is checked. */
  readonly stage: 'collecting' | 'attempted' | 'over';
  /** In a recorded trace, this counts the children that have refused, and have not promised since. */
  readonly noVotes: number;
}

/** Only recorded traces need a state for each child, since they may repeat a vote. */
interface Child {
  /** This is the child's vote, as the coordinator has received it. */
  readonly vote: 'none' | 'PREPARED' | 'REJECTED';
  /** The trace shows the promise at the child too. */
  readonly hasPromised: boolean;
}

const COLLECTING: GlobalState = {
  coordinator: null,
  voters: 0,
  yesVotes: 0,
  refusalCodes: [],
  allowedCodes: null,
  stage: 'collecting',
  noVotes: 0,
};
const OVER: GlobalState = { ...COLLECTING, stage: 'over' };

export const CAUSE = defineProperty<GlobalState, Child>({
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
  monitor: ({ witness: traceSource, isComplete }) => ({
    /** An incomplete trace of the harness may lack the votes, and is not judged. */
    whole: isComplete || traceSource === 'recorder' ? COLLECTING : OVER,
    child: { vote: 'none', hasPromised: false },
    step: isComplete ? stepInCompleteTrace : stepInRecordedTrace,
  }),
  counterpart: (violating, earlier) =>
    earlier.party === violating.party && (earlier.type === 'vote.received' || earlier.type === 'log.answered'),
});

const isOfJudgedCoordinator = ({ coordinator }: GlobalState, { role, party }: Observation): boolean =>
  role === 'coordinator' && (coordinator === null || coordinator === party);

/** Returns the codes that can explain an attempt to write ABORT now. */
function codesForAbort({ refusalCodes, yesVotes, voters, coordinator }: GlobalState): GlobalState['allowedCodes'] {
  if (refusalCodes.length > 0) return refusalCodes;
  /** If no vote is outstanding, the only cause left is that the composite's own handle was revoked. */
  const isNoVoteOutstanding = yesVotes === voters || coordinator === null;
  return isNoVoteOutstanding ? [STALE_HANDLE] : null;
}

function stepInCompleteTrace(
  whole: GlobalState,
  child: Child,
  observation: Observation,
): MonitorStep<GlobalState, Child> {
  const unchanged = { whole, child };
  const isCollecting = whole.stage === 'collecting';
  if (observation.type === 'composite.issued' && isCollecting)
    return { whole: { ...whole, voters: countVoters(observation) }, child };
  if (whole.stage === 'over' || !isOfJudgedCoordinator(whole, observation)) return unchanged;
  const coordinator = observation.party;
  switch (observation.type) {
    case 'crashed':
      return { whole: OVER, child };
    case 'prepare.sent':
      return isCollecting ? { whole: { ...whole, coordinator }, child } : unchanged;
    case 'vote.received': {
      if (!isCollecting) return unchanged;
      if (observation.vote === 'PREPARED') return { whole: { ...whole, yesVotes: whole.yesVotes + 1 }, child };
      const refusalCodes = [...new Set([...whole.refusalCodes, observation.code ?? ''])].sort();
      return { whole: { ...whole, refusalCodes }, child };
    }
    case 'log.invoked': {
      if (!isCollecting || observation.operation !== 'cas') return unchanged;
      /** The votes are forgotten from here on, which keeps the number of states small. */
      const attempted: GlobalState = { ...COLLECTING, coordinator, stage: 'attempted' };
      if (observation.value === 'ABORT')
        return { whole: { ...attempted, allowedCodes: codesForAbort(whole) }, child, exercised: true };
      const lacksYesVote = whole.yesVotes < whole.voters || whole.refusalCodes.length > 0;
      return { whole: attempted, child, exercised: true, violated: lacksYesVote };
    }
    /** The log refuses a CAS if the composite's handle is revoked. That is then the cause of the abort. */
    case 'log.answered':
      if (observation.outcome !== 'refused_handle') return unchanged;
      return { whole: { ...whole, allowedCodes: [STALE_HANDLE] }, child };
    case 'receipt': {
      const namesCause = whole.allowedCodes === null || whole.allowedCodes.includes(observation.code ?? '');
      return { whole: OVER, child, violated: observation.state === 'ABORTED' && !namesCause };
    }
    default:
      return unchanged;
  }
}

/** A recorded trace may omit any line, so only the votes that it shows can contradict an attempt to write COMMIT. */
function stepInRecordedTrace(
  whole: GlobalState,
  child: Child,
  observation: Observation,
): MonitorStep<GlobalState, Child> {
  const unchanged = { whole, child };
  if (whole.stage === 'over') return unchanged;
  if (observation.type === 'composite.issued') return { whole: { ...whole, voters: countVoters(observation) }, child };
  if (observation.type === 'prepared') return { whole, child: { ...child, hasPromised: true } };
  if (observation.type === 'child.receipt') {
    /** The coordinator has counted a vote that the child never gave, such as an acknowledgment of the transport. */
    const wasVoteInvented = child.vote === 'PREPARED' && !child.hasPromised && observation.state === 'NEVER_PREPARED';
    return { ...unchanged, violated: whole.stage === 'attempted' && wasVoteInvented };
  }
  if (!isOfJudgedCoordinator(whole, observation)) return unchanged;
  switch (observation.type) {
    case 'crashed':
      return { whole: OVER, child };
    case 'vote.received': {
      /** A refusal that arrives after the promise belongs to an earlier prepare. */
      const vote = child.vote === 'PREPARED' ? child.vote : observation.vote;
      const changeIn = (counted: Child['vote']) => Number(vote === counted) - Number(child.vote === counted);
      const yesVotes = whole.yesVotes + changeIn('PREPARED');
      const noVotes = whole.noVotes + changeIn('REJECTED');
      return { whole: { ...whole, coordinator: observation.party, yesVotes, noVotes }, child: { ...child, vote } };
    }
    case 'log.invoked':
    case 'log.answered': {
      const isWrite =
        observation.type === 'log.invoked' ? observation.operation === 'cas' : observation.outcome === 'won';
      /** A trace without any votes may simply not record them. */
      const showsVotes = whole.yesVotes + whole.noVotes > 0;
      if (whole.stage !== 'collecting' || !isWrite || observation.value !== 'COMMIT' || !showsVotes) return unchanged;
      return {
        whole: { ...whole, stage: 'attempted' },
        child,
        exercised: true,
        violated: whole.noVotes > 0,
        unjudged: whole.noVotes === 0 && whole.yesVotes < whole.voters,
        lacks: '"vote.received" of every child, before the coordinator writes COMMIT',
      };
    }
    default:
      return unchanged;
  }
}
