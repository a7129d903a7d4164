/** How long the jump of a schedule is: the search plays the longest, and reports the least that fails. */
import { type FaultSchedule, scheduleText } from '../../../search/faults.ts';
import { type Grain, JUMPS, lengthText } from '../file/lengths.ts';
import type { Run } from './run.ts';

/** Only a coarse play may reuse a process. */
type Play = (schedule: FaultSchedule, grain: Grain) => Promise<Run | undefined>;

export const withJump = (schedule: FaultSchedule, ms: number | undefined): FaultSchedule =>
  schedule.map((step) => (step.fault === 'time-passes' && ms !== undefined ? { ...step, ms } : step));

const MAX_TURNS = 3;

const fails = (run: Run | undefined): boolean => run !== undefined && run.broken.length > 0;

export class Jumps {
  /** The least jump of each schedule that has failed. */
  private readonly least = new Map<string, number>();
  /** What has been broken in fine steps too. */
  private readonly confirmed = new Set<string>();

  /** Of a jump that is to count. It turns fine once large steps have wronged the program although no call was held. */
  private grain: Grain = 'medium';

  async play(schedule: FaultSchedule, play: Play): Promise<Run | undefined> {
    const jump = schedule.find(({ fault }) => fault === 'time-passes');
    const known = jump?.ms ?? this.least.get(scheduleText(schedule));
    if (known !== undefined) return play(withJump(schedule, known), this.grain);
    const longest = await play(schedule, 'coarse');
    if (longest?.time === undefined) return longest;
    if (fails(longest))
      return longest.time.jumpMs === undefined
        ? this.checked(schedule, longest, play)
        : this.shrunk(schedule, longest, play);
    /** More time can hide a harm: the caller gives up, or the page expires. So the jump also ends just before such turns. */
    for (let [turn, tries] = [longest.time.turnMs, 0]; tries < MAX_TURNS; tries++) {
      const ms = JUMPS.findLast((each) => each < (turn ?? 0));
      if (ms === undefined) break;
      const run = await play(withJump(schedule, ms), 'coarse');
      if (run === undefined || fails(run)) return run && this.shrunk(schedule, run, play);
      turn = run.time?.turnMs;
    }
    return longest;
  }

  private async checked(schedule: FaultSchedule, run: Run, play: Play): Promise<Run | undefined> {
    if (run.time?.hasSkipped !== true || run.broken.every((label) => this.confirmed.has(label))) return run;
    const fine = await play(schedule, 'fine');
    if (!fails(fine)) this.grain = 'fine';
    for (const label of fine?.broken ?? []) this.confirmed.add(label);
    return fine;
  }

  /** By bisection, which begins beside the last result, since most failures of a program are about one timeout. */
  private async shrunk(schedule: FaultSchedule, failed: Run, play: Play): Promise<Run | undefined> {
    const longest = failed.time?.jumpMs ?? 0;
    const lengths = [...JUMPS.filter((each) => each < longest), longest];
    const likely = lengths.indexOf([...this.least.values()].at(-1) ?? 0);
    let [low, high] = [0, lengths.length - 1];
    while (low < high) {
      const middle =
        [likely, likely - 1].find((each) => each >= low && each < high) ?? Math.floor((2 * low + high) / 3);
      if (fails(await play(withJump(schedule, lengths[middle]), 'coarse'))) high = middle;
      else low = middle + 1;
    }
    const least = lengths[high] ?? longest;
    let run: Run | undefined;
    /** In fine steps a poller may notice the same timeout a little later. */
    for (const ms of new Set([least, lengths.find((each) => each >= 2 * least) ?? longest])) {
      run = await play(withJump(schedule, ms), this.grain);
      if (!fails(run)) continue;
      this.least.set(scheduleText(schedule), ms);
      return run;
    }
    const warning = `a wait of ${lengthText(least)} did harm only when the program's timers were late, as after a pause of its process; much longer waits were not judged`;
    return run && { ...run, warnings: [...run.warnings, warning] };
  }
}
