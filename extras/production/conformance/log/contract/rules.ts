/** Lists the rules that our contract for a decision log adds to the Internet-Draft. Cases name these ids, and reports print the texts. */

import { COMMON_RULES } from '../../../../../conformance/harness/contract/rules.ts';
import type { ClauseId } from '../../../../../model/registry/index.ts';

const { 'CONTRACT-ANSWERS': answers, 'CONTRACT-CAPABILITIES': capabilities } = COMMON_RULES;

export const LOG_RULES = {
  'CONTRACT-ANSWERS': answers,
  'CONTRACT-CAPABILITIES': capabilities,
  'CONTRACT-REGISTERS':
    'A register belongs to one id and one digest: texts that differ in any character have registers of their own.',
  'CONTRACT-ABORT-ONLY': 'A child can write ABORT only; its COMMIT is refused, and the register stays as it is.',
  'CONTRACT-DURABLE': 'A decision that was answered outlives a crash of the log, and a power failure.',
  'CONTRACT-RETENTION':
    'A decision that is retired still refuses every write and is never read as EMPTY, and none is forgotten by itself.',
} as const;

/** The id that a check names: a clause of the Internet-Draft, or a rule of the contract. */
export type LogRule = ClauseId | keyof typeof LOG_RULES;
