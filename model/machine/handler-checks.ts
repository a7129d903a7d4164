/**
 * Finds mistakes in the handlers that an author has added to a built-in machine. A handler that never runs is never
 * checked, so a pass would say nothing about it. `single-machine-search.ts` tells which handlers can run.
 *
 * An author who means a handler never to run lists its event in the field `unreachable`, and then gets no complaint.
 */

import type { AnyStateMachine } from 'xstate';
import { type ModelNote, notesOfKind } from '../model-note.ts';
import { nearestNameAdvice } from '../nearest-name.ts';
import { NameRefused } from './chart-names.ts';
import type { ChartState } from './chart-states.ts';
import { type HandlerBranch, handlerMatchesEvent, handlersOf } from './handlers.ts';
import type { EventObject, RoleMachine } from './setup.ts';
import { type SingleMachineSearch, type SingleMachineState, searchSingleMachine } from './single-machine-search.ts';
import { adviceToListAsUnreachable, isListedAsUnreachable, type UnreachableEventsByMachine } from './unreachable.ts';

/**
 * A field that the sender puts into a message, and that the engines leave out to keep the tables small. For example, a
 * child sends `PREPARE_FAILED` with a `reason`, and the coordinator gets the event without one.
 */
export interface DroppedField {
  readonly field: string;
  /** The event with the field. */
  readonly sent: EventObject;
  /** The events that the receiver may get in its place. */
  readonly delivered: readonly EventObject[];
}

export interface HandlerContext {
  /** The name of the machine in the draft file. */
  readonly name: string;
  readonly unreachable: UnreachableEventsByMachine | undefined;
  /** Whether an event of the alphabet can occur under this draft. By default every event can. */
  readonly mayCome?: (event: EventObject) => boolean;
  readonly dropped?: readonly DroppedField[];
}

export interface HandlerFindings {
  /** Warnings, which do not change a verdict. */
  readonly notes: readonly ModelNote[];
  /** The mistakes that keep a handler from being checked. They make `verify` and `prove` inconclusive. */
  readonly unchecked: readonly string[];
}

const TIMER = 'TIMER.';

/** Throws for a handler whose event nothing sends or raises, since the event's name is then probably misspelt. */
function refuseUnknownEvents(
  handlers: readonly HandlerBranch[],
  role: RoleMachine,
  { taken }: SingleMachineSearch,
): void {
  const types = role.alphabet.map(({ type }) => type);
  const raisedTypes = Object.values(role.machine.implementations.actions).map(
    (action) => (action as { readonly event?: EventObject }).event?.type ?? '',
  );
  const isKnown = ({ event, transition }: HandlerBranch): boolean =>
    taken.has(transition) || [...types, ...raisedTypes].some((type) => handlerMatchesEvent(event, type));
  const unknown = handlers.find((each) => !isKnown(each));
  if (unknown === undefined) return;
  const { place, event } = unknown;
  const how = event.startsWith(TIMER)
    ? `start it with outputs.start('${event.slice(TIMER.length)}')`
    : 'let a machine send it';
  const reason = `${place} handles "${event}", which never comes to this machine`;
  throw new NameRefused(event, reason, `${nearestNameAdvice(event, types)}; if it is new, ${how}`);
}

/** The handlers that would do something, and that the search has never taken. */
function neverTaken(
  handlers: readonly HandlerBranch[],
  builtIn: AnyStateMachine,
  { taken }: SingleMachineSearch,
): readonly HandlerBranch[] {
  // The draft's rules may switch a built-in guard off. That is no mistake if another branch for the event is taken.
  const isSwitchedOff = ({ place, event, guard }: HandlerBranch): boolean =>
    String(guard) in builtIn.implementations.guards &&
    handlers.some((other) => other.place === place && other.event === event && taken.has(other.transition));
  return handlers.filter((each) => !each.isInert && !taken.has(each.transition) && !isSwitchedOff(each));
}

/** Whether this is the handler of a timer, the machine reaches its state, and the timer is never running there. */
function lacksTimer({ node, event }: HandlerBranch, { reached }: SingleMachineSearch): boolean {
  const inItsState = reached.filter(({ state }) => state.snapshot._nodes.includes(node));
  const hasTimer = ({ runningTimers }: SingleMachineState): boolean =>
    runningTimers.some((timer) => handlerMatchesEvent(event, timer));
  return event.startsWith(TIMER) && inItsState.length > 0 && !inItsState.some(hasTimer);
}

/**
 * The first dropped field on which the handler's guard depends. A guard depends on a field if, in some state, XState
 * chooses the handler for the sent event and for none of the delivered ones, or the other way round.
 */
function droppedFieldReadBy(
  { transition, event, guard }: HandlerBranch,
  { machine }: RoleMachine,
  states: ReadonlySet<ChartState>,
  dropped: readonly DroppedField[],
): string | undefined {
  if (guard === undefined) return undefined;
  const isChosen = ({ snapshot }: ChartState, received: EventObject): boolean =>
    machine.getTransitionData(snapshot, received).some((each) => each === transition);
  const matters = ({ sent, delivered }: DroppedField): boolean =>
    handlerMatchesEvent(event, sent.type) &&
    [...states].some((state) => delivered.every((each) => isChosen(state, each) !== isChosen(state, sent)));
  return dropped.find(matters)?.field;
}

/** Checks the handlers that the edited machine `role` has and that `builtIn` lacks. It may throw `NameRefused`. */
export function checkHandlers(role: RoleMachine, builtIn: AnyStateMachine, context: HandlerContext): HandlerFindings {
  const { name, unreachable, mayCome = () => true, dropped = [] } = context;
  const builtInKeys = new Set(handlersOf(builtIn.root).map(({ key }) => key));
  const added = handlersOf(role.machine.root).filter(({ key }) => !builtInKeys.has(key));
  if (added.length === 0) return { notes: [], unchecked: [] };
  const meantToRun = added.filter(({ event }) => !isListedAsUnreachable(unreachable, name, event));
  const search = searchSingleMachine(role, mayCome);
  refuseUnknownEvents(meantToRun, role, search);

  const dead = neverTaken(meantToRun, builtIn, search);
  const deadHandlers = dead.map(({ place, event }) => `nothing can trigger a handler of "${event}" in ${place}`);
  const unstartedTimers = dead
    .filter((each) => lacksTimer(each, search))
    .map(
      ({ place, event }) =>
        `the ${name} handles "${event}" in ${place}, where that timer never runs: start it, ${adviceToListAsUnreachable(name, event)}`,
    );
  const states = new Set(search.reached.map(({ state }) => state));
  const guardsOnDroppedFields = meantToRun.flatMap((each) => {
    const field = droppedFieldReadBy(each, role, states, dropped);
    if (field === undefined) return [];
    return `a guard of the ${name} on "${each.event}" in ${each.place} depends on "${field}", which the harness leaves out of that event: send it in a message of your own, ${adviceToListAsUnreachable(name, each.event)}`;
  });
  const overlappingAccesses = added
    .filter(({ transition }) => search.overlapping.has(transition))
    .map(
      ({ place, event }) =>
        `on "${event}" in ${place} it accesses the log while an earlier access has no response. The harness then drops that response, so it is not checked whether the machine would take it for the later one`,
    );
  return {
    notes: [
      ...notesOfKind('dead-handler', new Set(deadHandlers)),
      ...notesOfKind('overlapping-accesses', new Set(overlappingAccesses)),
    ],
    unchecked: [...new Set([...unstartedTimers, ...guardsOnDroppedFields])],
  };
}
