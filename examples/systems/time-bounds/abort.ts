/**
 * CEF-BND-01: with a dead coordinator, ABORT is recorded within the least TTL and a CAS. As printed it fails (AMB-26): the read
 * before the CAS counts too, and only the TTLs of children that have promised do.
 */
import { defineSystem, leadsTo } from 'composite-finality';
import { child, LATENCY, log, OUTAGE, ROUND_TRIP } from './parties.ts';

const TTL = 1_000;
export const [PRINTED, TIGHT] = [TTL + ROUND_TRIP, TTL + ROUND_TRIP + LATENCY];

export const bounded = (within: number) =>
  defineSystem({
    roles: {
      /** This bound assumes a log that can be reached. */
      log: { machine: log, spontaneous: [{ event: { type: 'FAIL' }, when: () => false }] },
      child: {
        machine: child,
        count: 2,
        input: (index) => ({ ttl: TTL * (index + 1), retry: TTL }),
        spontaneous: [{ type: 'PREPARE' }],
      },
    },
    unreachable: { log: ['FAIL', 'READ', 'WRITE_ABORT', `after ${OUTAGE}`], child: ['UNREACHABLE', 'after retry'] },
    time: { latency: LATENCY },
    properties: {
      aborts: leadsTo(
        ({ child }) => child.some((each) => each.matches('prepared') && each.context.ttl === TTL),
        ({ log }) => log.every((each) => each.matches('aborted')),
        'ABORT is recorded in time',
        { within },
      ),
    },
  });

export default bounded(TIGHT);
