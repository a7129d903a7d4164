/** The part of the package that a user's draft, protocol or system file may import. Every name here is public, so users' files depend on it. */

export { type DraftDefinition, defineDraft, type MachineChange } from '../model/composite/draft-definition.ts';
export type { GateDraftDefinition, SagaDraftDefinition } from '../model/family/definition.ts';
export * as outputs from '../model/machine/draft-outputs.ts';
export { branchesOf } from '../model/machine/redraw.ts';
export * from '../model/system/definition.ts';
export { type Messages, messages } from '../model/system/messages.ts';
