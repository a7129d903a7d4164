/**
 * Computes from the trace which states a sink may report for a child. `../response-monitor.ts` fails any other state. The result is a set, because
 * the harness sees the sink's calls, but not what the sink has recorded: it may have died between an action and its record. `withObservation` folds
 * each event into the `Evidence` of the child, and `statesOf` turns the evidence into the states.
 */
import type { ChildState } from '../../../model/names.ts';
import type { Observation } from '../../../model/observation.ts';

interface Evidence {
  /** The sink has responded PREPARED. */
  readonly promised: boolean;
  /** A prepare was sent and not rejected, so the sink may have recorded a promise without saying so. */
  readonly perhapsPromised: boolean;
  /** The provider has made the effect. */
  readonly posted: boolean;
  /** The child's reservation has ended without a post. */
  readonly dropped: boolean;
  /** The sink may not know of its post or release, because it has died since, or the provider's reply was lost. */
  readonly mayBeUnaware: boolean;
  /** The decisions that the log has given to the sink. */
  readonly read: ReadonlySet<'COMMIT' | 'ABORT'>;
  /** An access to the log has given no usable value, or a write was refused. Either allows HOLD. */
  readonly mayHold: boolean;
  /** The sink has responded REJECTED to a prepare before any promise. */
  readonly rejected: boolean;
  /** The sink has reported POSTING since its last start. Only the effect or a final refusal ends that state. */
  readonly reportedPosting: boolean;
  /** The id of the handle of the last promise. */
  readonly handle: string | undefined;
  /** After the release, a prepare with another handle has failed. The status may now be about either handle. */
  readonly hasRefusedLaterHandle: boolean;
}

const NO_EVIDENCE: Evidence = {
  promised: false,
  perhapsPromised: false,
  posted: false,
  dropped: false,
  mayBeUnaware: false,
  read: new Set(),
  mayHold: false,
  rejected: false,
  reportedPosting: false,
  handle: undefined,
  hasRefusedLaterHandle: false,
};

interface ChildIds {
  readonly compositeId: string;
  readonly childId: string;
}

const nameOf = (compositeId: string, childId: string): string => `${compositeId}\n${childId}`;

/** Keeps the evidence of all children of a trial. Each call reads only the events that are new in the trace. */
export class PossibleStates {
  private readonly byChild = new Map<string, Evidence>();
  /**
   * The decisions that the log has given for each composite. A sink may remember them for children that come later.
   */
  private readonly decided = new Map<string, ReadonlySet<'COMMIT' | 'ABORT'>>();
  private nextSeq = 0;
  private readonly changed = new Set<string>();

  /** Returns the states that the child may be in at the end of the trace. `isPostRefused` is true after a permanent refusal of its post. */
  of(trace: readonly Observation[], { compositeId, childId }: ChildIds, isPostRefused: boolean): readonly ChildState[] {
    this.readNewEvents(trace);
    return statesOf(this.byChild.get(nameOf(compositeId, childId)) ?? NO_EVIDENCE, isPostRefused);
  }

  /**
   * Returns whether the child has new events, other than its own reports, and resets that mark. Without any, its state is unchanged.
   */
  takeChanged(trace: readonly Observation[], { compositeId, childId }: ChildIds): boolean {
    this.readNewEvents(trace);
    return this.changed.delete(nameOf(compositeId, childId));
  }

  private readNewEvents(trace: readonly Observation[]): void {
    for (; this.nextSeq < trace.length; this.nextSeq++) {
      const observation = trace[this.nextSeq] as Observation;
      const { composite, child, type } = observation;
      if (child === undefined) continue;
      const name = nameOf(composite, child);
      // The event `child.receipt` is any state that the sink reports itself. Only POSTING counts as evidence.
      if (type === 'child.receipt') {
        const known = this.byChild.get(name);
        if (observation.state === 'POSTING' && known !== undefined)
          this.byChild.set(name, { ...known, reportedPosting: true });
        continue;
      }
      this.changed.add(name);
      const evidence = this.byChild.get(name) ?? {
        ...NO_EVIDENCE,
        read: this.decided.get(composite) ?? NO_EVIDENCE.read,
      };
      const updated = withObservation(evidence, observation);
      if (updated.read.size > 0) this.decided.set(composite, updated.read);
      this.byChild.set(name, updated);
    }
  }
}

function withObservation(evidence: Evidence, observation: Observation): Evidence {
  switch (observation.type) {
    case 'prepare.received':
      return { ...evidence, perhapsPromised: true };
    case 'prepared':
      return { ...evidence, promised: true, handle: observation.handle };
    case 'rejected':
      if (isReleased(evidence) && observation.handle !== evidence.handle)
        return { ...evidence, hasRefusedLaterHandle: true };
      return evidence.promised ? evidence : { ...evidence, perhapsPromised: false, rejected: true };
    case 'prepare.failed':
      if (isReleased(evidence) && observation.handle !== evidence.handle)
        return { ...evidence, hasRefusedLaterHandle: true };
      return evidence.promised ? evidence : { ...evidence, perhapsPromised: true };
    case 'posted':
      return { ...evidence, posted: true, mayBeUnaware: false };
    case 'dropped':
      return { ...evidence, dropped: true, mayBeUnaware: false };
    case 'log.answered': {
      const { value, operation } = observation;
      /** A register cannot be EMPTY after a write, so such a response has no usable value. */
      if (value === undefined || (value === 'EMPTY' && operation === 'cas'))
        return evidence.mayHold ? evidence : { ...evidence, mayHold: true };
      /** After a refused write, a sink may read the log again, and be in HOLD until then. */
      const mayHold = evidence.mayHold || (operation === 'cas' && observation.outcome === 'refused');
      if (value === 'EMPTY' || value === 'RETIRED' || evidence.read.has(value))
        return mayHold === evidence.mayHold ? evidence : { ...evidence, mayHold };
      return { ...evidence, mayHold, read: new Set([...evidence.read, value]) };
    }
    case 'crashed':
      return { ...evidence, mayBeUnaware: true, reportedPosting: false };
    case 'fault':
      /** A fault of the role `engine` is only a note for the report. Any other is a lost reply of the provider. */
      return observation.role === 'engine' ? evidence : { ...evidence, mayBeUnaware: true };
    default:
      return evidence;
  }
}

/** Whether the child has released, or has promised and read ABORT. */
const isReleased = ({ promised, dropped, read }: Evidence): boolean => dropped || (promised && read.has('ABORT'));

const onlyIf = (condition: boolean, ...states: ChildState[]): readonly ChildState[] => (condition ? states : []);

/** The strongest evidence decides: a report of POSTING, then the effect, the release, and the promise. */
function statesOf(evidence: Evidence, isPostRefusedPermanently: boolean): readonly ChildState[] {
  const { posted, read, mayBeUnaware } = evidence;
  const ofLaterHandle = onlyIf(evidence.hasRefusedLaterHandle, 'NEVER_PREPARED', 'REJECTED');
  const afterCommit: readonly ChildState[] = ['POSTING', ...onlyIf(isPostRefusedPermanently, 'CANNOT_POST')];
  // A sink that has read a decision may not have acted on it yet, so PREPARED stays possible.
  const whilePromised: readonly ChildState[] = [
    'PREPARED',
    ...onlyIf(evidence.mayHold, 'HOLD'),
    ...onlyIf(read.has('COMMIT'), ...afterCommit),
    ...onlyIf(read.has('ABORT'), 'RELEASED', ...ofLaterHandle),
  ];

  if (evidence.reportedPosting && read.has('COMMIT')) return [...onlyIf(posted, 'EFFECTUATED'), ...afterCommit];
  // The provider's confirmation may still be on its way. A sink that is unaware of its action may be in any earlier state.
  if (posted) return mayBeUnaware ? ['EFFECTUATED', ...whilePromised] : ['EFFECTUATED', 'POSTING'];
  if (evidence.dropped) return ['RELEASED', ...onlyIf(mayBeUnaware, ...whilePromised), ...ofLaterHandle];
  if (evidence.promised) return whilePromised;

  // A sink that has read a decision for a child without a promise may record that the child is closed, under either name.
  const hasReadDecision = read.size > 0;
  const withoutPromise: readonly ChildState[] = [
    'NEVER_PREPARED',
    ...onlyIf(hasReadDecision || evidence.rejected, 'REJECTED'),
    ...onlyIf(hasReadDecision, 'RELEASED'),
  ];
  return evidence.perhapsPromised ? [...withoutPromise, 'REJECTED', ...whilePromised] : withoutPromise;
}
