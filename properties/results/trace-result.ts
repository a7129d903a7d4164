/** This file defines the result of `finality check`, which judges a recorded trace: the log of a real system, one event to a line. */
import * as z from 'zod';
import { propertyResultSchema } from './campaign-result.ts';
import { type Plain, propertyIdSchema } from './plain.ts';
import { timelineSchema } from './timeline.ts';
import { unknownNameSchema } from './unknown-name.ts';
import { propertyVerdictSchema } from './verdict.ts';

export const traceViolationSchema = z.object({
  property: propertyIdSchema,
  rule: z.string(),
  binds: z.string().describe('The party that the rule binds. It is not always the party that showed the violation.'),
  clauses: z.array(z.string()),
  /** This is the number of the event that completes the violation. */
  seq: z.int(),
  /** This is that event in words, and the earlier event that it contradicts, if there is one. */
  seen: z.array(z.string()),
  timeline: timelineSchema.optional(),
});
export type TraceViolation = Plain<typeof traceViolationSchema>;

/** This is the verdict on a property in one composite of a trace. */
export const tracePropertySchema = z.object({
  ...propertyResultSchema.shape,
  lacks: z
    .array(z.string())
    .describe('If the property is not judged: the lines or fields that would have allowed a verdict.'),
});
export type TraceProperty = Plain<typeof tracePropertySchema>;

/** This is a recorded trace, composite by composite. */
export const traceResultSchema = z.object({
  file: z.string(),
  options: z
    .string()
    .optional()
    .describe('The options of the command that the result depends on. Absent if there are none.'),
  lines: z.int(),
  /** This says how many fields of the trace's lines are unknown to us, and were skipped. */
  ignoredFields: z.int(),
  unknownNames: z.array(unknownNameSchema).optional().describe('Absent if there are none.'),
  composites: z.array(
    z.object({
      composite: z.string(),
      properties: z.array(tracePropertySchema),
      violations: z
        .array(traceViolationSchema)
        .describe('Per violated property: `seq` and text of the observation that completed the violation.'),
    }),
  ),
  others: z
    .object({
      composites: z.int(),
      verdicts: z.array(
        z.object({
          property: propertyIdSchema,
          required: z.boolean(),
          verdict: propertyVerdictSchema,
          composites: z.int(),
        }),
      ),
    })
    .describe('For a trace with very many composites: the number of further composites per verdict.'),
});
export type TraceResult = Plain<typeof traceResultSchema>;
