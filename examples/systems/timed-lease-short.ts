/** Wrong: with a fast clock at the lock and a slow one at the client, two leases touch. */
import { timedLease } from './timed-lease.ts';

export default timedLease(1_000);
