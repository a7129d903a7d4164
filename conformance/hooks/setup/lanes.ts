/**
 * Cases that kill a service or move its clock must take turns at that service and its stores. A *lane* is one copy of the service and the
 * stores. If the suite starts all of those, it can start a copy for each core, and then runs one case in each lane.
 *
 * This file says which set-ups allow that. `../cases/lanes.ts` then makes an experiment, which must show that the lanes share no data.
 */
import { storesIn } from '../../harness/hooks-options.ts';
import type { TargetExtras } from '../../harness/role.ts';
import type { CheckedOptions } from './options.ts';
import type { Lane } from './setup.ts';
import type { NamedHooks } from './target.ts';

export const ONLY_LANE: Lane = { index: 0, count: 1 };

export function canHaveLanes(
  hooks: NamedHooks,
  options: TargetExtras,
  { stores, vendorService }: CheckedOptions,
): boolean {
  const { file } = hooks.source;
  const startsAllStores = [...stores.values()].every(({ isShared, isOfThisProcess }) => !isShared || isOfThisProcess);
  const sharesStore = [...stores.values()].some(({ isShared }) => isShared);
  /** Hooks that are a function do their own work in the harness's thread, which a second lane would only have to share. */
  const hasWorkForLanes =
    vendorService === undefined ? sharesStore && hooks.create === undefined : vendorService.isStarted;
  /** A `setup` that is a function runs once in each process, so that it can open a pool which the ledger uses. */
  const hasSetupFunction = storesIn(options).some(
    ([, store]) => typeof store !== 'string' && typeof store.setup === 'function',
  );
  /** The experiment does not show which books an invariant reads. */
  const hasInvariant = options.always !== undefined || Boolean(file?.spec.always.length);
  const hasFixedPort = !hooks.severalAtOnce || file?.service?.port !== undefined;
  return stores.size > 0 && startsAllStores && hasWorkForLanes && !hasSetupFunction && !hasInvariant && !hasFixedPort;
}
