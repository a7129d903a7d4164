/**
 * This file lists the enabled actions that are about one child, and so depend only on the global state and on that
 * child's local state: a message arrives or is lost, a timer fires, the child's access to the log goes on, or a
 * spontaneous event happens to the child, to its leg, or to the operator.
 */
import { isMachineEditedByDraft, type SpontaneousEvent } from '../assembly.ts';
import { NO_ACCESS } from '../state/state.ts';
import { isArmed, withoutTimer } from '../state/timers.ts';
import {
  type Action,
  type MachineTimer,
  pendingAccessAction,
  plainAction,
  spontaneousAction,
  timerFiresName,
  timersOf,
} from './action.ts';
import { applySpontaneousEffect, FaultBudgets } from './faults.ts';
import { isIgnored, type Machines } from './machines.ts';
import { legHandles, NetworkActions } from './network-actions.ts';
import { type PartialStep, withLocal } from './partial-step.ts';
import type { Reactions } from './reactions.ts';

const CHILD = { party: 'child', name: 'child' } as const;

export class ChildActions {
  readonly network: NetworkActions;
  private readonly reactions: Reactions;
  private readonly machines: Machines;
  private readonly budgets: FaultBudgets;
  private readonly childTimers: readonly MachineTimer[];
  private readonly legTimers: readonly MachineTimer[];

  constructor(reactions: Reactions) {
    const { machines } = reactions;
    this.reactions = reactions;
    this.machines = machines;
    this.budgets = new FaultBudgets(machines);
    this.network = new NetworkActions(reactions, this.budgets);
    this.childTimers = timersOf(machines, machines.child);
    this.legTimers = timersOf(machines, machines.leg);
  }

  /** `start` is a step in which nothing has happened yet. The order of the list decides among equally short counterexamples. */
  enabledIn(start: PartialStep): readonly Action[] {
    const { reactions, network } = this;
    const { down, timers, pending } = start.local;
    const actions = network.deliveriesToChild(start);
    if (!down) {
      for (const timer of this.childTimers) {
        if (!isArmed(timers, timer.index)) continue;
        const results = reactions.reactAsParty(this.fire(start, timer), 'child', timer.event);
        actions.push(plainAction(timerFiresName(timer.name, 'child'), results));
      }
      if (pending !== NO_ACCESS) actions.push(pendingAccessAction(reactions, start, CHILD, pending));
    }
    for (const timer of this.legTimers) {
      if (!isArmed(timers, timer.index)) continue;
      // Legs have timers only in an assembly with one head.
      const result = reactions.reactAsLeg(this.fire(start, timer), 0, timer.event);
      actions.push(plainAction(timerFiresName(timer.name, 'leg'), [result]));
    }
    actions.push(...network.deliveriesToLegs(start));
    for (const spontaneous of this.machines.assembly.spontaneous)
      actions.push(...this.spontaneousActions(start, spontaneous));
    actions.push(...network.losses(start));
    return actions;
  }

  /** Disarms a timer of the child or of its leg, and shows the monitors that it has fired. */
  private fire(step: PartialStep, { index }: MachineTimer): PartialStep {
    const disarmed = withLocal(step, { timers: withoutTimer(step.local.timers, index) });
    return this.reactions.monitoring.timerFired(disarmed, 'child', index);
  }

  /** `chargeAndGuard` charges the event's budget, and gives undefined if that is used up. An event with `of` happens only to children of those groups. */
  private spontaneousActions(start: PartialStep, spontaneous: SpontaneousEvent): readonly Action[] {
    const { at: role, of: groups } = spontaneous;
    if (role === 'head' || role === 'log') return [];
    const step = this.budgets.chargeAndGuard(start, spontaneous);
    if (step === undefined || groups?.includes(this.machines.groupOf(step.local)) === false) return [];
    if (role === 'leg') return this.eventAtLegs(step, spontaneous);
    return role === 'operator' ? this.eventAtOperator(step, spontaneous) : this.eventAtChild(step, spontaneous);
  }

  private eventAtLegs(step: PartialStep, spontaneous: SpontaneousEvent): readonly Action[] {
    if (spontaneous.event === undefined) return [];
    const event = this.machines.leg.event(spontaneous.event);
    return step.local.legs.flatMap((_, head) => {
      const isForThisHead = spontaneous.head === undefined || spontaneous.head === head;
      if (!isForThisHead || !legHandles(this.machines, step, head, event)) return [];
      return [spontaneousAction(spontaneous, [this.reactions.reactAsLeg(step, head, event)], head)];
    });
  }

  /** The operator's state is global. Its events count as a child's actions, since the operator may act on that child's sink. */
  private eventAtOperator(step: PartialStep, spontaneous: SpontaneousEvent): readonly Action[] {
    const { operator } = this.machines;
    if (operator === undefined || spontaneous.event === undefined) return [];
    const event = operator.event(spontaneous.event);
    if (isIgnored(operator, step.global.operator, event)) return [];
    return [spontaneousAction(spontaneous, this.reactions.reactAsParty(step, 'operator', event))];
  }

  private eventAtChild(step: PartialStep, spontaneous: SpontaneousEvent): readonly Action[] {
    const { reactions, machines } = this;
    const { effect } = spontaneous;
    const { down, revoked, child: childState } = step.local;
    const event = spontaneous.event === undefined ? undefined : machines.child.event(spontaneous.event);

    if (effect === 'revoke handle') {
      // A second revocation means nothing to the built-in child, but an edited child may react to it.
      if (revoked && !isMachineEditedByDraft(machines.assembly, 'child')) return [];
      const affected = applySpontaneousEffect(reactions, step, spontaneous, 'child');
      const results = down || event === undefined ? [affected] : reactions.reactAsParty(affected, 'child', event);
      return [spontaneousAction(spontaneous, results)];
    }

    const isRestart = effect === 'restart';
    // A child that is down can only restart, and a child that is up cannot.
    if (down !== isRestart || event === undefined) return [];
    const happensEvenIfIgnored = effect === 'crash' || isRestart;
    if (!happensEvenIfIgnored && isIgnored(machines.child, childState, event)) return [];
    const affected = applySpontaneousEffect(reactions, step, spontaneous, 'child');
    return [spontaneousAction(spontaneous, reactions.reactAsParty(affected, 'child', event))];
  }
}
