/** Judges one simulated run: the monitors hear its lines, and the claims look at its states. */

import type { Counters } from '../../../sims/run/counters.ts';
import type { Recorder } from '../../../sims/run/observations/recorder.ts';
import { RunVerdicts } from '../../../sims/run/observations/run-verdicts.ts';
import type { CompiledModel } from './compiled.ts';
import type { CachedClaim, Standings } from './conditions.ts';
import { lateText } from './narration.ts';

/** Of a claim in a run. `OWED`: the first condition of a `leadsTo` has held, and the second not since. */
const [UNTRIED, TRIED, OWED] = [0, 1, 2];

export class RunJudge extends RunVerdicts {
  private readonly compiled: CompiledModel;
  private readonly memory: Int32Array;
  private readonly progress: Uint8Array;
  /** Per claim with a deadline: since when it is owed. */
  private readonly since: number[] = [];

  /** The claims with a deadline that have been kept since faults ended. What they owe when a run is cut is not due yet. */
  private readonly kept = new Set<number>();

  constructor(compiled: CompiledModel) {
    super(compiled.properties.length);
    this.compiled = compiled;
    this.memory = new Int32Array(compiled.monitors.width);
    this.progress = new Uint8Array(compiled.conditions.claims.length);
  }

  /** Whether the end of the run could still tell something. */
  get isWaiting(): boolean {
    return this.memory.length > 0 || this.progress.includes(OWED);
  }

  override reset(recorder: Recorder | undefined, counters: Counters): void {
    super.reset(recorder, counters);
    this.compiled.monitors.trim();
    this.memory.fill(0);
    this.progress.fill(UNTRIED);
    if (this.kept.size > 0) this.kept.clear();
  }

  hear(line: number, at: number, cause: number): void {
    const { monitors } = this.compiled;
    const { child, hash } = monitors.heard(line);
    this.recorder?.add(line, 0, child, at, cause);
    this.add(hash, monitors.step(this.memory, 0, line));
  }

  noteTold(observer: number): void {
    for (const [index, { exercisedBy }] of this.compiled.conditions.claims.entries())
      if (exercisedBy === observer) this.progress[index] = TRIED;
  }

  look(standings: Standings, at: number): void {
    const { progress } = this;
    const { claims } = this.compiled.conditions;
    for (let index = 0; index < claims.length; index++) {
      const claim = claims[index] as CachedClaim;
      if (claim.kind === 'always') {
        if (claim.exercisedBy === undefined) progress[index] = TRIED;
        if (this.violatedAt[claim.place] === -1 && !claim.holds.holds(standings)) this.breach(claim, standings, at);
      } else if (claim.from === undefined) {
        if (progress[index] === UNTRIED && claim.holds.holds(standings)) progress[index] = TRIED;
      } else if (progress[index] === OWED || claim.from.holds(standings)) {
        if (progress[index] !== OWED) this.since[index] = at;
        progress[index] = claim.holds.holds(standings) ? TRIED : OWED;
      }
    }
  }

  /** Time has gone on to `at` in these standings. `isCalm`: faults have ended. */
  wait(standings: Standings, at: number, isCalm: boolean): void {
    for (const [index, claim] of this.compiled.conditions.claims.entries()) {
      if (isCalm && claim.within !== undefined && this.progress[index] === TRIED) this.kept.add(index);
      const due = (this.since[index] ?? 0) + (claim.within ?? Infinity);
      if (this.progress[index] !== OWED || at <= due) continue;
      if (this.violatedAt[claim.place] === -1) this.breach(claim, standings, due + 1, lateText(claim));
      this.progress[index] = TRIED;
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
      if (how === 'cut') this.count(this.kept.has(index) ? 'exercised' : 'unjudged', claim.place);
      else if (this.violatedAt[claim.place] === -1)
        this.breach(claim, standings, at, `Nothing more happens, and ${claim.id} is still owed`);
    }
  }

  /** The line is put into words only for a recorder, and is no part of the hash. */
  private breach(claim: CachedClaim, standings: Standings, at: number, lead?: string): void {
    this.recorder?.add(this.compiled.narration.violation(claim, standings, lead), 0, -1, at, -1);
    this.violate(claim.place);
    this.observationCount++;
  }
}
