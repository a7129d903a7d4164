/**
 * Drivers hide a single fault by trying again, so the hooks' own handling of errors would never run. Some drivers give up after a number of
 * failed writes, and others after a number of failed connections. So first the retries of a write fail, and then the store is out of reach
 * for a moment. A driver that never gives up gets through afterwards.
 */
import { preciseTime } from '../../../../io/clock.ts';
import type { Fault } from '../../trial/history.ts';
import type { Retries, Write } from './write-relay.ts';

/** That is more than the drivers of MongoDB make. */
const MOST_FAULTY_RETRIES = 2;
const MOST_CUT_CONNECTIONS = 3;
/** A driver with long pauses must still get through before its call times out. */
const LONGEST_OUTAGE_MS = 3_000;

export class RetryWatch implements Retries {
  private readonly first: Write;
  private readonly fault: Fault | undefined;
  private retries = 0;
  private cutConnections = 0;
  private outageEndsAt = -Infinity;

  /** `first` is the write that has failed. Without a `fault`, its retries are only noticed. */
  constructor(first: Write, fault: Fault | undefined) {
    this.first = first;
    this.fault = fault;
  }

  get wasRetried(): boolean {
    return this.retries > 0;
  }

  faultFor(write: Write): Fault | undefined {
    if (!this.isRetry(write)) return undefined;
    this.retries++;
    if (this.fault === undefined || this.retries > MOST_FAULTY_RETRIES) return undefined;
    if (this.retries === MOST_FAULTY_RETRIES) this.outageEndsAt = preciseTime() + LONGEST_OUTAGE_MS;
    return this.fault;
  }

  cutsConnection(): boolean {
    return preciseTime() < this.outageEndsAt && ++this.cutConnections <= MOST_CUT_CONNECTIONS;
  }

  /** The length may change, as when a script is sent in the place of its hash. Under TLS, only the length is known. */
  private isRetry({ length, names }: Write): boolean {
    const hasSameNames = names.length > 0 && names.join() === this.first.names.join();
    return hasSameNames || length === this.first.length;
  }
}
