/** A delegator over all its cases. */
import * as z from 'zod';
import type { CaseResult, ScheduleStep } from '../../../properties/results/result.ts';
import type { Timeline } from '../../../properties/results/timeline.ts';
import { type CouldNotRun, Unanswered } from '../../process/could-not-run.ts';
import type { Subject, Summary, SummaryQuestion } from '../../role.ts';
import type { Attempt, AttemptOptions, Identity, TrialSettings } from '../../runner/attempt.ts';
import { scheduleLines } from '../../runner/schedule-lines.ts';
import { trialTimeline } from '../../runner/trial-timeline.ts';
import { CERTAIN, type DelegatorCase, INSTEAD } from './cases/case.ts';
import { CASES } from './cases/index.ts';
import { type Capabilities, capabilitiesSchema, KNOWN_CAPABILITIES } from './contract/methods.ts';
import { Scene } from './scene.ts';
import { DELEGATOR_TELLING } from './telling.ts';
import { DelegatorTrial } from './trial.ts';

const learntSchema = z.strictObject({ capabilities: capabilitiesSchema.nullable() });

interface Learnt {
  capabilities: Capabilities | null;
}

const NOTHING_WALKED = { paths: [0, 0], states: [0, 0], transitions: [0, 0] } as const;

export class DelegatorSubject implements Subject {
  private readonly known: Learnt = { capabilities: null };

  isAsked(): boolean {
    return true;
  }

  attempt(id: string, settings: TrialSettings, { slower, transcript }: AttemptOptions): Attempt {
    const each = CASES.find((one) => one.id === id);
    if (each === undefined) throw new RangeError(`no case has the id "${id}"`);
    const { target, version, patienceMs, dataDir, nonce, probe } = settings;
    const own = slower === 1 ? id : `${id}-${slower}-times-slower`;
    const name = nonce === undefined ? own : `${nonce}.${own}`;
    const trial = new DelegatorTrial({
      target,
      version,
      patienceMs,
      dataDir: dataDir(),
      name,
      slower,
      transcript,
      ...(probe === undefined ? {} : { probe }),
    });
    return new DelegatorAttempt(each, trial, this.known);
  }

  /** What has not come may come later; what was seen although it must not be is certain. */
  isCertain({ failed }: CaseResult): boolean {
    return failed.every(({ clause, saw }) => clause === 'A2A-REQUEST' || CERTAIN.includes(saw));
  }

  learnt(): object {
    return { ...this.known };
  }

  recall(learnt: unknown): boolean {
    const read = learntSchema.safeParse(learnt);
    if (!read.success) return false;
    this.known.capabilities ??= read.data.capabilities;
    return true;
  }

  summary({ probe }: SummaryQuestion): Summary {
    const { capabilities } = this.known;
    return {
      profile: null,
      coverage: NOTHING_WALKED,
      oddities: Object.keys(capabilities ?? {})
        .filter((name) => !KNOWN_CAPABILITIES.includes(name))
        .map((name) => `a capability "${name}", which the contract does not have`),
      unseen:
        capabilities === null
          ? []
          : [
              'replaced: the agent of the other organization, and the person who writes off',
              ...(probe === undefined
                ? ['its books: it is believed what it answers to budget.held, without --probe']
                : []),
              'whether its keys are random: they only have to differ from task to task',
              'a crash is the death of the process: what a missing fsync loses at a power cut is not seen',
            ],
    };
  }
}

class DelegatorAttempt implements Attempt {
  private readonly trial: DelegatorTrial;
  private readonly scene: Scene;
  private readonly known: Learnt;
  readonly hopeless = null;

  constructor(each: DelegatorCase, trial: DelegatorTrial, known: Learnt) {
    this.trial = trial;
    this.scene = new Scene(trial, each);
    this.known = known;
  }

  get isDriven(): boolean {
    return this.trial.isDriven;
  }

  get isExact(): boolean {
    return this.trial.isDriven && !this.trial.hasWaited;
  }

  get violations(): Attempt['violations'] {
    return this.trial.recorder.violations;
  }

  get findings(): Attempt['findings'] {
    const hasChanged = this.violations.some(({ property }) => property === 'GATE-KEY');
    return hasChanged ? [{ clause: 'GATE-28', saw: INSTEAD['it has used one key'] }] : this.trial.findings;
  }

  get checks(): Attempt['checks'] {
    return this.scene.checks;
  }

  get oddities(): readonly string[] {
    return this.trial.oddities;
  }

  now(): number {
    return this.trial.now();
  }

  async start(): Promise<Identity> {
    const { delegator } = await this.trial.start();
    return { name: delegator.name, version: delegator.version };
  }

  async play(): Promise<string | null> {
    this.known.capabilities ??= this.trial.capabilities;
    const why = this.scene.notFor;
    if (why === null) await this.scene.run();
    return why;
  }

  brokeOff(error: CouldNotRun, answers: boolean): void {
    if (answers && error instanceof Unanswered) this.scene.check('CONTRACT-ANSWERS', false, error.message);
  }

  schedule(): readonly ScheduleStep[] {
    return scheduleLines(this.trial.recorder.trace, DELEGATOR_TELLING);
  }

  timeline(): Timeline {
    return trialTimeline(this.trial.recorder, DELEGATOR_TELLING);
  }

  end(): Promise<void> {
    return this.trial.end();
  }
}
