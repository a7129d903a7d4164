/**
 * Mutations that can be judged by searching every schedule of a small composite, each with exactly the faults that it
 * needs. Missing rows need a clock (M-15, M-16), the end of a run with a coordinator (M-52), or no schedule at all.
 */

import { type CompositeBounds, FAULT_FREE } from './bounds.ts';

export interface ExploredMutant {
  readonly id: `M-${string}`;
  readonly bounds: Partial<CompositeBounds>;
  /** Switches besides the mutation, as in a draft name. */
  readonly under?: string;
  /** Number of required children; 2 if absent. */
  readonly children?: number;
  readonly optional?: number;
  /** Theorem 2 fails: some states cannot close, or a loop never does. */
  readonly liveness?: true;
}

const lost = { lostReplies: 'of writes' } as const;

export const EXPLORED_MUTANTS: readonly ExploredMutant[] = [
  { id: 'M-07', bounds: { composites: 2 } },
  { id: 'M-08', bounds: { atOnce: true } },
  { id: 'M-09', bounds: { childCrashes: 1 } },
  { id: 'M-10', bounds: { storeDown: true } },
  { id: 'M-11', bounds: { revocations: 1 } },
  { id: 'M-12', bounds: { rogueActs: 2 } },
  { id: 'M-13', bounds: {} },
  { id: 'M-14', bounds: {} },
  { id: 'M-17', bounds: {} },
  { id: 'M-18', bounds: lost },
  { id: 'M-19', bounds: { coordinatorCrashes: 1 }, liveness: true },
  { id: 'M-20', bounds: lost },
  { id: 'M-21', bounds: lost },
  { id: 'M-22', bounds: lost },
  { id: 'M-23', bounds: {} },
  { id: 'M-24', bounds: { logOutages: 1 } },
  { id: 'M-25', bounds: { logOutages: 1 } },
  { id: 'M-26', bounds: { coordinatorCrashes: 1 }, liveness: true },
  { id: 'M-27', bounds: { ...lost, coordinatorCrashes: 1 }, liveness: true },
  { id: 'M-28', bounds: { rogueActs: 2 }, under: '+coordinator=rogue' },
  { id: 'M-29', bounds: {} },
  { id: 'M-30', bounds: {} },
  { id: 'M-31', bounds: lost },
  { id: 'M-32', bounds: { ...lost, secondCoordinator: true } },
  { id: 'M-33', bounds: {} },
  { id: 'M-34', bounds: { coordinatorCrashes: 1 } },
  { id: 'M-35', bounds: {} },
  { id: 'M-36', bounds: { stops: 1 } },
  { id: 'M-37', bounds: {} },
  { id: 'M-38', bounds: { revocations: 1 } },
  { id: 'M-39', bounds: { revocations: 1 } },
  { id: 'M-40', bounds: { replica: true } },
  { id: 'M-41', bounds: { replica: true } },
  { id: 'M-42', bounds: { ...lost, logCollections: 1 } },
  { id: 'M-43', bounds: { ...lost, logRestarts: 1 } },
  { id: 'M-44', bounds: { ...lost, coordinatorCrashes: 1 } },
  { id: 'M-45', bounds: { operatorActs: 1 } },
  { id: 'M-46', bounds: { operatorActs: 1 } },
  { id: 'M-47', bounds: {} },
  { id: 'M-48', bounds: { childCrashes: 1 } },
  { id: 'M-49', bounds: { refusals: true } },
  { id: 'M-51', bounds: {}, optional: 1 },
  { id: 'M-55', bounds: { attacks: 1 } },
  { id: 'M-56', bounds: { stops: 1 } },
  { id: 'M-57', bounds: { stops: 1, refusals: true } },
  { id: 'M-58', bounds: { stops: 1 }, children: 3 },
  { id: 'M-59', bounds: { stops: 1 } },
  { id: 'M-60', bounds: { stops: 1 } },
];

export function boundsOf({ bounds }: ExploredMutant): CompositeBounds {
  return { ...FAULT_FREE, ...bounds };
}
