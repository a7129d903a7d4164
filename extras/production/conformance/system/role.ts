/**
 * Defines the role `system` for `finality test` and `finality doctor`, which tests a coordinator, sinks and a log together. Its target is a system file.
 * `learn` returns what a trial has found out, in the form of the schema `learnt`, and the generator and the report's `summary` read that. The doctor runs the
 * case without faults (`FAULT_FREE_CASE`).
 */

import { defineRole } from '../../../../conformance/harness/role.ts';
import { refused } from '../../../../model/input.ts';
import { alterable, CASES, FAULT_FREE_CASE, HINT, runSystemCase, SUITE_VERSION } from './cases.ts';
import { systemJsonSchema } from './file.ts';
import { GENERATOR, learntSchema } from './generator.ts';
import { DEMONSTRATIONS } from './programs.ts';
import { SYSTEM_RULES } from './rules.ts';
import { FAULTS } from './scenario.ts';
import { systemFile } from './target.ts';
import { SystemTrial } from './trial.ts';

export const SYSTEM = defineRole({
  name: 'system',
  suite: SUITE_VERSION,
  cases: CASES,
  faults: FAULTS,
  requirements: { id: 'draft-das-composite-execution-finality-01/1' },
  rules: SYSTEM_RULES,
  published: { methods: {} },
  factory: 'createSystem',
  file: { of: systemFile, jsonSchema: systemJsonSchema },
  targetNamed: (name) =>
    name.startsWith('builtin:')
      ? undefined
      : refused(
          '',
          `"${name}" is no system`,
          'give the name of a system file: see docs/extras/production/test-system.md',
        ),
  builtin: (name) =>
    refused('', `there is no built-in system "${name}"`, `use one of ${[...DEMONSTRATIONS.keys()].join(', ')}`),
  starters: {},
  generator: GENERATOR,
  learnt: learntSchema,
  open: (options) => new SystemTrial(options),
  notApplicable: ({ whyNot }, { deployment }) => whyNot?.(deployment.file) ?? null,
  run: runSystemCase,
  async doctor(trial, note) {
    await trial.start();
    note('start', true, [...trial.deployment.members.keys()].sort().join(', '));
    await runSystemCase(FAULT_FREE_CASE, trial);
    const [failure] = trial.failures;
    const saw = failure === undefined ? 'a composite is EFFECTUATED' : `${failure.clause}: ${failure.saw}`;
    note('coordinator.effectuate', failure === undefined, saw, HINT, true);
  },
  learn: ({ deployment: { file, storeCalls } }) => ({
    sinks: Object.keys(file.sinks),
    alterable: alterable(file),
    hasNoStores: Object.keys(file.stores).length === 0,
    storeCalls: Object.entries(file.stores).flatMap(([name, { calls }]) => calls.map((call) => `${name} ${call}`)),
    seenStoreCalls: [...storeCalls],
  }),
  summary: ({ hasNoStores, storeCalls, seenStoreCalls }) => ({
    limitations: [
      'replaced: the issuer of handles, which revokes none; only strict composites are tested',
      ...(hasNoStores ? ['a store that is killed: the file has no "stores"'] : []),
      ...storeCalls
        .filter((each) => !seenStoreCalls.includes(each))
        .map((each) => `a kill at "${each}": no request to that store had this text of "calls"`),
      'a crash is the death of the process: what a missing fsync loses at a power cut is not seen',
    ],
  }),
});
