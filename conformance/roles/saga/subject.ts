/** An orchestrator over all its cases. */
import * as z from 'zod';
import type { CaseResult, ScheduleStep } from '../../../properties/results/result.ts';
import type { Timeline } from '../../../properties/results/timeline.ts';
import { type CouldNotRun, Unanswered } from '../../process/could-not-run.ts';
import type { Subject, Summary } from '../../role.ts';
import type { Attempt, AttemptOptions, Identity, TrialSettings } from '../../runner/attempt.ts';
import { scheduleLines } from '../../runner/schedule-lines.ts';
import { trialTimeline } from '../../runner/trial-timeline.ts';
import { type SagaCase, Scene } from './cases/case.ts';
import { CASES } from './cases/index.ts';
import { type Capabilities, capabilitiesSchema, KNOWN_CAPABILITIES } from './contract/methods.ts';
import { SAGA_TELLING } from './telling.ts';
import { SagaTrial } from './trial.ts';

const learntSchema = z.strictObject({ capabilities: capabilitiesSchema.nullable() });

interface Learnt {
  capabilities: Capabilities | null;
}

const NOTHING_WALKED = { paths: [0, 0], states: [0, 0], transitions: [0, 0] } as const;

export class SagaSubject implements Subject {
  private readonly known: Learnt = { capabilities: null };

  isAsked(): boolean {
    return true;
  }

  attempt(id: string, settings: TrialSettings, { slower, transcript }: AttemptOptions): Attempt {
    const each = CASES.find((one) => one.id === id);
    if (each === undefined) throw new RangeError(`no case has the id "${id}"`);
    const { target, version, patienceMs, dataDir, nonce } = settings;
    const own = slower === 1 ? id : `${id}-${slower}-times-slower`;
    const name = nonce === undefined ? own : `${nonce}.${own}`;
    const trial = new SagaTrial({ target, version, patienceMs, dataDir: dataDir(), name, slower, transcript });
    return new SagaAttempt(each, trial, this.known);
  }

  /**
   * However slow it is, an effect is an effect. How a saga ended, and whether it has stopped, may depend on time: then
   * more has failed than the violated properties say.
   */
  isCertain({ failed, violated }: CaseResult): boolean {
    const isTimely = violated.every(({ property }) => property !== 'SAGA-CLOSE');
    return isTimely && violated.length > 0 && failed.length <= violated.length;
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

  summary(): Summary {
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
              'replaced: the services that the steps call, and the owner',
              ...(capabilities.journal === true ? [] : ['its journal: it has no capability journal']),
              'a crash is the death of the process: what a missing fsync loses at a power cut is not seen',
            ],
    };
  }
}

class SagaAttempt implements Attempt {
  private readonly trial: SagaTrial;
  private readonly scene: Scene;
  private readonly known: Learnt;
  /** Its own clock counts, and it waits in real time. */
  readonly isDriven = false;
  readonly isExact = false;
  readonly hopeless = null;

  constructor(each: SagaCase, trial: SagaTrial, known: Learnt) {
    this.trial = trial;
    this.scene = new Scene(trial, each);
    this.known = known;
  }

  get checks(): Attempt['checks'] {
    return this.scene.checks;
  }

  get findings(): Attempt['findings'] {
    return this.trial.findings;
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
    const { orchestrator } = await this.trial.start();
    return { name: orchestrator.name, version: orchestrator.version };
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
    return scheduleLines(this.trial.recorder.trace, SAGA_TELLING);
  }

  timeline(): Timeline {
    return trialTimeline(this.trial.recorder, SAGA_TELLING);
  }

  end(): Promise<void> {
    return this.trial.end();
  }
}
