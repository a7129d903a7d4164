/** Reads a path that a search has found, step by step, with every observation on it. */

import type { Observation } from '../../../model/observation.ts';
import { NO_PROPERTIES, type PropertySet, propertySet } from '../../../properties/property-set.ts';
import { registrySteps } from '../../../properties/registry-steps.ts';
import type { Observer } from '../observer.ts';
import { isSame, sortTuples } from '../reductions/symmetry.ts';
import type { Found } from '../search/options.ts';
import type { StateSpace } from '../successors/state-space.ts';
import { type Spoken, type Successor, successorsOf } from '../successors/successors.ts';
import type { PathStates } from './party-states.ts';

export interface PathStep {
  readonly name: string;
  /** Place of the child that the step is about. */
  readonly child: number | null;
  readonly said: readonly Observation[];
}

export interface Path {
  readonly steps: readonly PathStep[];
  /** All observations, from those before the first step to the end of the last step. */
  readonly trace: readonly Observation[];
  /**
   * Index in the trace of the observation that completed the violation, or of the last one if no step violated
   * anything.
   */
  readonly at: number;
  /** Registry steps up to it. */
  readonly length: number;
  /** Absent if no search has found it. */
  readonly path?: PathStates;
}

/** `nameOf`: the name of the child at a place. */
export function pathToViolation(
  rows: StateSpace,
  found: Found,
  symmetry: boolean,
  nameOf: (place: number) => string,
): Path {
  const { observer } = rows.assembly;
  const ear = new Ear(rows, observer, found.kind === 'breach' ? found.id : undefined);
  const steps: Successor[] = [];
  let state = rows.initial;
  for (const [index, to] of found.chain.entries()) {
    if (index === 0) continue;
    const step = shortest(
      stepsThat(rows, state, ({ next }) => isSame(symmetry ? sorted(next) : next, to)),
      observer,
    );
    if (step === undefined) throw new RangeError(`no step leads to state ${index} of a way to ${found.id}`);
    ear.hears(step.said);
    steps.push(step);
    state = step.next;
  }
  if (found.kind === 'breach') {
    const last = shortest(
      stepsThat(rows, state, ({ said }) => ear.isBroken(said)),
      observer,
      (said) => ear.until(said),
    );
    if (last === undefined) throw new RangeError(`the last step of a way to ${found.id} does not violate it`);
    ear.hears(last.said);
    steps.push(last);
  }
  return pathOfSteps(steps, rows, ear.brokenAt, nameOf);
}

/**
 * An order reaches the children one after the other, and a monitor may tell who was first. A search with symmetry has them sorted, so
 * a step that only exists in that order is taken there, and its children are put back in their places.
 */
function stepsThat(rows: StateSpace, state: Int32Array, fits: (step: Successor) => boolean): readonly Successor[] {
  const inPlace = successorsOf(rows, state).filter(fits);
  if (inPlace.length > 0) return inPlace;
  const tuples = state.subarray(1);
  const places = [...tuples.keys()].sort((a, b) => (tuples[a] as number) - (tuples[b] as number));
  const placeOf = (child: number | null): number | null => (child === null ? null : (places[child] as number));
  return successorsOf(rows, sorted(state))
    .map((step) => ({
      ...step,
      child: placeOf(step.child),
      said: step.said.map((each) => ({ ...each, child: placeOf(each.child) })),
      next: step.next.map((whole, field) =>
        field === 0 ? whole : (step.next[1 + places.indexOf(field - 1)] as number),
      ),
    }))
    .filter(fits);
}

/** Steps as observations. `brokenAt`: index of the observation that completed a violation, or -1. */
export function pathOfSteps(
  steps: readonly Successor[],
  rows: StateSpace,
  brokenAt: number,
  nameOf: (place: number) => string,
): Path {
  const { observer } = rows.assembly;
  if (observer === undefined)
    return { steps: steps.map(({ name, child }) => ({ name, child, said: [] })), trace: [], at: -1, length: 0 };
  const trace = Array.from({ length: rows.reactions.composites }, (_, composite) =>
    observer.observation(observer.prologue, composite, undefined, composite),
  );
  const told = steps.map(({ name, child, said }): PathStep => {
    const from = trace.length;
    for (const { letter, child: about, composite } of said)
      trace.push(observer.observation(letter, trace.length, about === null ? undefined : nameOf(about), composite));
    return { name, child, said: trace.slice(from) };
  });
  const at = brokenAt < 0 ? trace.length - 1 : brokenAt;
  const path = { rows, states: [rows.initial, ...steps.map(({ next }) => next)], nameOf };
  return { steps: told, trace, at, length: registrySteps(trace.slice(0, at + 1)).length, path };
}

function shortest(
  steps: readonly Successor[],
  observer: Observer | undefined,
  upTo?: (said: readonly Spoken[]) => readonly Spoken[],
): Successor | undefined {
  const length = ({ said }: Successor) =>
    observer?.length(
      (upTo?.(said) ?? said).map(({ letter, child, composite }) => ({ letter, ofChild: child !== null, composite })),
      upTo !== undefined,
    ) ?? 0;
  return steps.toSorted((a, b) => length(a) - length(b))[0];
}

/** Runs one property's monitor over a path and records when it is violated. */
class Ear {
  /** Index in the trace, which begins with the prologue; -1 if not violated yet. */
  brokenAt = -1;
  private readonly observer: Observer | undefined;
  private readonly bit: PropertySet;
  private readonly wholes: number[];
  private readonly children: number[];
  private heard: number;

  constructor(rows: StateSpace, observer: Observer | undefined, property: string | undefined) {
    this.observer = observer;
    const index = property === undefined ? -1 : (observer?.properties.indexOf(property) ?? -1);
    this.bit = propertySet(index < 0 ? [] : [index]);
    this.wholes = Array.from({ length: rows.reactions.composites }, () => observer?.initial ?? 0);
    this.children = rows.initialTuples.map(() => 0);
    this.heard = this.wholes.length;
  }

  hears(said: readonly Spoken[]): void {
    const { observer } = this;
    if (observer === undefined) return;
    for (const { letter, child, composite } of said) {
      const before = this.wholes[composite] as number;
      const { whole, child: memory, violated } = observer.step(before, this.children[child ?? -1] ?? 0, letter);
      this.wholes[composite] = whole;
      if (child !== null) this.children[child] = memory;
      if ((violated & this.bit) !== NO_PROPERTIES && this.brokenAt < 0) this.brokenAt = this.heard;
      this.heard++;
    }
  }

  isBroken(said: readonly Spoken[]): boolean {
    return this.until(said).length > 0;
  }

  /** The observations up to the violation; empty if there is none. */
  until(said: readonly Spoken[]): readonly Spoken[] {
    const { observer } = this;
    if (observer === undefined) return [];
    const wholes = [...this.wholes];
    const children = [...this.children];
    for (const [index, { letter, child, composite }] of said.entries()) {
      const heard = observer.step(wholes[composite] as number, children[child ?? -1] ?? 0, letter);
      wholes[composite] = heard.whole;
      if (child !== null) children[child] = heard.child;
      if ((heard.violated & this.bit) !== NO_PROPERTIES) return said.slice(0, index + 1);
    }
    return [];
  }
}

function sorted(state: Int32Array): Int32Array {
  const copy = Int32Array.from(state);
  sortTuples(copy);
  return copy;
}
