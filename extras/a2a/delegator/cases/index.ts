/** Lists all cases of a delegator, in the order in which they run. Raise `SUITE_VERSION` when a case changes. */
import type { DelegatorCase } from './case.ts';
import { CHAIN_CASES } from './chains.ts';
import { CRASH_CASES } from './crashes.ts';
import { END_CASES } from './ends.ts';
import { EVIDENCE_CASES } from './evidence.ts';
import { TROUBLE_CASES } from './fault-cases.ts';
import { FORGERY_CASES } from './forgeries.ts';
import { SCALE_CASES } from './scale.ts';

export const SUITE_VERSION = '0.8';
export const CASES: readonly DelegatorCase[] = [
  ...END_CASES,
  ...TROUBLE_CASES,
  ...CRASH_CASES,
  ...FORGERY_CASES,
  ...EVIDENCE_CASES,
  ...CHAIN_CASES,
  ...SCALE_CASES,
];
