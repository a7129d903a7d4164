/** A decision log over all its cases: how each of them is played, and what they come to together. */
import * as z from 'zod';
import type { CaseResult, ScheduleStep } from '../../../properties/results/result.ts';
import type { Timeline } from '../../../properties/results/timeline.ts';
import { CouldNotRun, Unanswered } from '../../process/could-not-run.ts';
import type { Subject, Summary, SummaryQuestion } from '../../role.ts';
import type { Attempt, AttemptOptions, Identity, TrialSettings } from '../../runner/attempt.ts';
import { scheduleLines } from '../../runner/schedule-lines.ts';
import { trialTimeline } from '../../runner/trial-timeline.ts';
import { LOG_CASES } from './cases/index.ts';
import { type LogCase, LogScene } from './cases/scene.ts';
import { LOG_TELLING } from './telling.ts';
import { LogTrial } from './trial.ts';

const CASE_OF: ReadonlyMap<string, LogCase> = new Map(LOG_CASES.map((each) => [each.id, each]));
const KILLING = LOG_CASES.filter(({ kills }) => kills === true).map(({ id }) => id);
/** What a run must have judged before a log is called strict. */
const NEEDED = ['first-write-decides', 'many-writers', 'readers-beside-a-writer', 'settings-keep-promises', ...KILLING];

const learntSchema = z.strictObject({ hasSettings: z.boolean() });

export class LogSubject implements Subject {
  private readonly known = { hasSettings: false };

  isAsked(): boolean {
    return true;
  }

  attempt(id: string, settings: TrialSettings, { transcript }: AttemptOptions): Attempt {
    const each = CASE_OF.get(id);
    if (each === undefined) throw new RangeError(`no case has the id "${id}"`);
    return new LogAttempt(each, new LogTrial({ ...settings, name: id, transcript }));
  }

  /** Every answer was recorded after it had arrived, and every question before it was sent: a slow machine changes nothing. */
  isCertain(_: CaseResult): boolean {
    return true;
  }

  learnt(): object {
    return { ...this.known };
  }

  recall(learnt: unknown): boolean {
    return learntSchema.safeParse(learnt).success;
  }

  summary({ judged, failed }: SummaryQuestion): Summary {
    const isJudged = NEEDED.every((id) => judged.includes(id));
    const isDurable = KILLING.every((id) => judged.includes(id));
    return {
      profile: failed.length > 0 ? 'mitigation' : isJudged ? 'strict' : null,
      coverage: { paths: [0, 0], states: [0, 0], transitions: [0, 0] },
      oddities: [],
      unseen: [
        ...(isDurable ? [] : ['durability: the log was not killed and started again, so nothing calls it strict']),
        'a power failure: what it leaves was read from the settings of the store, if it has any',
      ],
    };
  }
}

class LogAttempt implements Attempt {
  readonly findings = [];
  readonly isDriven = false;
  readonly isExact = true;
  readonly hopeless = null;
  private readonly each: LogCase;
  private readonly trial: LogTrial;
  private readonly scene: LogScene;

  constructor(each: LogCase, trial: LogTrial) {
    this.each = each;
    this.trial = trial;
    this.scene = new LogScene(trial);
  }

  get checks(): Attempt['checks'] {
    return this.scene.checks;
  }

  get violations(): Attempt['violations'] {
    return this.trial.recorder.violations;
  }

  get oddities(): readonly string[] {
    return this.trial.oddities;
  }

  now(): number {
    return this.trial.now();
  }

  async start(): Promise<Identity> {
    const { log, logId } = await this.trial.start();
    return { name: log.name, version: log.version, sinkId: logId };
  }

  async play(): Promise<string | null> {
    const { each, trial, scene } = this;
    if (each.kills === true && trial.cannotCrash !== null) throw new CouldNotRun('limit', trial.cannotCrash);
    const why = each.notFor?.(trial) ?? null;
    if (why === null) await each.run(scene);
    return why;
  }

  brokeOff(error: CouldNotRun, answers: boolean): void {
    if (answers && error instanceof Unanswered) this.scene.check('CONTRACT-ANSWERS', false, error.message);
  }

  /** Of the register that shows what is wrong: a case may have many. */
  schedule(): readonly ScheduleStep[] {
    const { trace, violations } = this.trial.recorder;
    const about = violations[0]?.composite ?? trace[0]?.composite;
    return scheduleLines(
      trace.filter(({ composite }) => composite === about),
      LOG_TELLING,
    );
  }

  timeline(): Timeline {
    return trialTimeline(this.trial.recorder, LOG_TELLING);
  }

  end(): Promise<void> {
    return this.trial.end();
  }
}
