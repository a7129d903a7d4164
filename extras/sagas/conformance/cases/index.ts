/** All cases, in the order in which they run. */
import { BACKWARD_CASES } from './backward.ts';
import { BUDGET_CASES } from './budgets.ts';
import { caseOf, type SagaCase } from './case.ts';
import { CRASH_CASES } from './crashes.ts';
import { FORWARD_CASES } from './forward.ts';
import { LIMIT_CASES } from './limits.ts';
import { PROVIDER_CASES } from './providers.ts';
import { REMEMBERED_CASES } from './remembered.ts';
import { SCALE_CASES } from './scale.ts';
import { SECOND_CASES } from './seconds.ts';
import { UNCLEAR_CASES } from './unclear.ts';

/** Raise this version whenever what is tried or checked changes. */
export const SUITE_VERSION = '0.8';

export const CASES: readonly SagaCase[] = [
  ...FORWARD_CASES,
  ...BACKWARD_CASES,
  ...BUDGET_CASES,
  ...UNCLEAR_CASES,
  ...CRASH_CASES,
  ...REMEMBERED_CASES,
  ...PROVIDER_CASES,
  ...SECOND_CASES,
  ...LIMIT_CASES,
  ...SCALE_CASES,
].map(caseOf);
