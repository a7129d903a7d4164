/**
 * This file does the engine's part of a spontaneous event, before any machine reacts to it. It charges the event to its
 * budget, so that a fault can happen only so often on one path, and it applies effects such as a crash or an outage.
 */
import type { SpontaneousEvent } from '../assembly.ts';
import { ABOUT_CHILD, ABOUT_COMPOSITE, headOfParty, type ObservedParty } from '../observer.ts';
import { NO_TIMERS } from '../state/timers.ts';
import { guardRequiringFact } from './guard.ts';
import type { Machines } from './machines.ts';
import {
  type PartialStep,
  withCompositeState,
  withGlobal,
  withHead,
  withLocal,
  withParty,
  withStepFields,
} from './partial-step.ts';
import type { Reactions } from './reactions.ts';

/** Checks and charges the budgets of an assembly. The global state counts how much of each budget is used. */
export class FaultBudgets {
  private readonly machines: Machines;
  private readonly names: readonly string[];

  constructor(machines: Machines) {
    this.machines = machines;
    this.names = Object.keys(machines.assembly.budgets);
  }

  /**
   * Charges the event's budget, and returns undefined if that budget is used up. If the event needs a fact (`when`), the step gets a guard, so
   * that it is enabled only in the states where the fact holds.
   */
  chargeAndGuard(step: PartialStep, { budget, when }: SpontaneousEvent): PartialStep | undefined {
    const guard =
      when === undefined ? undefined : guardRequiringFact(this.machines.facts.indexOf(when), step.composite);
    const guarded = guard === undefined ? step : withStepFields(step, { guard });
    return budget === undefined ? guarded : this.charge(guarded, budget);
  }

  /** Returns undefined if the budget is used up. */
  charge(step: PartialStep, budget: string): PartialStep | undefined {
    const { budgetsUsed } = step.global;
    const index = this.names.indexOf(budget);
    const used = budgetsUsed[index];
    if (used === undefined) throw new RangeError(`no budget "${budget}"`);
    if (used >= (this.machines.assembly.budgets[budget] ?? 0)) return undefined;
    return withGlobal(step, { budgetsUsed: budgetsUsed.with(index, used + 1) });
  }
}

/** Applies the `effect` of a spontaneous event. Only a start, a crash and a restart depend on `party`. */
export function applySpontaneousEffect(
  { monitoring, logAccesses }: Reactions,
  step: PartialStep,
  { effect }: SpontaneousEvent,
  party: ObservedParty = 'head',
): PartialStep {
  if (effect === undefined) return step;
  switch (effect) {
    case 'start':
      return withHead(step, headOfParty(party), { started: true });
    case 'crash': {
      const down = withParty(logAccesses.abandon(step, party), party, { down: true, timers: NO_TIMERS });
      return monitoring.crashed(down, party);
    }
    case 'restart':
      return monitoring.restarted(withParty(step, party, { down: false }), party);
    case 'revoke handle':
      return monitoring.fault(withLocal(step, { revoked: true }), { type: 'revoked' }, ABOUT_CHILD);
    case 'revoke composite':
      return monitoring.fault(withCompositeState(step, { revoked: true }), { type: 'revoked' }, ABOUT_COMPOSITE);
    case 'stop':
      return monitoring.fault(step, { type: 'stopped' }, ABOUT_CHILD);
    case 'log down':
      return monitoring.logFault(withGlobal(step, { logDown: true }), 'engine', { type: 'log.down' });
    case 'log up':
      return monitoring.logFault(withGlobal(step, { logDown: false }), 'engine', { type: 'log.up' });
    case 'log crash':
      return monitoring.logFault(step, 'log', { type: 'crashed' });
  }
}
