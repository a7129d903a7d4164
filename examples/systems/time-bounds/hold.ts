/**
 * CEF-BND-02: HOLD lasts at most the outage, the TTL and a CAS. As printed it fails if the retry period is longer than the TTL
 * (AMB-27): that period counts, and the TTL does not.
 */
import { defineSystem, leadsTo } from 'composite-finality';
import { child, LATENCY, log, OUTAGE, ROUND_TRIP } from './parties.ts';

const [TTL, RETRY] = [200, 250];
export const [PRINTED, TIGHT] = [OUTAGE + TTL + ROUND_TRIP, OUTAGE + LATENCY + RETRY + ROUND_TRIP];

export const bounded = (within: number) =>
  defineSystem({
    roles: {
      log: { machine: log, faults: [{ type: 'FAIL' }] },
      child: { machine: child, input: () => ({ ttl: TTL, retry: RETRY }), spontaneous: [{ type: 'PREPARE' }] },
    },
    /** A single child reads no more once it has written ABORT. */
    unreachable: { log: ['READ'] },
    time: { latency: LATENCY },
    properties: {
      leaves: leadsTo(
        ({ child }) => child.some((each) => each.matches('hold')),
        ({ child }) => !child.some((each) => each.matches('hold')),
        'HOLD is left in time',
        { within },
      ),
    },
  });

export default bounded(TIGHT);
