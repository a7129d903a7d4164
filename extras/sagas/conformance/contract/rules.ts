/** What the contract demands of an orchestrator, beside the clauses of the source. */
import { COMMON_RULES } from '../../../../conformance/harness/contract/rules.ts';

export const SAGA_RULES = {
  'CONTRACT-CAPABILITIES': COMMON_RULES['CONTRACT-CAPABILITIES'],
  'CONTRACT-ANSWERS': COMMON_RULES['CONTRACT-ANSWERS'],
  'CONTRACT-CLOCK': COMMON_RULES['CONTRACT-CLOCK'],
  'CONTRACT-END':
    'A saga is given up, or handed to a person, only for a reason that the contract names. Its end stays, and no POST follows it.',
  'CONTRACT-START': 'A saga that is started again under the same id is the same saga, also after a crash.',
  'CONTRACT-ORDER':
    'A step is called once the steps that it builds on have taken effect, and only if its condition holds.',
  'CONTRACT-SERVICES': 'Services are called at the paths, with the methods and with the bodies of the contract.',
} as const;
