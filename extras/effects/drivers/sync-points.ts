/**
 * With `--power-loss`, each time that the program syncs a file in its folder is a fault point. The power can be cut just before,
 * during or just after that sync. This file connects the simulated machine, which sees the syncs, to the run's schedule.
 */

import { faultsNotExcluded } from '../../../conformance/harness/effects-file/spec.ts';
import { faultPointOfSync } from '../../../conformance/harness/power/faults.ts';
import type { SyncFaultName } from '../../../conformance/harness/search/faults.ts';
import type { RunParts } from './run-parts.ts';

const WHEN: Readonly<Record<SyncFaultName, string>> = {
  'power-cut-before-sync': 'just before',
  'power-cut-amid-sync': 'during',
  'power-cut-after-sync': 'just after',
};

export function makeSyncsFaultPoints({ deployment, faults, spec, log }: RunParts): void {
  const { machine } = deployment;
  if (machine === undefined) return;
  machine.atSync = (point) => {
    if (deployment.isStarting) return undefined;
    const [place, names] = faultPointOfSync(point);
    const fault = faults.offer(place, faultsNotExcluded(names, spec));
    if (fault === undefined) return undefined;
    const how = `${WHEN[fault]} the sync of ${point.path || 'its folder'}`;
    log.noteCrash(`loses power ${how}`, `lost power ${how}`);
    /** The seed decides how a cut during the sync tears the writes. It is the id of the point, so a replay tears them alike. */
    return { fault, seed: faults.latestId(place) ?? '' };
  };
}

/** Cuts the power when the program has ended by itself, so that no kill does it. `what` is a clause. Without the flag it does nothing. */
export async function cutPowerAfter(what: string, { deployment: { machine }, log }: RunParts): Promise<void> {
  if (machine === undefined) return;
  log.noteCrash(`loses power after ${what}`, `lost power after ${what}`);
  await machine.afterKill();
}
