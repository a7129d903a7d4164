/** `composite-finality/coordinator`. docs/extras/production/coordinator-contract.md is its manual. */
export { type Caller, callersIn } from '../callers.ts';
export { becomeSoleWriter } from '../journals/sole-writer.ts';
export { Coordinator } from './coordinator.ts';
export { logOver } from './log-client.ts';
export type * from './ports.ts';
