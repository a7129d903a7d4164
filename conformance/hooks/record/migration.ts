/**
 * Upgrades the stored value of `learnt` (what a run has found out about the hooks) from the form of an earlier release. `learnt.ts` calls it before the
 * schema checks the value, so that the stored results of an earlier release can still be read.
 */
import { isObject } from '../../../model/input.ts';

/** Earlier releases have stored `sight` in the place of `records`. */
export function migratedLearnt(stored: unknown): unknown {
  if (!isObject(stored)) return stored;
  const { sight, ...learnt } = stored;
  return { ...learnt, records: learnt.records ?? sight };
}
