/** A decision log under test. */
import type { Role } from '../../role.ts';
import { builtinLog } from './builtin.ts';
import { LOG_CASES, LOG_SUITE_VERSION } from './cases/index.ts';
import { LOG_METHODS } from './contract/methods.ts';
import { LOG_RULES } from './contract/rules.ts';
import { logCheckup } from './doctor.ts';
import { adaptedLog } from './log-target.ts';
import { storeTarget } from './stores/store-target.ts';
import { LogSubject } from './subject.ts';

export const LOG: Role = {
  name: 'log',
  suite: LOG_SUITE_VERSION,
  cases: LOG_CASES,
  requirements: { id: 'draft-das-composite-execution-finality-01/1' },
  rules: LOG_RULES,
  published: { methods: LOG_METHODS },
  factory: 'createLog',
  builtin: builtinLog,
  own: storeTarget,
  adapted: adaptedLog,
  subject: () => new LogSubject(),
  checkup: logCheckup,
  starters: { python: { file: 'log.py', run: 'stdio:"python3 FILE"' } },
};
