/**
 * `CompositeJudge` runs the monitors of a list of properties over the observations of one composite, task or saga. The check of recorded
 * logs and the timelines of reports use it. It keeps one small state for each property and child, however long the trace is.
 *
 * The simulator and the model checker run the same monitors as tables (`compiled/`). A test demands that both ways give the same verdicts.
 */
import { childOf, type Observation, type ObservationOf, type ObservationType } from '../model/observation.ts';
import {
  type ChildMembership,
  followsChild,
  type Monitor,
  type MonitorSettings,
  type Property,
  type PropertyId,
  readsObservation,
} from './property.ts';
import type { Reason } from './results/reasons/index.ts';
import type { PropertyTally } from './results/verdict.ts';

type ListedChild = ObservationOf<'composite.issued'>['children'][number];

/** Returns how a listed child belongs to the composite. An `unprepared` child is required, but cannot reserve. */
const membershipIn = ({ required, unprepared }: ListedChild): ChildMembership =>
  !required ? 'optional' : unprepared === true ? 'unprepared' : 'required';

/**
 * This is the progress of one property in one composite. It is created only when the property first reads an observation, because there may
 * be many composites.
 */
interface PropertyProgress {
  /** `whole` is the monitor's global state. `children` has its local state for each child that has left the initial state. */
  whole: unknown;
  children: ReadonlyMap<string, unknown> & Pick<Map<string, unknown>, 'set'>;
  violations: number;
  exercised: number;
  /** This counts the observations that have allowed both verdicts. */
  unjudged: number;
  /** These texts name the lines and fields that the trace lacks, and that would have allowed a verdict at those observations. */
  lacks: readonly string[];
  /** This is the observation that has completed the first violation. */
  first: Observation | undefined;
  reason: Reason | undefined;
}

/**
 * For each type of observation, this has the indexes of the properties that read it. It is cached, since one list of properties checks many
 * composites.
 */
type ReadersByType = Readonly<Partial<Record<ObservationType, readonly number[]>>>;

const cachedReaders = new WeakMap<readonly Property[], ReadersByType>();
const cachedMonitors = new WeakMap<
  MonitorSettings,
  WeakMap<readonly Property[], readonly Monitor<unknown, unknown>[]>
>();

/** Monitors have no state of their own, so composites with the same settings share them. */
function monitorsOf(properties: readonly Property[], settings: MonitorSettings): readonly Monitor<unknown, unknown>[] {
  const byList =
    cachedMonitors.get(settings) ?? new WeakMap<readonly Property[], readonly Monitor<unknown, unknown>[]>();
  cachedMonitors.set(settings, byList);
  const monitors = byList.get(properties) ?? properties.map((property) => property.monitor(settings));
  byList.set(properties, monitors);
  return monitors;
}

function readersByTypeOf(properties: readonly Property[]): ReadersByType {
  const before = cachedReaders.get(properties);
  if (before !== undefined) return before;
  const readers: Partial<Record<ObservationType, number[]>> = {};
  for (const [index, { observes }] of properties.entries())
    for (const type of new Set(observes)) {
      const all = readers[type] ?? [];
      readers[type] = all;
      all.push(index);
    }
  cachedReaders.set(properties, readers);
  return readers;
}

/** This is the result for one property. `tally` has its counts, and the other fields are those of `PropertyProgress`. */
export interface JudgedProperty {
  readonly id: PropertyId;
  readonly tally: PropertyTally;
  readonly lacks: readonly string[];
  readonly first: Observation | undefined;
}

export class CompositeJudge {
  private readonly properties: readonly Property[];
  private readonly monitors: readonly Monitor<unknown, unknown>[];
  private readonly readers: ReadersByType;
  private readonly progresses: (PropertyProgress | undefined)[] = [];
  /** This says how each listed child belongs to the composite. It is undefined until the composite has been issued. */
  private listed: ReadonlyMap<string, ChildMembership> | undefined;

  /** The settings say who has written the trace, and which reading of the protocol applies. */
  constructor(properties: readonly Property[], settings: MonitorSettings) {
    this.readers = readersByTypeOf(properties);
    this.properties = properties;
    this.monitors = monitorsOf(properties, settings);
  }

  /**
   * Returns the properties whose first violation this observation completes. A violated property is not judged further.
   */
  observe(observation: Observation): readonly PropertyId[] {
    if (observation.type === 'composite.issued' && this.listed === undefined) {
      this.listed = new Map(observation.children.map((each) => [each.child, membershipIn(each)]));
    }
    const { type } = observation;
    const child = childOf(observation);
    const membership = this.membershipOf(child);
    const broken: PropertyId[] = [];
    for (const index of this.readers[type] ?? []) {
      const property = this.properties[index] as Property;
      const hasState = followsChild(property, membership);
      if (!hasState && !readsObservation(property, type, membership)) continue;
      const monitor = this.monitors[index] as Monitor<unknown, unknown>;
      const progress = this.progresses[index] ?? newProgress(monitor);
      this.progresses[index] = progress;
      if (progress.first !== undefined) continue;
      const name = hasState ? child : undefined;
      const before =
        name === undefined || progress.children === NO_CHILDREN
          ? monitor.child
          : (progress.children.get(name) ?? monitor.child);
      const step = monitor.step(progress.whole, before, observation, membership);
      progress.whole = step.whole;
      if (name !== undefined && step.child !== before) {
        if (progress.children === NO_CHILDREN) progress.children = new Map();
        progress.children.set(name, step.child);
      }
      if (step.exercised === true) progress.exercised++;
      if (step.unjudged === true) {
        progress.unjudged++;
        const { lacks } = step;
        if (lacks !== undefined && !progress.lacks.includes(lacks)) progress.lacks = [...progress.lacks, lacks];
      }
      if (step.violated !== true) continue;
      progress.violations++;
      progress.first = observation;
      progress.reason = step.reason;
      broken.push(property.id);
    }
    return broken;
  }

  /** Returns why the property was violated, if its monitor has given a reason. */
  reasonOf(property: PropertyId): Reason | undefined {
    return this.progresses[this.properties.findIndex(({ id }) => id === property)]?.reason;
  }

  /** Until the composite has been issued, every child counts as required. */
  private membershipOf(child: string | undefined): ChildMembership {
    if (child === undefined) return 'none';
    return this.listed === undefined ? 'required' : (this.listed.get(child) ?? 'unlisted');
  }

  results(): readonly JudgedProperty[] {
    return this.properties.map(({ id }, index) => {
      const { violations, exercised, unjudged, lacks, first } =
        this.progresses[index] ?? newProgress(this.monitors[index] as Monitor<unknown, unknown>);
      return { id, tally: { violations, exercised, unjudged }, lacks, first };
    });
  }

  /** Returns the results for a trace that has ended. A property is then also unjudged if its monitor still waits for a confirming line. */
  resultsAtEnd(): readonly JudgedProperty[] {
    return this.results().map((result, index) => {
      const progress = this.progresses[index];
      if (progress === undefined || progress.first !== undefined) return result;
      /** A monitor's `doubt` names the missing line if its verdict is still open. */
      const doubt = this.monitors[index]?.doubt?.(progress.whole, progress.children);
      if (doubt === undefined) return result;
      const tally = { ...result.tally, unjudged: result.tally.unjudged + 1 };
      return { ...result, tally, lacks: [...result.lacks, doubt] };
    });
  }
}

/** Every new `PropertyProgress` shares this map, so it must never be written to. Each gets its own map when a child's state first changes. */
const NO_CHILDREN: PropertyProgress['children'] = new Map<string, unknown>();

const newProgress = ({ whole }: Monitor<unknown, unknown>): PropertyProgress => ({
  whole,
  children: NO_CHILDREN,
  violations: 0,
  exercised: 0,
  unjudged: 0,
  lacks: [],
  first: undefined,
  reason: undefined,
});
