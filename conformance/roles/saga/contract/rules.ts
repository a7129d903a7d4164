/** What the contract demands of an orchestrator, beside the clauses of the source. */
import { COMMON_RULES } from '../../../contract/rules.ts';

export const SAGA_RULES = {
  'CONTRACT-CAPABILITIES': COMMON_RULES['CONTRACT-CAPABILITIES'],
  'CONTRACT-ANSWERS': COMMON_RULES['CONTRACT-ANSWERS'],
  'CONTRACT-START': 'A saga that is started again under the same id is the same saga, also after a crash.',
  'CONTRACT-ORDER': 'A step is called once the steps that it builds on have taken effect.',
  'CONTRACT-SERVICES': 'Services are called at the paths and with the methods of the contract.',
} as const;
