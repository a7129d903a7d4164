/**
 * Monitors compiled to tables, like machines: states are numbered, and the monitor's own pure step computes each row on
 * first use, so the same rule judges at full speed. The letters of these tables are observations without seq, time,
 * composite and names of children, so a monitor must not use those fields. `judge.ts` runs the same monitors without
 * tables; a test checks that both agree.
 */

import type { Role } from '../model/names.ts';
import type { Observation, ObservationBody } from '../model/observation.ts';
import { ABSENT, IntMap } from './int-tables.ts';
import { type Judgement, looksAt, type Monitor, type Property, type Standing } from './property.ts';

const CHILD_BITS = 7;
const WHOLE_BITS = 20;
const CHILDREN = 1 << CHILD_BITS;

/** A filled row contains the next states and these flags. */
export const EXERCISED = 1;
export const VIOLATED = 2;
export const UNJUDGED = 4;
const NEXT_CHILD_SHIFT = 3;
const NEXT_WHOLE_SHIFT = 3 + CHILD_BITS;

export interface Letter {
  readonly role: Role;
  readonly body: ObservationBody;
  /** The composite as a whole, or the kind of child that the observation is about. */
  readonly about: 'composite' | 'required' | 'unprepared' | 'optional';
  /** The party, if the role is not enough: there may be two coordinators. */
  readonly party?: string;
  /** The name of the child, if monitors must tell children apart: the steps of a saga build on each other. */
  readonly child?: string;
}

class Interned {
  readonly states: unknown[] = [];
  private readonly byKey = new Map<string, number>();
  private readonly limit: number;

  constructor(limit: number) {
    this.limit = limit;
  }

  index(state: unknown): number {
    const key = JSON.stringify(state);
    const known = this.byKey.get(key);
    if (known !== undefined) return known;
    const index = this.states.length;
    if (index >= this.limit) throw new RangeError(`a monitor has more than ${this.limit} states`);
    this.byKey.set(key, index);
    this.states.push(state);
    return index;
  }
}

export class CompiledMonitor {
  readonly property: Property;
  private readonly monitor: Monitor<unknown, unknown>;
  private readonly wholes = new Interned(1 << WHOLE_BITS);
  private readonly children = new Interned(CHILDREN);
  private readonly rows = new IntMap();
  private known = 0;

  constructor(property: Property, judgement: Judgement) {
    this.property = property;
    this.monitor = property.monitor(judgement);
    this.wholes.index(this.monitor.whole);
    this.children.index(this.monitor.child);
  }

  /** This monitor's number for a new letter, or -1 if it does not look at the letter. */
  addLetter({ body, about }: Letter): number {
    if (!looksAt(this.property, body.type, standingOf(about))) return -1;
    return this.known++;
  }

  /** Packed row: flags in the low three bits, next child state, next state of the whole. State 0 is the initial one. */
  step(whole: number, child: number, own: number, source: Letter): number {
    const row = this.rows.get(whole, child, own);
    return row === ABSENT ? this.fill(whole, child, own, source) : row;
  }

  /** The states that these numbers stand for. */
  statesOf(whole: number, child: number): readonly [whole: unknown, child: unknown] {
    return [this.wholes.states[whole], this.children.states[child]];
  }

  private fill(whole: number, child: number, own: number, source: Letter): number {
    const wholeState = this.wholes.states[whole];
    const childState = this.children.states[child];
    const step = this.monitor.step(wholeState, childState, observationOf(source), standingOf(source.about));
    const next = step.child === childState ? child : this.children.index(step.child);
    const row =
      (step.exercised === true ? EXERCISED : 0) |
      (step.violated === true ? VIOLATED : 0) |
      (step.unjudged === true ? UNJUDGED : 0) |
      (next << NEXT_CHILD_SHIFT) |
      ((step.whole === wholeState ? whole : this.wholes.index(step.whole)) << NEXT_WHOLE_SHIFT);
    return this.rows.set(whole, child, own, row);
  }
}

export const nextWhole = (row: number): number => row >>> NEXT_WHOLE_SHIFT;
export const nextChild = (row: number): number => (row >>> NEXT_CHILD_SHIFT) & (CHILDREN - 1);

const observations = new WeakMap<Letter, Observation>();

/** A letter as an observation with neutral names, which is all that a monitor may look at. */
function observationOf(letter: Letter): Observation {
  const known = observations.get(letter);
  if (known !== undefined) return known;
  const { role, body, about, party, child: name = 'child' } = letter;
  const child = about === 'composite' ? {} : { child: name };
  const made = { ...body, seq: 0, at: 0, composite: 'composite', party: party ?? role, role, ...child } as Observation;
  observations.set(letter, made);
  return made;
}

export function standingOf(about: Letter['about']): Standing {
  return about === 'composite' ? 'none' : about;
}
