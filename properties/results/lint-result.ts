/**
 * This file defines the result of `finality lint`, which checks the JSON document of a composite without running it. Each finding is one
 * mistake in that document. "The draft" in a text below is the Internet-Draft.
 */
import * as z from 'zod';
import { citedSchema, type Plain } from './plain.ts';

export const findingSchema = z.object({
  rule: z.string().describe('Id of the rule, for example `strict-no-prepare`.'),
  clauses: z.array(citedSchema).describe('Ids of clauses and ambiguities, the most important first.'),
  level: z
    .enum(['MUST', 'SHOULD'])
    .describe(
      'MUST: the document breaks the draft, or claims what it cannot keep. SHOULD: allowed, but probably a mistake.',
    ),
  pointer: z.string().describe("RFC 6901 pointer to the error; '' is the whole document."),
  message: z.string(),
  remedy: z.string(),
});
export type LintFinding = Plain<typeof findingSchema>;

export const lintResultSchema = z.object({
  file: z.string(),
  options: z
    .string()
    .optional()
    .describe('The options of the command that the result depends on. Absent if there are none.'),
  findings: z.array(findingSchema),
});
export type LintResult = Plain<typeof lintResultSchema>;
