/**
 * The joint monitor is the product automaton of several compiled monitors, so one table lookup steps them all. Its global and local
 * states are the numbers of vectors with one state for each monitor, and 0 is the initial state. Only the transitions that runs really
 * take are computed, and a million runs meet only some thousand states.
 *
 * The joint monitor does not keep a current state. Its caller does, with one global state for each composite and one local state for
 * each child.
 */
import { followsChild } from '../property.ts';
import { type AbstractObservation, toChildMembership } from './abstract-observation.ts';
import { type CompiledMonitor, IGNORED_OBSERVATION } from './compiled-monitor.ts';
import { type JointTransition, JointTransitions, NOT_FOUND } from './joint-transitions.ts';
import {
  EMPTY_KEY,
  type JointVerdict,
  JointVerdictTable,
  keyWithVerdictFlags,
  NO_JOINT_VERDICT,
} from './joint-verdicts.ts';
import { flagsOf, nextGlobal, nextLocal, VIOLATED } from './monitor-transition.ts';
import {
  GLOBAL_SLOT,
  LOCAL_SLOT,
  NO_CHILD_SLOT,
  OBSERVATION_ID_FIELD,
  RECORD_SIZE,
  VERDICT_FIELD,
} from './observation-records.ts';
import { StateVectors } from './state-vectors.ts';

const INITIAL_STATE = 0;
/** A violation replaces the monitor's global state by this value, and the monitor then takes no further step in that composite. */
const STOPPED = -1;
/** Runs with many children rarely take a transition twice, so a table of this size is dropped. */
const MAX_TRANSITIONS = 1 << 21;

/** A reader is one of the monitors that read a certain observation. */
interface Reader {
  readonly monitorIndex: number;
  /** This is the id that the monitor itself has given to the observation. */
  readonly ownId: number;
  /** This is false if the observation is about a child that the property does not cover, such as an optional one. */
  readonly hasLocalState: boolean;
}

/** A set of monitors has one bit for each. V8 keeps 30 bits unboxed, so monitors beyond those share a bit with an earlier one. */
const bitOf = (monitorIndex: number): number => 1 << (monitorIndex % 30);

export class JointMonitor {
  readonly monitors: readonly CompiledMonitor[];
  private readonly verdictNumbers = new JointVerdictTable();
  /** The index in both lists is the number of a joint verdict. `violating` has 1 if that verdict violates a property, and otherwise 0. */
  readonly verdicts: JointVerdict[] = this.verdictNumbers.all;
  readonly violating: number[] = this.verdictNumbers.violating;

  /** To allocate nothing, `step` leaves its results in these three fields. The next call overwrites them. */
  nextGlobalState = INITIAL_STATE;
  nextLocalState = INITIAL_STATE;
  private latestVerdict = NO_JOINT_VERDICT;

  private globals: StateVectors;
  private locals: StateVectors;
  private readonly transitions = new JointTransitions();
  private readonly readersByObservationId: (readonly Reader[] | undefined)[] = [];

  constructor(monitors: readonly CompiledMonitor[]) {
    this.monitors = monitors;
    this.globals = new StateVectors(monitors.length);
    this.locals = new StateVectors(monitors.length);
  }

  get verdict(): JointVerdict {
    return this.verdicts[this.latestVerdict] as JointVerdict;
  }

  /** Steps all monitors. The caller gives the observations their ids. For an observation about no child, `local` is the initial state. */
  step(global: number, local: number, observationId: number, observation: AbstractObservation): void {
    const { transitions } = this;
    let transition = transitions.find(global, local, observationId);
    if (transition === NOT_FOUND) transition = this.compute(global, local, observationId, observation);
    this.nextGlobalState = transitions.nextGlobalOf(transition);
    this.nextLocalState = transitions.nextLocalOf(transition);
    this.latestVerdict = transitions.verdictOf(transition);
  }

  /**
   * Steps over the first `count` records of a run, and writes the joint verdict into each. `observation-records.ts` describes `records` and
   * `states`. The index in `observations` is the observation id.
   */
  stepAll(records: Int32Array, count: number, states: Int32Array, observations: readonly AbstractObservation[]): void {
    const { transitions } = this;
    for (let record = 0; record < RECORD_SIZE * count; record += RECORD_SIZE) {
      const observationId = records[record + OBSERVATION_ID_FIELD] as number;
      const globalSlot = records[record + GLOBAL_SLOT] as number;
      const localSlot = records[record + LOCAL_SLOT] as number;
      const global = states[globalSlot] as number;
      const local = states[localSlot] as number;
      let transition = transitions.find(global, local, observationId);
      if (transition === NOT_FOUND)
        transition = this.compute(global, local, observationId, observations[observationId] as AbstractObservation);
      states[globalSlot] = transitions.nextGlobalOf(transition);
      states[localSlot] = transitions.nextLocalOf(transition);
      // All observations about no child share one dummy slot, which saves a branch. The line above may have overwritten that slot.
      states[NO_CHILD_SLOT] = INITIAL_STATE;
      records[record + VERDICT_FIELD] = transitions.verdictOf(transition);
    }
  }

  /** Frees the table if it has grown too large. This may be called only between runs, as `forget` may. */
  trim(): void {
    if (this.transitions.count >= MAX_TRANSITIONS) this.forget();
  }

  /** Drops all joint states and transitions, so that only the number of the initial state stays valid. */
  forget(): void {
    this.globals = new StateVectors(this.monitors.length);
    this.locals = new StateVectors(this.monitors.length);
    this.transitions.clear();
  }

  /** Returns the plain states that one monitor has within these joint states. The monitor must not have been violated. */
  statesOf(monitorIndex: number, global: number, local: number): readonly [global: unknown, local: unknown] {
    const monitor = this.monitors[monitorIndex] as CompiledMonitor;
    return monitor.statesOf(this.globals.stateOf(global, monitorIndex), this.locals.stateOf(local, monitorIndex));
  }

  /** Returns the set of monitors whose states differ between two joint states, which are both local or both global. */
  differingIn(state: number, otherState: number, areLocal: boolean): number {
    const vectors = areLocal ? this.locals : this.globals;
    let monitors = 0;
    for (let index = 0; index < this.monitors.length; index++)
      if (vectors.stateOf(state, index) !== vectors.stateOf(otherState, index)) monitors |= bitOf(index);
    return monitors;
  }

  /** Returns the set of monitors that no violation has stopped in this global state. */
  unviolatedIn(global: number): number {
    let monitors = 0;
    for (let index = 0; index < this.monitors.length; index++)
      if (this.globals.stateOf(global, index) !== STOPPED) monitors |= bitOf(index);
    return monitors;
  }

  /** Computes a new transition by stepping each monitor that reads the observation, and adds the transition to the table. */
  private compute(
    global: number,
    local: number,
    observationId: number,
    observation: AbstractObservation,
  ): JointTransition {
    // `load` copies a vector into a scratch buffer. The loop changes both buffers, and `numberOfBuffer` then numbers their contents.
    const globalVector = this.globals.load(global);
    const localVector = this.locals.load(local);
    const readers = this.readersOf(observationId, observation);
    let hasGlobalChanged = false;
    let hasLocalChanged = false;
    let verdictKey = EMPTY_KEY;
    for (let index = 0; index < readers.length; index++) {
      const { monitorIndex, ownId, hasLocalState } = readers[index] as Reader;
      const ownGlobal = globalVector[monitorIndex] as number;
      if (ownGlobal === STOPPED) continue;
      const ownLocal = hasLocalState ? (localVector[monitorIndex] as number) : INITIAL_STATE;
      const transition = (this.monitors[monitorIndex] as CompiledMonitor).step(ownGlobal, ownLocal, ownId, observation);
      const flags = flagsOf(transition);
      globalVector[monitorIndex] = (flags & VIOLATED) === 0 ? nextGlobal(transition) : STOPPED;
      hasGlobalChanged ||= globalVector[monitorIndex] !== ownGlobal;
      /** An observation about the composite itself changes no local state. */
      if (hasLocalState && observation.about !== 'composite' && nextLocal(transition) !== ownLocal) {
        localVector[monitorIndex] = nextLocal(transition);
        hasLocalChanged = true;
      }
      verdictKey = keyWithVerdictFlags(verdictKey, monitorIndex, flags);
    }
    const localAfter = hasLocalChanged ? this.locals.numberOfBuffer() : local;
    const globalAfter = hasGlobalChanged ? this.globals.numberOfBuffer() : global;
    const verdict = this.verdictNumbers.numberOf(verdictKey);
    return this.transitions.add(global, local, observationId, globalAfter, localAfter, verdict);
  }

  private readersOf(observationId: number, observation: AbstractObservation): readonly Reader[] {
    this.readersByObservationId[observationId] ??= this.monitors.flatMap((monitor, monitorIndex) => {
      const ownId = monitor.addObservation(observation);
      const hasLocalState = followsChild(monitor.property, toChildMembership(observation.about));
      return ownId === IGNORED_OBSERVATION ? [] : [{ monitorIndex, ownId, hasLocalState }];
    });
    return this.readersByObservationId[observationId];
  }
}
