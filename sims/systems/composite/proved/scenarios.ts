/** This file restricts the simulator's built-in scenarios to the faults of a proof, so that a violation in one of their runs refutes that proof. */

import { MAIN_SCENARIOS } from '../../../composite/built-in-scenarios.ts';
import type { FaultKey } from '../../../composite/faults.ts';
import { type CompositeScenario, FAULT_CLASSES, type Faults, type RefusalKind } from '../../../composite/scenario.ts';
import type { CompositeBounds } from '../model-checked/bounds.ts';

const REFUSAL_KINDS: readonly RefusalKind[] = ['refusals', 'storeDown', 'atOnce'];

const refusalKindsIn = (bounds: CompositeBounds): readonly RefusalKind[] =>
  REFUSAL_KINDS.filter((kind) => bounds[kind]);

/** Says for each of the simulator's faults whether the bounds allow all that it does. A proof always covers delays, duplicates and skewed clocks. */
function allowedIn(bounds: CompositeBounds): Readonly<Record<FaultKey, boolean>> {
  const mayMissTheLog = bounds.logOutages > 0 || bounds.unreachable;
  return {
    delay: true,
    logDelay: true,
    duplication: true,
    clock: true,
    loss: bounds.losses > 0,
    partition: bounds.losses > 0,
    coordinatorCrash: bounds.coordinatorCrashes > 0,
    childCrash: bounds.childCrashes > 0,
    logOutage: mayMissTheLog,
    logGone: mayMissTheLog,
    replyLoss: bounds.lostReplies === 'all',
    refusal: refusalKindsIn(bounds).length > 0,
    attack: bounds.attacks > 0,
    revocation: bounds.revocations > 0,
    stop: bounds.stops > 0,
    operator: bounds.operatorActs > 0,
    impatience: bounds.impatience > 0,
    rogue: bounds.rogueActs > 0,
    replica: bounds.replica,
    logRestart: bounds.logRestarts > 0,
    collect: bounds.logCollections > 0,
  };
}

/** A proof is about one composite, so scenarios with two are dropped, and so are those that have no fault left. */
export function scenariosWithin(bounds: CompositeBounds): readonly CompositeScenario[] {
  const isAllowed = allowedIn(bounds);
  const allowedFaults = ({ faults }: CompositeScenario): Faults =>
    Object.fromEntries(FAULT_CLASSES.map((key) => [key, isAllowed[key] ? faults[key] : 0])) as Faults;
  return MAIN_SCENARIOS.filter(({ composites }) => composites === 1)
    .map(
      (scenario): CompositeScenario => ({
        ...scenario,
        faults: allowedFaults(scenario),
        refusalKinds: refusalKindsIn(bounds),
        coordinators: bounds.secondCoordinator ? 2 : 1,
        logAccess: bounds.logAccess === 'split' ? 'split' : 'atomic',
      }),
    )
    .filter(({ faults }) => Object.values(faults).some((weight) => weight > 0));
}
