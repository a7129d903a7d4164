/**
 * The state of a child's promise, and how a promise is lost. `dropped` is the oracle's fact. A loss
 * also follows if the child burns a promised handle, reserves again, treats it as never prepared, or refuses COMMIT.
 * `released` is only the child's claim.
 */
import type { Observation, ObservationType } from '../../model/observation.ts';
import type { Witness } from '../property.ts';

/**
 * `refused`: REJECTED; it cannot post now, but may still be prepared. `unable`: it can never post. `lost`: it can never
 * post because its reservation ended. `bound` and `claimed` exist in recorded traces only: the child has learned
 * COMMIT, or claims to have released. `read only`: it has voted, has nothing to post, and takes no further part.
 */
export type ChildEnd =
  | 'fresh'
  | 'refused'
  | 'promised'
  | 'bound'
  | 'claimed'
  | 'lost'
  | 'unable'
  | 'read only'
  | 'posted';

export interface ChildFacts {
  readonly end: ChildEnd;
  /** The handle of the promise; empty if the trace names none. */
  readonly handle: string;
  /** A recorded trace has shown the child's reservation, so the next one is a second one. */
  readonly isReserved: boolean;
}

export const NEW_CHILD: ChildFacts = { end: 'fresh', handle: '', isReserved: false };

/** The observations that can change a `ChildEnd`. */
export const CHILD_TYPES = [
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

export const isPromised = ({ end }: Pick<ChildFacts, 'end'>): boolean =>
  end === 'promised' || end === 'bound' || end === 'claimed';

/** The reported states that contradict a promise. */
const WITHOUT_PROMISE: readonly string[] = ['NEVER_PREPARED', 'REJECTED'];

export function childAfter(before: ChildFacts, observation: Observation, witness: Witness): ChildFacts {
  const end = endAfter(before, observation, witness);
  const isReserved = witness === 'recorder' && (before.isReserved || observation.type === 'reserved');
  if (end === before.end) return isReserved === before.isReserved ? before : { ...before, isReserved };
  const handle = isPromised(before) ? before.handle : (observation.handle ?? '');
  return { end, handle: isPromised({ end }) ? handle : '', isReserved };
}

function endAfter(before: ChildFacts, observation: Observation, witness: Witness): ChildEnd {
  const { end } = before;
  if (observation.type === 'posted') return 'posted';
  if (end === 'posted' || end === 'read only') return end;
  if (observation.type === 'dropped') return 'lost';
  if (observation.type === 'cannot.post') return end === 'lost' ? end : 'unable';
  if (isPromised(before))
    return ofAnotherHandle(before, observation) ? end : endOfPromise(before, observation, witness);
  if (end === 'unable' || end === 'lost') return end;
  switch (observation.type) {
    case 'prepared':
      return observation.readOnly === true ? 'read only' : 'promised';
    /** A burned handle does not end the child, because another attempt may prepare under another handle. */
    case 'rejected':
      return 'refused';
    case 'tombstone':
      return 'unable';
    default:
      return end;
  }
}

/** Each handle has its own life, so this observation does not end the promise. */
const ofAnotherHandle = (before: ChildFacts, { handle }: Observation): boolean =>
  handle !== undefined && before.handle !== '' && handle !== before.handle;

function endOfPromise({ end, isReserved }: ChildFacts, observation: Observation, witness: Witness): ChildEnd {
  switch (observation.type) {
    /** A recorder may write the first reservation after the answer. */
    case 'reserved':
      return witness !== 'recorder' || isReserved ? 'lost' : 'claimed';
    case 'tombstone':
      return 'lost';
    case 'rejected':
      return observation.handleUsable ? end : 'lost';
    case 'released':
      return witness === 'recorder' ? 'claimed' : end;
    case 'decision.received':
      return witness === 'recorder' && end === 'promised' && observation.value === 'COMMIT' ? 'bound' : end;
    case 'child.receipt':
      return afterReceipt(end, observation.state, witness);
    default:
      return end;
  }
}

export interface PromiseStep {
  /** The open promise, or `NEW_CHILD` if there is none: a child that has lost a promise may make another. */
  readonly promise: ChildFacts;
  readonly isLost: boolean;
}

/** For monitors that need only the promise and not the rest of the child's state. */
export function promiseAfter(before: ChildFacts, observation: Observation, witness: Witness): PromiseStep {
  const after = childAfter(before, observation, witness);
  return {
    promise: isPromised(after) ? after : NEW_CHILD,
    isLost: observation.type === 'dropped' || (after.end === 'lost' && isPromised(before)),
  };
}

/** For reports: the observations that show most directly how a promise was lost. */
export const showsLoss = ({ type }: Observation): boolean => type === 'dropped' || type === 'tombstone';

/** Children that claim to have released without a line that confirms it: their names, and the line that would. */
export function claimedRelease(children: ReadonlyMap<string, ChildFacts>): string | undefined {
  const claiming = [...children].filter(([, { end }]) => end === 'claimed').map(([name]) => name);
  if (claiming.length === 0) return undefined;
  return `a line "dropped" or "posted" of ${claiming.join(', ')} that says what became of the reservation`;
}

/** Our machines report their real state. A report by any other party is only a claim, unless it refuses COMMIT. */
function afterReceipt(end: ChildEnd, state: string, witness: Witness): ChildEnd {
  const isWithoutPromise = WITHOUT_PROMISE.includes(state);
  if (!isWithoutPromise && state !== 'RELEASED') return end;
  switch (witness) {
    case 'model':
      return 'lost';
    case 'harness':
      return end;
    case 'recorder':
      return isWithoutPromise && end === 'bound' ? 'lost' : 'claimed';
  }
}
