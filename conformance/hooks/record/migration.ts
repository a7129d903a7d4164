/** Brings what a stored shard has learnt about the hooks into today's form. */
import { isObject } from '../../../model/input.ts';

/** Earlier releases have stored `sight` in the place of `records`. */
export function migratedLearnt(stored: unknown): unknown {
  if (!isObject(stored)) return stored;
  const { sight, ...learnt } = stored;
  return { ...learnt, records: learnt.records ?? sight };
}
