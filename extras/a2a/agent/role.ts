/**
 * Defines the role `agent` for `finality test` and `finality doctor`: its cases, its options, and how a trial is opened and run. `learn` returns what one
 * trial has found out about the agent, in the form of the schema `learnt`. The generator and the report's `summary` read that. An option applies to
 * `ANY_TARGET`, or only to one that is named `URL_TARGETS`.
 */

import * as z from 'zod';
import { defineRole } from '../../../conformance/harness/role.ts';
import { ANY_TARGET, STARTED_BY_COMMANDS, URL_TARGETS } from '../../../conformance/harness/runner/role-options.ts';
import { refused } from '../../../model/input.ts';
import { AGENT_RULES } from '../compensation-rules.ts';
import { adviceForDelegators } from './advice.ts';
import { agentTarget } from './agent-target.ts';
import { CASES, SUITE_VERSION } from './cases/index.ts';
import { agentDoctor } from './doctor.ts';
import { EFFECTS_PROBE } from './effects-probe.ts';
import { FAULTS, GENERATOR } from './generator.ts';
import { mustRunAlone, notApplicable, runAgentCase } from './run-case.ts';
import { sharedByCasesOf } from './shared.ts';
import { AgentTrial } from './trial.ts';

export const AGENT = defineRole({
  name: 'agent',
  suite: SUITE_VERSION,
  cases: CASES,
  faults: FAULTS,
  requirements: { id: 'a2a-compensation-gate/1' },
  rules: AGENT_RULES,
  published: { methods: {}, probe: EFFECTS_PROBE },
  options: {
    ...STARTED_BY_COMMANDS,
    probe: ANY_TARGET,
    order: URL_TARGETS,
    headers: URL_TARGETS,
    cardKey: URL_TARGETS,
    allowOrigin: URL_TARGETS,
    leftStanding: URL_TARGETS,
  },
  factory: 'createAgent',
  targetNamed: agentTarget,
  builtin: (name) => refused('', `there is no built-in agent "${name}"`, 'there is reference'),
  starters: {},
  learnt: z.strictObject({
    hasExtension: z.boolean().nullable().default(null),
    hasProbe: z.boolean().default(false),
    hasCardKey: z.boolean().default(false),
    canCrash: z.boolean().default(false),
    left: z.array(z.string()).max(10_000).default([]),
  }),
  open: (options, _learnt, each) =>
    new AgentTrial(options, sharedByCasesOf(options), each !== undefined && mustRunAlone(each)),
  notApplicable,
  run: runAgentCase,
  generator: GENERATOR,
  doctor: agentDoctor,
  learn: ({ card, hasProbe, service, cannotCrash, left }) => ({
    hasExtension: card.extension !== undefined,
    hasProbe,
    hasCardKey: service.cardKey !== undefined,
    canCrash: cannotCrash === null,
    left,
  }),
  summary({ hasExtension, hasProbe, hasCardKey, canCrash, left }, { failed }) {
    if (hasExtension === null) return {};
    return {
      limitations: [
        ...(hasProbe ? [] : ['effects: there is no --probe, so what the agent says about them is believed']),
        ...(canCrash ? [] : ['what it forgets when it is killed: give --start-cmd']),
        ...(hasCardKey || !hasExtension ? [] : ['whether the signature of its card verifies: give --card-key']),
        'a call whose effect shows only after the run',
      ],
      posture: adviceForDelegators({ hasExtension, isBroken: failed.length > 0, left }),
    };
  },
});
