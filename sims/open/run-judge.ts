/** Judges one simulated run: the monitors hear its lines, and the claims look at its states. */
import { hasProperty, NO_PROPERTIES, withProperty } from '../../properties/property-set.ts';
import type { Recorder } from '../run/recorder.ts';
import { Counters } from '../system.ts';
import type { CompiledModel } from './compiled.ts';
import type { CachedClaim, Standings } from './conditions.ts';

/** Of a claim in a run. `OWED`: the first condition of a `leadsTo` has held, and the second not since. */
const [UNTRIED, TRIED, OWED] = [0, 1, 2];

export class RunJudge {
  /** Per property: the place of the line that completed its first violation, or -1. */
  readonly violatedAt: Int32Array;
  violated = NO_PROPERTIES;
  /** Lines so far. */
  seen = 0;
  private readonly compiled: CompiledModel;
  private readonly memory: Int32Array;
  private readonly progress: Uint8Array;
  private recorder: Recorder | undefined;
  private counters = new Counters(0);
  private hashA = 0;
  private hashB = 0;

  constructor(compiled: CompiledModel) {
    this.compiled = compiled;
    this.violatedAt = new Int32Array(compiled.properties.length);
    this.memory = new Int32Array(compiled.monitors.width);
    this.progress = new Uint8Array(compiled.conditions.claims.length);
  }

  get hash(): number {
    return (this.hashA >>> 0) * 2 ** 21 + (this.hashB >>> 11);
  }

  /** Whether the end of the run could still tell something. */
  get isWaiting(): boolean {
    return this.memory.length > 0 || this.progress.includes(OWED);
  }

  reset(recorder: Recorder | undefined, counters: Counters): void {
    this.recorder = recorder;
    this.counters = counters;
    recorder?.clear();
    this.compiled.monitors.trim();
    this.memory.fill(0);
    this.progress.fill(UNTRIED);
    this.violatedAt.fill(-1);
    this.violated = NO_PROPERTIES;
    this.seen = 0;
    this.hashA = 0x811c9dc5 | 0;
    this.hashB = 0x1b873593 | 0;
  }

  hear(line: number, at: number, cause: number): void {
    const { monitors } = this.compiled;
    const { child, hash } = monitors.heard(line);
    this.recorder?.add(line, 0, child, at, cause);
    this.hashA = Math.imul(this.hashA ^ hash, 0x01000193);
    this.hashB = Math.imul(this.hashB ^ hash, 0x85ebca6b) ^ (this.hashB >>> 13);
    const effect = monitors.step(this.memory, 0, line);
    if (effect !== undefined) {
      for (const place of effect.exercised) this.count('exercised', place);
      for (const place of effect.unjudged) this.count('unjudged', place);
      for (const place of effect.violated) this.violate(place);
    }
    this.seen++;
  }

  look(standings: Standings, at: number): void {
    const { progress } = this;
    const { claims } = this.compiled.conditions;
    for (let index = 0; index < claims.length; index++) {
      const claim = claims[index] as CachedClaim;
      if (claim.kind === 'always') {
        progress[index] = TRIED;
        if (this.violatedAt[claim.place] === -1 && !claim.holds.holds(standings)) this.breach(claim, standings, at);
      } else if (claim.from === undefined) {
        if (progress[index] === UNTRIED && claim.holds.holds(standings)) progress[index] = TRIED;
      } else if (progress[index] === OWED || claim.from.holds(standings))
        progress[index] = claim.holds.holds(standings) ? TRIED : OWED;
    }
  }

  /** `how`: nothing more happens, there are too many steps, or the run has left the model's own bounds. */
  end(how: 'quiet' | 'cut' | 'outside', standings: Standings, at: number, cause: number): void {
    const { judging, conditions } = this.compiled;
    const ending = how === 'quiet' ? this.compiled.ending(standings) : undefined;
    if (ending !== undefined) this.hear(ending, at, cause);
    if (how === 'cut')
      for (const [place, { kind }] of judging.properties.entries())
        if (kind === 'liveness') this.count('unjudged', place);
    for (const [index, claim] of conditions.claims.entries()) {
      if (this.progress[index] === TRIED) this.count('exercised', claim.place);
      if (this.progress[index] !== OWED || how === 'outside') continue;
      if (how === 'cut') this.count('unjudged', claim.place);
      else this.breach(claim, standings, at, `Nothing more happens, and ${claim.id} is still owed`);
    }
  }

  /** The line is put into words only for a recorder, and is no part of the hash. */
  private breach(claim: CachedClaim, standings: Standings, at: number, lead?: string): void {
    this.recorder?.add(this.compiled.narration.violation(claim, standings, lead), 0, -1, at, -1);
    this.violate(claim.place);
    this.seen++;
  }

  private violate(place: number): void {
    if (hasProperty(this.violated, place)) return;
    this.violated = withProperty(this.violated, place);
    this.violatedAt[place] = this.seen;
  }

  private count(what: 'exercised' | 'unjudged', place: number): void {
    (this.counters[what][place] as number)++;
  }
}
