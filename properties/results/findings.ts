/**
 * This file defines the result of `finality findings`, which demonstrates the defects of the Internet-Draft. Its text is ambiguous in
 * places, and some readings are unsafe. For each of those, the command finds a violation in a model that follows the reading, and checks
 * that a repaired model has none. A field `draft` has the name of such a model.
 */
import * as z from 'zod';
import { failureSummarySchema } from './failure.ts';
import { type Plain, propertyIdSchema } from './plain.ts';

/** This is one unsafe reading: the properties that fail, their shortest schedules, and whether they hold after the repair. */
export const findingResultSchema = z.object({
  /** This is the id of the ambiguity, such as AMB-07. */
  ambiguity: z.string(),
  clauses: z.array(z.string()),
  says: z.string().describe('What the text leaves open or gets wrong, in our words.'),
  draft: z.string(),
  children: z.int(),
  isPrinted: z.boolean().describe('Whether the text, read literally, has this reading.'),
  /** Most readings are selected by a switch of the model. The others need a mutation, which changes one rule. */
  changed: z.string().nullable().describe('The rule that a mutation changes, if no switch has the reading.'),
  /** These are the faults that the search has allowed, and how many of each. */
  bounds: z.array(z.object({ name: z.string(), value: z.string() })),
  options: z.array(z.string()).describe('The options of `finality verify` that allow this and nothing else.'),
  /** Theorem 2 says that every composite ends. A7 is an assumption that we add to it. */
  withoutA7: z.boolean().describe('Whether Theorem 2 is judged without the assumption that a party decides.'),
  confirmed: z.boolean().describe('Whether every expected property failed; `missing` lists those that did not.'),
  missing: z.array(propertyIdSchema),
  schedules: z.array(z.object({ property: propertyIdSchema, rule: z.string(), schedule: z.array(z.string()) })),
  repair: z.object({
    draft: z.string(),
    change: z.array(z.string()),
    states: z.int(),
    verdict: z.enum(['held', 'violated', 'not judged']),
  }),
});
export type FindingResult = Plain<typeof findingResultSchema>;

/** This is the search over pairs of literal readings, for violations that need both readings together. A result has it under `neighbours`. */
export const readingPairsResultSchema = z.object({
  readings: z.array(z.string()),
  searches: z.int(),
  states: z.int(),
  /** These are the sets of bounds under which each pair was searched. */
  within: z.array(z.array(z.object({ name: z.string(), value: z.string() }))),
  found: z.array(
    z.object({
      readings: z.array(z.string()),
      draft: z.string(),
      bounds: z.array(z.object({ name: z.string(), value: z.string() })),
      options: z.array(z.string()).describe('The options of `finality verify` that allow this and nothing else.'),
      property: propertyIdSchema,
      schedule: z.array(z.string()),
    }),
  ),
});
export type ReadingPairsResult = Plain<typeof readingPairsResultSchema>;

/** This is the run that shows an issue, and the search that confirms its repair. */
const evidenceSchema = z.object({
  command: z.string().describe('It prints the run.'),
  run: failureSummarySchema.nullable().describe('Null if the search no longer finds the violation.'),
  repairCommand: z.string(),
  repair: z.enum(['held', 'violated', 'not judged']).describe('The verdict on the same property after the repair.'),
  states: z.int().describe('Of the repaired model.'),
});
export type ReviewEvidence = Plain<typeof evidenceSchema>;

/** This is one issue of our review of the Internet-Draft, with the run that shows it. Its texts are Markdown. */
const reviewIssueSchema = z.object({
  ambiguity: z.string(),
  severity: z.enum(['major', 'minor', 'question']),
  title: z.string(),
  where: z.string(),
  says: z.string(),
  problem: z.string(),
  consequence: z.string(),
  proposal: z.string(),
  checked: z.string().describe('What the repaired model has, and what it leaves out.'),
  evidence: evidenceSchema,
  /** Only an issue that proposes a time bound has this, such as one on the least lifetime of a reservation. */
  bound: evidenceSchema.optional().describe('Of a timed model, just below and just above the proposed bound.'),
});
export type ReviewIssue = Plain<typeof reviewIssueSchema>;

export const findingsResultSchema = z.object({
  findings: z.array(findingResultSchema),
  neighbours: readingPairsResultSchema,
  issues: z.array(reviewIssueSchema).optional().describe('The issues of the review that have a run.'),
});
export type FindingsResult = Plain<typeof findingsResultSchema>;
