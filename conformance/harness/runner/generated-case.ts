/** Plays generated schedules as cases of their role, and turns one that fails into a finding: shrunk, confirmed and described. */

import { isPropertyId, property } from '../../../properties/registry.ts';
import type { Remark } from '../../../properties/results/remarks/index.ts';
import type { CaseResult, ConformanceLevel, FoundScheduleResult } from '../../../properties/results/result.ts';
import { breathe, preciseTime } from '../../io/clock.ts';
import { ruleNamed } from '../contract/rules.ts';
import type { Transcript } from '../process/transcript.ts';
import type { Role } from '../role.ts';
import { confirmed } from '../search/driver.ts';
import type { AnyGenerator } from '../search/generator.ts';
import { Injector } from '../search/injector.ts';
import { type Schedule, scheduleId } from '../search/saved.ts';
import { shrunkSchedule } from '../search/shrink.ts';
import type { Spare } from '../search/spare.ts';
import type { Failure } from '../search/tally.ts';
import type { Calls } from '../search/walks.ts';
import type { TrialSettings } from '../trial.ts';
import { type Notes, type PlayedCase, runCase, runOnce } from './one-case.ts';
import { Turns } from './turns.ts';

export interface Play {
  readonly result: CaseResult;
  /** With the faults that struck. */
  readonly schedule: Schedule;
  readonly calls: Calls;
  /** The clauses and properties that it broke and that count at the level; the first is its label. */
  readonly broken: readonly string[];
  readonly remarks: readonly Remark[];
  readonly transcript: Transcript | undefined;
}

interface How {
  /** Chooses the faults of the first play, in place of those of the schedule. */
  readonly injector?: Injector<string>;
  readonly spare?: Spare;
  /** It is not played again with more time, so a failure may be due to a busy machine. */
  readonly isHasty?: boolean;
}

const LEVELS: readonly ConformanceLevel[] = ['MUST', 'SHOULD', 'MAY'];
/** Plays for shrinking one failure. The limit of time is for targets that are slow to start, or run in real time. */
const SHRINKING = { plays: 200, ms: 20_000 } as const;

export class SchedulePlayer {
  /** What the named cases have shown. Schedules do not add to it, so that none depends on another. */
  readonly learnt: object;
  private readonly role: Role;
  private readonly generator: AnyGenerator;
  private readonly settings: TrialSettings & { readonly level: ConformanceLevel };
  private readonly notes: Notes;
  private readonly turns = new Turns();

  constructor(role: Role, generator: AnyGenerator, settings: SchedulePlayer['settings'], notes: Notes) {
    this.role = role;
    this.generator = generator;
    this.settings = settings;
    this.notes = notes;
    this.learnt = structuredClone(notes.learnt);
  }

  /** `id` is unique in the run. */
  async play(id: string, { scenario, steps }: Schedule, how: How = {}): Promise<Play> {
    const { role, generator, turns, learnt } = this;
    const injectors: Injector<string>[] = [];
    const caseOf = (isControl = false): PlayedCase => {
      const injector = injectors.length === 0 ? how.injector : undefined;
      const used = injector ?? new Injector(how.injector?.played ?? steps);
      if (!isControl) injectors.push(used);
      return { ...generator.caseOf(scenario, used, learnt), id, powerFaults: used };
    };
    let transcript: Transcript | undefined;
    const heard = (_id: string, last: Transcript): void => {
      transcript = last;
    };
    const settings = { ...this.settings, heard, ...(how.spare && { spare: how.spare }) };
    const notes = { ...this.notes, learnt: { ...learnt }, remarks: new Map<string, Remark>() };
    await breathe();
    const result = await turns.beside(async () =>
      how.isHasty === true
        ? (await runOnce(caseOf(), role, settings, notes, 1)).result
        : runCase(caseOf, role, settings, notes, turns),
    );
    this.notes.now = notes.now;
    this.notes.answers ||= notes.answers;
    this.notes.hopeless ??= notes.hopeless;
    const { points = [], struck = [], played = [] } = injectors.at(-1) ?? {};
    const ofCase = (result.remarks ?? []).map((each) => ({ ...each, text: `in a generated schedule, ${each.text}` }));
    return {
      result,
      schedule: { scenario, steps: [...played] },
      calls: { points, struck },
      broken: this.brokenIn(result),
      remarks: [...notes.remarks.values(), ...ofCase],
      transcript,
    };
  }

  /** The simplest schedule that was seen to break the same; the first one if that does not fail again. */
  async shrunk({ label, run, schedule, result }: Failure): Promise<FoundScheduleResult> {
    const { signal } = this.settings;
    const deadline = preciseTime() + (this.generator.shrinkingMs ?? SHRINKING.ms);
    /** Each play of a target that does not answer takes the whole timeout. */
    const maxPlays = label === 'CONTRACT-ANSWERS' ? 0 : SHRINKING.plays;
    const singles = (steps: Schedule['steps']) => this.generator.singles?.(steps, this.learnt) ?? [];
    let plays = 0;
    const least = await shrunkSchedule(
      schedule,
      (scenario) => this.generator.smaller(scenario),
      async (candidate) => {
        if (plays >= maxPlays || preciseTime() > deadline || signal?.aborted === true) return undefined;
        const play = await this.play(`schedule-${run}-shrunk-${++plays}`, candidate, { isHasty: true });
        return play.broken.includes(label) ? play.schedule : undefined;
      },
      singles,
    );
    /** A failure that a slow machine brought about comes again only if a fault causes the delay. */
    const own = [...new Set([least, schedule])];
    const replay = async ([index, candidate]: readonly [number, Schedule]) =>
      index >= own.length && signal?.aborted === true
        ? []
        : [await this.play(`schedule-${run}-again-${index + 1}`, candidate)];
    const candidates = [...own, ...singles(schedule.steps)].entries();
    const [again] = (await confirmed(candidates, replay, ({ broken }) => broken.includes(label)))?.failing ?? [];
    if (again !== undefined) return this.finding(label, run, again);
    return { ...this.finding(label, run, { schedule, result }), isReproduced: false };
  }

  /** `run`: null for a schedule of a corpus. */
  finding(
    label: string,
    run: number | null,
    play: Pick<Play, 'schedule' | 'result'> & Partial<Play>,
  ): FoundScheduleResult {
    const { schedule, result, transcript } = play;
    const id = scheduleId(this.role.name, schedule);
    const faults = { ...this.generator.faults, ...this.generator.givenFaults };
    if (transcript !== undefined) this.settings.heard?.(id, transcript);
    return {
      id,
      label,
      rule: ruleOf(this.role, label),
      seen: [
        ...result.failed.map(({ clause, saw }) => `${clause}: ${saw}`),
        ...result.violated.map((each) => `${each.property}: ${each.rule}`),
      ],
      schedule: result.schedule,
      fix: result.hint,
      isReproduced: true,
      run,
      breaks: this.brokenIn(result),
      scenario: schedule.scenario,
      faults: schedule.steps.map((step) => ({ ...step, text: faults[step.fault]?.text ?? step.fault })),
      case: { ...result, id },
    };
  }

  private brokenIn({ failed, violated }: CaseResult): readonly string[] {
    const counts = (clause: string): boolean =>
      LEVELS.indexOf(ruleNamed(clause, this.role.rules).level) <= LEVELS.indexOf(this.settings.level);
    return [
      ...new Set([...failed.map(({ clause }) => clause).filter(counts), ...violated.map((each) => each.property)]),
    ];
  }
}

export const ruleOf = ({ rules }: Role, label: string): string =>
  isPropertyId(label) ? property(label).rule : ruleNamed(label, rules).statement;
