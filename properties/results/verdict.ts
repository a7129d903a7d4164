/**
 * This file defines the four verdicts on a property, and the four on a test case. Only the first of each is a pass. `propertyVerdict` is
 * the one place that turns a property's counts into its verdict.
 */
import * as z from 'zod';
import { COULD_NOT_RUN_CAUSES, type CouldNotRunCause } from '../../model/run-faults.ts';
import type { Plain } from './plain.ts';

export const PROPERTY_VERDICTS = ['held', 'violated', 'not exercised', 'not judged'] as const;
export const propertyVerdictSchema = z.enum(PROPERTY_VERDICTS);
export type PropertyVerdict = z.infer<typeof propertyVerdictSchema>;

/** A `Fault` says what kept a test case from running: the `target`, its `adapter`, the `harness`, or a `limit`. */
export { COULD_NOT_RUN_CAUSES, type CouldNotRunCause };
export const couldNotRunCauseSchema = z.enum(COULD_NOT_RUN_CAUSES);

export const checkVerdictSchema = z.discriminatedUnion('verdict', [
  z.object({ verdict: z.literal('passed') }),
  z.object({ verdict: z.literal('failed') }),
  z.object({
    verdict: z.literal('not applicable'),
    why: z.string(),
    followsFrom: z.string().optional().describe('The failed case that it is left out for.'),
  }),
  z.object({ verdict: z.literal('could not run'), fault: couldNotRunCauseSchema, why: z.string() }),
]);
export type CheckVerdict = Plain<typeof checkVerdictSchema>;

export interface PropertyTally {
  readonly violations: number;
  readonly exercised: number;
  /** This counts the runs or moments whose observations allow both verdicts. */
  readonly unjudged: number;
}

/** A violation outweighs an open verdict, which outweighs too little exercise. `minimum` is how often the property must have been exercised. */
export function propertyVerdict(tally: PropertyTally, minimum: number): PropertyVerdict {
  if (tally.violations > 0) return 'violated';
  if (tally.unjudged > 0) return 'not judged';
  return tally.exercised >= Math.max(1, minimum) ? 'held' : 'not exercised';
}
