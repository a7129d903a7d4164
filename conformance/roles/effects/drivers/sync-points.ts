/** With `--power-loss`, each sync of the program in its folder is a fault point. */
import { offerAt } from '../../../power/faults.ts';
import type { SyncFaultName } from '../../../search/faults.ts';
import { allowed } from '../file/spec.ts';
import type { RunParts } from './run-parts.ts';

const WHEN: Readonly<Record<SyncFaultName, string>> = {
  'power-cut-before-sync': 'just before',
  'power-cut-amid-sync': 'during',
  'power-cut-after-sync': 'just after',
};

export function offerSyncs({ deployment, faults, spec, log }: RunParts): void {
  const { machine } = deployment;
  if (machine === undefined) return;
  machine.atSync = (point) => {
    if (deployment.isStarting) return undefined;
    const [place, names] = offerAt(point);
    const fault = faults.offer(place, allowed(names, spec));
    if (fault === undefined) return undefined;
    const how = `${WHEN[fault]} the sync of ${point.path || 'its folder'}`;
    log.noteCrash(`loses power ${how}`, `lost power ${how}`);
    return { fault, seed: faults.latestId(place) ?? '' };
  };
}
