/**
 * Defines the role "sink" for the runner. `../harness/role.ts` documents each key.
 *
 * For each case the runner calls `open`, starts the sink, and calls `learn`, `notApplicable`, `run`, and `learn` again. At the end of
 * the run it calls `summary`.
 */

import * as z from 'zod';
import { unknownCapabilities } from '../harness/contract/unknown-capabilities.ts';
import { defineRole } from '../harness/role.ts';
import { ANY_TARGET, STARTED_BY_COMMANDS } from '../harness/runner/role-options.ts';
import { firstTurnOf } from '../harness/simulated/acts.ts';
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
import { isOptional, whyNotMet } from './cases/steps/needs.ts';
import { runSinkCase, type SinkCase } from './cases/steps/sink-case.ts';
import { SINK_RULES } from './contract/rules.ts';
import { sinkDoctor } from './doctor.ts';
import { REQUIREMENTS } from './requirements.ts';
import { SINK_GENERATOR } from './search/generator.ts';
import { Trial } from './trial.ts';
import { unseenAt } from './unseen.ts';

/** The strict profile is for sinks that can prepare, and the mitigation profile for those that cannot. Any sink may also compensate. */
function isInProfile({ profile }: SinkCase, capabilities: Capabilities): boolean {
  if (profile === 'compensation') return Boolean(capabilities.compensation);
  return profile === 'mitigation' ? !capabilities.prepare : capabilities.prepare;
}

/** Why no case can be checked with this way of observing the effects, or null if cases can. */
function whyEffectsAreUnusable({ effectSourceName, capabilities, options }: Trial): string | null {
  if (effectSourceName === null)
    return 'its effects cannot be seen: it has no capability world, no probe was given, and it has no sink.effects';
  if (capabilities.world === true && options.probe !== undefined)
    return 'the probe would not be asked, because it claims world: leave out --probe, or the capability';
  return null;
}

export const SINK = defineRole({
  // What the suite consists of.
  name: 'sink',
  suite: SUITE_VERSION,
  cases: CASES,
  requirements: REQUIREMENTS,
  rules: SINK_RULES,
  published: { methods: SINK_METHODS, probe: PROBE_METHODS },
  options: { ...STARTED_BY_COMMANDS, probe: ANY_TARGET, powerLoss: ANY_TARGET },
  factory: 'createSink',
  // A module gets a process of its own for a case that kills it.
  isolates: ({ needs = [] }) => needs.includes('crashes'),
  // Under a test runner, the cases that are only for some sinks are shown in groups.
  groupOf({ profile, needs = [] }) {
    if (profile !== undefined)
      return { targets: profile === 'mitigation' ? 'sinks that cannot reserve' : 'sinks that compensate' };
    return needs.some(isOptional) ? { targets: 'stdio targets and sinks with optional capabilities' } : undefined;
  },
  builtin: builtinSink,
  mutants: SINK_MUTANTS,
  generator: SINK_GENERATOR,
  starters: {
    python: { file: 'sink.py', run: 'stdio:"python3 FILE"' },
    typescript: { file: 'sink.ts', run: 'stdio:"npx tsx FILE"' },
  },

  // One case.
  learnt: z.strictObject({
    capabilities: capabilitiesSchema.nullable().default(null),
    /** The stored name of `Trial.effectSourceName`. */
    sight: z.string().max(65_536).nullable().default(null),
    /** The stored name of `Trial.needsPlainActs`. */
    isPlain: z.boolean().default(false),
  }),
  open(options, { isPlain }, testCase) {
    // The id of a case chooses the JSON edge cases in its payments. `finality doctor` has no case, and uses plain payments.
    const firstTurn = isPlain || testCase === undefined ? undefined : firstTurnOf(testCase.id);
    return new Trial(options, { ...testCase, firstTurn });
  },
  learn: ({ capabilities, effectSourceName, needsPlainActs }) => ({
    capabilities,
    sight: effectSourceName,
    isPlain: needsPlainActs,
  }),
  notApplicable({ profile, needs }, trial) {
    const { prepare } = trial.capabilities;
    const isStrict = profile === undefined;
    if (profile === 'mitigation' && prepare) return 'only for sinks that cannot reserve';
    if (isStrict && !prepare)
      return 'only for sinks that can reserve; this one declares that it cannot prepare (no_prepare)';
    return whyNotMet(trial, needs);
  },
  async run(testCase, trial) {
    // A `fatalReason` also stops the runner from running the later cases.
    trial.fatalReason = whyEffectsAreUnusable(trial) ?? trial.fatalReason;
    if (trial.fatalReason !== null) throw new NotJudged(trial.fatalReason);
    await runSinkCase(testCase, trial);
  },
  doctor: sinkDoctor,

  // The result. It lists a case that does not apply, but leaves out one of another profile.
  isInProfile: (testCase, { capabilities }) => capabilities === null || isInProfile(testCase, capabilities),
  summary: ({ capabilities, sight }, question) => ({
    profile: capabilities === null ? null : capabilities.prepare ? 'strict' : 'mitigation',
    coverage: pathCoverage(question.judged),
    remarks: unknownCapabilities(capabilities, KNOWN_CAPABILITIES),
    limitations: capabilities === null ? [] : unseenAt(capabilities, sight, question),
  }),
});
