/**
 * Defines the JSON-RPC method of the user's probe, which lists the real effects of a task. Without a probe, the suite checks what the agent says, but not
 * whether that is true. The schemas and their descriptions are published.
 */
import * as z from 'zod';

const object = z.looseObject;

/** The default of `callMs`. */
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
