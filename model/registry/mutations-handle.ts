/**
 * Mutations M-01 to M-16: bugs that we plant in digests, handles and the prepare. README.md explains the fields, the
 * symbols and the properties.
 *
 * K is the coordinator. The children are S1 and S2, or are named after their acts: pay, book and wire. L1 and L2 are
 * two lists of children under one composite id, and C1 and C2 are two composites. "Effect's third conjunct" is the part
 * of CEF-THM-02 which demands that each handle names the digest of the composite.
 */
import type { MutationRow } from './types.ts';

export const MUTATIONS_HANDLE: readonly MutationRow[] = [
  {
    id: 'M-01',
    mutation: 'handle bound only to composite_id',
    breaks: ['CEF-DIG-14', 'CEF-DIG-16', 'CEF-DIG-17'],
    breaksText: 'CEF-DIG-14/16/17',
    caughtBy: "BIND (WC), Effect's third conjunct",
    schedule:
      'PED issues H_pay for {pay, book} under id 17; attacker presents {pay} under id 17; pay PREPARED; CAS COMMIT; pay posts; book never asked',
    evidence: 'reasoned; invisible to T1 (R is now {pay})',
  },
  {
    id: 'M-02',
    mutation: 'd(C) ignores the required flag',
    breaks: ['CEF-DIG-06', 'CEF-DIG-09'],
    breaksText: 'CEF-DIG-06/09',
    caughtBy: 'digest vector, BIND',
    schedule: 'flip book.required to false; digest unchanged; pay posts, book rejects; C shown EFFECTUATED',
    evidence: 'run (digest collision reproduced)',
  },
  {
    id: 'M-03',
    mutation: 'd(C) depends on presentation order',
    breaks: ['CEF-DIG-07'],
    breaksText: 'CEF-DIG-07',
    caughtBy: 'digest vector',
    schedule: 'list [book, pay] instead of [pay, book]; digest differs; valid prepare refused with EF-023; C aborts',
    evidence: 'run; availability only, no safety property sees it',
  },
  {
    id: 'M-04',
    mutation: 'Canon concatenates without boundaries',
    breaks: ['CEF-DIG-08', 'CEF-DIG-09'],
    breaksText: 'CEF-DIG-08/09',
    caughtBy: 'digest vector',
    schedule: '(id "a", d "D1") and (id "aD", d "1") give one digest; child substituted',
    evidence: 'run (collision reproduced)',
  },
  {
    id: 'M-05',
    mutation: 'sink takes EH_C as authority to post',
    breaks: ['CEF-DIG-21', 'CEF-SEC-09'],
    breaksText: 'CEF-DIG-21, CEF-SEC-09',
    caughtBy: 'BIND (WC)',
    schedule: 'K presents EH_C at S1; S1 posts',
    evidence: 'reasoned, 2 steps',
  },
  {
    id: 'M-06',
    mutation: "sink trusts the coordinator's CAD blob",
    breaks: ['CEF-PRE-01', 'CEF-PRE-02', 'CEF-PRE-23'],
    breaksText: 'CEF-PRE-01/02/23',
    caughtBy: 'BIND: d(C_i(t)) = H_i.d against an effect oracle',
    schedule: 'pending effect has destination Y; blob says X; verify ok; COMMIT; S1 posts to Y',
    evidence: 'reasoned; needs oracle, log-level monitors pass',
  },
  {
    id: 'M-07',
    mutation: 'log keyed by composite id only',
    breaks: ['CEF-LOG-01', 'CEF-DIG-14'],
    breaksText: 'CEF-LOG-01 with CEF-DIG-14',
    caughtBy: 'EXTRA, BIND',
    schedule:
      'pay and book PREPARED for L1, wire PREPARED for L2 (same id); CAS COMMIT for L1; wire reads COMMIT, posts',
    evidence: 'bfs 5',
  },
  {
    id: 'M-08',
    mutation: 'prepare has an external effect (no_prepare sink declared as preparing)',
    breaks: ['CEF-PRE-04', 'CEF-PRE-12', 'CEF-PRE-13'],
    breaksText: 'CEF-PRE-04/12/13',
    caughtBy: 'I1, I3, NoSplit; T1 later',
    schedule: 'S1 prepares (posts); S2 PREPARED; K CAS ABORT; S2 reads ABORT, releases',
    evidence: 'bfs: I1/I3/Split 1, T1 4',
  },
  {
    id: 'M-09',
    mutation: 'reservation is volatile, lost on child crash',
    breaks: ['CEF-PRE-08'],
    breaksText: 'CEF-PRE-08',
    caughtBy: 'DURA, NoSplit (A4 alarm)',
    schedule: 'all PREPARED; CAS COMMIT; S1 reads COMMIT, posts; S2 crashes, nothing left to post',
    evidence: 'bfs Split 7; T1 never sees it',
  },
  {
    id: 'M-10',
    mutation: 'consume store down, PREPARED answered anyway',
    breaks: ['CEF-PRE-06'],
    breaksText: 'CEF-PRE-06',
    caughtBy: 'WC EF-081; NoSplit',
    schedule: 'S1 answers PREPARED unreserved; S2 PREPARED; votes; CAS COMMIT; S2 posts; S1 cannot',
    evidence: 'bfs Split 6; T1 never',
  },
  {
    id: 'M-11',
    mutation: 'child currentness checked at handle issue, not in the prepare section',
    breaks: ['CEF-PRE-11'],
    breaksText: 'CEF-PRE-11',
    caughtBy: 'CUR',
    schedule: 'handle issued current; revoke(H_1); S1 prepares; COMMIT; posts',
    evidence: 'reasoned',
  },
  {
    id: 'M-12',
    mutation: 'late prepare accepted without log check, or checked before reserving (rogue K)',
    breaks: ['AMB-04', 'CEF-THM-I3'],
    breaksText: 'AMB-04, CEF-THM-I3',
    caughtBy: 'I3',
    schedule:
      'K CAS COMMIT; S1 PREPARED; S1 timer reads COMMIT, posts. Variant: S1 reads empty; K CAS COMMIT; S1 reserves; posts',
    evidence: 'bfs 3 / 4',
  },
  {
    id: 'M-13',
    mutation: 'prepare accepted again after RELEASED',
    breaks: ['AMB-04'],
    breaksText: 'AMB-04',
    caughtBy: 'LIFE only',
    schedule: 'S1 PREPARED; K CAS ABORT; S1 releases; stale prepare; S1 reserved again',
    evidence: 'bfs: no safety property fails; leaves a reservation until its timer',
  },
  {
    id: 'M-14',
    mutation: 'child ends its reservation on timer and calls it REJECTED',
    breaks: ['CEF-PRE-10', 'CEF-THM-I2'],
    breaksText: 'CEF-PRE-10, CEF-THM-I2',
    caughtBy: 'I2 on drop, NoSplit',
    schedule: 'all PREPARED; CAS COMMIT; S1 timer drops, reports REJECTED; S2 reads COMMIT, posts',
    evidence: 'bfs 7; T1 on the state RELEASED never sees it',
  },
  {
    id: 'M-15',
    mutation: 'repeated prepare restarts the timer',
    breaks: ['CEF-SEC-03', 'CEF-BND-01'],
    breaksText: 'CEF-SEC-03, CEF-BND-01',
    caughtBy: 'TB, LV with rogue K',
    schedule: 'S1 PREPARED; K repeats prepare before each expiry; log stays empty for ever',
    evidence: 'reasoned; safety unaffected',
  },
  {
    id: 'M-16',
    mutation: 'one lock for all composites (HOLD blocks others)',
    breaks: ['CEF-PRE-19'],
    breaksText: 'CEF-PRE-19',
    caughtBy: 'LV per composite',
    schedule: 'C1: S1 in HOLD; C2 prepare at S1 waits; C2 never closes while the log of C1 is down',
    evidence: 'reasoned',
  },
];
