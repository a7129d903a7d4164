/** Migrates the capabilities of an orchestrator that a stored case has recorded to the current format. */
import { isObject } from '../../../conformance/io/values.ts';

/** Up to 0.11.0, a case also stored whether the orchestrator follows version 0.1 of the contract. */
export function migratedLearnt(stored: unknown): unknown {
  if (!isObject(stored)) return stored;
  const { isOld: _, ...learnt } = stored;
  return learnt;
}
