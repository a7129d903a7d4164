/**
 * Cases that kill a service or move its clock must take turns at that service and its stores. A *lane* is one copy of the service and the
 * stores. If the suite starts all of those, it can start a copy for each core, and then runs one case in each lane.
 *
 * This file says which set-ups allow that. `../cases/lanes.ts` then makes an experiment, which must show that the lanes share no data.
 */
import { type HooksSetup, hasInvariant, type SuiteLane } from './setup.ts';

export const ONLY_LANE: SuiteLane = { index: 0, count: 1 };

/** `isShared` says that all cases use one store, and `isOfThisProcess` that the harness has started that store. */
export function canHaveLanes({ program, backends: { vendorService, stores: byName }, books }: HooksSetup): boolean {
  const stores = [...byName.values()];
  const startsAllStores = stores.every(({ isShared, isOfThisProcess }) => !isShared || isOfThisProcess);
  const sharesStore = stores.some(({ isShared }) => isShared);
  /** Hooks that are a function do their own work in the harness's thread, which a second lane would only have to share. */
  const hasWorkForLanes =
    vendorService === undefined ? sharesStore && program.create === undefined : vendorService.isStarted;
  /** A `setup` that is a function runs only once, so its store must be copied. A copy has records that another, new store would lack. */
  const withFunction = stores.filter(({ setup }) => typeof setup === 'function');
  const areAllCopied = withFunction.length === stores.length && stores.every(({ canBeCopied }) => canBeCopied);
  const canMakeTables = withFunction.length === 0 || areAllCopied;
  /** The experiment does not show which books an invariant reads. */
  const readsUnknownBooks = hasInvariant(books);
  const hasFixedPort = vendorService?.port !== undefined;
  return (
    stores.length > 0 && startsAllStores && hasWorkForLanes && canMakeTables && !readsUnknownBooks && !hasFixedPort
  );
}
