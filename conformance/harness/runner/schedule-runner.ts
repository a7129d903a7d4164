/**
 * Runs generated schedules as cases of their role. It also turns a failing schedule into a failure for the report: it shrinks the
 * schedule, runs the smaller one again to confirm the failure, and describes it.
 */
import type { Remark } from '../../../properties/results/remarks/index.ts';
import type { CaseResult, ConformanceLevel, FoundScheduleResult } from '../../../properties/results/result.ts';
import { preciseTime, yieldToEventLoop } from '../../io/clock.ts';
import { ruleNamed, statementOf } from '../contract/rules.ts';
import type { Transcript } from '../process/transcript.ts';
import type { AnyGenerator } from '../search/generator.ts';
import { Injector } from '../search/injector.ts';
import type { ReuseSlot } from '../search/reuse-slot.ts';
import { type Schedule, scheduleId } from '../search/saved.ts';
import { shrinkSchedule } from '../search/shrink.ts';
import type { TalliedFailure } from '../search/tally.ts';
import type { RunCalls } from '../search/walks.ts';
import type { TrialSettings } from '../trial.ts';
import { runCase } from './one-case.ts';
import type { CaseContext, RunnableCase } from './one-trial.ts';
import { type CaseSource, runWithReruns } from './reruns.ts';
import type { RunState } from './run-state.ts';

export interface ScheduleOutcome {
  readonly result: CaseResult;
  /** The schedule with only those faults that were really injected. */
  readonly schedule: Schedule;
  /** The calls that the target has made, at which a longer schedule could inject a further fault. */
  readonly calls: RunCalls;
  /** The ids of the broken clauses and properties that count at the level of the run. The first is the *label* of the failure. */
  readonly brokenRules: readonly string[];
  readonly remarks: readonly Remark[];
  /** The messages of a schedule that has failed. */
  readonly transcript: Transcript | undefined;
}

interface RunOptions {
  /** Draws the faults while the first trial runs, in place of those of the schedule. A retry repeats the drawn faults. */
  readonly drawingInjector?: Injector<string>;
  readonly reuse?: ReuseSlot;
  /** True for only one trial, whose failure may then be due to a busy machine, and is not reported. */
  readonly skipsRetries?: boolean;
}

type RunnerSettings = TrialSettings & { readonly level: ConformanceLevel };

const STRONGEST_FIRST: readonly ConformanceLevel[] = ['MUST', 'SHOULD', 'MAY'];
/** The limits for shrinking one failure. The limit of time is for targets that are slow to start, or run in real time. */
const MAX_SHRINKING_RUNS = 200;
const MAX_SHRINKING_MS = 20_000;

export class ScheduleRunner {
  /** What the named cases have found out for the role. Schedules never add to it, so that no schedule depends on another. */
  readonly learnt: object;
  private readonly state: RunState;
  private readonly generator: AnyGenerator;
  private readonly settings: RunnerSettings;

  constructor(state: RunState, generator: AnyGenerator, settings: RunnerSettings) {
    this.state = state;
    this.generator = generator;
    this.settings = settings;
    this.learnt = state.facts.learnt;
  }

  /** `id` must be unique in the run. */
  async run(id: string, schedule: Schedule, options: RunOptions = {}): Promise<ScheduleOutcome> {
    const { state } = this;
    const context = this.contextWith(options.reuse);
    await yieldToEventLoop();
    const source = this.caseSourceOf(id, schedule, options.drawingInjector);
    const { testCase, result, facts, transcript } =
      options.skipsRetries === true
        ? await state.lock.shared(() =>
            runWithReruns(source, { ...context, settings: { ...context.settings, isUnreported: true } }),
          )
        : await runCase(source, context, state);

    // Later schedules need to know only whether the target works, whether they are still worth running, and how far its clock has come.
    const { clockMs, hasPassedCase, fatalReason } = facts;
    state.addFacts({ clockMs, hasPassedCase, fatalReason });

    const { points = [], injectedAt = [], injected = [] } = testCase.injector ?? {};
    const caseRemarks = (result.remarks ?? []).map((each) => ({
      ...each,
      text: `in a generated schedule, ${each.text}`,
    }));
    return {
      result,
      schedule: { scenario: schedule.scenario, steps: [...injected] },
      calls: { points, injectedAt },
      brokenRules: this.rulesThatCountIn(result),
      remarks: [...facts.remarks, ...caseRemarks],
      transcript,
    };
  }

  /** Returns the simplest schedule that breaks the same rule again. If none does, it returns the first failure, marked as not reproduced. */
  async shrinkAndConfirm(failure: TalliedFailure): Promise<FoundScheduleResult> {
    const { label, run, schedule, result } = failure;
    const confirmed = await this.confirm(failure, await this.shrink(failure));
    if (confirmed !== undefined) return this.describeFailure(label, run, confirmed);
    return { ...this.describeFailure(label, run, { schedule, result }), isReproduced: false };
  }

  /** `run` is the number of the schedule, or null for a schedule of the corpus. This also reports the failure's transcript. */
  describeFailure(
    label: string,
    run: number | null,
    { schedule, result, transcript }: Pick<ScheduleOutcome, 'schedule' | 'result'> & Partial<ScheduleOutcome>,
  ): FoundScheduleResult {
    const { role } = this.state;
    const id = scheduleId(role.name, schedule);
    const faults = { ...this.generator.faults, ...this.generator.givenFaults };
    if (transcript !== undefined) this.settings.onTranscript?.(id, transcript);
    return {
      id,
      label,
      rule: statementOf(label, role.rules),
      seen: [
        ...result.failed.map(({ clause, saw }) => `${clause}: ${saw}`),
        ...result.violated.map(({ property, rule }) => `${property}: ${rule}`),
      ],
      schedule: result.schedule,
      fix: result.hint,
      isReproduced: true,
      run,
      breaks: this.rulesThatCountIn(result),
      scenario: schedule.scenario,
      faults: schedule.steps.map((step) => ({ ...step, text: faults[step.fault]?.text ?? step.fault })),
      case: { ...result, id },
    };
  }

  /** A schedule begins without remarks, so that its outcome has only its own. Only the transcripts of reported failures are passed on. */
  private contextWith(reuse: ReuseSlot | undefined): CaseContext {
    const { onTranscript: _, ...settings } = this.settings;
    const { role, facts } = this.state;
    return {
      role,
      settings: reuse === undefined ? settings : { ...settings, reuse },
      facts: { ...facts, learnt: this.learnt, remarks: [] },
    };
  }

  private caseSourceOf(id: string, { scenario, steps }: Schedule, drawingInjector?: Injector<string>): CaseSource {
    const caseWith = (injector: Injector<string>): RunnableCase => ({
      ...this.generator.caseOf(scenario, injector, this.learnt),
      id,
      injector,
    });
    return {
      first: caseWith(drawingInjector ?? new Injector(steps)),
      again: () => caseWith(new Injector(drawingInjector?.injected ?? steps)),
    };
  }

  private shrink({ label, run, schedule }: TalliedFailure): Promise<Schedule> {
    const { generator, settings } = this;
    const deadline = preciseTime() + (generator.shrinkingMs ?? MAX_SHRINKING_MS);
    // Each run of a target that does not respond takes the whole timeout, so such a failure is not shrunk.
    const maxRuns = label === 'CONTRACT-ANSWERS' ? 0 : MAX_SHRINKING_RUNS;
    let runs = 0;
    const stillFails = async (candidate: Schedule): Promise<Schedule | undefined> => {
      if (runs >= maxRuns || preciseTime() > deadline || settings.signal?.aborted === true) return undefined;
      const outcome = await this.run(`schedule-${run}-shrunk-${++runs}`, candidate, { skipsRetries: true });
      return outcome.brokenRules.includes(label) ? outcome.schedule : undefined;
    };
    const smaller = (scenario: unknown): readonly unknown[] => generator.smaller(scenario);
    return shrinkSchedule(schedule, smaller, stillFails, (steps) => this.singleFaultsLike(steps));
  }

  /**
   * Runs candidates, now with retries, until one breaks the rule again: the shrunk schedule, the original one, and then schedules of one
   * fault. Those are for a failure that a slow machine has brought about, which comes again only if a fault causes the delay.
   */
  private async confirm(
    { label, run, schedule }: TalliedFailure,
    shrunk: Schedule,
  ): Promise<ScheduleOutcome | undefined> {
    const seenToFail = shrunk === schedule ? [schedule] : [shrunk, schedule];
    const candidates = [...seenToFail, ...this.singleFaultsLike(schedule.steps)];
    for (const [index, candidate] of candidates.entries()) {
      const isGuess = index >= seenToFail.length;
      if (isGuess && this.settings.signal?.aborted === true) return undefined;
      const outcome = await this.run(`schedule-${run}-again-${index + 1}`, candidate);
      if (outcome.brokenRules.includes(label)) return outcome;
    }
    return undefined;
  }

  private singleFaultsLike(steps: Schedule['steps']): readonly Schedule[] {
    return this.generator.singleFaults?.(steps, this.learnt) ?? [];
  }

  /** At the level MUST, a broken clause with SHOULD does not count. A violated property always counts. */
  private rulesThatCountIn({ failed, violated }: CaseResult): readonly string[] {
    const weakestThatCounts = STRONGEST_FIRST.indexOf(this.settings.level);
    const counts = (clause: string): boolean =>
      STRONGEST_FIRST.indexOf(ruleNamed(clause, this.state.role.rules).level) <= weakestThatCounts;
    const clauses = failed.map(({ clause }) => clause).filter(counts);
    return [...new Set([...clauses, ...violated.map(({ property }) => property)])];
  }
}
