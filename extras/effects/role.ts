/**
 * The entry to `test effects` and `learn` for this extra's `library/` and `commands/`. Other roles have a contract and a
 * fixed list of cases. Here an effects file describes an unchanged program, and a search finds the schedules, so `EFFECTS` does not implement the
 * interface `Role`.
 */

import { EFFECTS_FILE } from '../../conformance/harness/effects-file/reader/read.ts';
import { flowPartsOf } from '../../conformance/harness/effects-file/spec.ts';
import { effectsJsonSchema } from '../../conformance/harness/effects-file/system-schema.ts';
import { FAULT_NAMES, SYNC_FAULT_NAMES } from '../../conformance/harness/search/faults.ts';
import { withClientPlayed } from './learn/client.ts';
import { isComposeFile, learnCompose } from './learn/compose.ts';
import { learnScript } from './learn/script.ts';
import { learnServer } from './learn/server.ts';
import { recordingIn } from './learn/source.ts';
import { whyNotContained } from './sandbox/network.ts';
import { needForOwnHosts } from './sandbox/topology.ts';
import { effectsPlanSchema, ROLE, SUITE, savedFailureSchema } from './search/plan.ts';
import { scopeOf } from './search/scope.ts';
import { mergedEffects, searchEffects } from './search/search.ts';

export type { Spec as EffectsSpec } from '../../conformance/harness/effects-file/spec.ts';
export type { EffectsFile, WrittenOwnService } from '../../conformance/harness/effects-file/system-schema.ts';
export type { EffectsPlan, SavedFailure } from './search/plan.ts';
export type { EffectsResult } from './search/result.ts';

export const EFFECTS = {
  name: ROLE,
  /** The version of the suite, which rises in a release that changes what is tried or checked. */
  suite: SUITE,
  jsonSchema: effectsJsonSchema,
  planSchema: effectsPlanSchema,
  failureSchema: savedFailureSchema,
  file: EFFECTS_FILE,
  faults: FAULT_NAMES,
  syncFaults: SYNC_FAULT_NAMES,
  /** Derives from an effects file the cases of its plan, and what a pass would not cover. */
  scopeOf,
  flowPartsOf,
  whyNotContained,
  search: searchEffects,
  /** Makes the result of a search from the journal of its shards. */
  merged: mergedEffects,
  isComposeFile,
  needForOwnHosts,
  learnCompose,
  learnScript,
  learnServer,
  recordingIn,
  /** Runs the command under the file's `client`, and derives the steps and actions from its requests. */
  withClientPlayed,
} as const;
