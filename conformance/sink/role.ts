/** A sink under test. */

import * as z from 'zod';
import { unknownCapabilities } from '../harness/contract/unknown-capabilities.ts';
import { firstTurnOf } from '../harness/played/acts.ts';
import { defineRole } from '../harness/role.ts';
import { ANY_TARGET, STARTED_BY_COMMANDS } from '../harness/runner/role-options.ts';
import { NotJudged } from '../io/could-not-run.ts';
import { PROBE_METHODS } from '../kit/contract/probe-methods.ts';
import { capabilitiesSchema, KNOWN_CAPABILITIES, SINK_METHODS } from '../kit/contract/sink-methods.ts';
import { builtinSink, SINK_MUTANTS } from './builtin.ts';
import { CASES, SUITE_VERSION } from './cases/index.ts';
import { pathCoverage } from './cases/paths.ts';
import { isOptional, whyNotMet } from './cases/steps/needs.ts';
import { runSinkCase } from './cases/steps/sink-case.ts';
import { SINK_RULES } from './contract/rules.ts';
import { sinkDoctor } from './doctor.ts';
import { REQUIREMENTS } from './requirements.ts';
import { SINK_GENERATOR } from './search/generator.ts';
import { Trial } from './trial.ts';
import { unseenAt } from './unseen.ts';

export const SINK = defineRole({
  name: 'sink',
  suite: SUITE_VERSION,
  cases: CASES,
  requirements: REQUIREMENTS,
  rules: SINK_RULES,
  published: { methods: SINK_METHODS, probe: PROBE_METHODS },
  options: { ...STARTED_BY_COMMANDS, probe: ANY_TARGET, powerLoss: ANY_TARGET },
  factory: 'createSink',
  isolates: ({ needs = [] }) => needs.includes('crashes'),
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
  learnt: z.strictObject({
    capabilities: capabilitiesSchema.nullable().default(null),
    /** By what its effects are seen; null if they are not. */
    sight: z.string().max(65_536).nullable().default(null),
    isPlain: z.boolean().default(false),
  }),
  open: (options, { isPlain }, each) =>
    new Trial(options, { ...each, firstTurn: isPlain || each === undefined ? undefined : firstTurnOf(each.id) }),
  notApplicable(each, trial) {
    const { prepare } = trial.capabilities;
    if (each.profile === 'mitigation' && prepare) return 'only for sinks that cannot reserve';
    if (each.profile === undefined && !prepare)
      return 'only for sinks that can reserve; this one declares that it cannot prepare (no_prepare)';
    return whyNotMet(trial, each.needs);
  },
  async run(each, trial) {
    if (trial.effectSourceName === null)
      trial.fatalReason =
        'its effects cannot be seen: it has no capability world, no probe was given, and it has no sink.effects';
    else if (trial.capabilities.world === true && trial.options.probe !== undefined)
      trial.fatalReason = 'the probe would not be asked, because it claims world: leave out --probe, or the capability';
    if (trial.fatalReason !== null) throw new NotJudged(trial.fatalReason);
    await runSinkCase(each, trial);
  },
  doctor: sinkDoctor,
  learn: ({ capabilities, effectSourceName, needsPlainActs }) => ({
    capabilities,
    sight: effectSourceName,
    isPlain: needsPlainActs,
  }),
  isInProfile: ({ profile }, { capabilities }) =>
    capabilities === null ||
    (profile === 'compensation'
      ? Boolean(capabilities.compensation)
      : (profile === 'mitigation') !== capabilities.prepare),
  summary: ({ capabilities, sight }, question) => ({
    profile: capabilities === null ? null : capabilities.prepare ? 'strict' : 'mitigation',
    coverage: pathCoverage(question.judged),
    remarks: unknownCapabilities(capabilities, KNOWN_CAPABILITIES),
    limitations: capabilities === null ? [] : unseenAt(capabilities, sight, question),
  }),
});
