/** What is kept of one schedule that was played. */
import * as z from 'zod';
import { FAULTS } from '../../../../properties/results/verdict.ts';
import { playedSchema } from '../../../search/tree.ts';
import { lookedUpSchema } from '../file/lookups.ts';
import { RULES } from '../rules/index.ts';
import { rowSchema } from '../verdict/story.ts';

export const runSchema = playedSchema.extend({
  harms: z.array(
    z.object({
      rule: z.enum(RULES),
      effect: z.string().nullable(),
      order: z.string().optional(),
      harm: z.string(),
      cause: z.string(),
      fix: z.string(),
      /** A replay that reads the harmed record at each step may add to the cause. */
      isTraceable: z.boolean().optional(),
      /** What such a replay has seen. */
      lastChange: z.string().optional(),
      reason: z
        .object({ code: z.string(), facts: z.record(z.string(), z.union([z.string(), z.number()])) })
        .default({ code: 'unexplained', facts: {} }),
    }),
  ),
  /** Labels of further rules that it broke, which are not reported as failures of their own. */
  alsoBroken: z.array(z.string()).default([]),
  /** Its only harm is that it reached the time limit, as a run on a busy machine may. */
  hasHung: z.boolean().default(false),
  /** The program called its services after it had answered. */
  hasBackground: z.boolean().default(false),
  /** Only of the run without faults: the successes that its client got. */
  answers: z.array(z.string()).default([]),
  /** Only of the run without faults: the tables that each of its statements names. */
  tables: z.record(z.string(), z.object({ isRead: z.boolean(), names: z.array(z.string()) })).default({}),
  /** Only of the run without faults: how long each action took that is a command. */
  commandMs: z.record(z.string(), z.number()).optional(),
  /** Under a clock, what `clock/time.ts` has noted. */
  time: z.object({ jumpMs: z.number().optional(), turnMs: z.number().optional(), hasSkipped: z.boolean() }).optional(),
  /** Why it was played without the clock that its file asks for. */
  unclocked: z.string().optional(),
  names: lookedUpSchema.default({ found: [], missed: [] }),
  /** Whose fault it is if the run has no verdict. */
  blame: z.enum(FAULTS).nullable(),
  warnings: z.array(z.string()),
  /** Only of a run that failed. */
  story: z.array(rowSchema),
  /** By action: its effects, and the writes that were kept. */
  deeds: z.record(z.string(), z.array(z.string())).default({}),
  /** The deeds that the idle program repeats, so that their number says nothing. */
  polled: z.array(z.string()).optional(),
  /** The fingerprints of the transactions that the idle program repeats. */
  pollingTransactions: z.array(z.string()).optional(),
  /** Only of the run without faults: the kinds of calls that came while no request was open. */
  jobs: z.array(z.string()).default([]),
  /** For each effect, the orders that it was asked for. */
  orders: z.record(z.string(), z.array(z.string())),
});
export type Run = z.infer<typeof runSchema>;

/** The run without its harms, which are not held against the program for this reason. */
export const excused = (run: Run, blame: Run['blame'], unjudged: string): Run => ({
  ...run,
  broken: [],
  alsoBroken: [],
  harms: [],
  story: [],
  blame,
  unjudged,
});
