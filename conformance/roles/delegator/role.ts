/** A delegator under test. */
import { refused } from '../../../model/input.ts';
import type { Role } from '../../role.ts';
import { builtinDelegator } from './builtin.ts';
import { CASES, SUITE_VERSION } from './cases/index.ts';
import { BUDGET_PROBE, DELEGATOR_METHODS } from './contract/methods.ts';
import { DELEGATOR_RULES } from './contract/rules.ts';
import { delegatorCheckup } from './doctor.ts';
import { DelegatorSubject } from './subject.ts';

export const DELEGATOR: Role = {
  name: 'delegator',
  suite: SUITE_VERSION,
  cases: CASES,
  requirements: { id: 'a2a-compensation-gate/1' },
  rules: DELEGATOR_RULES,
  published: { methods: DELEGATOR_METHODS, probe: BUDGET_PROBE },
  factory: 'createDelegator',
  own: builtinDelegator,
  builtin: (name) => refused('', `there is no built-in delegator "${name}"`, 'use builtin:reference'),
  subject: () => new DelegatorSubject(),
  checkup: delegatorCheckup,
  starters: {},
};
