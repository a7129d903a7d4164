/** A sink over all its cases: how each of them is played, and what the earlier ones have shown. */
import * as z from 'zod';
import type { CaseResult, ScheduleStep } from '../../../properties/results/result.ts';
import type { Timeline } from '../../../properties/results/timeline.ts';
import { firstTurnOf } from '../../played/acts.ts';
import { type CouldNotRun, Unanswered } from '../../process/could-not-run.ts';
import type { Subject, Summary, SummaryQuestion } from '../../role.ts';
import type { Attempt, AttemptOptions, Identity, TrialSettings } from '../../runner/attempt.ts';
import { scheduleLines } from '../../runner/schedule-lines.ts';
import { trialTimeline } from '../../runner/trial-timeline.ts';
import { type ConformanceCase, Scene } from './cases/case.ts';
import { CASES } from './cases/index.ts';
import { pathCoverage } from './cases/paths.ts';
import { type Capabilities, capabilitiesSchema, KNOWN_CAPABILITIES } from './contract/methods.ts';
import { SINK_TELLING } from './telling.ts';
import type { Trial } from './trial.ts';
import { trialOf } from './trials.ts';
import { unseenAt } from './unseen.ts';

const CASE_OF: ReadonlyMap<string, ConformanceCase> = new Map(CASES.map((each) => [each.id, each]));

const learntSchema = z.strictObject({
  capabilities: capabilitiesSchema.nullable(),
  sight: z.string().max(65_536).nullable(),
  isPlain: z.boolean(),
});

/** What the cases so far have shown of this sink. */
interface Learnt {
  capabilities: Capabilities | null;
  /** By what its effects are seen; null if they are not. */
  sight: string | null;
  /**
   * It computes the digest of a difficult act wrongly. The other cases do without such acts: they would all find the
   * same.
   */
  isPlain: boolean;
}

export class SinkSubject implements Subject {
  private readonly known: Learnt = { capabilities: null, sight: null, isPlain: false };

  isAsked(id: string): boolean {
    const { capabilities } = this.known;
    return capabilities === null || (caseOf(id).profile === 'mitigation') !== capabilities.prepare;
  }

  attempt(id: string, settings: TrialSettings, options: AttemptOptions): Attempt {
    const each = caseOf(id);
    const { profile, unwatched } = each;
    const trial = trialOf(settings, options.slower === 1 ? id : `${id}-${options.slower}-times-slower`, {
      ...options,
      ...(this.known.isPlain ? {} : { firstTurn: firstTurnOf(id) }),
      ...(profile === undefined ? {} : { profile }),
      ...(unwatched === undefined ? {} : { unwatched }),
    });
    return new SinkAttempt(each, trial, this.known);
  }

  /** However slow a sink is: one handle never has two effects, and there is no effect without COMMIT. */
  isCertain({ violated }: CaseResult): boolean {
    return violated.some(({ property }) => property === 'DUP' || property === 'I1');
  }

  learnt(): object {
    return { ...this.known };
  }

  recall(learnt: unknown): boolean {
    const read = learntSchema.safeParse(learnt);
    if (!read.success) return false;
    this.known.capabilities ??= read.data.capabilities;
    this.known.sight ??= read.data.sight;
    this.known.isPlain ||= read.data.isPlain;
    return true;
  }

  summary(question: SummaryQuestion): Summary {
    const { capabilities, sight } = this.known;
    return {
      profile: capabilities === null ? null : capabilities.prepare ? 'strict' : 'mitigation',
      coverage: pathCoverage(question.judged),
      oddities: Object.keys(capabilities ?? {})
        .filter((name) => !KNOWN_CAPABILITIES.includes(name))
        .map((name) => `a capability "${name}", which the contract does not have`),
      unseen: capabilities === null ? [] : unseenAt(capabilities, sight, question),
    };
  }
}

function caseOf(id: string): ConformanceCase {
  const found = CASE_OF.get(id);
  if (found === undefined) throw new RangeError(`no case has the id "${id}"`);
  return found;
}

class SinkAttempt implements Attempt {
  private readonly each: ConformanceCase;
  private readonly trial: Trial;
  private readonly scene: Scene;
  private readonly known: Learnt;

  constructor(each: ConformanceCase, trial: Trial, known: Learnt) {
    this.each = each;
    this.trial = trial;
    this.scene = new Scene(trial);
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

  get isDriven(): boolean {
    return this.trial.isDriven;
  }

  get isExact(): boolean {
    return this.trial.isDriven && !this.trial.incarnations.callsByUrl;
  }

  get hopeless(): string | null {
    return this.scene.hopeless;
  }

  now(): number {
    return this.trial.now();
  }

  async start(): Promise<Identity> {
    const { sink, sinkId } = await this.trial.start();
    return { name: sink.name, version: sink.version, sinkId };
  }

  async play(): Promise<string | null> {
    const { each, scene, trial, known } = this;
    known.capabilities ??= trial.capabilities;
    known.sight ??= trial.sight;
    const why = cannotBeJudged(each, trial) ?? each.notFor?.(trial) ?? null;
    if (why === null) await each.run(scene).finally(() => this.noteDigests());
    return why;
  }

  private noteDigests(): void {
    this.known.isPlain ||= this.scene.isPlain;
  }

  brokeOff(error: CouldNotRun, answers: boolean): void {
    const { scene, trial } = this;
    if (answers && error instanceof Unanswered) scene.check('CONTRACT-ANSWERS', false, error.message);
    /** A sink that does not start again after a crash has lost everything that it promised. */
    if (error.fault === 'target' && trial.isRestarting)
      scene.check('CEF-PRE-08', false, `after a crash it does not come up again: ${error.message}`);
  }

  schedule(): readonly ScheduleStep[] {
    return scheduleLines(this.trial.recorder.trace, SINK_TELLING);
  }

  timeline(): Timeline {
    return trialTimeline(this.trial.recorder, SINK_TELLING);
  }

  end(): Promise<void> {
    return this.trial.end();
  }
}

/** Without sight of its effects nothing can be held against a sink. */
function cannotBeJudged({ profile }: ConformanceCase, { capabilities: { prepare }, sight }: Trial): string | null {
  if (sight === null)
    return 'its effects cannot be seen: it has no capability world, no probe was given, and it has no sink.effects';
  if (profile === 'mitigation') return prepare ? 'it can prepare' : null;
  return prepare ? null : 'it declares that it cannot prepare (no_prepare): the strict profile is refused to it';
}
