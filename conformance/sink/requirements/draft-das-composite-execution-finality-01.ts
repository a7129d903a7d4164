/**
 * The clauses that draft-das-composite-execution-finality-01 requires of a sink, and that can be tested from outside. The list is
 * frozen: a test holds it to its digest, and a new revision of the draft gets a new list.
 *
 * The middle of an id is its topic: `BND` time bounds, `COD` error codes, `DIG` digests and handles, `HLD` HOLD, `PRE` prepare, `SEC` security,
 * `THM` the draft's theorems, and `TIM` the child's timer. `finality explain CEF-TIM-01` prints the sentence of a clause.
 * `docs/generated/coverage.md` lists the clauses. A number is missing here if its clause is about another party, or cannot be seen.
 * `CONTRACT-…` are the rules of the wire contract (`../contract/rules.ts`), without which the clauses could not be tested.
 */
import type { Requirements } from './requirements.ts';

export const DRAFT_01: Requirements = {
  id: 'draft-das-composite-execution-finality-01/1',
  strict: [
    'CEF-BND-01',
    'CEF-COD-02',
    'CEF-DIG-08',
    'CEF-DIG-11',
    'CEF-DIG-12',
    'CEF-DIG-13',
    'CEF-DIG-14',
    'CEF-DIG-15',
    'CEF-DIG-16',
    'CEF-DIG-18',
    'CEF-DIG-21',
    'CEF-DIG-23',
    'CEF-HLD-02',
    'CEF-HLD-03',
    'CEF-HLD-05',
    'CEF-HLD-06',
    'CEF-HLD-07',
    'CEF-PRE-01',
    'CEF-PRE-02',
    'CEF-PRE-03',
    'CEF-PRE-04',
    'CEF-PRE-05',
    'CEF-PRE-06',
    'CEF-PRE-07',
    'CEF-PRE-08',
    'CEF-PRE-09',
    'CEF-PRE-10',
    'CEF-PRE-11',
    'CEF-PRE-16',
    'CEF-PRE-19',
    'CEF-PRE-20',
    'CEF-SEC-09',
    'CEF-THM-08',
    'CEF-THM-A4',
    'CEF-THM-I1',
    'CEF-THM-I2',
    'CEF-THM-I3',
    'CEF-TIM-01',
    'CEF-TIM-02',
    'CEF-TIM-03',
    'CEF-TIM-04',
    'CEF-TIM-05',
    'CEF-TIM-06',
    'CEF-TIM-07',
    'CEF-TIM-09',
    'CONTRACT-CAPABILITIES',
    'CONTRACT-CLOCK',
    'CONTRACT-FOLDER',
    'CONTRACT-REPORTS',
    'CONTRACT-SHUTDOWN',
    'CONTRACT-STAGING',
    'CONTRACT-STATES',
  ],
  mitigation: ['CEF-DIG-11', 'CEF-DIG-12', 'CEF-DIG-23', 'CEF-PRE-12', 'CEF-PRE-14'],
};
