/**
 * Clauses CEF-BND-01 to CEF-BND-05: how long the protocol may take. README.md explains the fields and their codes.
 *
 * The bounds are T_abort (until ABORT is recorded), T_hold(i) (the time that child i spends in HOLD) and T_close (until
 * every child has posted). They are given in terms of:
 * - TTL_i, the time for which child i waits before it asks the log;
 * - delta_cas and delta_post, the time of one write to the log and of one attempt to post;
 * - T_unreach(CDL), the time for which the log cannot be reached;
 * - t_dec, the moment at which COMMIT is recorded;
 * - card(R), the number of required children.
 */
import type { ClauseRow } from './clause-row.ts';

export const CEF_BND = [
  {
    id: 'CEF-BND-01',
    level: 'THM',
    role: 'child sink',
    statement: 'Coordinator dead before deciding, log reachable: T_abort <= min_i TTL_i + delta_cas.',
    check: 'TB, measured from coordinator death, i over children PREPARED at that time (AMB-26)',
    events: 'crash, tmSet, tmFire, casLin',
    lines: 'L373-374',
  },
  {
    id: 'CEF-BND-02',
    level: 'THM',
    role: 'child sink',
    statement: 'T_hold(i) <= T_unreach(CDL) + TTL_i + delta_cas.',
    check: 'TB per HOLD interval, needs retry period <= TTL_i (AMB-27)',
    events: 'holdIn, holdOut, logDown, logUp',
    lines: 'L375-376',
  },
  {
    id: 'CEF-BND-03',
    level: 'THM',
    role: 'coordinator',
    statement: 'T_close <= t_dec + card(R) * k * delta_post for sequential re-drive, at most k retries per child.',
    check: 'TB, live coordinator, success within k (AMB-27)',
    events: 'casLin, decSend, post',
    lines: 'L377-379',
  },
  {
    id: 'CEF-BND-04',
    level: 'THM',
    role: 'coordinator',
    statement: 'Parallel re-drive: the maximum over i replaces the sum.',
    check: 'TB',
    events: 'decSend, post',
    lines: 'L380-381',
  },
  {
    id: 'CEF-BND-05',
    level: 'SHOULD',
    role: 'profile',
    statement: 'T_unreach is outside the protocol; therefore the profile states a maximum acceptable HOLD duration.',
    check: 'SL',
    events: 'docPub',
    lines: 'L383',
  },
] as const satisfies readonly ClauseRow[];
