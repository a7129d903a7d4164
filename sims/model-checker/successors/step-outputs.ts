/**
 * Fairness depends on two things that the state after a step does not show: which timers the step has started again, and
 * which messages it has sent again. This file reads both from the outputs of the transitions that the step has taken.
 */
import type { Output } from '../../../model/outputs.ts';
import { headName, timerFiresName } from './action.ts';
import type { Machines } from './machines.ts';
import { type MessageTypeSet, NO_MESSAGE_TYPES } from './message-types.ts';
import type { PartialStep } from './partial-step.ts';
import { roleOfTransition, rowOfTransition, type TransitionId } from './transition-id.ts';

const NO_NAMES: readonly string[] = [];

export class StepOutputs {
  private readonly machines: Machines;
  private readonly timersByTransition = new Map<TransitionId, readonly string[]>();

  constructor(machines: Machines) {
    this.machines = machines;
  }

  /** Returns each timer that the step starts, as the name of the action in which it fires: "ttl fires at child". */
  startedTimers({ transitions }: PartialStep): readonly string[] {
    let names = NO_NAMES;
    for (const transition of transitions) {
      const more = this.timersByTransition.getOrInsertComputed(transition, () => this.timersStartedBy(transition));
      if (more.length > 0) names = names.length === 0 ? more : [...names, ...more];
    }
    return names;
  }

  /** Returns the types of the messages that the step sends between a child and its leg. */
  sentTypes({ transitions }: PartialStep): MessageTypeSet {
    let sent = NO_MESSAGE_TYPES;
    for (const transition of transitions) {
      const role = roleOfTransition(transition);
      if (role !== 'child' && role !== 'leg') continue;
      for (const output of this.outputsOf(transition))
        if (output.type === 'send') sent |= this.machines.messageTypes.setOf(output.message);
    }
    return sent;
  }

  private timersStartedBy(transition: TransitionId): readonly string[] {
    const role = roleOfTransition(transition);
    if (role === 'log' || role === 'operator') return NO_NAMES;
    // A transition does not say which of the two heads has taken it, so the timer is listed for both.
    const owners = role === 'head' ? [0, 1].map((head) => headName(this.machines, head)) : [role];
    // `arm` sets a timer. In the mode `resume` the timer keeps its old deadline, so only `start` postpones it.
    return this.outputsOf(transition).flatMap((output) =>
      output.type === 'arm' && output.mode === 'start'
        ? owners.map((owner) => timerFiresName(output.timer, owner))
        : [],
    );
  }

  private outputsOf(transition: TransitionId): readonly Output[] {
    return this.machines[roleOfTransition(transition)]?.outputs[rowOfTransition(transition)] ?? [];
  }
}
