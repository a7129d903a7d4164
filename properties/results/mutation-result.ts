/**
 * This file defines the results of mutation testing. A mutation breaks one rule of the model on purpose, and some check must notice that.
 * The registry, our table of mutations, lists those checks, and how many steps their shortest counterexample has.
 */
import * as z from 'zod';
import { failureSummarySchema } from './failure.ts';
import { type Plain, propertyIdSchema } from './plain.ts';

/** This is one mutation, searched for with the one property that must catch it. */
export const mutantResultSchema = z.object({
  mutation: z.string(),
  title: z.string(),
  draft: z.string(),
  property: propertyIdSchema.describe('The property that must catch it.'),
  outcome: z
    .enum(['killed', 'survived', 'not exercised'])
    .describe(
      '`killed`: that property caught it. `survived`: the property was exercised but did not fail. `not exercised`: the search never reached the situation.',
    ),
  runs: z.int().describe('Runs until the first violation, or all runs of the search.'),
  atMost: z.int().describe('Accepted length of the shrunken schedule, in registry steps.'),
  failure: failureSummarySchema.nullable(),
  cleanWithoutMutation: z.boolean().describe('Whether the same schedule violates nothing without the mutation.'),
});
export type MutantResult = Plain<typeof mutantResultSchema>;

/** This is one check that must notice a mutation, and whether it did. */
export const killResultSchema = z.object({
  by: z.string().describe('A property, or the name of a vector check or lint rule.'),
  outcome: z.enum(['killed', 'survived', 'not exercised']),
  /** This is the length that the registry expects. */
  registrySteps: z
    .int()
    .nullable()
    .describe("Length of the shortest schedule in registry steps, the registry's and ours; null if there is none."),
  /** This is the length of the counterexample that this run has found. */
  steps: z.int().nullable(),
  run: z.int().nullable().describe('The first run of the search in which it failed.'),
  failure: failureSummarySchema.nullable(),
  acceptedDifference: z
    .string()
    .nullable()
    .describe(
      'Why it does not have to fail although the registry expects it; null if it must (`accepted-differences.ts`).',
    ),
  cases: z.array(z.string()).describe('Broken vector cases or lint findings, one line each; empty for a property.'),
  cleanWithoutMutation: z
    .boolean()
    .describe('Whether the same schedule, vectors or document break nothing that is required without the mutation.'),
});
export type KillResult = Plain<typeof killResultSchema>;

/** This is one row of the mutation table: a mutation, and everything that must notice it. */
export const mutationRowResultSchema = z.object({
  mutation: z.string(),
  title: z.string(),
  clauses: z.array(z.string()),
  judgedBy: z.enum(['simulator', 'vectors', 'lint']),
  draft: z.string().nullable().describe('Full draft name, if schedules judge the mutation.'),
  runs: z.int().describe('Runs of the search; 0 if no schedule is needed.'),
  kills: z.array(killResultSchema),
  alsoViolated: z.array(propertyIdSchema).describe('Properties that failed in addition to the expected ones.'),
});
export type MutationRowResult = Plain<typeof mutationRowResultSchema>;

export const mutationTableResultSchema = z.object({
  composite: z.string(),
  seed: z.string(),
  scenarios: z.array(z.string()),
  limit: z.int().describe('A mutant that nothing has noticed after this many runs has survived.'),
  rows: z.array(mutationRowResultSchema),
});
export type MutationTableResult = Plain<typeof mutationTableResultSchema>;
