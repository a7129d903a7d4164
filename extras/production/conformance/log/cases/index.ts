/** Lists all named cases for decision logs, in the order in which they run. */

import type { LogCase } from './context.ts';
import { LOG_FAULT_CASES } from './fault-cases.ts';
import { REGISTER_CASES } from './registers.ts';
import { WRITE_CASES } from './writes.ts';

/** Raise this version with every change of what is checked. */
export const LOG_SUITE_VERSION = '2';

export const LOG_CASES: readonly LogCase[] = [...WRITE_CASES, ...REGISTER_CASES, ...LOG_FAULT_CASES];
