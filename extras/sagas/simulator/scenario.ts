/** What may go wrong in a run of the plain loop. Weights are in 64ths of the choices at a site; durations are in ms. */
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
    /** An event with a budget comes, at some moment: a restart, for example. */
    mishap: weight,
    /** Of what may become of a message, it is not the usual thing: a call is refused, for example. */
    fate: weight,
  }),
  delays: z.array(z.int().min(1).max(100_000)).min(1).max(16),
  maximumEvents: z.int().min(10).max(1_000_000),
});
export type TimedScenario = z.infer<typeof timedScenarioSchema>;
export type TimedFaults = TimedScenario['faults'];

/** A run counts these faults first, and then each event of the assembly that has a budget. */
export const MESSAGE_FAULTS = ['delay', 'loss', 'duplication', 'fate'] as const;
