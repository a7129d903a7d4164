/**
 * Defines the role `coordinator` for `finality test` and `finality doctor`: its cases, its built-in targets, and how a trial is opened and run. `learn`
 * returns what a trial has found out about the target, in the form of the schema `learnt`: its capabilities, and the paths of the statecharts that it has
 * followed (`walked`). The doctor runs one composite without faults.
 */

import { unknownCapabilities } from '../../../../conformance/harness/contract/unknown-capabilities.ts';
import { mutantRows, mutator, withMutants } from '../../../../conformance/harness/mutant.ts';
import { POWER_LOSS_NOT_TESTED_TEXT } from '../../../../conformance/harness/power/coverage.ts';
import { defineRole } from '../../../../conformance/harness/role.ts';
import { checkInitializeResponse } from '../../../../conformance/harness/runner/doctor.ts';
import { ANY_TARGET, STARTED_BY_COMMANDS } from '../../../../conformance/harness/runner/role-options.ts';
import { Injector } from '../../../../conformance/harness/search/injector.ts';
import { refused } from '../../../../model/input.ts';
import { oneComposite } from './case.ts';
import { CASES, runCoordinatorCase, SUITE_VERSION } from './cases.ts';
import { COORDINATOR_CALLS, COORDINATOR_METHODS, COORDINATOR_RULES, KNOWN_CAPABILITIES } from './contract.ts';
import { FAULTS } from './faults.ts';
import { GENERATOR, learntSchema } from './generator.ts';
import { MUTANTS } from './mutants.ts';
import { pathCoverage } from './paths.ts';
import { referenceCoordinator } from './reference/adapter.ts';
import { CoordinatorRun } from './run-schedule.ts';
import { CoordinatorTrial } from './trial.ts';

export const COORDINATOR = defineRole({
  name: 'coordinator',
  suite: SUITE_VERSION,
  cases: CASES,
  faults: FAULTS,
  requirements: { id: 'draft-das-composite-execution-finality-01/1' },
  rules: COORDINATOR_RULES,
  published: { methods: { ...COORDINATOR_METHODS, ...COORDINATOR_CALLS } },
  options: { ...STARTED_BY_COMMANDS, powerLoss: ANY_TARGET },
  factory: 'createCoordinator',
  builtin(name) {
    const [base, ...typed] = name.split('+');
    if (base !== 'reference') return refused('', `there is no built-in coordinator "${base}"`, 'use builtin:reference');
    return withMutants(MUTANTS, typed, 'the built-in coordinator', (...names) =>
      referenceCoordinator(mutator(MUTANTS, names)),
    );
  },
  mutants: mutantRows('reference+', MUTANTS),
  builtinUsesFiles: true,
  starters: {
    python: { file: 'coordinator.py', run: 'stdio:"python3 FILE"' },
    typescript: { file: 'coordinator.ts', run: 'module:./FILE' },
  },
  generator: GENERATOR,
  learnt: learntSchema,
  open: (options) => new CoordinatorTrial(options),
  notApplicable: ({ needs }, { capabilities }) =>
    needs === undefined || capabilities[needs] === true ? null : `it has no capability ${needs}`,
  run: runCoordinatorCase,
  async doctor(trial, note) {
    const { coordinator } = await trial.start();
    note('initialize', true, `${coordinator.name} ${coordinator.version}`);
    checkInitializeResponse(note, trial.incarnations, KNOWN_CAPABILITIES);
    await new CoordinatorRun(trial, oneComposite(), new Injector<string>([])).run();
    const [failure] = trial.failures;
    const saw =
      failure === undefined ? 'a composite of two children is EFFECTUATED' : `${failure.clause}: ${failure.saw}`;
    note(
      'coordinator.effectuate',
      failure === undefined,
      saw,
      'see "What is right" in docs/extras/production/coordinator-contract.md',
      true,
    );
  },
  learn: ({ capabilities, walked }) => ({ capabilities, walked }),
  summary: ({ capabilities, walked }) => ({
    coverage: pathCoverage(walked),
    remarks: unknownCapabilities(capabilities, KNOWN_CAPABILITIES),
    limitations: [
      'replaced: the sinks, the log, the PED, and a second incarnation',
      'a kill between a write to its disk and the call that follows at once, unless --power-loss cuts at its sync',
      POWER_LOSS_NOT_TESTED_TEXT,
    ],
  }),
});
