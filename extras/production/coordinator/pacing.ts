/**
 * Keeps the coordinator from overloading a party. After a pause, a party finds a backlog of calls. If it were given all of them again at each timeout, every
 * response would come too late, and the retries would keep it so for ever. A party is a sink, the log or the PED. `Slots` is a counting semaphore.
 */
import { hash } from 'node:crypto';
import { Slots } from '../../../conformance/kit/slots.ts';
import type { Ports } from './ports.ts';

/**
 * How many calls of each class may be open at one party. A call waits only for those of its own class, so calls that hang or
 * keep failing hold up no healthy composite (CEF-PRE-19), and no class starves.
 */
const MOST_OPEN = {
  'first attempt': 256,
  'early retry after an error': 8,
  'early retry after a timeout': 4,
  'other retry of a vote': 4,
  'late retry': 4,
} as const;
type CallClass = keyof typeof MOST_OPEN;

const EARLY_RETRIES = 3;
/** The coordinator does not know the timeout of its calls. A failure that has taken so long counts as one. */
const SLOW_FAILURE_MS = 500;
export const FIRST_PAUSE_MS = 1_000;
const LONGEST_PAUSE_MS = 8_000;
/** The pause between two retries at one party, so that a party which refuses at once gets at most 100 a second. */
const SPACING_MS = 10;

/** What has become of a call so far. `CallThrottle.attempt` keeps the counts. */
export interface CallFailureCounts {
  /** A vote that comes after the deadline aborts its composite, while any other call only delays it. */
  readonly isVote: boolean;
  failures: number;
  timeouts: number;
}

function classOf({ isVote, failures, timeouts }: CallFailureCounts): CallClass {
  if (failures === 0) return 'first attempt';
  const isEarly = failures <= EARLY_RETRIES;
  if (isEarly && timeouts === 0) return 'early retry after an error';
  if (isVote) return 'other retry of a vote';
  return isEarly && timeouts === 1 ? 'early retry after a timeout' : 'late retry';
}

interface PacedParty {
  readonly slots: Partial<Record<CallClass, Slots>>;
  /** Resolves when the pause after the party's latest retry is over. */
  nextTurn: Promise<void>;
}

/**
 * The pause doubles with each failure. Up to half of it is taken off, by a hash of the call's name, so that calls which
 * have failed together do not return together.
 */
export function backoffMs(call: string, failures: number): number {
  const longest = Math.min(LONGEST_PAUSE_MS, FIRST_PAUSE_MS * 2 ** (failures - 1));
  const jitter = hash('sha256', `${failures} ${call}`, 'buffer').readUInt16BE() / 2 ** 16;
  return Math.ceil(longest * (1 - jitter / 2));
}

export class CallThrottle {
  private readonly clock: Ports['clock'];
  /** The parties by sink id. The log and the PED share the entry `undefined`. */
  private readonly parties = new Map<string | undefined, PacedParty>();

  constructor(clock: Ports['clock']) {
    this.clock = clock;
  }

  async attempt<T>(sinkId: string | undefined, attempts: CallFailureCounts, call: () => Promise<T>): Promise<T> {
    const party = this.partyOf(sinkId);
    const callClass = classOf(attempts);
    const slots = party.slots[callClass] ?? new Slots(MOST_OPEN[callClass]);
    party.slots[callClass] = slots;
    if (!slots.tryTake()) await slots.wait();
    if (attempts.failures > 0) await this.turnAt(party);
    const began = this.clock.now();
    try {
      return await call();
    } catch (error) {
      attempts.failures++;
      if (this.clock.now() - began >= SLOW_FAILURE_MS) attempts.timeouts++;
      throw error;
    } finally {
      slots.free();
    }
  }

  private turnAt(party: PacedParty): Promise<void> {
    const turn = party.nextTurn;
    /** A clock that has only `until` may move in steps, each of which would let just one retry through. */
    party.nextTurn = turn.then(() => this.clock.pause?.(SPACING_MS));
    return turn;
  }

  private partyOf(sinkId: string | undefined): PacedParty {
    const party = this.parties.get(sinkId) ?? { slots: {}, nextTurn: Promise.resolve() };
    this.parties.set(sinkId, party);
    return party;
  }
}
