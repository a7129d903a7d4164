/**
 * REDRIVE: a coordinator that has learned COMMIT keeps telling the children to post, even after a crash. It never sends ABORT
 * or reports ABORTED. Nor does it compensate a post while the other children may still post, because a composite that
 * is only slow to finish is not split (CEF-THM-06).
 */
import { defineProperty } from '../property.ts';
import { decisionProvenBy } from './evidence.ts';
import { logHolds } from './known-log.ts';
import { type ChildFacts, INITIAL_CHILD_FACTS } from './promise.ts';
import { EMPTY_TALLY, TALLY_OBSERVATIONS, type Tally, tallyAfter } from './tally.ts';

interface GlobalState {
  /** These are the parties other than children that have learned COMMIT from the log, sorted. */
  readonly awareOfCommit: readonly string[];
  /** The tally counts the required children by phase. Its `required` is null until the trace has listed them. */
  readonly tally: Tally;
  /** In recorded traces only: a compensation was issued before the trace showed any child that cannot post. */
  readonly mayHaveCompensatedEarly: boolean;
}

/** COMMIT is recorded, some children have not posted yet, and none is known to be unable to. */
const isStillFinishing = ({ required, posted, cannotPost, log }: Tally): boolean =>
  required !== null && logHolds(log, 'COMMIT') === 'yes' && posted < required && cannotPost === 0;

export const REDRIVE = defineProperty<GlobalState, ChildFacts>({
  id: 'REDRIVE',
  rule: 'A coordinator that has learned COMMIT sends no ABORT, declares nothing ABORTED, and issues no compensation while children may still post.',
  clauses: ['CEF-COO-11', 'CEF-COO-15', 'CEF-COO-18', 'CEF-COO-20', 'CEF-CMP-05', 'CEF-CMP-14', 'CEF-THM-06'],
  assumptions: ['honest coordinator'],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'a coordinator that has learned COMMIT restarts, or its abort is refused with COMMIT',
  observes: [...TALLY_OBSERVATIONS, 'decision.sent', 'declared', 'receipt', 'restarted', 'compensation.issued'],
  monitor: ({ witness: traceSource, isComplete }) => ({
    whole: { awareOfCommit: [], tally: EMPTY_TALLY, mayHaveCompensatedEarly: false },
    child: INITIAL_CHILD_FACTS,
    step(before, childBefore, observation, membership) {
      const isLeftOutOfTally = membership === 'optional' || membership === 'unlisted';
      const { tally, child } = isLeftOutOfTally
        ? { tally: before.tally, child: childBefore }
        : tallyAfter(before.tally, childBefore, observation, membership, traceSource);
      const whole = { ...before, tally };
      /** A post after the compensation proves that the composite was still finishing then. */
      const hasCompensatedEarly = whole.mayHaveCompensatedEarly && tally.posted > before.tally.posted;
      if (observation.role === 'child' || hasCompensatedEarly) return { whole, child, violated: hasCompensatedEarly };

      const { party } = observation;
      const knowsCommit = whole.awareOfCommit.includes(party);
      switch (observation.type) {
        case 'restarted':
          return { whole, child, exercised: knowsCommit };
        case 'decision.sent':
          return { whole, child, violated: knowsCommit && observation.value === 'ABORT' };
        case 'declared':
        case 'receipt':
          return { whole, child, violated: knowsCommit && observation.state === 'ABORTED' };
        case 'compensation.issued':
          /**
           * The harness simulates the children of a coordinator under test, and so knows all about them. It demands the full rule: the
           * compensated child has posted, and another child cannot (CEF-CMP-05).
           */
          if (traceSource === 'harness')
            return { whole, child, violated: child.phase !== 'posted' || tally.cannotPost === 0 };
          if (!isStillFinishing(tally)) return { whole, child };
          /**
           * A recorded trace may omit the `cannot.post` that justifies the compensation, so its verdict is deferred.
           */
          return {
            whole: { ...whole, mayHaveCompensatedEarly: traceSource === 'recorder' },
            child,
            violated: isComplete,
          };
        default: {
          if (decisionProvenBy(observation) !== 'COMMIT') return { whole, child };
          const hasLostCas = observation.type === 'log.answered' && observation.outcome === 'refused';
          const awareOfCommit = knowsCommit ? whole.awareOfCommit : [...whole.awareOfCommit, party].sort();
          return { whole: { ...whole, awareOfCommit }, child, exercised: hasLostCas };
        }
      }
    },
    doubt: ({ mayHaveCompensatedEarly, tally }) =>
      mayHaveCompensatedEarly && isStillFinishing(tally)
        ? `"cannot.post" of the child for whose sake C' was issued`
        : undefined,
  }),
  counterpart: (violating, earlier) =>
    violating.type === 'posted'
      ? earlier.type === 'compensation.issued'
      : earlier.party === violating.party && decisionProvenBy(earlier) === 'COMMIT',
});
