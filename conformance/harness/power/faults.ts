/** The faults that `--power-loss` adds to the search of a role. Saved schedules contain the names, so they are permanent. */
import type { SyncPoint } from '../../io/power/disk.ts';
import { type FaultKind, SYNC_FAULT_NAMES, SYNC_FAULTS, type SyncFaultName } from '../search/faults.ts';
import type { AnyGenerator } from '../search/generator.ts';

/** The faults that soften a power cut. Without one of these, a kill loses all that was not synced. */
export const KILL_FAULTS = {
  /** At a kill by another fault, a part of the writes has reached the disk. */
  'power-cut-tears': { text: 'a part of what was not synced had reached the disk', weight: 2 },
  /** At a kill by another fault, only the processes die. A later cut still loses what they had not synced. */
  'power-stays-on': { text: 'only the processes were killed, and nothing was lost' },
} as const satisfies Readonly<Record<string, FaultKind>>;

export const POWER_FAULTS: Readonly<Record<string, FaultKind>> = { ...SYNC_FAULTS, ...KILL_FAULTS };

export const isPowerFault = (name: string): boolean => Object.hasOwn(POWER_FAULTS, name);

/**
 * Returns the name of the fault point for a sync, and the faults that are possible there. The name leaves out the file, because temporary files have other
 * names in each run.
 */
export function faultPointOfSync({
  isWrite,
  isFolder,
}: SyncPoint): readonly [place: string, faults: readonly SyncFaultName[]] {
  if (isWrite) return ['a synchronous write', SYNC_FAULT_NAMES.filter((name) => SYNC_FAULTS[name].side === 'before')];
  return [isFolder ? 'the sync of a folder' : 'the sync of a file', SYNC_FAULT_NAMES];
}

export const withPowerFaults = (generator: AnyGenerator): AnyGenerator => ({
  ...generator,
  faults: { ...generator.faults, ...POWER_FAULTS },
});
