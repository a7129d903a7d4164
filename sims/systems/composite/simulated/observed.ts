/**
 * The observations of one run. No party depends on the monitors, so they judge after the run, in one short loop, and the
 * simulator only stores a few integers for each observation.
 */

import type { Effect } from '../../../../properties/compiled/effects.ts';
import {
  EFFECT,
  GLOBAL_SLOT,
  LETTER,
  LOCAL_SLOT,
  RECORD_SIZE,
} from '../../../../properties/compiled/observation-records.ts';
import { NO_PROPERTIES, type PropertySet } from '../../../../properties/property-set.ts';
import type { CompiledDraft } from '../../../composite/compiled-draft.ts';
import type { FinishedRun } from '../../../simulator/plan-language.ts';
import type { Counters } from '../../../system.ts';
import { verdictsOn } from './chosen-monitors.ts';

/** Plans use hundreds of simulators, so none keeps the room that its longest run has needed. */
const MOST_KEPT_WORDS = RECORD_SIZE * 1_024;

export class Observed {
  /** Per monitor: `seq` of the observation that completed its first violation in the last run, or -1. */
  readonly violatedAt: Int32Array;
  /** 53-bit hash of the order of the last run's observations. */
  hash = 0;
  private kept = new Int32Array(RECORD_SIZE * 256);
  private violated = NO_PROPERTIES;
  private readonly compiled: CompiledDraft;
  /** Tuples of monitor states. After a place for no child, per composite: that of the whole, then one for each child. */
  private readonly tuples: Int32Array;
  /** Per place in `tuples`: what its composite and its child add to the hash of an observation. */
  private readonly salts: Int32Array;
  private readonly perComposite: number;

  constructor(compiled: CompiledDraft, composites: number, children: number) {
    this.compiled = compiled;
    this.violatedAt = new Int32Array(compiled.monitors.length).fill(-1);
    this.perComposite = 1 + children;
    this.tuples = new Int32Array(1 + composites * this.perComposite);
    this.salts = this.tuples.map((_, place) => {
      if (place === 0) return -31;
      const child = ((place - 1) % this.perComposite) - 1;
      return child < 0 ? ((place - 1) / this.perComposite) * 8191 : child * 31;
    });
  }

  /** `child`: -1 if it is about the whole. */
  keep(seq: number, letter: number, composite: number, child: number): void {
    const at = RECORD_SIZE * seq;
    if (at === this.kept.length) this.grow();
    const { kept } = this;
    const whole = 1 + composite * this.perComposite;
    kept[at + LETTER] = letter;
    kept[at + GLOBAL_SLOT] = whole;
    kept[at + LOCAL_SLOT] = child < 0 ? 0 : whole + 1 + child;
  }

  /** Steps the monitors over the first `count` observations, and adds them to the counters. */
  judge(count: number, counters: Counters): PropertySet {
    const { judge, letters, letterHashes } = this.compiled;
    const { kept, tuples, salts } = this;
    judge.trim();
    for (let place = 0; place < tuples.length; place++) tuples[place] = 0;
    judge.hearAll(kept, count, tuples, letters);
    const { violating } = judge;
    const seen = counters.forLetters(letters.length);
    const times = counters.forEffects(judge.effects);
    let hashA = 0x811c9dc5 | 0;
    let hashB = 0x1b873593;
    let violations = 0;
    for (let at = 0; at < RECORD_SIZE * count; at += RECORD_SIZE) {
      const letter = kept[at + LETTER] as number;
      const effect = kept[at + EFFECT] as number;
      const salt =
        (salts[kept[at + GLOBAL_SLOT] as number] as number) + (salts[kept[at + LOCAL_SLOT] as number] as number);
      const heard = ((letterHashes[letter] as number) + salt) | 0;
      hashA = Math.imul(hashA ^ heard, 0x01000193);
      hashB = (Math.imul(hashB ^ heard, 0x85ebca6b) + 1) | 0;
      (seen[letter] as number)++;
      (times[effect] as number)++;
      violations += violating[effect] as number;
    }
    this.hash = (hashA >>> 0) * 2 ** 21 + (hashB >>> 11);
    if (this.violated !== NO_PROPERTIES) this.violatedAt.fill(-1);
    this.violated = violations === 0 ? NO_PROPERTIES : this.findViolations(count);
    return this.violated;
  }

  /** Copies the first `count` observations, so that they can be judged after further runs. */
  judgeLater(count: number): FinishedRun['verdictsOn'] {
    const heard = this.kept.slice(0, RECORD_SIZE * count);
    if (this.kept.length > MOST_KEPT_WORDS) this.kept = new Int32Array(MOST_KEPT_WORDS);
    return (properties) => verdictsOn(properties, this.compiled, heard, this.tuples);
  }

  private findViolations(count: number): PropertySet {
    const { effects, violating } = this.compiled.judge;
    let all = NO_PROPERTIES;
    for (let seq = count - 1; seq >= 0; seq--) {
      const number = this.kept[RECORD_SIZE * seq + EFFECT] as number;
      if (violating[number] === 0) continue;
      const { violated, sets } = effects[number] as Effect;
      for (const monitor of violated) this.violatedAt[monitor] = seq;
      all |= sets.violated;
    }
    return all;
  }

  private grow(): void {
    const kept = new Int32Array(this.kept.length * 2);
    kept.set(this.kept);
    this.kept = kept;
  }
}
