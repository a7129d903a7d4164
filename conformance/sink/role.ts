/**
 * Defines the role "sink". A *role* tells the runner all that it needs to test one kind of program, which is called the *target*.
 * `../harness/role.ts` has the type.
 *
 * For each case the runner calls `open`, which creates a `Trial`: one attempt at the case. It starts the sink, and calls `learn`, `notApplicable`,
 * `run`, and `learn` again. `learn` returns what the trial has found out about the sink. Later cases get that knowledge, and `learnt` is its schema.
 * At the end of the run, the runner calls `summary`.
 */

import * as z from 'zod';
import { unknownCapabilities } from '../harness/contract/unknown-capabilities.ts';
import { defineRole } from '../harness/role.ts';
import { ANY_TARGET, STARTED_BY_COMMANDS } from '../harness/runner/role-options.ts';
import { firstEdgeCaseOf } from '../harness/simulated/acts.ts';
import { NotJudged } from '../io/could-not-run.ts';
import { PROBE_METHODS } from '../kit/contract/probe-methods.ts';
import {
  type Capabilities,
  capabilitiesSchema,
  KNOWN_CAPABILITIES,
  SINK_METHODS,
} from '../kit/contract/sink-methods.ts';
import { builtinSink, SINK_MUTANTS } from './builtin.ts';
import { CASES, SUITE_VERSION } from './cases/index.ts';
import { pathCoverage } from './cases/paths.ts';
import { isOptionalNeed, whyNeedsAreNotMet } from './cases/steps/needs.ts';
import { runSinkCase, type SinkCase } from './cases/steps/sink-case.ts';
import { SINK_RULES } from './contract/rules.ts';
import { sinkDoctor } from './doctor.ts';
import { limitationsOfSink, warningsOfClock } from './limitations.ts';
import { REQUIREMENTS } from './requirements.ts';
import { SINK_FAULTS } from './search/faults.ts';
import { SINK_GENERATOR } from './search/generator.ts';
import { Trial } from './trial.ts';
import type { SinkTrialSettings } from './trial-settings.ts';

/** Returns why a case for the strict or the mitigation profile does not apply to this sink, or null. A case without a `profile` is strict. */
function whyWrongProfile({ profile }: SinkCase, { prepare }: Capabilities): string | null {
  if (profile === 'mitigation' && prepare) return 'only for sinks that cannot reserve';
  if (profile === undefined && !prepare)
    return 'only for sinks that can reserve; this one declares that it cannot prepare (no_prepare)';
  return null;
}

/** A sink of either profile may also compensate. */
function isInProfile(testCase: SinkCase, capabilities: Capabilities): boolean {
  if (testCase.profile === 'compensation') return Boolean(capabilities.compensation);
  return whyWrongProfile(testCase, capabilities) === null;
}

/** Returns why the sink's effects cannot be observed, so that no case can be checked. Returns null if they can be. */
function whyEffectsAreUnusable({ effectSourceName, capabilities, options }: Trial): string | null {
  if (effectSourceName === null)
    return 'its effects cannot be seen: it has no capability world, no probe was given, and it has no sink.effects';
  if (capabilities.world === true && options.probe !== undefined)
    return 'the probe would not be asked, because it claims world: leave out --probe, or the capability';
  return null;
}

export const SINK = defineRole({
  // These fields say what the suite consists of.
  name: 'sink',
  suite: SUITE_VERSION,
  cases: CASES,
  faults: SINK_FAULTS,
  requirements: REQUIREMENTS,
  rules: SINK_RULES,
  // The methods that `finality schema` prints.
  published: { methods: SINK_METHODS, probe: PROBE_METHODS },
  // The special flags that this suite obeys, and for which targets: the commands that start and kill a sink, `--probe` and `--power-loss`.
  options: { ...STARTED_BY_COMMANDS, probe: ANY_TARGET, powerLoss: ANY_TARGET },
  // The function that the user's module exports, for the target `module:FILE`.
  factory: 'createSink',
  // A module usually runs inside the harness. For a case that kills it or moves its clock, it gets a process of its own.
  isolates: ({ needs = [], movesProcessClock }) => needs.includes('crashes') || movesProcessClock === true,
  // Under a test runner, the cases that are only for some sinks are shown in groups.
  groupOf({ profile, needs = [] }) {
    if (profile !== undefined)
      return { targets: profile === 'mitigation' ? 'sinks that cannot reserve' : 'sinks that compensate' };
    return needs.some(isOptionalNeed) ? { targets: 'stdio targets and sinks with optional capabilities' } : undefined;
  },
  builtin: builtinSink,
  mutants: SINK_MUTANTS,
  // Makes the generated cases, which run after those of `CASES`.
  generator: SINK_GENERATOR,
  // The example sinks that `finality init` writes.
  starters: {
    python: { file: 'sink.py', run: 'stdio:"python3 FILE"' },
    typescript: { file: 'sink.ts', run: 'stdio:"node FILE"' },
  },

  // These fields run one case. The keys of `learnt` are stored, and must not change.
  learnt: z.strictObject({
    capabilities: capabilitiesSchema.nullable().default(null),
    /** What observes the sink's effects, such as a probe (`Trial.effectSourceName`). */
    sight: z.string().max(65_536).nullable().default(null),
    /** True if later cases must use acts without JSON edge cases, since the sink gets their digests wrong (`Trial.needsPlainActs`). */
    isPlain: z.boolean().default(false),
    hasTriedProcessClock: z.boolean().default(false),
  }),
  open(options, { isPlain }, testCase) {
    // The payments of a case cycle through a list of JSON edge cases. The index of the first one is derived from the id of the case.
    // `finality doctor` has no case, and uses plain payments.
    const firstEdgeCase = isPlain || testCase === undefined ? undefined : firstEdgeCaseOf(testCase.id);
    // A case also has the settings of its trial, such as `withoutMonitors`.
    const settings: SinkTrialSettings = { ...testCase, firstEdgeCaseIndex: firstEdgeCase };
    return new Trial(options, settings);
  },
  learn: ({ capabilities, effectSourceName, needsPlainActs, hasTriedProcessClock }) => ({
    capabilities,
    sight: effectSourceName,
    isPlain: needsPlainActs,
    hasTriedProcessClock,
  }),
  notApplicable: (testCase, trial) =>
    whyWrongProfile(testCase, trial.capabilities) ?? whyNeedsAreNotMet(trial, testCase.needs),
  async run(testCase, trial) {
    // A `fatalReason` also stops the runner from running the later cases.
    trial.fatalReason = whyEffectsAreUnusable(trial) ?? trial.fatalReason;
    if (trial.fatalReason !== null) throw new NotJudged(trial.fatalReason);
    await runSinkCase(testCase, trial);
  },
  doctor: sinkDoctor,

  // These fields make the result. The result lists a case that does not apply, but leaves out a case of another profile.
  isInProfile: (testCase, { capabilities }) => capabilities === null || isInProfile(testCase, capabilities),
  summary: ({ capabilities, sight, hasTriedProcessClock }, run) => ({
    profile: capabilities === null ? null : capabilities.prepare ? 'strict' : 'mitigation',
    // `judged` has the cases that have passed or failed.
    coverage: pathCoverage(run.judged),
    // `remarks` are the warnings and notes of the report, and `limitations` are its lines under "Not seen".
    remarks: [
      ...unknownCapabilities(capabilities, KNOWN_CAPABILITIES),
      ...(capabilities === null || hasTriedProcessClock ? [] : warningsOfClock(capabilities, run)),
    ],
    limitations: capabilities === null ? [] : limitationsOfSink(capabilities, sight, run, hasTriedProcessClock),
  }),
});
