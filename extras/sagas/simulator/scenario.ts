/**
 * Defines which faults a simulated run of a saga may meet. Failure files store a scenario, so its keys must stay. A weight is the chance of a fault
 * at each draw, in 64ths. Durations are in ms.
 */
import * as z from 'zod';

const weight = z.int().min(0).max(48);

export const timedScenarioSchema = z.strictObject({
  name: z.string().min(1).max(64),
  about: z.string().max(256),
  faults: z.strictObject({
    /** A message takes one of `delays`; this is also what reorders messages. */
    delay: weight,
    loss: weight,
    duplication: weight,
    /** The weight of the events that have a budget, such as a restart. */
    mishap: weight,
    /** The weight of an unusual outcome of a message, such as a refused call. */
    fate: weight,
  }),
  delays: z.array(z.int().min(1).max(100_000)).min(1).max(16),
  maximumEvents: z.int().min(10).max(1_000_000),
});
export type TimedScenario = z.infer<typeof timedScenarioSchema>;
export type TimedFaults = TimedScenario['faults'];

/** A run counts these faults first, and then each event of the assembly that has a budget. */
export const MESSAGE_FAULTS = ['delay', 'loss', 'duplication', 'fate'] as const;
