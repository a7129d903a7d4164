/**
 * The fault `time-passes` makes the clock *jump*, and a schedule does not say how far. The search first tries the longest jump. If
 * that fails, it looks for the shortest one that still does, so that the report can say "16 minutes pass" for a timeout of 15.
 *
 * The clock jumps in steps, whose size is the *grain*. Coarse steps are fast, but they make timers late, which can make a correct
 * program fail. So they serve only for searching, and a failure counts once it has been repeated in smaller steps.
 */
import { type FaultSchedule, scheduleText } from '../../harness/search/faults.ts';
import { type Grain, JUMPS, lengthText } from '../file/lengths.ts';
import type { Run } from './run.ts';

/** Runs a schedule once. Only a coarse run may reuse a process. */
type Play = (schedule: FaultSchedule, grain: Grain) => Promise<Run | undefined>;

export const withJump = (schedule: FaultSchedule, ms: number | undefined): FaultSchedule =>
  schedule.map((step) => (step.fault === 'time-passes' && ms !== undefined ? { ...step, ms } : step));

/** So many shorter jumps are tried after the longest has passed. */
const MAX_SHORTER_JUMPS = 3;

const fails = (run: Run | undefined): boolean => run !== undefined && run.broken.length > 0;

/** No wait can mend a double. Anything else may only be waiting for the end of a loop of sleeps. */
const isFinal = ({ harms }: Run): boolean => harms.every(({ rule }) => rule === 'SAGA-DOUBLE');

export class Jumps {
  /** For each schedule that has failed, the shortest jump with which it does. */
  private readonly shortestBySchedule = new Map<string, number>();
  /** The ids of the cases that have failed in fine steps too. */
  private readonly confirmed = new Set<string>();
  /** The grain in which a jump must fail to count. It becomes fine once coarse steps have made a run without a jump fail wrongly. */
  private confirmingGrain: Grain = 'medium';
  /** Even without faults the program works only in fine steps, as one does that counts its sleeps. */
  private needsFineSteps = false;

  /** Every schedule comes this way, also one without a jump, or in real time. */
  async play(schedule: FaultSchedule, play: Play): Promise<Run | undefined> {
    const jump = schedule.find(({ fault }) => fault === 'time-passes');
    const knownMs = jump?.ms ?? this.shortestBySchedule.get(scheduleText(schedule));
    if (knownMs !== undefined) return this.confirmedWithJump(withJump(schedule, knownMs), play);

    if (jump === undefined && this.needsFineSteps) return play(schedule, 'exact');
    const longest = await play(schedule, 'coarse');
    if (longest?.time === undefined) return longest;
    if (!fails(longest)) return this.withShorterJumps(schedule, longest, play);
    const hasJumped = longest.time.jumpMs !== undefined;
    return hasJumped ? this.shrunk(schedule, longest, play) : this.confirmedInFineSteps(schedule, longest, play);
  }

  /**
   * A long jump can hide a bug, because the caller gives up or a payment page expires on the way. `turnMs` says when that last
   * happened. So if a run passes, a jump that ends just before that moment is tried too.
   */
  private async withShorterJumps(schedule: FaultSchedule, longest: Run, play: Play): Promise<Run | undefined> {
    let turnMs = longest.time?.turnMs ?? 0;
    for (let tries = 0; tries < MAX_SHORTER_JUMPS; tries++) {
      const ms = JUMPS.findLast((each) => each < turnMs);
      if (ms === undefined) break;
      const run = await play(withJump(schedule, ms), 'coarse');
      if (run === undefined) return undefined;
      if (fails(run)) return this.shrunk(schedule, run, play);
      turnMs = run.time?.turnMs ?? 0;
    }
    return longest;
  }

  /** For a failure without a jump. Time passes at the end of every run, and a coarse step there may have gone past a timer. */
  private async confirmedInFineSteps(schedule: FaultSchedule, run: Run, play: Play): Promise<Run | undefined> {
    if (!this.isInDoubt(run)) return run;
    const fine = await play(schedule, isFinal(run) ? 'fine' : 'exact');
    if (!fails(fine)) this.confirmingGrain = 'fine';
    this.needsFineSteps ||= !fails(fine) && schedule.length === 0;
    for (const id of fine?.broken ?? []) this.confirmed.add(id);
    return fine;
  }

  /** Runs a schedule whose jump has a length, in steps that are small enough for a failure to count. */
  private async confirmedWithJump(schedule: FaultSchedule, play: Play): Promise<Run | undefined> {
    const run = await play(schedule, this.confirmingGrain);
    if (run === undefined || isFinal(run) || !this.isInDoubt(run)) return run;
    const exact = await play(schedule, 'exact');
    for (const id of exact?.broken ?? []) this.confirmed.add(id);
    /** Later repeats are not exact, and should tell the same story. */
    return this.isInDoubt(run) ? exact : run;
  }

  /** A step past a timer may have caused one of its failures. */
  private isInDoubt({ time, broken }: Run): boolean {
    return time?.hasSkipped === true && broken.some((id) => !this.confirmed.has(id));
  }

  /** The run with the shortest jump that fails. If that passes in smaller steps, the program only gets a warning. */
  private async shrunk(schedule: FaultSchedule, failed: Run, play: Play): Promise<Run | undefined> {
    const longest = failed.time?.jumpMs ?? 0;
    const lengths = [...JUMPS.filter((each) => each < longest), longest];
    const shortest = (await this.shortestFailing(schedule, lengths, play)) ?? longest;
    /** In smaller steps a poller may notice the same timeout a little later, so about twice the length is tried too. */
    const doubled = lengths.find((each) => each >= 2 * shortest) ?? longest;
    let run: Run | undefined;
    for (const ms of new Set([shortest, doubled])) {
      run = await this.confirmedWithJump(withJump(schedule, ms), play);
      if (!fails(run)) continue;
      this.shortestBySchedule.set(scheduleText(schedule), ms);
      return run;
    }
    const warning = `a wait of ${lengthText(shortest)} did harm only when the program's timers were late, as after a pause of its process; much longer waits were not judged`;
    return run && { ...run, warnings: [...run.warnings, warning] };
  }

  /**
   * A bisection of the ascending `lengths`, of which the last is known to fail. Most failures of a program are about one timeout,
   * so it first tries the result for the previous schedule and the length below that. Then it cuts off the lower third.
   */
  private async shortestFailing(
    schedule: FaultSchedule,
    lengths: readonly number[],
    play: Play,
  ): Promise<number | undefined> {
    const previousResult = lengths.indexOf([...this.shortestBySchedule.values()].at(-1) ?? 0);
    let [low, high] = [0, lengths.length - 1];
    while (low < high) {
      const guess = [previousResult, previousResult - 1].find((index) => low <= index && index < high);
      const probe = guess ?? Math.floor((2 * low + high) / 3);
      if (fails(await play(withJump(schedule, lengths[probe]), 'coarse'))) high = probe;
      else low = probe + 1;
    }
    return lengths[high];
  }
}
