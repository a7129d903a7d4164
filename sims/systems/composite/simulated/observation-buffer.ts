/**
 * This class keeps the observations of one run, and checks them after the run has ended. No party depends on the monitors, and one tight loop
 * over all observations is faster than a call for each. `observation-records.ts` of the compiled monitors describes the records and the slots.
 * In short, a *record* is one observation as a few integers, and a *slot* is an index into `monitorStates`. The monitors
 * write the number of a `JointVerdict` into each record, which says what the observation has exercised or violated.
 */

import type { JointVerdict } from '../../../../properties/compiled/joint-verdicts.ts';
import {
  GLOBAL_SLOT,
  LOCAL_SLOT,
  NO_CHILD_SLOT,
  OBSERVATION_ID_FIELD,
  RECORD_SIZE,
  VERDICT_FIELD,
} from '../../../../properties/compiled/observation-records.ts';
import { NO_PROPERTIES, type PropertySet } from '../../../../properties/property-set.ts';
import type { CompiledDraft } from '../../../composite/compiled-draft.ts';
import type { Counters } from '../../../run/counters.ts';
import type { FinishedRun } from '../../../simulator/plan-language.ts';
import { verdictsOn } from './chosen-monitors.ts';
import { NO_CHILD } from './parties.ts';

/** Fault plans use hundreds of simulators, so none keeps the room that its longest run has needed. */
const MAX_KEPT_SIZE = RECORD_SIZE * 1_024;

/** These primes give the same observation another hash in each composite and at each child. */
const COMPOSITE_HASH_FACTOR = 8191;
const CHILD_HASH_FACTOR = 31;

/** A run's hash joins two 32-bit hashes. The high one is FNV-1a, and the low one uses constants of MurmurHash3. */
const HIGH_HASH_SEED = 0x811c9dc5 | 0;
const HIGH_HASH_FACTOR = 0x01000193;
const LOW_HASH_SEED = 0x1b873593;
const LOW_HASH_FACTOR = 0x85ebca6b;
/** A number holds 53 bits exactly, which leaves so many for the low hash. */
const LOW_HASH_BITS = 21;

export class ObservationBuffer {
  /** For each monitor, this has the index of the observation that completed its first violation in the last run, or -1. */
  readonly violatedAt: Int32Array;
  /** This is a 53-bit hash of the order of the last run's observations, by which a campaign counts distinct runs. */
  hash = 0;
  private records = new Int32Array(RECORD_SIZE * 256);
  private violated = NO_PROPERTIES;
  private readonly compiled: CompiledDraft;
  /** After `NO_CHILD_SLOT`, each composite has one slot for its global state, and then one for the local state of each child. */
  private readonly monitorStates: Int32Array;
  /** Each slot adds this much to the hash of an observation that uses it. */
  private readonly hashOffsets: Int32Array;
  private readonly slotsPerComposite: number;

  constructor(compiled: CompiledDraft, composites: number, children: number) {
    this.compiled = compiled;
    this.violatedAt = new Int32Array(compiled.monitors.length).fill(-1);
    this.slotsPerComposite = 1 + children;
    this.monitorStates = new Int32Array(1 + composites * this.slotsPerComposite);
    this.hashOffsets = this.monitorStates.map((_, slot) => {
      if (slot === NO_CHILD_SLOT) return NO_CHILD * CHILD_HASH_FACTOR;
      const composite = Math.floor((slot - 1) / this.slotsPerComposite);
      const isGlobalSlot = (slot - 1) % this.slotsPerComposite === 0;
      const child = ((slot - 1) % this.slotsPerComposite) - 1;
      return isGlobalSlot ? composite * COMPOSITE_HASH_FACTOR : child * CHILD_HASH_FACTOR;
    });
  }

  /** Stores the observation with the index `seq`, by its id. `composite` and `child` are indexes, and `child` may be `NO_CHILD`. */
  add(seq: number, id: number, composite: number, child: number): void {
    const at = RECORD_SIZE * seq;
    if (at === this.records.length) this.grow();
    const { records } = this;
    const globalSlot = 1 + composite * this.slotsPerComposite;
    records[at + OBSERVATION_ID_FIELD] = id;
    records[at + GLOBAL_SLOT] = globalSlot;
    records[at + LOCAL_SLOT] = child === NO_CHILD ? NO_CHILD_SLOT : globalSlot + 1 + child;
  }

  /** Checks the first `count` observations, and returns the violated properties. It also hashes them, and adds them to the campaign's counters. */
  check(count: number, counters: Counters): PropertySet {
    const {
      jointMonitor: monitor,
      abstractObservations: observationsById,
      observationHashes: hashesById,
    } = this.compiled;
    const { records, monitorStates, hashOffsets } = this;
    // The monitor frees its table if that has grown too large. It then steps over all records, and writes the number of a verdict into each.
    monitor.trim();
    for (let slot = 0; slot < monitorStates.length; slot++) monitorStates[slot] = 0;
    monitor.stepAll(records, count, monitorStates, observationsById);
    // By the number of a joint verdict, `violating` has 1 if that verdict violates a property, and otherwise 0.
    const { violating } = monitor;
    const countsById = counters.countsOfObservations(observationsById.length);
    const verdictCounts = counters.countsOfJointVerdicts(monitor.verdicts);
    let highHash = HIGH_HASH_SEED;
    let lowHash = LOW_HASH_SEED;
    let violations = 0;
    for (let at = 0; at < RECORD_SIZE * count; at += RECORD_SIZE) {
      const id = records[at + OBSERVATION_ID_FIELD] as number;
      const verdictNumber = records[at + VERDICT_FIELD] as number;
      const offset =
        (hashOffsets[records[at + GLOBAL_SLOT] as number] as number) +
        (hashOffsets[records[at + LOCAL_SLOT] as number] as number);
      const hash = ((hashesById[id] as number) + offset) | 0;
      highHash = Math.imul(highHash ^ hash, HIGH_HASH_FACTOR);
      lowHash = (Math.imul(lowHash ^ hash, LOW_HASH_FACTOR) + 1) | 0;
      (countsById[id] as number)++;
      (verdictCounts[verdictNumber] as number)++;
      violations += violating[verdictNumber] as number;
    }
    this.hash = (highHash >>> 0) * 2 ** LOW_HASH_BITS + (lowHash >>> (32 - LOW_HASH_BITS));
    if (this.violated !== NO_PROPERTIES) this.violatedAt.fill(-1);
    this.violated = violations === 0 ? NO_PROPERTIES : this.findViolations(count);
    return this.violated;
  }

  /** Copies the first `count` observations, so that they can be judged after further runs. */
  checkLater(count: number): FinishedRun['verdictsOn'] {
    const copy = this.records.slice(0, RECORD_SIZE * count);
    if (this.records.length > MAX_KEPT_SIZE) this.records = new Int32Array(MAX_KEPT_SIZE);
    return (properties) => verdictsOn(properties, this.compiled, copy, this.monitorStates);
  }

  /** Fills `violatedAt`. The loop goes backwards, so that the first violation of each property is written last. */
  private findViolations(count: number): PropertySet {
    const { verdicts, violating } = this.compiled.jointMonitor;
    let all = NO_PROPERTIES;
    for (let seq = count - 1; seq >= 0; seq--) {
      const number = this.records[RECORD_SIZE * seq + VERDICT_FIELD] as number;
      if (violating[number] === 0) continue;
      const { violated, sets } = verdicts[number] as JointVerdict;
      for (const monitor of violated) this.violatedAt[monitor] = seq;
      all |= sets.violated;
    }
    return all;
  }

  private grow(): void {
    const records = new Int32Array(this.records.length * 2);
    records.set(this.records);
    this.records = records;
  }
}
