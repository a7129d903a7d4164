/** Random schedules of a role: what a step is, how steps are drawn and played, and what is said of them. */
import * as z from 'zod';
import { type Parsed, parsed } from '../../model/input.ts';
import { problemsOf } from '../../model/json/schema-problems.ts';
import type { ScheduleStep } from '../../properties/results/result.ts';
import type { Choices } from '../../sims/run/choices.ts';
import type { TrialSettings } from '../trial.ts';

/** Something that must not be, under the clause or the property that forbids it. */
export interface Breach {
  readonly label: string;
  readonly saw: string;
}

export interface Schedules<Step extends object = object> {
  /** Of the role. It begins the names of the files that are kept. */
  readonly role: string;
  readonly step: z.ZodType<Step>;
  draw(choices: Choices): readonly Step[];
  player(settings: TrialSettings): Player<Step>;
  /** The step as an arrow between two parties. */
  describe(step: Step): ScheduleStep;
  /** What always follows the last step. */
  readonly afterwards: ScheduleStep;
  /** What a clause or property says, and how it is usually kept. */
  ruleOf(label: string): string;
  fixOf(label: string): string | null;
}

export interface Player<Step extends object = object> {
  /** What the steps break, each time in an empty folder. */
  play(steps: readonly Step[]): Promise<readonly Breach[]>;
}

/** A schedule as a file keeps it. */
export interface SavedSchedule {
  readonly format: string;
  readonly version: 1;
  readonly target: string;
  readonly breaks: string[];
  readonly steps: object[];
}

export const formatOf = ({ role }: Pick<Schedules, 'role'>): string => `composite-finality/${role}-schedule`;

export const savedSchema = (schedules: Pick<Schedules, 'role' | 'step'>): z.ZodType<SavedSchedule> =>
  z.strictObject({
    format: z.literal(formatOf(schedules)),
    version: z.literal(1),
    /** What the target was called, for people who read the file. */
    target: z.string().max(1024),
    /** What it breaks. */
    breaks: z.array(z.string().max(64)).max(64),
    steps: z.array(schedules.step).max(200),
  });

export function readSchedule(schedules: Schedules, value: unknown): Parsed<SavedSchedule> {
  const result = savedSchema(schedules).safeParse(value);
  return result.success ? parsed(result.data) : { ok: false, problems: problemsOf(result.error.issues, value) };
}
