/** What the commands know of `party`. Its cases come from the user's model, so it is not in the list of roles with fixed cases. */
import { partyJsonSchema } from './contract.ts';
import { resultOfLog } from './log-result.ts';
import { PartyRun } from './run.ts';
import { FAILURE_KIND, savedFailureSchema, testIn } from './saved.ts';
import { LANGUAGES, skeletonOf } from './skeleton.ts';
import { roleOf, SUITE_VERSION } from './test-runner.ts';

export type { CreateParty, PartyObject, PartyReaction } from './objects.ts';
export type { PartyResult } from './run.ts';

export const PARTY = {
  name: 'party',
  suite: SUITE_VERSION,
  failureKind: FAILURE_KIND,
  failureSchema: savedFailureSchema,
  jsonSchema: partyJsonSchema,
  languages: LANGUAGES,
  Run: PartyRun,
  roleOf,
  testIn,
  resultOfLog,
  skeletonOf,
} as const;
