/**
 * This file turns the monitor of one property into a transition table. States are numbered as they are met, and the number 0 is the
 * initial state. The monitor's own function computes each transition when it is first needed, and the table remembers the result.
 */
import { ABSENT, IntMap } from '../int-tables.ts';
import { type Judgement, looksAt, type Monitor, type Property } from '../property.ts';
import { type Letter, observationOf, standingOf } from './letter.ts';
import {
  MAX_GLOBAL_STATES,
  MAX_LOCAL_STATES,
  type MonitorTransition,
  monitorTransition,
} from './monitor-transition.ts';

/** `addLetter` returns this for a letter that the monitor does not read. */
export const IGNORED_LETTER = -1;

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
  /** The key of a transition is the global state, the local state and the letter. */
  private readonly transitions = new IntMap();
  private letterCount = 0;

  /** The judgement tells the monitor which switches the draft has. */
  constructor(property: Property, judgement: Judgement) {
    this.property = property;
    this.monitor = property.monitor(judgement);
    this.globals = new StateNumbers(this.monitor.whole, MAX_GLOBAL_STATES, this.monitor.keyOfWhole);
    this.locals = new StateNumbers(this.monitor.child, MAX_LOCAL_STATES);
  }

  /** Gives a new letter a number in this monitor's own alphabet. The caller keeps that number for `step`. */
  addLetter({ body, about }: Letter): number {
    return looksAt(this.property, body.type, standingOf(about)) ? this.letterCount++ : IGNORED_LETTER;
  }

  /** `letterNumber` is what `addLetter` has returned for `letter`. The letter itself is read only if the transition is new. */
  step(global: number, local: number, letterNumber: number, letter: Letter): MonitorTransition {
    const known = this.transitions.get(global, local, letterNumber);
    if (known !== ABSENT) return known;
    return this.transitions.set(global, local, letterNumber, this.compute(global, local, letter));
  }

  /** Returns the states for which these numbers stand. */
  statesOf(global: number, local: number): readonly [global: unknown, local: unknown] {
    return [this.globals.states[global], this.locals.states[local]];
  }

  private compute(global: number, local: number, letter: Letter): MonitorTransition {
    const globalState = this.globals.states[global];
    const localState = this.locals.states[local];
    const step = this.monitor.step(globalState, localState, observationOf(letter), standingOf(letter.about));
    const nextLocal = step.child === localState ? local : this.locals.numberOf(step.child);
    const nextGlobal = step.whole === globalState ? global : this.globals.numberOf(step.whole);
    return monitorTransition(step, nextGlobal, nextLocal);
  }
}
