/**
 * Defines `Check`, one verdict of a run, and `Evidence`, the counterexample that a failed check `shows`. Every kind of result becomes a list
 * of checks, from which the exit code and all formats follow.
 *
 * Records store checks by these strict schemas. So never rename a field, and make a new field optional, or older records cannot be read.
 */
import * as z from 'zod';
import type { Plain } from '../properties/results/plain.ts';
import { reasonsSchema } from '../properties/results/reasons/index.ts';
import { propertyResultSchema, type ScheduleStep } from '../properties/results/result.ts';
import { timelineSchema } from '../properties/results/timeline.ts';

/**
 * The groups of checks, in the order in which JUnit lists them. `schedules` has the random search of a test, and `run` the checks about the run itself,
 * such as its warnings.
 */
export const SUITES = [
  'lint',
  'properties',
  'mutations',
  'trace',
  'replay',
  'clauses',
  'cases',
  'schedules',
  'run',
] as const;

export const CONCLUSIONS = ['held', 'violated', 'inconclusive'] as const;
export type Conclusion = (typeof CONCLUSIONS)[number];

/** A record may come from another machine, so the length of its strings is limited. */
export const boundedString = z.string().max(65_536);
const text = boundedString;

/** `seen` has what was observed, as sentences. `reasons` has the diagnoses, each a code with facts. `schedule` has the printed steps. */
const evidenceSchema = z.strictObject({
  id: text.nullable().describe('Also the name of its file under `.finality/failures`; null if there is none.'),
  label: text.describe('The property or clause that fails.'),
  rule: text.describe('Its rule, in one sentence.'),
  clauses: z.array(text).max(1_000),
  where: z.strictObject({ name: text, value: text }).describe('The draft or the case: a one-word label and its value.'),
  seen: z.array(text).max(10_000),
  reasons: reasonsSchema,
  schedule: z
    .array(
      z.strictObject({
        text,
        from: text,
        to: text.nullable(),
        number: z.int().optional(),
      }) as unknown as z.ZodType<ScheduleStep>,
    )
    .max(100_000),
  fix: text.nullable().describe('The usual fix; null if none is known.'),
  file: text.nullable().describe("The file that the evidence is about; null for the run's own file."),
  replay: text.describe('Command that repeats it.'),
  timeline: timelineSchema.optional().describe('Every event of the schedule. Older records have none.'),
  messages: z
    .string()
    .max(4_194_304)
    .optional()
    .describe('The latest messages: > to the implementation, < from it. Digests and signatures have numbers instead.'),
  finding: z
    .strictObject({ harm: text, cause: text, notes: z.array(z.strictObject({ label: text, text })).max(1_000) })
    .optional()
    .describe('If the search has read harm and cause from the calls; `fix` then follows from them.'),
  other: z
    .strictObject({ draft: text, common: z.int().min(0), instead: z.array(text).max(1_000) })
    .optional()
    .describe('If two drafts are compared: the other one takes the first `common` steps too, then does this instead.'),
});
/** A counterexample as any format shows it. */
export type Evidence = Plain<typeof evidenceSchema>;

export const checkSchema = z.strictObject({
  suite: z.enum(SUITES),
  subject: text.describe('The draft, file or sink that was judged.'),
  name: text,
  required: z.boolean().describe('If false, the verdict does not count.'),
  verdict: propertyResultSchema.shape.verdict,
  why: text,
  shows: z.array(evidenceSchema).max(1_000),
  followsFrom: text.optional().describe('It would be required, and is left out because this check has failed.'),
  attempts: z.int().optional().describe('Of a case of hooks: how many calls and jobs it has interrupted.'),
  errorOf: z
    .enum(['target', 'adapter', 'harness'])
    .optional()
    .describe('The check could not run, by the fault of this part.'),
});
export type Check = Plain<typeof checkSchema>;

/** A check that was skipped because another one failed (`followsFrom`) still counts as present for a policy. */
export const isRequiredOrPreempted = ({ required, followsFrom }: Check): boolean =>
  required || followsFrom !== undefined;
