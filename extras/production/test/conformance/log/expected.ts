/**
 * What each built-in log breaks, worked out from the clauses before the suite ran on it. `properties` are all that it
 * violates, but LIN may accompany any of the others; `rules` are among those that it breaks.
 */

import type { LogMutant } from '../../../../../extras/production/conformance/log/builtin.ts';
import type { LogRule } from '../../../../../extras/production/conformance/log/contract/rules.ts';
import type { LogProperty } from '../../../../../extras/production/conformance/log/judge-history.ts';

interface Expected {
  readonly properties: readonly LogProperty[];
  readonly rules: readonly LogRule[];
}

export const EXPECTED: Readonly<Record<Exclude<LogMutant, 'wins-again' | 'slow'>, Expected>> = {
  'read-then-write': { properties: ['A1', 'A2', 'A3'], rules: ['CEF-THM-A3'] },
  amnesia: { properties: ['A1', 'A2', 'A3'], rules: ['CONTRACT-DURABLE'] },
  'writes-later': { properties: ['A1', 'A2', 'A3'], rules: ['CONTRACT-DURABLE'] },
  'stale-reads': { properties: ['LIN'], rules: ['CEF-LOG-01'] },
  'two-registers': { properties: ['A2', 'A3'], rules: ['CEF-THM-A2', 'CEF-THM-A3'] },
  overwrites: { properties: ['A2', 'A3'], rules: ['CEF-THM-A3'] },
  echoes: { properties: ['A2', 'A3'], rules: ['CEF-THM-A2'] },
  'refuses-silently': { properties: [], rules: ['CEF-LOG-03'] },
  'errors-when-late': { properties: [], rules: ['CONTRACT-ANSWERS'] },
  'key-is-the-id': { properties: [], rules: ['CONTRACT-REGISTERS'] },
  'folds-names': { properties: [], rules: ['CONTRACT-REGISTERS'] },
  'any-writer': { properties: [], rules: ['CONTRACT-ABORT-ONLY'] },
  anonymous: { properties: [], rules: ['CEF-LOG-15'] },
  'forgets-retired': { properties: [], rules: ['CONTRACT-RETENTION'] },
  expires: { properties: ['A1', 'A2', 'A3'], rules: ['CONTRACT-RETENTION'] },
};
