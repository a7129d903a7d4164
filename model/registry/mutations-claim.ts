/**
 * Mutations M-51 to M-61: bugs that we plant in join rules, profiles and compensation, so that a composite C claims
 * more than is true. README.md explains the fields and the properties.
 *
 * S1 and S2 are the children, and R is the set of required ones. C'1 is the compensation of child 1, and C''1 is a
 * second compensation of that child. "After a split" means that the steps are counted from the split on. "The
 * containment model" is a separate small model that begins at a split.
 */
import type { MutationRow } from './types.ts';

export const MUTATIONS_CLAIM: readonly MutationRow[] = [
  {
    id: 'M-51',
    mutation: 'optional child posts before Effect on R',
    breaks: ['CEF-JOIN-11', 'AMB-10'],
    breaksText: 'CEF-JOIN-11, AMB-10',
    caughtBy: 'EXTRA',
    schedule: 'CAS ABORT; optional posts',
    evidence: 'bfs 2',
  },
  {
    id: 'M-52',
    mutation: 'optional failure blocks C',
    breaks: ['CEF-JOIN-08'],
    breaksText: 'CEF-JOIN-08',
    caughtBy: 'LV',
    schedule: 'R all posted; optional fails; C never EFFECTUATED',
    evidence: 'reasoned',
  },
  {
    id: 'M-53',
    mutation: 'strict profile admits QUORUM',
    breaks: ['CEF-JOIN-06', 'CEF-JOIN-14', 'CEF-PRF-01'],
    breaksText: 'CEF-JOIN-06/14, CEF-PRF-01',
    caughtBy: 'WF',
    schedule: 'document with join_rule QUORUM(1) of two FINANCIAL children, claim strict',
    evidence: 'static',
  },
  {
    id: 'M-54',
    mutation: 'strict admits a required no_prepare sink',
    breaks: ['CEF-PRE-13', 'CEF-PRF-01'],
    breaksText: 'CEF-PRE-13, CEF-PRF-01',
    caughtBy: 'WF',
    schedule: 'document with required mail sink no_prepare, claim strict',
    evidence: 'static; run-time twin is M-08',
  },
  {
    id: 'M-55',
    mutation: 'undo through the consumed handle',
    breaks: ['CEF-CMP-02', 'CEF-CMP-03'],
    breaksText: 'CEF-CMP-02/03',
    caughtBy: 'WC, ST',
    schedule: 'split; S1.undo(EH_1) accepted',
    evidence: 'bfs 1 after a split',
  },
  {
    id: 'M-56',
    mutation: "success of C' shown as success of C",
    breaks: ['CEF-CMP-07', 'CEF-CMP-08'],
    breaksText: 'CEF-CMP-07/08',
    caughtBy: 'RCPT',
    schedule: "C'1, C'2 issued and effectuated; C shown EFFECTUATED",
    evidence: 'bfs 5 after a split',
  },
  {
    id: 'M-57',
    mutation: "failed C' hidden",
    breaks: ['CEF-CMP-09', 'CEF-CMP-10'],
    breaksText: 'CEF-CMP-09/10',
    caughtBy: 'RCPT, WC',
    schedule: "C'1 issued; rejected; C shown CONTAINED",
    evidence: 'bfs 3',
  },
  {
    id: 'M-58',
    mutation: 'CONTAINED after compensating one of two posted children',
    breaks: ['CEF-THM-18', 'AMB-32'],
    breaksText: 'CEF-THM-18, AMB-32',
    caughtBy: 'COVER',
    schedule: "C'1 issued; effectuated; CONTAINED",
    evidence: 'bfs 3; the printed formula allows it',
  },
  {
    id: 'M-59',
    mutation: "C'' issued while C' is unresolved",
    breaks: ['AMB-33'],
    breaksText: 'AMB-33',
    caughtBy: 'DUP on reversals',
    schedule: "C'1 effectuated, receipt lost; C''1 with a fresh handle; effectuated",
    evidence: 'bfs 4',
  },
  {
    id: 'M-60',
    mutation: 'CannotPost not fenced',
    breaks: ['AMB-17'],
    breaksText: 'AMB-17',
    caughtBy: 'FENCE',
    schedule: 'all PREPARED; COMMIT; S1 posts; S2 declared CannotPost; COMPENSATING; S2 recovers, posts',
    evidence: 'bfs 9 (after CONTAINED: 6 in the containment model)',
  },
  {
    id: 'M-61',
    mutation: 'off-path receipt carries raw arguments',
    breaks: ['CEF-SEC-12'],
    breaksText: 'CEF-SEC-12',
    caughtBy: 'WC scan',
    schedule: 'any composite receipt',
    evidence: 'static; SHOULD, so a warning',
  },
];
