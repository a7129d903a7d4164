/**
 * This class checks a run while it happens. It hands each observation to the monitors of all properties, and to the recorder if the run
 * has one. The joint monitor is only a transition table, so the monitors' current states are kept here: a global state for each act, and
 * a local state for each child of an act.
 */

import type { AbstractObservation } from '../../../properties/compiled/abstract-observation.ts';
import type { JointMonitor } from '../../../properties/compiled/joint-monitor.ts';
import type { JointVerdict } from '../../../properties/compiled/joint-verdicts.ts';
import type { Counters } from '../counters.ts';
import type { ObservationIds } from './observation-ids.ts';
import { NO_CHILD, type Recorder } from './recorder.ts';
import { RunVerdicts } from './run-verdicts.ts';

const INITIAL_STATE = 0;
/** This prime keeps the same observation at different children from getting the same hash. */
const CHILD_HASH_FACTOR = 7919;

export class OnlineMonitors extends RunVerdicts {
  private readonly monitor: JointMonitor;
  private readonly observationIds: ObservationIds;
  private readonly childrenPerAct: number;
  private readonly globalStates: Int32Array;
  /** The children of the first act come first, then those of the second act, and so on. */
  private readonly localStates: Int32Array;

  constructor(monitor: JointMonitor, observationIds: ObservationIds, actCount: number, childrenPerAct = 0) {
    super(monitor.monitors.length);
    this.monitor = monitor;
    this.observationIds = observationIds;
    this.childrenPerAct = childrenPerAct;
    this.globalStates = new Int32Array(actCount);
    this.localStates = new Int32Array(actCount * childrenPerAct);
  }

  override reset(recorder: Recorder | undefined, counters: Counters): void {
    super.reset(recorder, counters);
    // The monitor frees its table if that has grown too large, which it may do only between runs.
    this.monitor.trim();
    this.globalStates.fill(INITIAL_STATE);
    this.localStates.fill(INITIAL_STATE);
  }

  /**
   * Checks the observation with this id. `act` and `child` are indexes, and `child` may be `NO_CHILD`. The time `at` and the `cause` matter
   * only to the recorder.
   */
  observe(id: number, act: number, child: number, at: number, cause: number): void {
    const { monitor, observationIds } = this;
    this.recorder?.add(id, act, child, at, cause);
    const childIndex = act * this.childrenPerAct + child;
    const localState = child === NO_CHILD ? INITIAL_STATE : (this.localStates[childIndex] as number);
    monitor.step(this.globalStates[act] as number, localState, id, observationIds.all[id] as AbstractObservation);
    /** A step of the joint monitor returns nothing, and leaves the next states and its verdicts (`verdict`) in the monitor's fields. */
    this.globalStates[act] = monitor.nextGlobalState;
    if (child !== NO_CHILD) this.localStates[childIndex] = monitor.nextLocalState;
    const hash = (observationIds.hashes[id] as number) + act + (child + 1) * CHILD_HASH_FACTOR;
    this.add(hash, monitor.verdict);
  }

  /** Returns, for each act, what the monitors would say if that act had the observation with this id now. No state changes. */
  verdictsIfObserved(id: number): readonly JointVerdict[] {
    const { monitor, observationIds } = this;
    return [...this.globalStates].map((globalState) => {
      monitor.step(globalState, INITIAL_STATE, id, observationIds.all[id] as AbstractObservation);
      return monitor.verdict;
    });
  }
}
