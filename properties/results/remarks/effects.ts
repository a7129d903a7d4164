/** The remarks of `test effects`. */
import type { RemarkTable } from './definition.ts';

export const EFFECTS_REMARKS = {} as const satisfies RemarkTable;
