/**
 * Registers `finality test effects` and `finality test party`, which have no JSON-RPC contract. `acceptsOption` says which options of `finality test` apply,
 * and the others are refused. Each engine is imported only when its test runs.
 */

import * as z from 'zod';
import { badInput } from '../input-error.ts';
import { ONLY_FOR_EFFECTS, ONLY_FOR_PARTIES, type Tester } from '../library/tester.ts';
import { EFFECTS, PARTY } from '../roles.ts';
import type { EffectsOptions } from './effects.ts';
import type { PartyOptions } from './own-models/party.ts';

const ALSO_FOR_PARTIES =
  /^(jobs|timeout|callTimeout|runs|seed|sources|schedule|powerLoss|failFast|failOnWarnings|acceptWarnings|verbose|json|junit|html|events|help)$/;
const ALSO_FOR_EFFECTS =
  /^(jobs|depth|timeout|timeBudget|runs|seed|shard|resume|sources|schedule|corpus|failFast|failOnWarnings|acceptWarnings|maxFailures|powerLoss|yesSandbox|verbose|json|junit|html|events|help)$/;

export const EFFECTS_TESTER: Tester = {
  name: EFFECTS.name,
  target: 'FILE',
  failureKind: 'effects-failure',
  planSchema: EFFECTS.planSchema,
  acceptsOption: (option) => ONLY_FOR_EFFECTS.test(option) || ALSO_FOR_EFFECTS.test(option),
  test: async (file, options) => (await import('./effects.ts')).testEffects(file, options as EffectsOptions),
  merged: EFFECTS.merged,
};

export const PARTY_TESTER: Tester = {
  name: PARTY.name,
  target: 'TARGET',
  failureKind: PARTY.failureKind,
  planSchema: z.unknown(),
  acceptsOption: (option) => ONLY_FOR_PARTIES.test(option) || ALSO_FOR_PARTIES.test(option),
  test: async (target, options) => (await import('./own-models/party.ts')).testParty(target, options as PartyOptions),
  merged: () => Promise.reject(badInput('a test of a party has no shards')),
  async roleFrom(options) {
    const { loadSystemOfOptions, testedRoleOf } = await import('./own-models/tested-role.ts');
    return PARTY.roleOf(testedRoleOf(loadSystemOfOptions(options), options.as));
  },
};
