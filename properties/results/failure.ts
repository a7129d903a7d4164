/** This file defines a counterexample as every result shows it: the violated rule, and the shortest run that was found to violate it. */
import * as z from 'zod';
import { type Plain, propertyIdSchema } from './plain.ts';
import { timelineSchema } from './timeline.ts';

/** This is one step of a schedule, as a line of text and as an arrow of a sequence diagram. `to` is null if no other party is reached. */
export interface ScheduleStep {
  readonly text: string;
  readonly from: string;
  readonly to: string | null;
  /**
   * Steps have numbers only if repeated steps were collapsed into one line. A line without a number then stands for those steps, or says how the run goes
   * on.
   */
  readonly number?: number | undefined;
  /** This step is wrong by itself, so it is probably the cause of the failed case. */
  readonly isWrong?: true | undefined;
}
/** The schema leaves `isWrong` out. Only the harness uses that mark, and a result names the mistake in other fields. */
export const scheduleStepSchema = z
  .object({ text: z.string(), from: z.string(), to: z.string().nullable(), number: z.int().optional() })
  .meta({ id: 'ScheduleStep' }) as z.ZodType<ScheduleStep>;

/** Returns the number of each line's step, as the diagram of the run has it. */
export const stepNumbersOfSchedule = (schedule: readonly ScheduleStep[]): readonly (number | undefined)[] =>
  schedule.some(({ number }) => number !== undefined)
    ? schedule.map(({ number }) => number)
    : schedule.map((_, index) => index + 1);

export const stepCountOf = (schedule: readonly ScheduleStep[]): number =>
  stepNumbersOfSchedule(schedule).findLast((number) => number !== undefined) ?? 0;

/** This is one counterexample, prepared for a reader. */
export const failureSummarySchema = z
  .object({
    id: z.string().describe('Derived from the content; also the name of the failure file.'),
    property: propertyIdSchema,
    rule: z.string().describe("The property's rule, in one sentence."),
    clauses: z.array(z.string()),
    /** This is the name of the version of the rules under which the run fails, such as `reference`. */
    draft: z.string(),
    scenario: z.string(),
    seen: z
      .array(z.string())
      .describe('The observation that completed the violation and, if there is one, its counterpart: one line each.'),
    /** A registry step is one party's reaction to one event. */
    schedule: z
      .array(scheduleStepSchema)
      .describe('The shrunken schedule up to the violation, one line per registry step.'),
    steps: z.int().describe('Length of the schedule in registry steps.'),
    replay: z.string().describe('Command that repeats it.'),
    run: z
      .int()
      .nullable()
      .describe('Index of the run in its campaign, before shrinking; null if every schedule was explored.'),
    timeline: timelineSchema
      .optional()
      .describe('The same schedule with every event. Absent in tables of many failures.'),
  })
  .meta({ id: 'FailureSummary' });
export type FailureSummary = Plain<typeof failureSummarySchema>;
