/**
 * This file computes all steps of one state in full, each with its name, its observations and the next state. One step is
 * an action, then its follow-ups at every child, and then the heads' reactions to triggers until none is due.
 *
 * Counterexamples, liveness and the explorer use these steps. The main search computes the same steps as bare integers, in
 * `search/expansion.ts`. Nothing here sorts the children, so a child keeps its index along a path.
 */

import { MachineRefused } from '../../../model/machine/table.ts';
import { Memo } from '../../../properties/int-tables.ts';
import { NO_PROPERTIES, type PropertySet } from '../../../properties/property-set.ts';
import type { ObservationId } from '../observer.ts';
import { childOfField, FIRST_CHILD_FIELD, GLOBAL_FIELD, globalIdIn, type StateVector } from '../state/state-vector.ts';
import type { Action } from './action.ts';
import { type FollowUp, fieldAfterLastRecipient } from './follow-ups.ts';
import { type Guard, guardHolds } from './guard.ts';
import { type MessageTypeSet, NO_MESSAGE_TYPES } from './message-types.ts';
import { NO_OUTCOME_FAULT, type OutcomeFaults } from './outcome-faults.ts';
import type { PartialStep } from './partial-step.ts';
import type { StateSpace } from './state-space.ts';
import { StepOutputs } from './step-outputs.ts';
import { type DueTrigger, MAX_TRIGGERS_PER_STEP } from './triggers.ts';

/** Names an action in a state. `child` is the index of the child that the action is about, or null for a global action. */
export interface ActionLabel {
  readonly name: string;
  readonly child: number | null;
}

export interface StepObservation {
  readonly id: ObservationId;
  /** The index of the child that the observation is about, or null. */
  readonly child: number | null;
  readonly composite: number;
}

/** What the parts of a step add up to. */
interface StepResult {
  readonly next: StateVector;
  readonly observations: readonly StepObservation[];
  readonly violated: PropertySet;
  /** For each timer that the step starts, the action in which that timer would fire. */
  readonly startedTimers: readonly ActionLabel[];
  /** The types of the messages that the step sends. */
  readonly sent: MessageTypeSet;
  readonly outcomeFaults: OutcomeFaults;
}

/** One step of the system. */
export interface Successor extends ActionLabel, StepResult, Pick<Action, 'isFault' | 'delivers'> {}

/** One part of a step: a result of an action, a follow-up at one child, or a reaction to a trigger. */
interface Part extends Omit<StepResult, 'next'> {
  readonly guard: Guard;
  readonly globalId: number;
  /** The field of the child that the part changes, and its new value. `field` is `GLOBAL_FIELD` if it changes no child. */
  readonly field: number;
  readonly localId: number;
  readonly followUps: readonly FollowUp[];
}

/** The part with which a step begins, and the action that it is a result of. */
interface FirstPart extends Pick<Action, 'name' | 'isFault' | 'delivers'> {
  readonly part: Part;
}

const NOTHING: readonly never[] = [];

/** Returns the steps of a single state. For many states, keep one `Successors`. */
export const successorsOf = (space: StateSpace, state: StateVector): readonly Successor[] =>
  new Successors(space).of(state);

/** A part depends only on the global state and on one field, so many states share it. This class caches the parts. */
export class Successors {
  private readonly space: StateSpace;
  private readonly outputs: StepOutputs;
  /** A `Memo` caches a value under a key of three integers. */
  private readonly firstParts = new Memo<readonly FirstPart[]>();
  private readonly followUpParts = new Memo<Part | undefined>();
  private readonly triggerParts = new Memo<readonly Part[]>();

  constructor(space: StateSpace) {
    this.space = space;
    this.outputs = new StepOutputs(space.machines);
  }

  of(state: StateVector): readonly Successor[] {
    const facts = this.space.triggers.factsByComposite(state);
    const unchanged: StepResult = {
      next: state,
      observations: NOTHING,
      violated: NO_PROPERTIES,
      startedTimers: NOTHING,
      sent: NO_MESSAGE_TYPES,
      outcomeFaults: NO_OUTCOME_FAULT,
    };
    const successors: Successor[] = [];
    for (let field = GLOBAL_FIELD; field < state.length; field++) {
      const child = childOrNull(field);
      const firstParts = this.firstPartsOf(globalIdIn(state), state[field] as number, field);
      for (const { name, isFault, delivers, part } of firstParts) {
        if (!guardHolds(part.guard, facts)) continue;
        for (const result of this.complete(unchanged, part, 0)) {
          const { next, observations, violated, startedTimers, sent, outcomeFaults } = result;
          successors.push({
            name,
            child,
            isFault,
            delivers,
            next,
            observations,
            violated,
            startedTimers,
            sent,
            outcomeFaults,
          });
        }
      }
    }
    return successors;
  }

  /** Applies a part and all that follows from it. A reaction to a trigger may branch, so there may be several results. */
  private complete(before: StepResult, part: Part, triggersSoFar: number): readonly StepResult[] {
    const result = this.withFollowUps(withPart(before, part), part.followUps);
    const due = this.dueTrigger(result.next);
    if (due === undefined) return [result];
    const reactions = this.triggerPartsOf(due, globalIdIn(result.next));
    if (triggersSoFar === MAX_TRIGGERS_PER_STEP) throw new MachineRefused('coordinator-head: it never comes to rest');
    const facts = this.space.triggers.factsByComposite(result.next);
    return reactions
      .filter(({ guard }) => guardHolds(guard, facts))
      .flatMap((reaction) => this.complete(result, reaction, triggersSoFar + 1));
  }

  private withFollowUps(before: StepResult, followUps: readonly FollowUp[]): StepResult {
    let result = before;
    for (const followUp of followUps) {
      for (let field = FIRST_CHILD_FIELD; field < fieldAfterLastRecipient(followUp, result.next); field++) {
        const part = this.followUpPartOf(followUp, result.next, field);
        if (part !== undefined) result = withPart(result, part);
      }
    }
    return result;
  }

  /** Unlike `Triggers.dueIn`, this asks every head, so the table of a head also notes the events that it ignores. */
  private dueTrigger(state: StateVector): DueTrigger | undefined {
    const { triggers, assembly } = this.space;
    for (let head = 0; head < assembly.heads; head++) {
      const due = triggers.dueAt(globalIdIn(state), head, triggers.factsIn(state, head));
      if (due !== undefined) return due;
    }
    return undefined;
  }

  /** Returns the results of the global actions for `GLOBAL_FIELD`, and otherwise those of the child in that field. */
  private firstPartsOf(globalId: number, idInField: number, field: number): readonly FirstPart[] {
    const { space } = this;
    return this.firstParts.of(globalId, idInField, field, () => {
      if (field > FIRST_CHILD_FIELD) {
        const ofFirstChild = this.firstPartsOf(globalId, idInField, FIRST_CHILD_FIELD);
        return ofFirstChild.map((first) => ({ ...first, part: movedTo(field, first.part) }));
      }
      const actions =
        field === GLOBAL_FIELD ? space.actionsOfGlobal(globalId) : space.actionsOfChild(globalId, idInField);
      return actions.flatMap(({ name, isFault, delivers, results }) =>
        results.map((step) => ({ name, isFault, delivers, part: this.partOf(step, field) })),
      );
    });
  }

  private followUpPartOf(followUp: FollowUp, state: StateVector, field: number): Part | undefined {
    const [globalId, localId] = [globalIdIn(state), state[field] as number];
    const ofFirstChild = this.followUpParts.of(followUp.id, globalId, localId, () => {
      const step = this.space.afterFollowUp(followUp, globalId, localId);
      return step === undefined ? undefined : this.partOf(step, FIRST_CHILD_FIELD);
    });
    return ofFirstChild === undefined || field === FIRST_CHILD_FIELD ? ofFirstChild : movedTo(field, ofFirstChild);
  }

  private triggerPartsOf(due: DueTrigger, globalId: number): readonly Part[] {
    return this.triggerParts.of(due.head, due.event, globalId, () =>
      this.space.afterTrigger(due, globalId).map((step) => this.partOf(step, GLOBAL_FIELD)),
    );
  }

  private partOf(step: PartialStep, field: number): Part {
    const { space, outputs } = this;
    const child = childOrNull(field);
    const timers = outputs.startedTimers(step);
    return {
      guard: step.guard,
      globalId: space.globalIdAfter(step),
      field,
      localId: child === null ? 0 : space.localIdAfter(step),
      followUps: step.followUps,
      observations: step.observations.map(({ id, isAboutChild, composite }) => ({
        id,
        child: isAboutChild ? child : null,
        composite,
      })),
      violated: step.violated,
      startedTimers: timers.length === 0 ? NOTHING : timers.map((name) => ({ name, child })),
      sent: outputs.sentTypes(step),
      outcomeFaults: step.outcomeFaults,
    };
  }
}

const childOrNull = (field: number): number | null => (field === GLOBAL_FIELD ? null : childOfField(field));

/** Turns a part of the first child into the same part of another child. That is cheaper than computing it again. */
function movedTo(field: number, part: Part): Part {
  const { guard, globalId, localId, followUps, violated, sent, outcomeFaults } = part;
  const child = childOfField(field);
  const observations = part.observations.map(({ id, child: about, composite }) => ({
    id,
    child: about === null ? null : child,
    composite,
  }));
  const startedTimers = part.startedTimers.map(({ name }) => ({ name, child }));
  return { guard, globalId, field, localId, followUps, observations, violated, startedTimers, sent, outcomeFaults };
}

function withPart(result: StepResult, part: Part): StepResult {
  const next = result.next.slice();
  next[GLOBAL_FIELD] = part.globalId;
  if (part.field !== GLOBAL_FIELD) next[part.field] = part.localId;
  return {
    next,
    observations: joined(result.observations, part.observations),
    violated: result.violated | part.violated,
    startedTimers: joined(result.startedTimers, part.startedTimers),
    sent: result.sent | part.sent,
    outcomeFaults: result.outcomeFaults | part.outcomeFaults,
  };
}

/** Returns one of the two lists if the other is empty, since a graph keeps these lists for all of its edges. */
function joined<Item>(first: readonly Item[], second: readonly Item[]): readonly Item[] {
  if (second.length === 0) return first;
  return first.length === 0 ? second : [...first, ...second];
}
