/** The remarks of `compare`, `verify` and `prove`. */
import type { RemarkTable } from './definition.ts';

export const MODEL_REMARKS = {} as const satisfies RemarkTable;
