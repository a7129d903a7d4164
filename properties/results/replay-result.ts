/** This file defines the result of `finality replay`, which runs the schedule of a saved failure again, perhaps under changed rules. */
import * as z from 'zod';
import { scheduleStepSchema } from './failure.ts';
import { type Plain, propertyIdSchema } from './plain.ts';
import { timelineSchema } from './timeline.ts';

/** A stimulus is an event that the engine delivers, such as a message or a timer. `showed` lists what was observed. */
const stimuli = z.array(z.object({ at: z.int(), stimulus: z.string(), showed: z.array(z.string()) }));

export const replayResultSchema = z.object({
  /** `DIVERGED`: the run no longer follows the saved schedule, so the replay says nothing about the failure. */
  verdict: z.enum(['FIXED', 'STILL FAILS', 'DIVERGED']),
  id: z.string(),
  file: z.string().optional().describe('The path of the failure file, if that was given in place of the id.'),
  property: propertyIdSchema.describe(
    'The recorded property, or another one that fails now if the recorded one holds.',
  ),
  rule: z.string(),
  clauses: z.array(z.string()),
  /** This is the name of the version of the rules under which the failure was saved. */
  recordedDraft: z.string().describe('The draft in the file, and the draft that was judged now.'),
  /** This is the name of the version under which it was replayed. */
  draft: z.string(),
  /** This is the length of the saved failure. A registry step is a reaction of a party, and not every stimulus causes one. */
  recordedSteps: z
    .int()
    .describe('Registry steps up to the violation: in the file, and now (null if nothing fails now).'),
  /** This is the length of the failure in this replay. */
  steps: z.int().nullable(),
  /** This is the event that completes the violation, in words, and the earlier event that it contradicts. */
  seen: z.array(z.string()),
  schedule: z.array(scheduleStepSchema),
  diverged: z
    .object({ step: z.int(), expected: z.string(), got: z.string() })
    .nullable()
    .describe('Where the replay left the recorded path. Steps count stimuli from 1.'),
  alsoViolated: z.array(propertyIdSchema).describe('Other properties that this schedule violates.'),
  full: stimuli.describe('Every stimulus and its observations.'),
  recorded: stimuli.optional().describe('If the replay diverged: the failure as its file has it.'),
  timeline: timelineSchema.optional(),
});
export type ReplayResult = Plain<typeof replayResultSchema>;
