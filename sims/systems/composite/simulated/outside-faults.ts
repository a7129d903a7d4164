/**
 * This file schedules and injects the faults that come from outside, whatever the parties are doing: revocations, operators, attackers, and
 * faults of the log's storage. A correct machine ignores or survives them.
 */
import { OUTSIDE_FAULT_STIMULI } from '../../../composite/faults.ts';
import { FAULT_CLASSES } from '../../../composite/scenario.ts';
import type { MachineEvent } from '../../../simulator/parties.ts';
import { NO_CAUSE } from '../../../simulator/world.ts';
import { stepLog } from './decision-log.ts';
import type { OutsideFault } from './fault-points.ts';
import { observe } from './observations.ts';
import type { Composite, Instance } from './parties.ts';
import { stepAndReactToFolds, stepMachineInstance } from './reactions.ts';
import type { CompositeRun, OutsideSource } from './run.ts';

export function scheduleOutsideFault({ world, timing }: CompositeRun, source: OutsideSource): void {
  const wait = world.faultAt(source.waitPoint);
  if (wait === undefined) return;
  const dueAt = world.now + wait.delayMs;
  if (dueAt < timing.faultsEndAt) world.schedule(dueAt, { kind: 'outside fault', source }, NO_CAUSE);
}

export function injectOutsideFault(run: CompositeRun, source: OutsideSource): void {
  run.world.steps++;
  run.nameStep?.(OUTSIDE_FAULT_STIMULI[source.faultClass]);
  const due = run.world.faultAt(source.point);
  if (due !== undefined && carryOut(run, due))
    run.listeners.counters.countInjection(FAULT_CLASSES.indexOf(source.faultClass));
  scheduleOutsideFault(run, source);
}

/** Returns false if the fault has no effect, because its target is down or the draft has no such act. */
function carryOut(run: CompositeRun, due: OutsideFault): boolean {
  const { events } = run;
  const composite = run.composites[due.composite ?? 0] as Composite;
  /** This is undefined unless the fault names a child, and only those faults use it. */
  const child = composite.children.find(({ party }) => party.name === due.child) as Instance;
  switch (due.fault) {
    /** An attacker tries to reverse the effect twice: with the handle that has posted it, and with one that fails verification. */
    case 'undo with a used handle':
      return stepIfUp(run, child, events.child.undo) && stepIfUp(run, child, events.child.unverifiedCompensation);
    /** An attacker alters the pending effect after the child has prepared it. */
    case 'effect changed':
      return stepIfUp(run, child, events.child.effectChanged);
    /** A compromised child tries to write ABORT to the log before its timer has fired. */
    case 'early abort':
      return stepIfUp(run, child, events.child.impatient);
    case 'legal stop':
      return stopByLaw(run, child);
    case 'child handle revoked':
      observe(run, run.simulatorObservationIds.childRevoked, composite, child.child);
      child.isRevoked = true;
      stepIfUp(run, child, events.child.revoked);
      return true;
    case 'composite handle revoked':
      observe(run, run.simulatorObservationIds.handleRevoked, composite);
      composite.isHandleRevoked = true;
      for (const coordinator of run.coordinators.filter(({ isDown }) => !isDown))
        stepAndReactToFolds(run, composite.instanceAt(coordinator), events.head.handleRevoked);
      return true;
    case 'operator aborts':
    case 'operator decides': {
      const commits = due.fault === 'operator decides' && run.haveEnoughPromised(composite);
      // The operator acts at the sink of one child, which gets its messages. `child.child` is the index of that child.
      run.operatorTarget = child.child;
      stepMachineInstance(
        run,
        composite.instanceAt(run.operator),
        commits ? events.operator.commit : events.operator.abort,
      );
      return true;
    }
    case 'log restarts':
      for (const each of run.composites) {
        observe(run, run.simulatorObservationIds.logCrashed, each);
        stepLog(run, each, events.log.crash);
      }
      return true;
    case 'log collects old decisions':
      stepLog(run, composite, events.log.collect);
      return true;
    /** The remaining faults are the acts of a rogue coordinator, which follows no rule. */
    default: {
      const head = composite.instanceAt(run.coordinator);
      const actor = due.child === undefined ? head : (head.legs[child.child] as Instance);
      return run.rules.coordinator === 'rogue' && takeRogueStep(run, actor, events.rogue[due.fault]);
    }
  }
}

/** Lets a rogue coordinator take a step against its rules, and marks the call to the log that the step has opened, if any. */
function takeRogueStep(run: CompositeRun, rogue: Instance, event: MachineEvent): boolean {
  const earlierCall = rogue.awaitedCall;
  const hasStepped = stepIfUp(run, rogue, event);
  if (rogue.awaitedCall !== undefined && rogue.awaitedCall !== earlierCall) rogue.awaitedCall.isLie = true;
  return hasStepped;
}

function stepIfUp(run: CompositeRun, instance: Instance, event: MachineEvent): boolean {
  if (instance.party.isDown) return false;
  stepMachineInstance(run, instance, event);
  return true;
}

/** A legal stop forbids the child to post. With `stopsOnlyPromises`, a scenario stops only children that have promised. */
function stopByLaw(run: CompositeRun, child: Instance): boolean {
  if (child.party.isDown || (run.scenario.stopsOnlyPromises && !run.hasPromised(child))) return false;
  child.composite.hadLegalStop = true;
  observe(run, run.simulatorObservationIds.stopped, child.composite, child.child);
  stepMachineInstance(run, child, run.events.child.stop);
  return true;
}
