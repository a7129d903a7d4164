/** Early releases said in words alone what is now a field. The words stay as they are stored, since the seal covers them. */
import type { Check } from '../../check.ts';
import { withErrorMarked } from './unmarked-errors.ts';
import { withMarks } from './unmarked-timelines.ts';

export const migratedCheck = (check: Check, release: string): Check =>
  withErrorMarked(withMarks(check, release), release);
