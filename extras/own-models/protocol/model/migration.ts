/** Brings a stored protocol file to the newest form. */
import { isObject } from '../../../../model/input.ts';

/** The first protocol files call their faults `mishaps`. A field that is no list stays, so that the schema refuses it. */
export function migratedProtocol(written: unknown): unknown {
  if (!isObject(written)) return written;
  const { faults = [], mishaps, ...rest } = written;
  return Array.isArray(faults) && Array.isArray(mishaps) ? { ...rest, faults: [...faults, ...mishaps] } : written;
}
