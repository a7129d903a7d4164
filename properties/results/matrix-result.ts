/**
 * This file defines the mutation matrix of a model. A *rule* is one choice in how a party behaves, such as what a child does when its timer
 * fires, and a mutation breaks one rule on purpose. The matrix has a row for each mutation and a column for each property, and so shows
 * which checks notice which bug.
 */
import * as z from 'zod';
import { type Plain, propertyIdSchema } from './plain.ts';
import { propertyVerdictSchema } from './verdict.ts';

/** This is a check that fails ("falls") under a mutation: a property, a set of fixed test vectors, or a lint rule. */
export const catchingCheckSchema = z.object({
  by: z.string(),
  /** This is the length of the counterexample. One of T2, which says that every composite ends, may be an endless run. */
  steps: z.int().nullable().describe('Registry steps; null without a schedule, or if it never ends (T2).'),
});
export type CatchingCheck = Plain<typeof catchingCheckSchema>;

/** This is one row of the matrix: a mutation, and everything that notices it. */
export const matrixRowSchema = z.object({
  mutation: z.string(),
  title: z.string(),
  clauses: z.array(z.string()),
  rules: z.array(z.string()).describe('Names of the rules that it changes.'),
  judgedBy: z
    .enum(['explorer', 'simulator', 'vectors', 'lint'])
    .describe(
      '`explorer`: all schedules were searched, so the number is the minimum. `simulator`: a seeded search whose result was shrunk.',
    ),
  states: z.int(),
  bounded: z
    .string()
    .nullable()
    .describe('Why not every schedule was searched; null if all were, or if none is needed.'),
  outcome: z
    .enum(['killed', 'survived', 'equivalent', 'not judged', 'did nothing'])
    .describe('`did nothing`: no run takes a transition that the mutation changes, so it was not searched for.'),
  why: z
    .string()
    .nullable()
    .describe('For `equivalent`, the reason; if no property fails, what notices the mutation instead.'),
  falls: z.array(catchingCheckSchema),
  /** The registry is our table of mutations, which lists for each the checks that should notice it. */
  missed: z
    .array(z.object({ by: z.string(), reason: z.string().nullable() }))
    .describe('What the registry expects to fail and does not. The reason is null if the difference is unexplained.'),
});
export type MatrixRow = Plain<typeof matrixRowSchema>;

/** This says what each rule and each property is needed for. */
export const necessitySchema = z.object({
  rules: z.array(
    z.object({
      rule: z.string(),
      removedBy: z.array(z.string()),
      falls: z
        .array(catchingCheckSchema)
        .describe('The earliest failure of each property; empty if nothing needs the rule.'),
    }),
  ),
  /** Such a rule settles an ambiguity of the specification, so none of its values is plainly a bug. */
  unremoved: z.array(z.string()).describe('Rules without a mutation, because they are choices between readings.'),
  properties: z.array(
    z.object({
      property: propertyIdSchema,
      kills: z.int(),
      alone: z
        .array(z.object({ mutation: z.string(), neverCloses: z.boolean() }))
        .describe(
          'Mutations that only this property notices. `neverCloses`: T2 notices them too, because a split composite never closes.',
        ),
    }),
  ),
});
export type Necessity = Plain<typeof necessitySchema>;

/** This is a correct schedule, which no property may flag. */
export const controlResultSchema = z.object({
  control: z.string(),
  schedule: z.string(),
  verdict: propertyVerdictSchema,
  flagged: z.array(propertyIdSchema),
});
export type ControlResult = Plain<typeof controlResultSchema>;

export const mutationMatrixResultSchema = z.object({
  draft: z.string(),
  properties: z
    .array(propertyIdSchema)
    .describe('Columns: the properties that some schedule violates because of a mutation.'),
  rows: z.array(matrixRowSchema),
  controls: z.array(controlResultSchema),
  necessity: necessitySchema.nullable().describe('Null if only some mutations were judged.'),
});
export type MutationMatrixResult = Plain<typeof mutationMatrixResultSchema>;
