/** `composite-finality/coordinator`. docs/extras/production/coordinator-contract.md is its manual. */
export { settingsOver } from '../../../conformance/kit/settings-watch.ts';
export { type Caller, callersIn } from '../callers.ts';
export { Coordinator } from './coordinator.ts';
export { logOver } from './log-client.ts';
export type * from './ports.ts';
