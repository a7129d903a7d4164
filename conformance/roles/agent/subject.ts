/** An agent over all its cases. */
import * as z from 'zod';
import type { CaseResult, ScheduleStep } from '../../../properties/results/result.ts';
import type { Timeline } from '../../../properties/results/timeline.ts';
import { type CouldNotRun, Unanswered } from '../../process/could-not-run.ts';
import type { Subject, Summary, SummaryQuestion } from '../../role.ts';
import type { Attempt, AttemptOptions, Identity, TrialSettings } from '../../runner/attempt.ts';
import type { AgentCase } from './cases/case.ts';
import { CASES } from './cases/index.ts';
import { Exclusion } from './exclusion.ts';
import { postureTowards } from './posture.ts';
import { Scene } from './scene.ts';
import { SharedProbe } from './shared-probe.ts';
import { AgentTrial } from './trial.ts';

const learntSchema = z.strictObject({
  hasExtension: z.boolean().nullable(),
  hasProbe: z.boolean(),
  hasCardKey: z.boolean(),
  canCrash: z.boolean(),
  left: z.array(z.string()).max(10_000),
});
type Learnt = z.infer<typeof learntSchema>;

const NOTHING_WALKED = { paths: [0, 0], states: [0, 0], transitions: [0, 0] } as const;

export class AgentSubject implements Subject {
  private readonly known: Learnt = {
    hasExtension: null,
    hasProbe: false,
    hasCardKey: false,
    canCrash: false,
    left: [],
  };
  private readonly exclusion = new Exclusion();
  /** The last attempt at each case. */
  private readonly attempts = new Map<string, AgentAttempt>();
  private dataDir: string | undefined;
  private probe: SharedProbe | undefined;

  isAsked(): boolean {
    return true;
  }

  attempt(id: string, settings: TrialSettings, { slower, transcript }: AttemptOptions): Attempt {
    const each = CASES.find((one) => one.id === id);
    if (each === undefined) throw new RangeError(`no case has the id "${id}"`);
    const { target, patienceMs, nonce, probe: command = target.service?.probe } = settings;
    /** The agent is one for all cases, and so are its data. */
    this.dataDir ??= settings.dataDir();
    const { dataDir } = this;
    if (command !== undefined) this.probe ??= new SharedProbe(command, dataDir, patienceMs);
    const own = slower === 1 ? id : `${id}-${slower}-times-slower`;
    const name = nonce === undefined ? own : `${nonce}.${own}`;
    const trial = new AgentTrial({ target, patienceMs, dataDir, name, slower, transcript, probe: this.probe });
    const attempt = new AgentAttempt(each, trial, this.known, this.exclusion);
    this.attempts.set(id, attempt);
    return attempt;
  }

  /** A proof counts at once: an agent that is wrong now and then would be right at the second attempt. */
  isCertain({ id, failed }: CaseResult): boolean {
    return failed.length > 0 && this.attempts.get(id)?.mayBeLate === false;
  }

  learnt(): object {
    return { ...this.known };
  }

  recall(learnt: unknown): boolean {
    const read = learntSchema.safeParse(learnt);
    if (!read.success) return false;
    this.known.hasExtension ??= read.data.hasExtension;
    this.known.hasProbe ||= read.data.hasProbe;
    this.known.hasCardKey ||= read.data.hasCardKey;
    this.known.canCrash ||= read.data.canCrash;
    this.known.left = [...new Set([...this.known.left, ...read.data.left])];
    return true;
  }

  summary({ failed }: SummaryQuestion): Summary {
    const { hasExtension, hasProbe, hasCardKey, canCrash, left } = this.known;
    return {
      profile: null,
      coverage: NOTHING_WALKED,
      oddities: [],
      unseen:
        hasExtension === null
          ? []
          : [
              ...(hasProbe ? [] : ['effects: there is no --probe, so what the agent says about them is believed']),
              ...(canCrash ? [] : ['what it forgets when it is killed: give --start-cmd']),
              ...(hasCardKey || !hasExtension ? [] : ['whether the signature of its card verifies: give --card-key']),
              'a call whose effect shows only after the run',
            ],
      ...(hasExtension === null
        ? {}
        : { posture: postureTowards({ hasExtension, isBroken: failed.length > 0, left }) }),
    };
  }
}

class AgentAttempt implements Attempt {
  readonly isExact = false;
  readonly isDriven = false;
  readonly hopeless = null;
  readonly findings = [];
  readonly violations = [];
  private readonly trial: AgentTrial;
  private readonly scene: Scene;
  private readonly known: Learnt;
  private readonly exclusion: Exclusion;
  private turn: Promise<() => void> | undefined;

  constructor(each: AgentCase, trial: AgentTrial, known: Learnt, exclusion: Exclusion) {
    this.trial = trial;
    this.scene = new Scene(trial, each);
    this.known = known;
    this.exclusion = exclusion;
  }

  get checks(): Attempt['checks'] {
    return this.scene.checks;
  }

  get mayBeLate(): boolean {
    return this.scene.mayBeLate;
  }

  get oddities(): readonly string[] {
    return this.trial.oddities;
  }

  get warning(): string | undefined {
    const { left = [] } = this.scene;
    return left.length === 0 ? undefined : `${left.join(', ')} still ${left.length === 1 ? 'stands' : 'stand'}`;
  }

  now(): number {
    return this.trial.now();
  }

  async start(): Promise<Identity> {
    this.turn = this.exclusion.enter(this.scene.kills);
    await this.turn;
    const { name, version, extension } = await this.trial.start();
    this.known.hasExtension = extension !== undefined;
    this.known.hasProbe = this.trial.hasProbe;
    this.known.hasCardKey = this.trial.service.cardKey !== undefined;
    this.known.canCrash = this.trial.cannotCrash === null;
    return { name, version };
  }

  async play(): Promise<string | null> {
    const why = this.scene.notFor;
    if (why !== null) return why;
    await this.scene.run();
    this.known.left = [...new Set([...this.known.left, ...(this.scene.left ?? [])])];
    return null;
  }

  brokeOff(error: CouldNotRun, answers: boolean): void {
    if (answers && error instanceof Unanswered) this.scene.unanswered(error.message);
  }

  schedule(): readonly ScheduleStep[] {
    return this.trial.story.lines();
  }

  timeline(): Timeline {
    return this.trial.story.timeline();
  }

  async end(): Promise<void> {
    try {
      await this.trial.end();
    } finally {
      void this.turn?.then((leave) => leave());
    }
  }
}
