/** What the file of a draft, a protocol or a system imports from the package. */
export { type DraftDefinition, defineDraft, type MachineChange } from './composite/draft-definition.ts';
export type { GateDraftDefinition, SagaDraftDefinition } from './family/definition.ts';
export * as outputs from './machine/draft-outputs.ts';
export { branchesOf } from './machine/redraw.ts';
export * from './protocol/definition.ts';
export * from './system/definition.ts';
export { type Messages, messages } from './system/messages.ts';
