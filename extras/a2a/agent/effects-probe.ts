/**
 * Looks at the system in which the agent's effects happen. Without it the suite judges what the agent says, and not
 * whether that is true.
 */
import * as z from 'zod';

const object = z.looseObject;

/** If the probe does not say. */
export const CALL_MS = 1_000;

export const EFFECTS_PROBE = {
  'effects.list': {
    params: object({
      taskId: z.string(),
      contextId: z.string().optional().describe('Of the task, if the agent names one'),
    }),
    result: object({
      effects: z
        .array(
          object({
            reference: z.string().max(256).describe("The name of an effect in the agent's statement."),
            standing: z.boolean().describe('Whether the effect is still there.'),
            fee: z
              .boolean()
              .optional()
              .describe('`true` if this effect is the fee for a reversal, so that it may come after the cancel.'),
            reversals: z.int().min(0).describe('How often a reversal took effect. Two is a double refund.'),
          }),
        )
        .max(1000)
        .describe(
          "Everything that the task has ever done, including what was reversed since. It is empty for an unknown task. If the agent's statement has one entry for a batch, list the batch as one effect too.",
        ),
      callMs: z
        .int()
        .min(0)
        .max(60_000)
        .optional()
        .describe(
          `The longest time from a call or reversal of your agent until the probe can see it; ${CALL_MS} by default.`,
        ),
    }),
  },
} as const;

type Listed = z.infer<(typeof EFFECTS_PROBE)['effects.list']['result']>;
export type SeenEffect = Listed['effects'][number];
