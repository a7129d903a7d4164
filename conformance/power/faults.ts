/** The faults that `--power-loss` adds to the search of a role. Saved schedules contain the names, so they are permanent. */
import type { FaultKind } from '../search/faults.ts';
import type { AnyGenerator } from '../search/generator.ts';

export interface SyncFault extends FaultKind {
  readonly side: 'before' | 'after';
  /** A seeded part of what was not synced has reached the disk. */
  readonly isTorn?: true;
}

export const SYNC_FAULTS = {
  'power-cut-before-sync': { text: 'the power was cut just before the sync', kills: true, side: 'before' },
  'power-cut-amid-sync': {
    text: 'the power was cut during the sync, and a part of the writes had reached the disk',
    kills: true,
    side: 'before',
    isTorn: true,
    weight: 2,
  },
  'power-cut-after-sync': { text: 'the power was cut just after the sync', kills: true, side: 'after' },
} as const satisfies Readonly<Record<string, SyncFault>>;

/** Without one of these, a kill loses all that was not synced. */
export const KILL_FAULTS = {
  'power-cut-tears': { text: 'a part of what was not synced had reached the disk', weight: 2 },
  'power-stays-on': { text: 'only the processes were killed, and nothing was lost' },
} as const satisfies Readonly<Record<string, FaultKind>>;

export const POWER_FAULTS: Readonly<Record<string, FaultKind>> = { ...SYNC_FAULTS, ...KILL_FAULTS };

export const isPowerFault = (name: string): boolean => Object.hasOwn(POWER_FAULTS, name);

export const withPowerFaults = (generator: AnyGenerator): AnyGenerator => ({
  ...generator,
  faults: { ...generator.faults, ...POWER_FAULTS },
});
