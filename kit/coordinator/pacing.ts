/**
 * Keeps the coordinator from overloading a party. After a pause, a party finds a backlog of calls. If it were given all
 * of them again at each timeout, every response would come too late, and the retries would keep it so for ever.
 */
import { createHash } from 'node:crypto';
import { Slots } from '../slots.ts';
import type { Ports } from './ports.ts';

/** First attempts have slots of their own, and many, so that calls which hang hold up no healthy composite (CEF-PRE-19). */
export const MOST_OPEN = { firstAttempts: 256, retries: 8 } as const;
export const FIRST_PAUSE_MS = 1_000;
const LONGEST_PAUSE_MS = 8_000;
/** Between two retries at one party, so that one which refuses at once gets at most 100 a second. */
const SPACING_MS = 10;

interface Party {
  readonly firstAttempts: Slots;
  readonly retries: Slots;
  /** The end of the pause after its latest retry. */
  nextTurn: Promise<void>;
}

/**
 * The pause doubles with each failure. Up to half of it is taken off, by a hash of the call's name, so that calls which
 * have failed together do not return together.
 */
export function backoffMs(call: string, failures: number): number {
  const longest = Math.min(LONGEST_PAUSE_MS, FIRST_PAUSE_MS * 2 ** (failures - 1));
  const jitter = createHash('sha256').update(`${failures} ${call}`).digest().readUInt16BE() / 2 ** 16;
  return Math.ceil(longest * (1 - jitter / 2));
}

export class Pacing {
  private readonly clock: Ports['clock'];
  /** By sink. The log and the PED share the entry without a name. */
  private readonly parties = new Map<string | undefined, Party>();

  constructor(clock: Ports['clock']) {
    this.clock = clock;
  }

  async attempt<T>(sinkId: string | undefined, isRetry: boolean, call: () => Promise<T>): Promise<T> {
    const party = this.partyOf(sinkId);
    const slots = isRetry ? party.retries : party.firstAttempts;
    if (!slots.tryTake()) await slots.wait();
    try {
      if (isRetry) await this.turnAt(party);
      return await call();
    } finally {
      slots.free();
    }
  }

  private turnAt(party: Party): Promise<void> {
    const turn = party.nextTurn;
    /** A clock that has only `until` may move in steps, each of which would let just one retry through. */
    party.nextTurn = turn.then(() => this.clock.pause?.(SPACING_MS));
    return turn;
  }

  private partyOf(sinkId: string | undefined): Party {
    const party = this.parties.get(sinkId) ?? {
      firstAttempts: new Slots(MOST_OPEN.firstAttempts),
      retries: new Slots(MOST_OPEN.retries),
      nextTurn: Promise.resolve(),
    };
    this.parties.set(sinkId, party);
    return party;
  }
}
