/**
 * Judges one composite from its observations, one at a time and without tables, for recorded logs and for explanations.
 * Memory is one small state per property and child, independent of the length of the trace.
 */
import { childOf, type Observation, type ObservationOf, type ObservationType } from '../model/observation.ts';
import {
  isInScope,
  type Judgement,
  looksAt,
  type Monitor,
  type Property,
  type PropertyId,
  type Standing,
} from './property.ts';
import type { Reason } from './results/reasons/index.ts';
import type { PropertyTally } from './results/verdict.ts';

type ListedChild = ObservationOf<'composite.issued'>['children'][number];

/** A child's standing is how it belongs to the composite. An `unprepared` child is required, but cannot reserve. */
const standingIn = ({ required, unprepared }: ListedChild): Standing =>
  !required ? 'optional' : unprepared === true ? 'unprepared' : 'required';

/**
 * The progress of one property in one composite. Created when the property first looks at an observation, because there
 * may be many composites.
 */
interface Cell {
  /** The monitor's state for the composite, and for each child that has left the initial state. */
  whole: unknown;
  children: ReadonlyMap<string, unknown> & Pick<Map<string, unknown>, 'set'>;
  violations: number;
  exercised: number;
  /** How many observations have allowed both verdicts. */
  unjudged: number;
  /** If no verdict was possible: the lines and fields that would have allowed one. */
  lacks: readonly string[];
  /** The observation that completed the first violation. */
  first: Observation | undefined;
  reason: Reason | undefined;
}

/**
 * Which properties of a list look at each type of observation. Most look at few types, and one list judges many
 * composites.
 */
type Observers = Readonly<Partial<Record<ObservationType, readonly number[]>>>;

const knownObservers = new WeakMap<readonly Property[], Observers>();
const knownMonitors = new WeakMap<Judgement, WeakMap<readonly Property[], readonly Monitor<unknown, unknown>[]>>();

/** Monitors have no state of their own, so composites with the same judgement share them. */
function monitorsOf(properties: readonly Property[], judgement: Judgement): readonly Monitor<unknown, unknown>[] {
  const byList =
    knownMonitors.get(judgement) ?? new WeakMap<readonly Property[], readonly Monitor<unknown, unknown>[]>();
  knownMonitors.set(judgement, byList);
  const monitors = byList.get(properties) ?? properties.map((property) => property.monitor(judgement));
  byList.set(properties, monitors);
  return monitors;
}

function observersAmong(properties: readonly Property[]): Observers {
  const before = knownObservers.get(properties);
  if (before !== undefined) return before;
  const observers: Partial<Record<ObservationType, number[]>> = {};
  for (const [index, { observes }] of properties.entries())
    for (const type of new Set(observes)) {
      const all = observers[type] ?? [];
      observers[type] = all;
      all.push(index);
    }
  knownObservers.set(properties, observers);
  return observers;
}

export interface JudgedProperty {
  readonly id: PropertyId;
  readonly tally: PropertyTally;
  readonly lacks: readonly string[];
  readonly first: Observation | undefined;
}

export class CompositeJudge {
  private readonly properties: readonly Property[];
  private readonly monitors: readonly Monitor<unknown, unknown>[];
  private readonly observers: Observers;
  private readonly cells: (Cell | undefined)[] = [];
  /** The standing of each listed child, once the composite has been issued. */
  private listed: ReadonlyMap<string, Standing> | undefined;

  /** `judgement` has the monitors' settings: who wrote the trace, and which reading of the protocol applies. */
  constructor(properties: readonly Property[], judgement: Judgement) {
    this.observers = observersAmong(properties);
    this.properties = properties;
    this.monitors = monitorsOf(properties, judgement);
  }

  /**
   * Returns the properties whose first violation this observation completes. A violated property is not judged further.
   */
  observe(observation: Observation): readonly PropertyId[] {
    if (observation.type === 'composite.issued' && this.listed === undefined) {
      this.listed = new Map(observation.children.map((each) => [each.child, standingIn(each)]));
    }
    const { type } = observation;
    const child = childOf(observation);
    const standing = this.standingOf(child);
    const broken: PropertyId[] = [];
    for (const index of this.observers[type] ?? []) {
      const property = this.properties[index] as Property;
      const hasState = isInScope(property, standing);
      if (!hasState && !looksAt(property, type, standing)) continue;
      const monitor = this.monitors[index] as Monitor<unknown, unknown>;
      const cell = this.cells[index] ?? newCell(monitor);
      this.cells[index] = cell;
      if (cell.first !== undefined) continue;
      const name = hasState ? child : undefined;
      const before =
        name === undefined || cell.children === NO_CHILDREN
          ? monitor.child
          : (cell.children.get(name) ?? monitor.child);
      const step = monitor.step(cell.whole, before, observation, standing);
      cell.whole = step.whole;
      if (name !== undefined && step.child !== before) {
        if (cell.children === NO_CHILDREN) cell.children = new Map();
        cell.children.set(name, step.child);
      }
      if (step.exercised === true) cell.exercised++;
      if (step.unjudged === true) {
        cell.unjudged++;
        const { lacks } = step;
        if (lacks !== undefined && !cell.lacks.includes(lacks)) cell.lacks = [...cell.lacks, lacks];
      }
      if (step.violated !== true) continue;
      cell.violations++;
      cell.first = observation;
      cell.reason = step.reason;
      broken.push(property.id);
    }
    return broken;
  }

  /** Why the property was violated, if its monitor has said so. */
  reasonOf(property: PropertyId): Reason | undefined {
    return this.cells[this.properties.findIndex(({ id }) => id === property)]?.reason;
  }

  /** Until the composite has been issued, every child counts as required. */
  private standingOf(child: string | undefined): Standing {
    if (child === undefined) return 'none';
    return this.listed === undefined ? 'required' : (this.listed.get(child) ?? 'unlisted');
  }

  results(): readonly JudgedProperty[] {
    return this.properties.map(({ id }, index) => {
      const { violations, exercised, unjudged, lacks, first } =
        this.cells[index] ?? newCell(this.monitors[index] as Monitor<unknown, unknown>);
      return { id, tally: { violations, exercised, unjudged }, lacks, first };
    });
  }

  /**
   * Like `results`, for a trace that has ended: a claim that no later line has confirmed leaves its property unjudged.
   */
  resultsAtEnd(): readonly JudgedProperty[] {
    return this.results().map((result, index) => {
      const cell = this.cells[index];
      if (cell === undefined || cell.first !== undefined) return result;
      /** A monitor's `doubt` names the missing line if its verdict is still open. */
      const doubt = this.monitors[index]?.doubt?.(cell.whole, cell.children);
      if (doubt === undefined) return result;
      const tally = { ...result.tally, unjudged: result.tally.unjudged + 1 };
      return { ...result, tally, lacks: [...result.lacks, doubt] };
    });
  }
}

/** All new cells share this map, so it is never written to. A cell gets its own when a child's state first changes. */
const NO_CHILDREN: Cell['children'] = new Map<string, unknown>();

const newCell = ({ whole }: Monitor<unknown, unknown>): Cell => ({
  whole,
  children: NO_CHILDREN,
  violations: 0,
  exercised: 0,
  unjudged: 0,
  lacks: [],
  first: undefined,
  reason: undefined,
});
