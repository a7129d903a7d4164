/**
 * This file shows the monitors what happens in a step. Each method takes a partial step and one thing that has happened.
 * It returns the step with that observation recorded, the monitors' memories (one integer for the composite, and one for the child) advanced, and
 * their findings added. If the assembly has no observer, the step is returned as it is.
 */
import type { ObservationBody } from '../../../model/observation.ts';
import type { LogAccess, LogReply, Output } from '../../../model/outputs.ts';
import { NO_PROPERTIES } from '../../../properties/property-set.ts';
import type { MachineRole } from '../assembly.ts';
import {
  ABOUT_COMPOSITE,
  AT_END_OF_TRACE,
  NOT_OBSERVED,
  type ObservationId,
  type ObservationSource,
  type ObservedParty,
  type Observer,
} from '../observer.ts';
import type { Machines } from './machines.ts';
import {
  compositeStateOf,
  type PartialStep,
  withCompositeState,
  withCurrentComposite,
  withFollowUp,
  withLocal,
  withStepFields,
} from './partial-step.ts';

/** The observer asks which head an observation belongs to. An observation of a child or of the log counts as the first head's. */
const FIRST_HEAD: number = 0;

export class Monitoring {
  private readonly machines: Machines;
  private readonly observer: Observer | undefined;

  constructor(machines: Machines) {
    this.machines = machines;
    this.observer = machines.assembly.observer;
  }

  /** Records one observation in the current composite. All other methods end here. */
  record(step: PartialStep, id: ObservationId | undefined, isAboutChild: boolean): PartialStep {
    const { observer, machines } = this;
    if (observer === undefined || id === undefined || id === NOT_OBSERVED) return step;
    const { composite, local } = step;
    // The legs have not carried out an earlier order yet, and their observations must come first. A message only enters the network.
    if (step.followUps.some(({ kind }) => kind !== 'message'))
      return withFollowUp(step, machines.followUps.observation(id, composite));

    // An observation has another id for each group of children, since monitors treat optional children differently.
    const observed = isAboutChild ? observer.forGroup(id, machines.groupOf(local)) : id;
    const result = observer.step(compositeStateOf(step).memory, isAboutChild ? local.memory : 0, observed);
    let advanced = withCompositeState(step, { memory: result.globalMemory });
    if (isAboutChild && result.localMemory !== local.memory)
      advanced = withLocal(advanced, { memory: result.localMemory });

    const observations = [...step.observations, { id: observed, isAboutChild, composite }];
    const isFirstViolation = result.violated !== NO_PROPERTIES && step.violated === NO_PROPERTIES;
    // A counterexample ends at its violation, and a decision that is sent there counts as a step although it never arrives.
    return withStepFields(advanced, {
      exercised: step.exercised | result.exercised,
      violated: step.violated | result.violated,
      unjudged: step.unjudged | result.unjudged,
      lengthToViolation: isFirstViolation
        ? observer.countRegistrySteps(observations, AT_END_OF_TRACE)
        : step.lengthToViolation,
      observations,
    });
  }

  /** Records an output of a machine, if that output is an observation. `head` is the coordinator of a head or a leg. */
  output(step: PartialStep, role: MachineRole, output: Output, head = FIRST_HEAD): PartialStep {
    if (output.type !== 'observe') return step;
    const isAboutChild = role === 'leg' || role === 'child' || role === 'operator';
    const observedHead = this.machines.compositeCount === 1 ? head : FIRST_HEAD;
    return this.record(
      step,
      this.observer?.emitted(role, observedHead, output.observation, isAboutChild),
      isAboutChild,
    );
  }

  /** Records a fault that no machine reports. */
  fault(step: PartialStep, body: ObservationBody, isAboutChild: boolean): PartialStep {
    return this.record(step, this.observer?.emitted('engine', FIRST_HEAD, body, isAboutChild), isAboutChild);
  }

  /** Records a fault of the log, which all composites observe. */
  logFault(step: PartialStep, source: ObservationSource, body: ObservationBody): PartialStep {
    const id = this.observer?.emitted(source, FIRST_HEAD, body, ABOUT_COMPOSITE);
    let recorded = step;
    for (let composite = 0; composite < this.machines.compositeCount; composite++)
      recorded = this.record(withCurrentComposite(recorded, composite), id, ABOUT_COMPOSITE);
    return withCurrentComposite(recorded, step.composite);
  }

  /** Records an output of the log. If two composites share the register, the other one observes it as a foreign write. */
  logOutput(step: PartialStep, output: Output): PartialStep {
    const { observer, machines } = this;
    let recorded = this.output(step, 'log', output);
    if (machines.assembly.sharedRegister !== true || observer === undefined || output.type !== 'observe')
      return recorded;
    const write = observer.emitted('log', FIRST_HEAD, output.observation, ABOUT_COMPOSITE);
    const foreignWrite = observer.asForeignWrite(write);
    for (let composite = 0; composite < machines.compositeCount; composite++)
      if (composite !== step.composite)
        recorded = this.record(withCurrentComposite(recorded, composite), foreignWrite, ABOUT_COMPOSITE);
    return withCurrentComposite(recorded, step.composite);
  }

  timerFired(step: PartialStep, party: ObservedParty, timer: number): PartialStep {
    return this.record(step, this.observer?.fired(this.asObserved(party), timer), party === 'child');
  }

  crashed(step: PartialStep, party: ObservedParty): PartialStep {
    return this.record(step, this.observer?.crashed(this.asObserved(party)), party === 'child');
  }

  restarted(step: PartialStep, party: ObservedParty): PartialStep {
    return this.record(step, this.observer?.restarted(this.asObserved(party)), party === 'child');
  }

  logInvoked(step: PartialStep, party: ObservedParty, access: LogAccess): PartialStep {
    return this.record(step, this.observer?.invoked(this.asObserved(party), access), party === 'child');
  }

  logAnswered(step: PartialStep, party: ObservedParty, access: LogAccess, reply: LogReply): PartialStep {
    return this.record(step, this.observer?.answered(this.asObserved(party), access, reply), party === 'child');
  }

  /** With two composites, the second head is the only head that the monitors of its composite know. */
  private asObserved(party: ObservedParty): ObservedParty {
    return party === 'second head' && this.machines.compositeCount > 1 ? 'head' : party;
  }
}
