/**
 * Follows one child through its phases, and decides when the child has lost the reservation that it promised to keep.
 *
 *     fresh -> promised -> posted
 *       |         \------> lost
 *       \-> refused, unable or read only
 *
 * The plain case of a loss is `dropped`, which the oracle reports. But a child also shows that it has forgotten its
 * promise if it reserves a second time, or treats the promised handle as used up or as never prepared. `released` is
 * only the child's own report, and proves nothing.
 */
import type { Observation, ObservationType } from '../../model/observation.ts';
import type { TraceSource } from '../property.ts';

export type ChildPhase =
  /** The child has not voted. */
  | 'fresh'
  /** It has answered REJECTED. It cannot post now, but a later prepare may still succeed. */
  | 'refused'
  /** It has answered PREPARED, and must keep its reservation. */
  | 'promised'
  /** In recorded traces only: it has promised, and has been told COMMIT. */
  | 'told to commit'
  /** In recorded traces only: it has promised, and a line suggests a loss without proving one. */
  | 'perhaps lost'
  /** Its promised reservation has ended without a post. */
  | 'lost'
  /** It can never post, for another reason than a lost reservation. */
  | 'unable'
  /** It has voted yes, but has nothing to post, and takes no further part. */
  | 'read only'
  | 'posted';

export interface ChildFacts {
  readonly phase: ChildPhase;
  /** This is the handle of the open promise. It is empty if there is no promise, or if the trace names no handle. */
  readonly handle: string;
  /** A recorded trace has shown the child's reservation, so the next reservation is a second one. */
  readonly isReserved: boolean;
}

export const INITIAL_CHILD_FACTS: ChildFacts = { phase: 'fresh', handle: '', isReserved: false };

/** These observations can change a child's phase. */
export const CHILD_PHASE_OBSERVATIONS = [
  'reserved',
  'prepared',
  'rejected',
  'tombstone',
  'posted',
  'released',
  'dropped',
  'cannot.post',
  'decision.received',
  'child.receipt',
] as const satisfies readonly ObservationType[];

/** Returns whether the child has an open promise. */
export const isPromiseStillOpen = ({ phase }: Pick<ChildFacts, 'phase'>): boolean =>
  phase === 'promised' || phase === 'told to commit' || phase === 'perhaps lost';

export const cannotPost = ({ phase }: ChildFacts): boolean =>
  phase === 'refused' || phase === 'unable' || phase === 'lost';

export function childFactsAfter(before: ChildFacts, observation: Observation, traceSource: TraceSource): ChildFacts {
  const phase = phaseAfter(before, observation, traceSource);
  const isReserved = traceSource === 'recorder' && (before.isReserved || observation.type === 'reserved');
  if (phase === before.phase) return isReserved === before.isReserved ? before : { ...before, isReserved };
  const handle = isPromiseStillOpen(before) ? before.handle : (observation.handle ?? '');
  return { phase, handle: isPromiseStillOpen({ phase }) ? handle : '', isReserved };
}

function phaseAfter(before: ChildFacts, observation: Observation, traceSource: TraceSource): ChildPhase {
  const { phase } = before;
  if (observation.type === 'posted') return 'posted';
  if (phase === 'posted' || phase === 'read only') return phase;
  if (observation.type === 'dropped') return 'lost';
  if (observation.type === 'cannot.post') return phase === 'lost' ? phase : 'unable';
  if (isPromiseStillOpen(before))
    return isAboutAnotherHandle(before, observation) ? phase : phaseDuringPromise(before, observation, traceSource);
  if (phase === 'unable' || phase === 'lost') return phase;
  switch (observation.type) {
    case 'prepared':
      return observation.readOnly === true ? 'read only' : 'promised';
    /** Even if the refusal uses the handle up, another attempt may prepare the child under a new handle. */
    case 'rejected':
      return 'refused';
    /** The child has found a decision in the log before it prepared, and records that it never will. */
    case 'tombstone':
      return 'unable';
    default:
      return phase;
  }
}

/** A promise is made under one handle, so what happens to another handle does not end it. */
const isAboutAnotherHandle = (before: ChildFacts, { handle }: Observation): boolean =>
  handle !== undefined && before.handle !== '' && handle !== before.handle;

function phaseDuringPromise(
  { phase, isReserved }: ChildFacts,
  observation: Observation,
  traceSource: TraceSource,
): ChildPhase {
  const isRecorded = traceSource === 'recorder';
  switch (observation.type) {
    /**
     * A child that reserves again has lost its first reservation. But if a recorded trace has shown no reservation so
     * far, this line may also be the first one, written late.
     */
    case 'reserved':
      return isRecorded && !isReserved ? 'perhaps lost' : 'lost';
    case 'tombstone':
      return 'lost';
    case 'rejected':
      return observation.handleUsable ? phase : 'lost';
    /** If the report is true, `dropped` follows. Only a recorded trace may omit that line. */
    case 'released':
      return isRecorded ? 'perhaps lost' : phase;
    case 'decision.received':
      return isRecorded && phase === 'promised' && observation.value === 'COMMIT' ? 'told to commit' : phase;
    case 'child.receipt':
      return phaseAfterReport(phase, observation.state, traceSource);
    default:
      return phase;
  }
}

/** Returns the phase of a child that has promised, and now reports `state` about itself. */
function phaseAfterReport(phase: ChildPhase, state: string, traceSource: TraceSource): ChildPhase {
  const deniesPromise = state === 'NEVER_PREPARED' || state === 'REJECTED';
  if (!deniesPromise && state !== 'RELEASED') return phase;
  switch (traceSource) {
    /** Our own machines report their real state. */
    case 'model':
      return 'lost';
    /** The harness has an oracle, which shows a real loss as `dropped`. */
    case 'harness':
      return phase;
    /** A child that answers COMMIT by denying its promise will not post, whatever became of the reservation. */
    case 'recorder':
      return deniesPromise && phase === 'told to commit' ? 'lost' : 'perhaps lost';
  }
}

export interface PromiseStep {
  /** This is the open promise, or `INITIAL_CHILD_FACTS` if there is none, since a child that has lost a promise may make another. */
  readonly promise: ChildFacts;
  /** This observation shows the loss of the reservation. */
  readonly isLost: boolean;
}

/** This works like `childFactsAfter`, for monitors that remember only an open promise. */
export function promiseAfter(before: ChildFacts, observation: Observation, traceSource: TraceSource): PromiseStep {
  const after = childFactsAfter(before, observation, traceSource);
  return {
    promise: isPromiseStillOpen(after) ? after : INITIAL_CHILD_FACTS,
    isLost: observation.type === 'dropped' || (after.phase === 'lost' && isPromiseStillOpen(before)),
  };
}

/** Returns whether a report can point to this observation as the loss of a reservation. */
export const showsLostReservation = ({ type }: Observation): boolean => type === 'dropped' || type === 'tombstone';

/** Names the line that a recorded trace lacks if it ends while some children have perhaps lost their reservations. */
export function missingLineAboutLostReservations(children: ReadonlyMap<string, ChildFacts>): string | undefined {
  const names = [...children].filter(([, { phase }]) => phase === 'perhaps lost').map(([name]) => name);
  if (names.length === 0) return undefined;
  return `a line "dropped" or "posted" of ${names.join(', ')} that says what became of the reservation`;
}
