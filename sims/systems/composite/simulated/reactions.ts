/**
 * This file lets a machine react to an event, and carries out its outputs: observations go to the monitors, messages to the network, calls to
 * the log, timers to the clock, and a head's orders (`tell`) to its legs.
 */
import { MachineRefused } from '../../../../model/machine/table.ts';
import { SECOND_COORDINATOR_NAME } from '../../../composite/engine-observation-ids.ts';
import type { MachineOperation } from '../../../composite/machine-program.ts';
import type { FaultPoint } from '../../../simulator/faults.ts';
import type { MachineEvent, SimulatedTimer } from '../../../simulator/parties.ts';
import { callLog } from './decision-log.ts';
import type { ClockSkew } from './fault-points.ts';
import { observe, observeAtInstance } from './observations.ts';
import type { Instance } from './parties.ts';
import type { CompositeRun } from './run.ts';

/** A head that takes more steps than this without a new event is in a loop. */
const MAX_FOLDS_PER_EVENT = 64;

/** Takes one step, after which a coordinator also reacts to what now holds of its legs. `event` is undefined if the machine has no such event. */
export function stepAndReactToFolds(run: CompositeRun, instance: Instance, event: MachineEvent | undefined): void {
  if (event === undefined) return;
  stepMachineInstance(run, instance, event);
  if (instance.party.role === 'coordinator') reactToFolds(run, headOf(instance));
}

/** Takes one transition of a machine, and carries out its outputs in their order. Unlike `stepAndReactToFolds`, it checks no fold. */
export function stepMachineInstance(run: CompositeRun, instance: Instance, event: MachineEvent): void {
  const { next, operations } = instance.program.step(instance.state, event);
  if (next !== instance.state && instance.party.role === 'coordinator') headOf(instance).isAtRest = false;
  instance.state = next;
  /** This is the hottest loop of a run, and an index is faster than an iterator. */
  for (let index = 0; index < operations.length; index++) {
    const { type, argument } = operations[index] as MachineOperation;
    switch (type) {
      case 'observe':
        observeOutput(run, instance, argument);
        break;
      case 'send':
        send(run, instance, argument);
        break;
      case 'send to':
        run.additions[instance.composite.index]?.sendFrom(instance, argument);
        break;
      case 'tell':
        tellLegs(run, instance, argument);
        break;
      case 'call':
        callLog(run, instance, argument);
        break;
      case 'start':
      case 'resume':
        setTimer(run, instance.timers[argument] as SimulatedTimer<Instance>, type);
        break;
      case 'disarm':
        instance.timers[argument]?.stop();
        break;
    }
  }
}

const headOf = ({ composite, party }: Instance): Instance => composite.instanceAt(party);

/** Gives a head the event of each fold that holds and that the head handles, until none is left. */
function reactToFolds(run: CompositeRun, head: Instance): void {
  for (let steps = 0; !head.isAtRest; steps++) {
    if (steps === MAX_FOLDS_PER_EVENT) throw new MachineRefused('coordinator-head: it never comes to rest');
    const event = run.folds.next(head.state, head.legs);
    if (event === undefined) head.isAtRest = true;
    else stepMachineInstance(run, head, event);
  }
}

function observeOutput(run: CompositeRun, { party, composite, child }: Instance, id: number): void {
  const idOfParty =
    party === run.secondCoordinator ? run.compiled.idBySecondCoordinator(id, SECOND_COORDINATOR_NAME) : id;
  observe(run, idOfParty, composite, party === run.operator ? run.operatorTarget : child);
}

function send({ world, operatorTarget }: CompositeRun, sender: Instance, message: MachineEvent): void {
  /** There is no network between an operator and the sink. */
  if (sender.machine === 'operator') world.deliverIn(0, sender.composite.children[operatorTarget] as Instance, message);
  /** Each copy is caused by the sender's observation, and not by what has happened to the copy before it. */
  const cause = world.latestObservation;
  for (const link of sender.links) world.send(link, message, cause);
}

function tellLegs(run: CompositeRun, head: Instance, order: MachineEvent): void {
  for (const child of run.addresseesOf(order)) stepMachineInstance(run, head.legs[child] as Instance, order);
}

/** A timer that is resumed keeps the deadline that it had before, also over a crash. */
function setTimer(run: CompositeRun, timer: SimulatedTimer<Instance>, mode: 'start' | 'resume'): void {
  const { world } = run;
  const duration = timer.owner.party.durations[timer.index] as number;
  if (duration === Number.POSITIVE_INFINITY) return;
  const dueAt =
    mode === 'resume' ? Math.max(world.now, timer.dueAt) : world.now + durationOnOwnClock(run, timer, duration);
  world.startTimer(timer, dueAt);
}

function durationOnOwnClock(run: CompositeRun, { owner, index }: SimulatedTimer<Instance>, duration: number): number {
  const skew = run.world.faultAt(owner.party.timerPoints[index] as FaultPoint<ClockSkew>);
  if (skew === undefined) return duration;
  if (skew.factor > 1) run.hasSlowClock = true;
  observeAtInstance(run, owner, run.simulatorObservationIds.skewed);
  /** Whole tenths keep the product exact. */
  const tenths = Math.round(10 * skew.factor);
  return Math.max(1, Math.round((duration * tenths) / 10));
}
