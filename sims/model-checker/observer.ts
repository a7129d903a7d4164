/**
 * The observer is the model checker's view of the monitors, which check the properties. It gives every observation an
 * integer id, and it advances the memory of all monitors by one observation at a time. That memory is a part of the state:
 * each composite has one integer for it, and so has each child.
 */
import type { Observation, ObservationBody } from '../../model/observation.ts';
import type { ChildGroup, LogAccess, LogReply } from '../../model/outputs.ts';
import type { PropertySet } from '../../properties/property-set.ts';

/** Stands for an observation without its time, and without the name of the child that it is about. */
export type ObservationId = number;

/** Takes the place of an id where the monitors of a system do not observe such an event. */
export const NOT_OBSERVED: ObservationId = -1;

/** These are the values of an argument `isAboutChild`. An observation is about one child, or about the whole composite. */
export const ABOUT_CHILD = true;
export const ABOUT_COMPOSITE = false;

/** These are the values of an argument `isEndOfTrace`, which says whether further observations follow. */
export const AT_END_OF_TRACE = true;
export const WITHIN_TRACE = false;

/** These two facts about the end of a run decide what the monitors of liveness may demand there. */
export interface EndOfRun {
  /** The assumption A7 has held: a coordinator has started and restarted until a child was prepared or the log had decided. */
  readonly A7: boolean;
  /** A coordinator is running at the end. */
  readonly up: boolean;
}

/** At such an end, no missing coordinator excuses unfinished work. */
export const END_WITH_COORDINATOR: EndOfRun = { A7: true, up: true };

/** An observation comes from a machine, or from the engine if it reports a fault. */
export type ObservationSource = 'head' | 'leg' | 'child' | 'log' | 'operator' | 'engine';

/** A party can have timers, crash, and access the log. A leg is no party: it belongs to its head. */
export type ObservedParty = 'head' | 'second head' | 'child' | 'operator';

export const partyOfHead = (head: number): ObservedParty => (head === 0 ? 'head' : 'second head');
export const headOfParty = (party: ObservedParty): number => (party === 'second head' ? 1 : 0);

/** An observation that a step has made. */
export interface RecordedObservation {
  readonly id: ObservationId;
  /** Whether it is about the child that the step is about, and not about the composite. */
  readonly isAboutChild: boolean;
  readonly composite: number;
}

/** What the monitors remember after one observation, and what they have found in it. */
export interface MonitorResult {
  readonly globalMemory: number;
  readonly localMemory: number;
  /** The properties whose situation has come up. */
  readonly exercised: PropertySet;
  readonly violated: PropertySet;
  /** The properties for which the observations allow both verdicts. */
  readonly unjudged: PropertySet;
}

/** Looks at the single monitors within a joint memory. Each result has one bit for each monitor. */
export interface MonitorMemories {
  /** Returns the monitors whose states differ in two memories. `isLocal` says that both are memories of a child. */
  differingIn(memory: number, other: number, isLocal: boolean): number;
  /** Returns the monitors that have not found a violation yet. */
  unviolatedIn(globalMemory: number): number;
}

export interface Observer {
  /** The ids of the properties, in the order of their bits in a `PropertySet`. */
  readonly properties: readonly string[];
  /** The observation that begins every trace, such as "the composite is issued". */
  readonly prologue: ObservationId;
  /** The global memory after the prologue. A local memory begins at 0. */
  readonly initialMemory: number;
  /** Advances the monitors. `localMemory` is that of the child that the observation is about, or else 0. */
  step(globalMemory: number, localMemory: number, id: ObservationId): MonitorResult;
  /** Tells the monitors that the run ends here. All assumptions that `end` does not mention count as met. */
  ended(globalMemory: number, end: EndOfRun): MonitorResult;
  /** The reduction of covered states needs this. */
  readonly memories?: MonitorMemories;
  /** Returns what one monitor remembers. The prover needs this. */
  statesOf?(monitor: number, globalMemory: number, localMemory: number): readonly [global: unknown, local: unknown];

  /** Returns the id of what a machine or the engine reports. `head` tells the two coordinators apart. */
  emitted(source: ObservationSource, head: number, body: ObservationBody, isAboutChild: boolean): ObservationId;
  /** Returns the id of the same observation about a child of this group. */
  forGroup(id: ObservationId, group: ChildGroup): ObservationId;
  /** Two composites may wrongly share one register of the log. This returns the id under which one observes this write of the other. */
  asForeignWrite(id: ObservationId): ObservationId;
  /**
   * Returns what is observed when a message reaches a child as this event. The first id is that of a received decision,
   * and is `NOT_OBSERVED` for any other message.
   */
  delivered(childEvent: number): readonly ObservationId[];
  /** The next five methods return the id of an observation that the engine makes itself. `timer` is an index in `Assembly.timers`. */
  fired(party: ObservedParty, timer: number): ObservationId;
  crashed(party: ObservedParty): ObservationId;
  restarted(party: ObservedParty): ObservationId;
  invoked(party: ObservedParty, access: LogAccess): ObservationId;
  answered(party: ObservedParty, access: LogAccess, reply: LogReply): ObservationId;

  /** Counts the registry steps in these observations. `isEndOfTrace` says that no observation follows them. */
  countRegistrySteps(observations: readonly RecordedObservation[], isEndOfTrace: boolean): number;
  /** Turns an id into the observation at position `seq` of a trace. `child` is the name of the child that it is about. */
  observation(id: ObservationId, seq: number, child: string | undefined, composite: number): Observation;
}
