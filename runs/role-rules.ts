/**
 * Lists the rules that the roles demand besides the clauses of the sources, such as `CONTRACT-…`. Any report may quote them. They are kept apart from
 * `roles.ts`, since loading all cases would make `lint` or `sim` start much more slowly.
 */

import { HOOK_RULES } from '../conformance/hooks/record/violation.ts';
import { SINK_RULES } from '../conformance/sink/contract/rules.ts';
import { AGENT_RULES } from '../extras/a2a/compensation-rules.ts';
import { DELEGATOR_RULES } from '../extras/a2a/delegator/contract/rules.ts';
import { EFFECTS_RULES } from '../extras/effects/check/rules/index.ts';
import { PARTY_RULES } from '../extras/own-models/party/difference.ts';
import { COORDINATOR_RULES } from '../extras/production/conformance/coordinator/contract.ts';
import { LOG_RULES } from '../extras/production/conformance/log/contract/rules.ts';
import { SYSTEM_RULES } from '../extras/production/conformance/system/rules.ts';
import { SAGA_RULES } from '../extras/sagas/conformance/contract/rules.ts';

/** The text of each rule, by its id. If several roles have the same id, the last in this list wins. */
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
