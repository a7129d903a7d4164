/**
 * This file defines the result of `finality verify`, the model checker, which searches every schedule within given bounds on the faults. In
 * the texts below, an "act" is the composite, task or saga that is searched, "closure" means that it always ends, and `within` is a user's predicate that
 * bounds the states.
 */

import * as z from 'zod';
import { failureSummarySchema } from './failure.ts';
import { type Plain, propertyIdSchema, untriggerableHandlersSchema } from './plain.ts';
import { REMARK_FIELDS } from './remarks/index.ts';
import { propertyVerdictSchema } from './verdict.ts';

/** This is the verdict on one property over every schedule within the bounds. */
export const exploredPropertySchema = z.object({
  property: propertyIdSchema,
  required: z.boolean(),
  excuse: z
    .string()
    .nullable()
    .describe(
      'Why the property is not required, could not be judged, or was judged by other means than every schedule; null if none of these applies.',
    ),
  verdict: propertyVerdictSchema,
});
export type ExploredProperty = Plain<typeof exploredPropertySchema>;

/** This says how much of a role's machine the schedules within the bounds reach. */
export const machineCoverageSchema = z.object({
  role: z.string(),
  states: z.int(),
  statesReached: z.int(),
  transitions: z.int(),
  transitionsTaken: z.int(),
  /** This has the states, and `neverTaken` has the transitions. */
  neverReached: z
    .array(z.string())
    .describe(
      'States that were never reached, and transitions (`state on event`) that were never taken from reached states.',
    ),
  neverTaken: z.array(z.string()),
});
export type MachineCoverage = Plain<typeof machineCoverageSchema>;

const deadlockSchema = z.object({
  waiting: z.array(z.string()).describe('Each role and state that waits in some end state, as `worker in asking`.'),
  schedule: z
    .array(z.string())
    .describe('The steps of a shortest schedule to such a state. The last line says who waits.'),
});
export type Deadlock = Plain<typeof deadlockSchema>;

/** This is the result of searching every schedule of a composite up to a bound. */
export const verificationResultSchema = z.object({
  draft: z.string(),
  composite: z.string().describe('The name of what was explored: a composite, a delegated task, or a custom protocol.'),
  children: z.int().optional().describe('Absent if it is no composite.'),
  model: z.string().optional().describe('Of a composite: its document and the names of its children, in words.'),
  bounds: z
    .array(z.object({ name: z.string(), value: z.string() }))
    .describe('Which faults may happen, and how often.'),
  /** These are the techniques by which the search has saved states, such as "symmetry". */
  reductions: z.array(z.string()),
  /** This is the order in which states were searched, such as "breadth first". */
  order: z.string(),
  bounded: z.string().nullable().describe('Null if every schedule was searched; otherwise why not.'),
  states: z.int(),
  /** This is the number of transitions that were tried. `changingEdges` counts those that lead to another state. */
  edges: z.int().describe('The number of enabled actions over all states, and of those that change something.'),
  changingEdges: z.int(),
  depth: z.int().describe('The largest distance of any state from the initial one, in steps.'),
  bytes: z.int().describe('Memory of the visited set and of everything that grows with it.'),
  properties: z.array(exploredPropertySchema),
  proved: z
    .array(propertyIdSchema)
    .optional()
    .describe(
      'The properties that hold by a proof, and so were left out of the search. Absent if there are none, or if the draft is broken.',
    ),
  provedBeyondBounds: z
    .object({ properties: z.array(propertyIdSchema), scope: z.string() })
    .optional()
    .describe('Of a changed draft without `--allow`: what is also proved, and under which faults.'),
  closure: z.string().nullable().describe('How it was judged whether the act always closes; null if it was not.'),
  coverage: z.array(machineCoverageSchema),
  failures: z.array(failureSummarySchema),
  seededRuns: z
    .int()
    .optional()
    .describe("Of a saga or a system of one's own: runs of the simulator, which cross-check the search."),
  cutBy: z.array(z.string()).optional().describe('The bounds that have left out some steps.'),
  beyondWithin: z
    .array(z.object({ property: propertyIdSchema, schedule: z.array(z.string()) }))
    .optional()
    .describe('The properties that are violated only in a state that `within` cuts, each with a shortest run to one.'),
  warnings: z.array(z.string()).optional().describe('What the machines do that the verdict does not cover.'),
  ...REMARK_FIELDS,
  unchecked: untriggerableHandlersSchema.optional(),
  deadlock: deadlockSchema.optional().describe("Of a system of one's own: present if a party may wait for ever."),
});
export type VerificationResult = Plain<typeof verificationResultSchema>;
