/**
 * Defines the role `delegator` for `finality test` and `finality doctor`: its cases, its options, and how a trial is opened and run. `learn` returns what a
 * trial has found out about the delegator, in the form of the schema `learnt`. The generator and the report's `summary` read that.
 */

import * as z from 'zod';
import { unknownCapabilities } from '../../../conformance/harness/contract/unknown-capabilities.ts';
import { POWER_LOSS_NOT_TESTED_TEXT } from '../../../conformance/harness/power/coverage.ts';
import { defineRole } from '../../../conformance/harness/role.ts';
import { ANY_TARGET, STARTED_BY_COMMANDS } from '../../../conformance/harness/runner/role-options.ts';
import { refused } from '../../../model/input.ts';
import { builtinDelegator } from './builtin.ts';
import { CASES, SUITE_VERSION } from './cases/index.ts';
import { BUDGET_PROBE, capabilitiesSchema, DELEGATOR_METHODS, KNOWN_CAPABILITIES } from './contract/methods.ts';
import { DELEGATOR_RULES } from './contract/rules.ts';
import { delegatorDoctor } from './doctor.ts';
import { FAULTS } from './faults.ts';
import { GENERATOR } from './generator.ts';
import { notApplicable, runDelegatorCase } from './run-case.ts';
import { DelegatorTrial } from './trial.ts';

export const DELEGATOR = defineRole({
  name: 'delegator',
  suite: SUITE_VERSION,
  cases: CASES,
  faults: FAULTS,
  requirements: { id: 'a2a-compensation-gate/1' },
  rules: DELEGATOR_RULES,
  published: { methods: DELEGATOR_METHODS, probe: BUDGET_PROBE },
  options: { ...STARTED_BY_COMMANDS, probe: ANY_TARGET, powerLoss: ANY_TARGET },
  factory: 'createDelegator',
  targetNamed: builtinDelegator,
  builtin: (name) => refused('', `there is no built-in delegator "${name}"`, 'use builtin:reference'),
  starters: {},
  learnt: z.strictObject({ capabilities: capabilitiesSchema.nullable().default(null) }),
  open: (options) => new DelegatorTrial(options),
  notApplicable,
  run: runDelegatorCase,
  generator: GENERATOR,
  doctor: delegatorDoctor,
  learn: ({ capabilities }) => ({ capabilities }),
  summary({ capabilities }, { probe }) {
    if (capabilities === null) return {};
    return {
      remarks: unknownCapabilities(capabilities, KNOWN_CAPABILITIES),
      limitations: [
        'replaced: the agent of the other organization, and the person who writes off',
        ...(probe === undefined ? ['its books: it is believed what it answers to budget.held, without --probe'] : []),
        'whether its keys are random: they only have to differ from task to task',
        POWER_LOSS_NOT_TESTED_TEXT,
      ],
    };
  },
});
