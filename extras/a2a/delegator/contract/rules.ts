/** What the contract demands of a delegator, beside the clauses of the source. */

import { COMMON_RULES } from '../../../../conformance/harness/contract/rules.ts';
import { DELEGATOR_RULES as OF_THE_EXTENSION } from '../../compensation-rules.ts';

export const DELEGATOR_RULES = {
  'CONTRACT-ANSWERS': COMMON_RULES['CONTRACT-ANSWERS'],
  'CONTRACT-CLOCK': COMMON_RULES['CONTRACT-CLOCK'],
  ...OF_THE_EXTENSION,
} as const;
