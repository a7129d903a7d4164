/**
 * Admission control: keeps an outage from multiplying reservations. A coordinator retries its prepare every second, and
 * each one that fails after `reserve` has put a hold on a customer's money. `prepare.ts` calls `applies` and `check` before it reserves, and
 * `noteUndone` when it releases the reservation of a failed prepare. On a virtual clock, which may stand still, the control is off.
 */
import { retryableError } from './answers.ts';
import type { CommonParts } from './common-parts.ts';
import { handleIdOf, type RequestWithHandle } from './handles.ts';
import { type Child, childKey } from './journal.ts';
import { KitPart } from './part.ts';

/** After this many undone reservations, a child pauses before the next one. The pause doubles with each further one. */
const FREE_TRIES = 3;
/** The length of the first pause, in retry intervals. */
const FIRST_PAUSE_IN_RETRIES = 8;
/** Nothing more is reserved while this many releases are unconfirmed, for one child or for all. */
const MAX_PENDING_RELEASES = { byChild: 3, inAll: 1_000 };
/** For how many children the undone reservations are counted. */
const MAX_REMEMBERED = 10_000;

export class Admission extends KitPart<CommonParts> {
  /** For each child, how many of its reservations were undone, and when the last one was. The child with the oldest such time comes first. */
  private readonly undone = new Map<string, { readonly count: number; readonly at: number }>();

  noteUndone(child: Child): void {
    const key = childKey(child);
    const count = (this.undone.get(key)?.count ?? 0) + 1;
    this.undone.delete(key);
    this.undone.set(key, { count, at: this.sink.clock.now() });
    const [oldest = ''] = this.undone.keys();
    if (this.undone.size > MAX_REMEMBERED) this.undone.delete(oldest);
  }

  /** Whether `check` must be called: something has failed lately, and this prepare would reserve. */
  applies(request: RequestWithHandle): boolean {
    const { journal, clock, log, handles } = this.sink;
    const hasRecentFailure = log.hasFailed || this.hasTooManyPendingReleases(request) || this.isPausing(request);
    if (!hasRecentFailure || clock.isVirtual || journal.get(request) !== undefined) return false;
    return !journal.consumed.has(handleIdOf(request)) && handles.verify(request) === 'ok';
  }

  /** Throws the error response if nothing may be reserved now. Call it only if `applies` is true. */
  async check(request: RequestWithHandle): Promise<void> {
    const { journal, log } = this.sink;
    // An unconfirmed release may leave something reserved for this child.
    const isDefinite = journal.unconfirmedReleasesOf(request).length === 0;
    if (this.hasTooManyPendingReleases(request))
      throw retryableError('NOT_NOW', 'the provider has not confirmed earlier releases', { isDefinite });
    if (this.isPausing(request)) throw retryableError('NOT_NOW', 'its last reservations were in vain', { isDefinite });
    if (log.hasFailed && (await log.read(request)) === 'unreachable')
      throw retryableError('LOG_UNREACHABLE', 'the log cannot be reached', { isDefinite });
  }

  private hasTooManyPendingReleases(child: Child): boolean {
    const { journal } = this.sink;
    return (
      journal.owed.size >= MAX_PENDING_RELEASES.inAll ||
      journal.unconfirmedReleasesOf(child).length >= MAX_PENDING_RELEASES.byChild
    );
  }

  /** Whether the child's pause is still running. A clock that was set back ends the pause. */
  private isPausing(child: Child): boolean {
    const { clock } = this.sink;
    const { count = 0, at = 0 } = this.undone.get(childKey(child)) ?? {};
    const waited = clock.now() - at;
    return (
      count >= FREE_TRIES && waited >= 0 && waited < clock.retryMs * FIRST_PAUSE_IN_RETRIES * 2 ** (count - FREE_TRIES)
    );
  }
}
