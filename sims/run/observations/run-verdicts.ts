/**
 * This base class collects what the monitors say during one run: which properties are violated and where, and which are exercised or
 * left unjudged. It also hashes the order of the observations, so that a campaign can count its distinct runs. A subclass steps the
 * monitors, and reports each observation with `add`. Properties are known by their indexes in the system's list.
 */
import type { JointVerdict } from '../../../properties/compiled/joint-verdicts.ts';
import { hasProperty, NO_PROPERTIES, withProperty } from '../../../properties/property-set.ts';
import { Counters } from '../counters.ts';
import type { Recorder } from './recorder.ts';

/** The high half of a run's hash is FNV-1a, and the low half uses two constants of MurmurHash3. */
const HIGH_HASH_SEED = 0x811c9dc5 | 0;
const HIGH_HASH_FACTOR = 0x01000193;
const LOW_HASH_SEED = 0x1b873593 | 0;
const LOW_HASH_FACTOR = 0x85ebca6b;

/** A run's hash has all 32 bits of the high half, and so many bits of the low half. */
const LOW_HASH_BITS = 21;

export class RunVerdicts {
  violated = NO_PROPERTIES;
  /** For each property, this has the `seq` of the observation that completed its first violation, or -1. */
  readonly violatedAt: Int32Array;
  /** These are the properties that some observation has left without a verdict. */
  unjudged: number[] = [];
  /** The number of observations so far is also the `seq` of the next one. */
  observationCount = 0;
  protected recorder: Recorder | undefined;
  private counters = new Counters(0);
  /** JavaScript multiplies only 32-bit integers exactly, so the hash is computed as two independent halves. */
  private highHash = 0;
  private lowHash = 0;

  constructor(propertyCount: number) {
    this.violatedAt = new Int32Array(propertyCount);
  }

  /** The hash has 53 bits, which is the most that a number can hold. */
  get hash(): number {
    return (this.highHash >>> 0) * 2 ** LOW_HASH_BITS + (this.lowHash >>> (32 - LOW_HASH_BITS));
  }

  /** Begins a run. `counters` belong to the campaign, and add up many runs. */
  reset(recorder: Recorder | undefined, counters: Counters): void {
    this.recorder = recorder;
    this.counters = counters;
    recorder?.clear();
    this.violatedAt.fill(-1);
    this.violated = NO_PROPERTIES;
    this.unjudged = [];
    this.observationCount = 0;
    this.highHash = HIGH_HASH_SEED;
    this.lowHash = LOW_HASH_SEED;
  }

  /** Adds one observation. `jointVerdict` lists the properties that the observation exercises, violates or leaves unjudged. */
  protected add(observationHash: number, jointVerdict: JointVerdict | undefined): void {
    this.highHash = Math.imul(this.highHash ^ observationHash, HIGH_HASH_FACTOR);
    this.lowHash = Math.imul(this.lowHash ^ observationHash, LOW_HASH_FACTOR) ^ (this.lowHash >>> 13);
    if (jointVerdict !== undefined) {
      for (const property of jointVerdict.exercised) this.count('exercised', property);
      for (const property of jointVerdict.unjudged) this.count('unjudged', property);
      for (const property of jointVerdict.violated) this.violate(property);
    }
    this.observationCount++;
  }

  protected violate(property: number): void {
    if (hasProperty(this.violated, property)) return;
    this.violated = withProperty(this.violated, property);
    this.violatedAt[property] = this.observationCount;
  }

  protected count(verdict: 'exercised' | 'unjudged', property: number): void {
    (this.counters[verdict][property] as number)++;
    if (verdict === 'unjudged') this.unjudged.push(property);
  }
}
