/** Registers `finality test effects`. `acceptsOption` says which options of `finality test` apply, and the others are refused. */

import { effectsJsonSchema } from '../../../conformance/harness/effects-file/system-schema.ts';
import { ONLY_FOR_EFFECTS, type Tester } from '../../../runs/library/tester.ts';
import { effectsPlanSchema, ROLE } from '../search/plan.ts';
import { mergedEffects } from '../search/search.ts';
import type { EffectsOptions } from './test-effects.ts';

const ALSO_FOR_EFFECTS =
  /^(jobs|depth|timeout|timeBudget|runs|seed|shard|resume|sources|schedule|corpus|failFast|failOnWarnings|acceptWarnings|maxFailures|powerLoss|yesSandbox|verbose|json|junit|html|events|help)$/;

export const EFFECTS_TESTER: Tester = {
  name: ROLE,
  target: 'FILE',
  failureKind: 'effects-failure',
  planSchema: effectsPlanSchema,
  jsonSchema: effectsJsonSchema,
  acceptsOption: (option) => ONLY_FOR_EFFECTS.test(option) || ALSO_FOR_EFFECTS.test(option),
  test: async (file, options) => (await import('./test-effects.ts')).testEffects(file, options as EffectsOptions),
  merged: mergedEffects,
};
