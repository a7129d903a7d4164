/** What the file of a draft, a protocol or a system imports from the package. */

export * from '../extras/own-models/protocol/model/definition.ts';
export { type DraftDefinition, defineDraft, type MachineChange } from '../model/composite/draft-definition.ts';
export type { GateDraftDefinition, SagaDraftDefinition } from '../model/family/definition.ts';
export * as outputs from '../model/machine/draft-outputs.ts';
export { branchesOf } from '../model/machine/redraw.ts';
export * from '../model/system/definition.ts';
export { type Messages, messages } from '../model/system/messages.ts';
