/**
 * Decides for `tree-search.ts` which failures count. The search may run a schedule in a cheap way, as on a program that has served other schedules. So the
 * first schedule with each *cause* is run again on a new start, and that confirming run replaces the first. Later schedules with a confirmed cause are only
 * counted.
 */
import type { FaultSchedule } from '../../../../conformance/harness/search/faults.ts';
import { OrderedWork } from './ordered-work.ts';
import { dependsOnTiming, gotAllItsFaults, type ScheduleWithRun, type SearchedRun } from './tree.ts';

export interface ConfirmationOptions<Run extends SearchedRun> {
  /** Returns one string for each thing that is wrong in this run. Equal strings mean the same cause. The default is the run's labels. */
  readonly causesOf?: (run: Run) => readonly string[];
  /** Is called for a failure with a new cause, before it is confirmed. */
  readonly onNewFailure?: (node: ScheduleWithRun<Run>) => void;
}

/** A run that has violated the case `label`. */
export interface ViolatingRun<Run extends SearchedRun> extends ScheduleWithRun<Run> {
  readonly label: string;
}

export interface Repeat<Run extends SearchedRun> extends ScheduleWithRun<Run> {
  /** How often the schedule was run, the first run included. */
  readonly timesRun: number;
}

/** The harness decides neither who wins a free race, nor whether a call comes again. Such a failure gets this many chances to repeat. */
const MAX_TRIES = 3;

/** Makes a confirming run. `number` counts those of the schedule, from 1. */
type Replay<Run extends SearchedRun> = (
  schedule: FaultSchedule,
  number: number,
) => Promise<ScheduleWithRun<Run> | undefined>;

export class Confirmations<Run extends SearchedRun> {
  /** The confirming runs that have failed. */
  readonly confirmed: Repeat<Run>[] = [];
  /** The first runs for which `onNewFailure` was called, in that order. */
  readonly announced: ViolatingRun<Run>[] = [];
  /** The violations of first runs that their confirming runs did not have. */
  readonly unrepeated: ViolatingRun<Run>[] = [];
  private readonly confirmedCauses = new Set<string>();
  private readonly replay: Replay<Run>;
  private readonly options: ConfirmationOptions<Run>;
  private readonly work = new OrderedWork();

  constructor(replay: Replay<Run>, options: ConfirmationOptions<Run>) {
    this.replay = replay;
    this.options = options;
  }

  /** Resolves when all failures that were seen so far have been dealt with. */
  get underway(): Promise<unknown> {
    return this.work.followUps;
  }

  /**
   * Takes the first run of a schedule as it begins, and returns the run that counts. A failure waits for the schedules that have begun before it, so the same
   * ones are confirmed with any number of jobs.
   */
  confirmIfNewFailure(firstRun: Promise<ScheduleWithRun<Run> | undefined>): Promise<ScheduleWithRun<Run> | undefined> {
    const isNew = (node: ScheduleWithRun<Run> | undefined): node is ScheduleWithRun<Run> =>
      node !== undefined && this.hasNewCause(node);
    // An earlier schedule may have confirmed the same cause while this one has waited.
    return this.work.add(firstRun, isNew, async (node) => (isNew(node) ? this.confirm(node) : node));
  }

  /** Makes the confirming run of a schedule that has failed. The result is undefined if the search was ended first. */
  async repeat(schedule: FaultSchedule): Promise<Repeat<Run> | undefined> {
    for (let number = 1; ; number++) {
      const again = await this.replay(schedule, number);
      if (again === undefined) return undefined;
      const isConclusive = again.run.broken.length > 0 || (gotAllItsFaults(again) && !schedule.some(dependsOnTiming));
      if (isConclusive || number === MAX_TRIES) return { ...again, timesRun: 1 + number };
    }
  }

  private async confirm(first: ScheduleWithRun<Run>): Promise<ScheduleWithRun<Run>> {
    this.announced.push(...first.run.broken.map((label) => ({ ...first, label })));
    this.options.onNewFailure?.(first);
    const again = await this.repeat(first.schedule);
    if (again === undefined) return first;
    const { schedule, run } = again;
    const missing = first.run.broken.filter((label) => !run.broken.includes(label));
    this.unrepeated.push(...missing.map((label) => ({ ...first, label })));
    if (run.broken.length > 0) this.confirmed.push(again);
    const causes = [...this.causesOf(again), ...(missing.length === 0 ? this.causesOf(first) : [])];
    for (const cause of causes) this.confirmedCauses.add(cause);
    return { schedule, run };
  }

  private hasNewCause(node: ScheduleWithRun<Run>): boolean {
    return this.causesOf(node).some((cause) => !this.confirmedCauses.has(cause));
  }

  private causesOf({ run }: ScheduleWithRun<Run>): readonly string[] {
    return this.options.causesOf?.(run) ?? run.broken;
  }
}
