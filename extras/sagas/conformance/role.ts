/**
 * Registers the role `saga` with the harness: its cases, contract, built-in targets, starters and generator, and the lines of a report that say what a
 * pass does not cover. `learn` stores the capabilities that a trial has seen, for the generator, and `learnt` is their schema. `given` is the workflow
 * from `--workflow`, and `doctor` is the quick check of a target's setup.
 */

import * as z from 'zod';
import { unknownCapabilities } from '../../../conformance/harness/contract/unknown-capabilities.ts';
import { POWER_LOSS_NOT_TESTED_TEXT } from '../../../conformance/harness/power/coverage.ts';
import { defineRole, type Starter } from '../../../conformance/harness/role.ts';
import { ANY_TARGET, STARTED_BY_COMMANDS } from '../../../conformance/harness/runner/role-options.ts';
import { builtinOrchestrator, SAGA_MUTANTS } from './builtin.ts';
import { notApplicable, withUsersWorkflow } from './cases/case.ts';
import { CASES, SUITE_VERSION } from './cases/index.ts';
import { KNOWN_CAPABILITIES, SAGA_METHODS, SERVICE_CALLS } from './contract/methods.ts';
import { SAGA_RULES } from './contract/rules.ts';
import { sagaDoctor } from './doctor.ts';
import { FAULTS } from './faults.ts';
import { learntSchema, SAGA_GENERATOR } from './generator.ts';
import { migratedLearnt } from './migration.ts';
import { SagaTrial } from './trial.ts';
import { runSagaCase } from './verdict.ts';
import { workflowLimitations } from './workflows.ts';

/**
 * Describes a starter that runs the suite's workflow on a workflow engine, such as Temporal. `needs` are its npm packages, and `beside` the further
 * files of the starter.
 */
function onEngine(name: string, ...needs: readonly string[]): Starter {
  const shared = ['order', 'order-at-first', 'services', 'wire', ...(name === 'temporal' ? ['temporal-workflow'] : [])];
  const beside = shared.map((each) => `engines/${each}.ts`);
  return { file: `engines/${name}.ts`, beside, needs, run: 'stdio:"node FILE"' };
}

export const SAGA = defineRole({
  name: 'saga',
  suite: SUITE_VERSION,
  cases: CASES,
  faults: FAULTS,
  requirements: { id: 'agent-workflow-compensation/1' },
  rules: SAGA_RULES,
  published: { methods: { ...SAGA_METHODS, ...SERVICE_CALLS } },
  options: { ...STARTED_BY_COMMANDS, powerLoss: ANY_TARGET },
  factory: 'createOrchestrator',
  builtin: builtinOrchestrator,
  mutants: SAGA_MUTANTS,
  builtinUsesFiles: true,
  starters: {
    python: { file: 'saga.py', run: 'stdio:"python3 FILE"' },
    typescript: { file: 'saga.ts', run: 'stdio:"node FILE"' },
    dbos: onEngine('dbos', '@dbos-inc/dbos-sdk@5.3.0'),
    restate: onEngine('restate', '@restatedev/restate-sdk@1.18.4'),
    temporal: onEngine('temporal', ...['client', 'worker', 'workflow'].map((name) => `@temporalio/${name}@1.28.0`)),
  },
  learnt: z.preprocess(migratedLearnt, learntSchema),
  generator: SAGA_GENERATOR,
  open: (options) => new SagaTrial(options),
  notApplicable: (each, trial) => notApplicable(withUsersWorkflow(each, trial), trial),
  run: (each, trial) => runSagaCase(withUsersWorkflow(each, trial), trial),
  doctor: sagaDoctor,
  learn: ({ capabilities, given }) => ({ capabilities, given: given ?? null }),
  summary({ capabilities, given }, { judged }) {
    if (capabilities === null) return {};
    return {
      remarks: unknownCapabilities(capabilities, KNOWN_CAPABILITIES),
      limitations: [
        ...(given === null
          ? workflowLimitations(capabilities.workflows, `${judged.length} of ${CASES.length}`)
          : [`only the workflow ${given.workflow} was searched: the named cases run without --workflow`]),
        ...(capabilities.virtualClock === true
          ? []
          : ['pauses, outages and deadlines of more than seconds: it has no capability virtualClock']),
        'replaced: the services that the steps call, and the owner',
        ...(capabilities.journal === true ? [] : ['its journal: it has no capability journal']),
        POWER_LOSS_NOT_TESTED_TEXT,
      ],
    };
  },
});
