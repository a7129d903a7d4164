/** What every judge of a simulated run keeps: where each property first fell, and a hash of the order of the observations. */

import type { Effect } from '../../properties/joint-monitor.ts';
import { hasProperty, NO_PROPERTIES, withProperty } from '../../properties/property-set.ts';
import { Counters } from '../system.ts';
import type { Recorder } from './recorder.ts';

export class RunVerdicts {
  /** Per property: the place of the observation that completed its first violation in the last run, or -1. */
  readonly violatedAt: Int32Array;
  violated = NO_PROPERTIES;
  /** The properties that an observation of the last run has left without a verdict. */
  unjudged: number[] = [];
  /** Observations so far. */
  seen = 0;
  protected recorder: Recorder | undefined;
  private counters = new Counters(0);
  private hashA = 0;
  private hashB = 0;

  constructor(properties: number) {
    this.violatedAt = new Int32Array(properties);
  }

  get hash(): number {
    return (this.hashA >>> 0) * 2 ** 21 + (this.hashB >>> 11);
  }

  reset(recorder: Recorder | undefined, counters: Counters): void {
    this.recorder = recorder;
    this.counters = counters;
    recorder?.clear();
    this.violatedAt.fill(-1);
    this.violated = NO_PROPERTIES;
    this.unjudged = [];
    this.seen = 0;
    this.hashA = 0x811c9dc5 | 0;
    this.hashB = 0x1b873593 | 0;
  }

  /** One observation, by its hash and by what the monitors have made of it. */
  protected add(hash: number, effect: Effect | undefined): void {
    this.hashA = Math.imul(this.hashA ^ hash, 0x01000193);
    this.hashB = Math.imul(this.hashB ^ hash, 0x85ebca6b) ^ (this.hashB >>> 13);
    if (effect !== undefined) {
      for (const place of effect.exercised) this.count('exercised', place);
      for (const place of effect.unjudged) this.count('unjudged', place);
      for (const place of effect.violated) this.violate(place);
    }
    this.seen++;
  }

  protected violate(place: number): void {
    if (hasProperty(this.violated, place)) return;
    this.violated = withProperty(this.violated, place);
    this.violatedAt[place] = this.seen;
  }

  protected count(what: 'exercised' | 'unjudged', place: number): void {
    (this.counters[what][place] as number)++;
    if (what === 'unjudged') this.unjudged.push(place);
  }
}
