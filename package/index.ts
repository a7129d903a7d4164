/** The published library: that of the core, and the functions of the extras. docs/reference/library.md is its manual. */

import '../conformance/io/refuse-old-node.ts';
import './parts.ts';

export { testEffects } from '../extras/effects/library/on-demand.ts';
export type { EffectsOptions, EffectsTested } from '../extras/effects/library/test-effects.ts';
export { type CheckOptions, check, type TraceInput } from '../extras/incidents/library/check.ts';
export { TraceCheck } from '../extras/incidents/trace-checker/trace-check.ts';
export { checkPartyLog, testParty } from '../extras/own-models/library/on-demand.ts';
export type { PartyOptions, PartyTarget, PartyTested } from '../extras/own-models/library/party.ts';
export type { PartyLogOptions } from '../extras/own-models/library/party-log.ts';
export type { CreateParty, PartyObject, PartyReaction } from '../extras/own-models/party/conformance/role.ts';
export * from '../extras/own-models/protocol/model/definition.ts';
export * from '../index.ts';
