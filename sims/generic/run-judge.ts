/**
 * Checks the properties during one simulated run. The simulator passes in each line of the trace, for the monitors, and the party states after each
 * step, for the model's claims. The base class keeps the verdicts, the counters and the run's hash. Times (`at`) are in ms.
 *
 * From the base class, `add` counts one line with the monitors' verdict on it, `violate` and `count` record a property's result, and `violatedAt` has
 * the line of each property's first violation, or -1. A claim's `within` is its deadline, and only a `leadsTo` has `from`.
 */

import type { Counters } from '../run/counters.ts';
import type { Recorder } from '../run/observations/recorder.ts';
import { RunVerdicts } from '../run/observations/run-verdicts.ts';
import type { CompiledModel } from './compiled.ts';
import type { CachedClaim, PartyStates } from './conditions.ts';
import { missedDeadlineText } from './narration.ts';

/** The progress of a claim: not exercised yet, exercised, or due. A `leadsTo` is due if its first condition has held, and its second has not since. */
const [NOT_EXERCISED, EXERCISED, DUE] = [0, 1, 2];

export class RunJudge extends RunVerdicts {
  private readonly compiled: CompiledModel;
  private readonly memory: Int32Array;
  private readonly progress: Uint8Array;
  /** For each claim with a deadline, the time since which it is due. */
  private readonly since: number[] = [];

  /** The claims with a deadline that have been met since faults ended. If such a claim is due when the run is cut off, it still counts as exercised. */
  private readonly kept = new Set<number>();

  constructor(compiled: CompiledModel) {
    super(compiled.properties.length);
    this.compiled = compiled;
    this.memory = new Int32Array(compiled.monitors.width);
    this.progress = new Uint8Array(compiled.conditions.claims.length);
  }

  /** True if the rest of the run could still decide something: there are monitors, or a claim is due. */
  get isWaiting(): boolean {
    return this.memory.length > 0 || this.progress.includes(DUE);
  }

  override reset(recorder: Recorder | undefined, counters: Counters): void {
    super.reset(recorder, counters);
    this.compiled.monitors.trim();
    this.memory.fill(0);
    this.progress.fill(NOT_EXERCISED);
    if (this.kept.size > 0) this.kept.clear();
  }

  checkLine(line: number, at: number, cause: number): void {
    const { monitors } = this.compiled;
    const { child, hash } = monitors.infoOf(line);
    this.recorder?.add(line, 0, child, at, cause);
    this.add(hash, monitors.step(this.memory, 0, line));
  }

  /** Marks the claims as exercised that only need this observer to receive an event. */
  noteObserverEvent(observer: number): void {
    for (const [index, { exercisedBy }] of this.compiled.conditions.claims.entries())
      if (exercisedBy === observer) this.progress[index] = EXERCISED;
  }

  checkState(partyStates: PartyStates, at: number): void {
    const { progress } = this;
    const { claims } = this.compiled.conditions;
    for (let index = 0; index < claims.length; index++) {
      const claim = claims[index] as CachedClaim;
      if (claim.kind === 'always') {
        if (claim.exercisedBy === undefined) progress[index] = EXERCISED;
        if (this.violatedAt[claim.propertyIndex] === -1 && !claim.holds.holds(partyStates))
          this.recordViolation(claim, partyStates, at);
      } else if (claim.from === undefined) {
        if (progress[index] === NOT_EXERCISED && claim.holds.holds(partyStates)) progress[index] = EXERCISED;
      } else if (progress[index] === DUE || claim.from.holds(partyStates)) {
        if (progress[index] !== DUE) this.since[index] = at;
        progress[index] = claim.holds.holds(partyStates) ? EXERCISED : DUE;
      }
    }
  }

  /** Checks the deadlines after time has advanced to `at` in these party states. */
  checkDeadlines(partyStates: PartyStates, at: number, haveFaultsEnded: boolean): void {
    for (const [index, claim] of this.compiled.conditions.claims.entries()) {
      if (haveFaultsEnded && claim.within !== undefined && this.progress[index] === EXERCISED) this.kept.add(index);
      const due = (this.since[index] ?? 0) + (claim.within ?? Infinity);
      if (this.progress[index] !== DUE || at <= due) continue;
      if (this.violatedAt[claim.propertyIndex] === -1)
        this.recordViolation(claim, partyStates, due + 1, missedDeadlineText(claim));
      this.progress[index] = EXERCISED;
    }
  }

  /** Gives the final verdicts. `how` says why the run ends: nothing more happens (`quiet`), it is `cut` off, or it is `outside` the model's bounds. */
  end(how: 'quiet' | 'cut' | 'outside', partyStates: PartyStates, at: number, cause: number): void {
    const { monitorSetup: judging, conditions } = this.compiled;
    const ending = how === 'quiet' ? this.compiled.endOfRunLine(partyStates) : undefined;
    if (ending !== undefined) this.checkLine(ending, at, cause);
    if (how === 'cut')
      for (const [propertyIndex, { kind }] of judging.properties.entries())
        if (kind === 'liveness') this.count('unjudged', propertyIndex);
    for (const [index, claim] of conditions.claims.entries()) {
      if (this.progress[index] === EXERCISED) this.count('exercised', claim.propertyIndex);
      if (this.progress[index] !== DUE || how === 'outside') continue;
      if (how === 'cut') this.count(this.kept.has(index) ? 'exercised' : 'unjudged', claim.propertyIndex);
      else if (this.violatedAt[claim.propertyIndex] === -1)
        this.recordViolation(claim, partyStates, at, `Nothing more happens, and ${claim.id} is still owed`);
    }
  }

  /** Records a violation. Its line is put into words only for a recorder, and is no part of the hash. */
  protected recordViolation(claim: CachedClaim, partyStates: PartyStates, at: number, lead?: string): void {
    this.recorder?.add(this.compiled.narration.violation(claim, partyStates, lead), 0, -1, at, -1);
    this.violate(claim.propertyIndex);
    this.observationCount++;
  }
}
