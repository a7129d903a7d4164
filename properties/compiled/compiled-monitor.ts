/**
 * This file turns the monitor of one property into a transition table. A monitor has a global state for the composite (`whole`), and a
 * local state for each child (`child`). States are numbered as they are met, and the number 0 is the initial state. The monitor's own
 * function computes each transition when it is first needed, and the table remembers the result.
 */
import { ABSENT, IntMap } from '../int-tables.ts';
import { type Monitor, type MonitorSettings, type Property, readsObservation } from '../property.ts';
import { type AbstractObservation, toChildMembership, withPlaceholderFields } from './abstract-observation.ts';
import {
  MAX_GLOBAL_STATES,
  MAX_LOCAL_STATES,
  type MonitorTransition,
  monitorTransition,
} from './monitor-transition.ts';

/** `addObservation` returns this for an observation that the monitor does not read. */
export const IGNORED_OBSERVATION = -1;

/** A monitor's states are plain JSON values, and equal values get the same number. */
class StateNumbers {
  readonly states: unknown[] = [];
  private readonly numbersByKey = new Map<string, number>();
  private readonly limit: number;
  private readonly keyOf: (state: unknown) => string;

  constructor(initialState: unknown, limit: number, keyOf: (state: unknown) => string = JSON.stringify) {
    this.limit = limit;
    this.keyOf = keyOf;
    this.numberOf(initialState);
  }

  numberOf(state: unknown): number {
    const key = this.keyOf(state);
    const known = this.numbersByKey.get(key);
    if (known !== undefined) return known;
    const number = this.states.length;
    if (number >= this.limit) throw new RangeError(`a monitor has more than ${this.limit} states`);
    this.numbersByKey.set(key, number);
    this.states.push(state);
    return number;
  }
}

export class CompiledMonitor {
  readonly property: Property;
  private readonly monitor: Monitor<unknown, unknown>;
  private readonly globals: StateNumbers;
  private readonly locals: StateNumbers;
  /** The key of a transition is the global state, the local state and the observation id. */
  private readonly transitions = new IntMap();
  private observationCount = 0;

  /** The settings tell the monitor who has written the trace, and which switches the draft has. */
  constructor(property: Property, settings: MonitorSettings) {
    this.property = property;
    this.monitor = property.monitor(settings);
    this.globals = new StateNumbers(this.monitor.whole, MAX_GLOBAL_STATES, this.monitor.keyOfWhole);
    this.locals = new StateNumbers(this.monitor.child, MAX_LOCAL_STATES);
  }

  /** Gives a new observation an id that is valid only for this monitor. The caller keeps that id for `step`. */
  addObservation({ body, about }: AbstractObservation): number {
    return readsObservation(this.property, body.type, toChildMembership(about))
      ? this.observationCount++
      : IGNORED_OBSERVATION;
  }

  /** `observationId` is what `addObservation` has returned for `observation`. The observation itself is read only if the transition is new. */
  step(global: number, local: number, observationId: number, observation: AbstractObservation): MonitorTransition {
    const known = this.transitions.get(global, local, observationId);
    if (known !== ABSENT) return known;
    return this.transitions.set(global, local, observationId, this.compute(global, local, observation));
  }

  /** Returns the states for which these numbers stand. */
  statesOf(global: number, local: number): readonly [global: unknown, local: unknown] {
    return [this.globals.states[global], this.locals.states[local]];
  }

  private compute(global: number, local: number, observation: AbstractObservation): MonitorTransition {
    const globalState = this.globals.states[global];
    const localState = this.locals.states[local];
    const step = this.monitor.step(
      globalState,
      localState,
      withPlaceholderFields(observation),
      toChildMembership(observation.about),
    );
    const nextLocal = step.child === localState ? local : this.locals.numberOf(step.child);
    const nextGlobal = step.whole === globalState ? global : this.globals.numberOf(step.whole);
    return monitorTransition(step, nextGlobal, nextLocal);
  }
}
