/**
 * What the roles demand beside the clauses of the drafts. Every report may quote it, so it is listed apart from the roles,
 * whose cases would make `lint` or `sim` take half as long again to start.
 */

import { COORDINATOR_RULES } from '../conformance/coordinator/contract.ts';
import { DELEGATOR_RULES } from '../conformance/delegator/contract/rules.ts';
import { HOOK_RULES } from '../conformance/hooks/trial/judge.ts';
import { LOG_RULES } from '../conformance/log/contract/rules.ts';
import { SAGA_RULES } from '../conformance/saga/contract/rules.ts';
import { SINK_RULES } from '../conformance/sink/contract/rules.ts';
import { SYSTEM_RULES } from '../conformance/system/rules.ts';
import { EFFECTS_RULES } from '../effects/check/rules/index.ts';
import { AGENT_RULES } from '../harness/contract/compensation-rules.ts';
import { PARTY_RULES } from '../sims/party/difference.ts';

/** By id. Of several with one id, the last words count. */
export const ROLE_RULES: ReadonlyMap<string, string> = new Map(
  [
    EFFECTS_RULES,
    PARTY_RULES,
    HOOK_RULES,
    SYSTEM_RULES,
    COORDINATOR_RULES,
    AGENT_RULES,
    DELEGATOR_RULES,
    SAGA_RULES,
    LOG_RULES,
    SINK_RULES,
  ].flatMap((rules) => Object.entries(rules)),
);
