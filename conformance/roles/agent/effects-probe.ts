/**
 * Looks at the system in which the agent's effects happen. Without it the suite judges what the agent says, and not
 * whether that is true.
 */
import * as z from 'zod';

const object = z.looseObject;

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
            reference: z.string().max(256).describe('As the agent names the effect in its statement'),
            standing: z.boolean(),
            fee: z.boolean().optional().describe('A reversal has caused it, so it may come after the cancel'),
            reversals: z.int().min(0).describe('How often a reversal took effect: more than once is a second refund'),
          }),
        )
        .max(1000)
        .describe('All that the task has ever done, also what was reversed'),
      callMs: z
        .int()
        .min(0)
        .max(60_000)
        .optional()
        .describe('After so long a call that the agent makes is over, and can be seen here; absent: 1000'),
    }),
  },
} as const;

type Listed = z.infer<(typeof EFFECTS_PROBE)['effects.list']['result']>;
export type SeenEffect = Listed['effects'][number];

/** If the probe does not say. */
export const CALL_MS = 1_000;
