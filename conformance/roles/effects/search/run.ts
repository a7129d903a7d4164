/** What is kept of one schedule that was played. */
import * as z from 'zod';
import { FAULTS } from '../../../../properties/results/verdict.ts';
import { totalsSchema } from '../../../power/coverage.ts';
import { playedSchema } from '../../../search/tree.ts';
import { rowSchema } from '../advice/rows.ts';
import { caseId, RULES } from '../check/rules/index.ts';
import { lookedUpSchema } from '../file/lookups.ts';

/** A call or a statement that has made an effect. */
const writerSchema = z.object({
  /** As a report names it. */
  call: z.string(),
  /** The id of its fault point, if it was one. */
  point: z.string().optional(),
  /** The user has excluded every fault that applies to it. */
  isExcluded: z.boolean(),
  isPoll: z.boolean(),
  isOfRecover: z.boolean(),
});
export type Writer = z.infer<typeof writerSchema>;

/** Journals store runs, so a field keeps its name, and a new one is optional. */
export const runSchema = playedSchema.extend({
  /** Its violations, with their advice. */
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
  /** The ids of the cases whose situation arose. */
  exercised: z.array(z.string()).optional(),
  /** For each counted effect, the calls that made it. */
  writers: z
    .array(z.object({ effect: z.string(), isAtProvider: z.boolean(), calls: z.array(writerSchema) }))
    .optional(),
  /** The statements and reads that got no faults, because the idle program repeats them. */
  idle: z.array(z.string()).optional(),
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
  /** Only of the run without faults: the actions that cancel a job, and are refused once it is done. */
  earlyActions: z.array(z.string()).optional(),
  /** Only of the run without faults: how long the worker may take to notice a job. */
  pollMs: z.number().optional(),
  /** The fault points at those statements of the worker that make no counted effect. A timer may have sent them. */
  workerStatements: z.array(z.string()).optional(),
  /** Two consumers were at work on jobs at the same time. */
  hasTwoConsumers: z.boolean().optional(),
  /** The program retried a call until its outage was over. */
  hasOutlastedOutage: z.boolean().optional(),
  /** Under a clock, what `clock/time.ts` has noted. */
  time: z.object({ jumpMs: z.number().optional(), turnMs: z.number().optional(), hasSkipped: z.boolean() }).optional(),
  /** Why it was played without the clock that its file asks for. */
  unclocked: z.string().optional(),
  /** With `--power-loss`: what its power cuts have tested. */
  power: totalsSchema.optional(),
  names: lookedUpSchema.default({ found: [], missed: [] }),
  /** Whose fault it is if the run has no verdict. */
  blame: z.enum(FAULTS).nullable(),
  warnings: z.array(z.string()),
  /** The trace, only of a run that failed. */
  story: z.array(rowSchema),
  /** By action: its effects, and the writes that were kept. */
  deeds: z.record(z.string(), z.array(z.string())).default({}),
  /** The writes that the idle program repeats, so that their number says nothing. */
  polled: z.array(z.string()).optional(),
  /** The fingerprints of the transactions that the idle program repeats. */
  pollingTransactions: z.array(z.string()).optional(),
  /** Only of the run without faults: the kinds of calls that came while no request was open. */
  jobs: z.array(z.string()).default([]),
  /** For each effect, the orders that it was asked for. */
  orders: z.record(z.string(), z.array(z.string())),
});
export type Run = z.infer<typeof runSchema>;

export const caseIdOf = ({ rule, effect }: Run['harms'][number]): string => caseId(rule, effect);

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
