/** `composite-finality/fast-check`: the arbitraries of the core, and those of the extras. */

import '../conformance/io/refuse-old-node.ts';
import './parts.ts';

export { systemSchedules } from '../extras/own-models/library/schedules.ts';
export { sagaSchedules } from '../extras/sagas/library/schedules.ts';
export * from '../runs/fast-check/index.ts';
