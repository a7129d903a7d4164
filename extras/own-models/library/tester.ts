/** Registers `finality test party`. `acceptsOption` says which options of `finality test` apply, and the others are refused. */

import * as z from 'zod';
import { badInput } from '../../../runs/input-error.ts';
import { ONLY_FOR_PARTIES, type Tester } from '../../../runs/library/tester.ts';
import { PARTY } from '../party/conformance/role.ts';
import type { PartyOptions } from './party.ts';

const ALSO_FOR_PARTIES =
  /^(jobs|timeout|callTimeout|runs|seed|sources|schedule|powerLoss|failFast|failOnWarnings|acceptWarnings|verbose|json|junit|html|events|help)$/;

export const PARTY_TESTER: Tester = {
  name: PARTY.name,
  target: 'TARGET',
  failureKind: PARTY.failureKind,
  planSchema: z.unknown(),
  jsonSchema: PARTY.jsonSchema,
  acceptsOption: (option) => ONLY_FOR_PARTIES.test(option) || ALSO_FOR_PARTIES.test(option),
  test: async (target, options) => (await import('./party.ts')).testParty(target, options as PartyOptions),
  merged: () => Promise.reject(badInput('a test of a party has no shards')),
  async roleFrom(options) {
    const { loadSystemOfOptions, testedRoleOf } = await import('./tested-role.ts');
    return PARTY.roleOf(testedRoleOf(loadSystemOfOptions(options), options.as));
  },
};
