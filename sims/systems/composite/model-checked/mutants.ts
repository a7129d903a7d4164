/**
 * A mutation is a draft with one rule broken. This table lists each mutation that the model checker can find, with the smallest
 * composite and exactly the faults that it needs. The mutations that are missing need a clock (M-15, M-16), the end of a run
 * with a coordinator (M-52), or no schedule at all.
 */
import { type CompositeBounds, FAULT_FREE } from './bounds.ts';

export interface ExploredMutant {
  readonly id: `M-${string}`;
  /** The faults without which the mutation does no harm. */
  readonly bounds: Partial<CompositeBounds>;
  /** The switches that the mutation needs, written as in the name of a draft. */
  readonly under?: string;
  /** The number of required children. The default is 2. */
  readonly children?: number;
  /** The number of optional children. The default is 0. */
  readonly optional?: number;
  /** The mutation violates Theorem 2, so it is found by the check of closure, and not by the main search. */
  readonly liveness?: true;
}

/** Replies to writes may be lost, so that a party does not know whether its write has won. */
const LOST_REPLIES = { lostReplies: 'of writes' } as const;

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
  { id: 'M-18', bounds: LOST_REPLIES },
  { id: 'M-19', bounds: { coordinatorCrashes: 1 }, liveness: true },
  { id: 'M-20', bounds: LOST_REPLIES },
  { id: 'M-21', bounds: LOST_REPLIES },
  { id: 'M-22', bounds: LOST_REPLIES },
  { id: 'M-23', bounds: {} },
  { id: 'M-24', bounds: { logOutages: 1 } },
  { id: 'M-25', bounds: { logOutages: 1 } },
  { id: 'M-26', bounds: { coordinatorCrashes: 1 }, liveness: true },
  { id: 'M-27', bounds: { ...LOST_REPLIES, coordinatorCrashes: 1 }, liveness: true },
  { id: 'M-28', bounds: { rogueActs: 2 }, under: '+coordinator=rogue' },
  { id: 'M-29', bounds: {} },
  { id: 'M-30', bounds: {} },
  { id: 'M-31', bounds: LOST_REPLIES },
  { id: 'M-32', bounds: { ...LOST_REPLIES, secondCoordinator: true } },
  { id: 'M-33', bounds: {} },
  { id: 'M-34', bounds: { coordinatorCrashes: 1 } },
  { id: 'M-35', bounds: {} },
  { id: 'M-36', bounds: { stops: 1 } },
  { id: 'M-37', bounds: {} },
  { id: 'M-38', bounds: { revocations: 1 } },
  { id: 'M-39', bounds: { revocations: 1 } },
  { id: 'M-40', bounds: { replica: true } },
  { id: 'M-41', bounds: { replica: true } },
  { id: 'M-42', bounds: { ...LOST_REPLIES, logCollections: 1 } },
  { id: 'M-43', bounds: { ...LOST_REPLIES, logRestarts: 1 } },
  { id: 'M-44', bounds: { ...LOST_REPLIES, coordinatorCrashes: 1 } },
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

/** Returns full bounds, in which only the mutant's faults may happen. */
export function boundsOfMutant({ bounds }: ExploredMutant): CompositeBounds {
  return { ...FAULT_FREE, ...bounds };
}
