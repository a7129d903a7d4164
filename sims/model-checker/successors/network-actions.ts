/**
 * This file lists what the network can do with the messages between one child and its legs: deliver one, or lose one.
 *
 * By default a delivered message stays in the network. Delivering it to a machine that ignores it would change nothing, so
 * that is no action. With `delivery: 'once'`, a delivery consumes the message, so it is an action in that case too.
 */

import type { EventObject } from '../../../model/machine/setup.ts';
import type { CompositeMessage } from '../../../model/outputs.ts';
import { ABOUT_CHILD, NOT_OBSERVED } from '../observer.ts';
import { type Action, deliveryName, headName, plainAction } from './action.ts';
import type { FaultBudgets } from './faults.ts';
import { isIgnored, type Machines } from './machines.ts';
import { OTHER_FAULT } from './outcome-faults.ts';
import { type PartialStep, withFollowUp, withLocal, withOutcomeFault } from './partial-step.ts';
import type { Reactions } from './reactions.ts';

const IS_FAULT = true;

/** One way in which a message arrives: the event of the receiver's table, and the name of the action. */
interface Arrival {
  readonly event: number;
  readonly name: string;
}

export class NetworkActions {
  private readonly reactions: Reactions;
  private readonly machines: Machines;
  private readonly budgets: FaultBudgets;
  private readonly consumesMessages: boolean;
  /** Messages and events are always the same objects, so they can be the keys of these caches. */
  private readonly arrivalsAtLeg = new Map<CompositeMessage, readonly Arrival[]>();
  private readonly arrivalAtChild = new Map<EventObject, Arrival>();

  constructor(reactions: Reactions, budgets: FaultBudgets) {
    this.reactions = reactions;
    this.machines = reactions.machines;
    this.budgets = budgets;
    this.consumesMessages = this.machines.assembly.delivery === 'once';
  }

  deliveriesToChild(start: PartialStep): Action[] {
    const { machines, consumesMessages } = this;
    const { local } = start;
    const actions: Action[] = [];
    if (local.down && !consumesMessages) return actions;
    for (const message of machines.toChild.messagesOf(local.toChild)) {
      const step = consumesMessages ? this.withoutMessage(start, 'child', message) : start;
      const delivers = machines.messageTypes.setOf(message);
      for (const eventObject of machines.eventsAtChild(message, local.kind, local.revoked)) {
        const { event, name } = this.arrivalAtChild.getOrInsertComputed(eventObject, () =>
          this.arrivalOf(eventObject, 'child'),
        );
        const isHandled = !local.down && !isIgnored(machines.child, local.child, event);
        if (!isHandled && !consumesMessages) continue;
        const arrived = machines.assembly.isFaultyArrival?.(eventObject) ? withOutcomeFault(step, OTHER_FAULT) : step;
        actions.push({
          name,
          results: isHandled ? this.childReceives(arrived, event) : [step],
          isFault: false,
          delivers,
        });
      }
    }
    return actions;
  }

  deliveriesToLegs(start: PartialStep): Action[] {
    const { machines } = this;
    const { assembly } = machines;
    // Two coordinators share one entry for their copies of a message, so neither may consume it.
    const consumesMessages = this.consumesMessages && assembly.heads === 1;
    const actions: Action[] = [];
    for (const message of machines.toLeg.messagesOf(start.local.toLeg)) {
      const arrivals = this.arrivalsAtLeg.getOrInsertComputed(message, () =>
        assembly.eventsAtLeg(message).map((eventObject) => this.arrivalOf(eventObject, 'leg')),
      );
      const step = consumesMessages ? this.withoutMessage(start, 'leg', message) : start;
      const delivers = machines.messageTypes.setOf(message);
      for (const arrival of arrivals) {
        for (let head = 0; head < assembly.heads; head++) {
          const isHandled = legHandles(machines, start, head, arrival.event);
          if (!isHandled && !consumesMessages) continue;
          const name = head === 0 ? arrival.name : `${arrival.name} of ${headName(machines, head)}`;
          const result = isHandled ? this.reactions.reactAsLeg(step, head, arrival.event) : step;
          actions.push({ name, results: [result], isFault: false, delivers });
        }
      }
    }
    return actions;
  }

  /** A lost message leaves the network, and cannot arrive until it is sent again. */
  losses(start: PartialStep): readonly Action[] {
    const { toChild, toLeg, assembly } = this.machines;
    const step = assembly.loss === undefined ? undefined : this.budgets.charge(start, assembly.loss);
    if (step === undefined) return [];
    const lossOf = (message: CompositeMessage, to: 'child' | 'leg'): Action => {
      const lost = this.withoutMessage(step, to, message);
      const observed = this.reactions.monitoring.fault(lost, { type: 'fault', fault: 'message lost' }, ABOUT_CHILD);
      return plainAction(`${message.type} to ${to} is lost`, [observed], IS_FAULT);
    };
    return [
      ...toChild.messagesOf(start.local.toChild).map((message) => lossOf(message, 'child')),
      ...toLeg.messagesOf(start.local.toLeg).map((message) => lossOf(message, 'leg')),
    ];
  }

  /** The monitors observe the arrival, and then the child reacts. */
  private childReceives(before: PartialStep, event: number): readonly PartialStep[] {
    const { reactions } = this;
    const observations = this.machines.assembly.observer?.delivered(event) ?? [];
    const step = observations.reduce((soFar, id) => reactions.monitoring.record(soFar, id, ABOUT_CHILD), before);
    const results = reactions.reactAsParty(step, 'child', event);
    const [decisionReceived = NOT_OBSERVED] = observations;
    return decisionReceived === NOT_OBSERVED ? results : results.map((result) => this.misapply(result, event));
  }

  /** A faulty sink (`sinkMisappliesDecisions`) also applies the decision to its pending act of the other composite. */
  private misapply(step: PartialStep, decision: number): PartialStep {
    const { assembly, compositeCount, kinds, followUps } = this.machines;
    const sink = kinds[step.local.kind]?.sink;
    if (assembly.sinkMisappliesDecisions !== true || compositeCount === 1 || sink === undefined) return step;
    return withFollowUp(step, followUps.misappliedDecision(decision, sink, step.composite));
  }

  private withoutMessage(step: PartialStep, to: 'child' | 'leg', message: CompositeMessage): PartialStep {
    const { toChild, toLeg } = this.machines;
    return to === 'child'
      ? withLocal(step, { toChild: toChild.without(step.local.toChild, message) })
      : withLocal(step, { toLeg: toLeg.without(step.local.toLeg, message) });
  }

  private arrivalOf(eventObject: EventObject, to: 'child' | 'leg'): Arrival {
    return { event: this.machines[to].event(eventObject), name: deliveryName(eventObject, to) };
  }
}

/** Whether the child's leg at this head reacts to an event. A leg is down while its head is, and serves only its head's composite. */
export function legHandles(machines: Machines, step: PartialStep, head: number, event: number): boolean {
  if (machines.compositeOfHead(head) !== step.composite || step.global.heads[head]?.down === true) return false;
  return !isIgnored(machines.leg, step.local.legs[head] as number, event);
}
