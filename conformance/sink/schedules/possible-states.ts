/**
 * Which states a child may be in, given what was seen at the log, at the provider and on the wire: a set, because a
 * sink may ask the log more often than it must, and dies between what it does and what it says. Every status it reports
 * must be one of them.
 */
import type { ChildState } from '../../../model/names.ts';
import type { Observation } from '../../../model/observation.ts';

interface Seen {
  /** PREPARED was answered, or may have been recorded by one that died before it could say so. */
  readonly promised: boolean;
  /** It died, or the call failed, while a prepare was open. */
  readonly perhapsPromised: boolean;
  readonly posted: boolean;
  readonly dropped: boolean;
  /** It may not know of its own effect, or of its own drop: it died since, or never heard the provider's reply. */
  readonly unsure: boolean;
  /** The log said so to it since it was asked to prepare. */
  readonly read: ReadonlySet<'COMMIT' | 'ABORT'>;
  /** Some access to the log ended without an answer. */
  readonly troubled: boolean;
  /** REJECTED was answered to some prepare of it. */
  readonly rejected: boolean;
  /** It has said POSTING since it was last started: only the effect or a final refusal ends that. */
  readonly saidPosting: boolean;
  /** That it has promised with last. */
  readonly handle: string | undefined;
  /** Another handle was presented after its release, and came to nothing: it may speak of either. */
  readonly another: boolean;
}

const NOTHING: Seen = {
  promised: false,
  perhapsPromised: false,
  posted: false,
  dropped: false,
  unsure: false,
  read: new Set(),
  troubled: false,
  rejected: false,
  saidPosting: false,
  handle: undefined,
  another: false,
};

interface Named {
  readonly compositeId: string;
  readonly childId: string;
}

const nameOf = (compositeId: string, childId: string): string => `${compositeId}\n${childId}`;

/** Follows a trial: every observation is looked at once. */
export class PossibleStates {
  private readonly seen = new Map<string, Seen>();
  /**
   * By composite: what the log has answered about it. A sink may remember it for children that it is asked about later.
   */
  private readonly decided = new Map<string, ReadonlySet<'COMMIT' | 'ABORT'>>();
  private next = 0;
  private readonly news = new Set<string>();

  /** After all that there is of the trace. */
  of(trace: readonly Observation[], { compositeId, childId }: Named, isRefusedForGood: boolean): readonly ChildState[] {
    this.follow(trace);
    return statesOf(this.seen.get(nameOf(compositeId, childId)) ?? NOTHING, isRefusedForGood);
  }

  /**
   * Whether anything was seen of it since this was asked last, but what it said of itself: else its state is what it
   * was.
   */
  takeChanged(trace: readonly Observation[], { compositeId, childId }: Named): boolean {
    this.follow(trace);
    return this.news.delete(nameOf(compositeId, childId));
  }

  private follow(trace: readonly Observation[]): void {
    for (; this.next < trace.length; this.next++) {
      const observation = trace[this.next] as Observation;
      const { composite, child, type } = observation;
      if (child === undefined) continue;
      const name = nameOf(composite, child);
      if (type === 'child.receipt') {
        const told = this.seen.get(name);
        if (observation.state === 'POSTING' && told !== undefined) this.seen.set(name, { ...told, saidPosting: true });
        continue;
      }
      this.news.add(name);
      const seen = this.seen.get(name) ?? { ...NOTHING, read: this.decided.get(composite) ?? NOTHING.read };
      const now = after(seen, observation);
      if (now.read.size > 0) this.decided.set(composite, now.read);
      this.seen.set(name, now);
    }
  }
}

function after(seen: Seen, observation: Observation): Seen {
  switch (observation.type) {
    case 'prepare.received':
      return { ...seen, perhapsPromised: true };
    case 'prepared':
      return { ...seen, promised: true, handle: observation.handle };
    case 'rejected':
      if (isOver(seen) && observation.handle !== seen.handle) return { ...seen, another: true };
      return seen.promised ? seen : { ...seen, perhapsPromised: false, rejected: true };
    case 'prepare.failed':
      if (isOver(seen) && observation.handle !== seen.handle) return { ...seen, another: true };
      return seen.promised ? seen : { ...seen, perhapsPromised: true };
    case 'posted':
      return { ...seen, posted: true, unsure: false };
    case 'dropped':
      return { ...seen, dropped: true, unsure: false };
    case 'log.answered': {
      const { value, operation } = observation;
      /** A register that was written and is empty all the same is no answer. */
      if (value === undefined || (value === 'EMPTY' && operation === 'cas'))
        return seen.troubled ? seen : { ...seen, troubled: true };
      /** A write that was refused may also be followed by a read: until then it is in HOLD. */
      const troubled = seen.troubled || (operation === 'cas' && observation.outcome === 'refused');
      if (value === 'EMPTY' || value === 'RETIRED' || seen.read.has(value))
        return troubled === seen.troubled ? seen : { ...seen, troubled };
      return { ...seen, troubled, read: new Set([...seen.read, value]) };
    }
    case 'crashed':
      return { ...seen, unsure: true, saidPosting: false };
    case 'fault':
      /** The engine only tells what became of a call. */
      return observation.role === 'engine' ? seen : { ...seen, unsure: true };
    default:
      return seen;
  }
}

/** It has promised, and has read ABORT since. */
const isOver = ({ promised, dropped, read }: Seen): boolean => dropped || (promised && read.has('ABORT'));

/** `refused`: the provider refused a post for good. */
function statesOf(
  { promised, perhapsPromised, posted, dropped, unsure, read, troubled, rejected, another, saidPosting }: Seen,
  refused: boolean,
): readonly ChildState[] {
  const refusedAnother = another ? (['NEVER_PREPARED', 'REJECTED'] as const) : [];
  const decided: readonly ChildState[] = [
    ...(read.has('COMMIT') ? (['POSTING'] as const) : []),
    ...(read.has('COMMIT') && refused ? (['CANNOT_POST'] as const) : []),
    ...(read.has('ABORT') ? (['RELEASED', ...refusedAnother] as const) : []),
  ];
  if (saidPosting && read.has('COMMIT'))
    return [...(posted ? (['EFFECTUATED'] as const) : []), 'POSTING', ...(refused ? (['CANNOT_POST'] as const) : [])];
  const waiting: readonly ChildState[] = ['PREPARED', ...(troubled ? (['HOLD'] as const) : []), ...decided];
  if (posted) return unsure ? ['EFFECTUATED', ...waiting] : ['EFFECTUATED', 'POSTING'];
  if (dropped) return ['RELEASED', ...(unsure ? waiting : []), ...refusedAnother];
  if (promised) return waiting;
  const never: readonly ChildState[] = [
    'NEVER_PREPARED',
    ...(read.size > 0 ? (['REJECTED', 'RELEASED'] as const) : rejected ? (['REJECTED'] as const) : []),
  ];
  return perhapsPromised ? [...never, 'REJECTED', ...waiting] : never;
}
