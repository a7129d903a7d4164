/**
 * The interface of an observer of an exploration: it receives letters and returns states of its memory, all as
 * integers.
 */

import type { Observation, ObservationBody } from '../../model/observation.ts';
import type { Group, LogAccess, LogReply } from '../../model/outputs.ts';
import type { PropertySet } from '../../properties/property-set.ts';

/**
 * The effect of an observation on the memories of the whole and of one child, and its result, with one bit per
 * property.
 */
export interface Heard {
  readonly whole: number;
  readonly child: number;
  readonly exercised: PropertySet;
  readonly violated: PropertySet;
  readonly unjudged: PropertySet;
}

export type Speaker = 'head' | 'leg' | 'child' | 'log' | 'operator' | 'engine';

/** A party with timers and access to the log: a head, a child, the second head, the operator. */
export type Side = 0 | 1 | 2 | 3;

/** One letter of a step, whether it is about the child of the step, and its composite. */
export interface Said {
  readonly letter: number;
  readonly ofChild: boolean;
  readonly composite: number;
}

/** Looks into the memory of independent monitors. Each result is a set of monitors, as bits. */
export interface MonitorMemories {
  differingIn(memory: number, other: number, ofChild: boolean): number;
  unviolatedIn(memoryOfWhole: number): number;
}

/** Letters are numbers; -1 means no observation. */
export interface Observer {
  /** Names of the bits. */
  readonly properties: readonly string[];
  /** The initial memory of the whole; that of a child is 0. */
  readonly initial: number;
  /** The observation before the first step. */
  readonly prologue: number;
  step(whole: number, child: number, letter: number): Heard;
  readonly memories?: MonitorMemories;
  /** What the monitor with this bit remembers. */
  statesOf?(bit: number, whole: number, child: number): readonly [whole: unknown, child: unknown];
  /** `head`: which coordinator speaks, if one does. */
  said(speaker: Speaker, head: number, observation: ObservationBody, ofChild: boolean): number;
  /** The letter for a child of this group. */
  about(letter: number, group: Group): number;
  /** The letter for a write that another composite made into a shared register. */
  foreign(letter: number): number;
  /** The observations of a child when an event of its machine is delivered as a message. */
  delivered(childEvent: number): readonly number[];
  fired(side: Side, timer: number): number;
  crashed(side: Side): number;
  restarted(side: Side): number;
  invoked(side: Side, access: LogAccess): number;
  answered(side: Side, access: LogAccess, reply: LogReply): number;
  /** The result for a run that ends with this memory of the whole and with every assumption met except possibly A7. */
  ended(whole: number, end: { readonly A7: boolean; readonly up: boolean }): Heard;
  /**
   * The number of registry steps in the observations of a step, or of a part of it. `isEnd`: no observation follows.
   */
  length(said: readonly Said[], isEnd: boolean): number;
  /** A letter as an observation. `child`: name of the child that it is about. */
  observation(letter: number, seq: number, child: string | undefined, composite: number): Observation;
}
