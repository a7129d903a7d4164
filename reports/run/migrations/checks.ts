/**
 * Brings a check from the record of an earlier release up to date. Early releases said only in a sentence what is a field today, such as who
 * is to blame for an error. The sentences stay as they are stored, because the record's digest covers them.
 */
import type { Check } from '../../check.ts';
import { withErrorMarked } from './unmarked-errors.ts';
import { withMarks } from './unmarked-timelines.ts';

export const migratedCheck = (check: Check, release: string): Check =>
  withErrorMarked(withMarks(check, release), release);
