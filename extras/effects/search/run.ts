/**
 * A `RunSummary` is what the search keeps of one run, once its history has been checked. `summary.ts` makes it, and journals store it. Beside the fields below,
 * it has those of `SearchedRun` in `tree/tree.ts`: `points` are the moments at which a fault could be injected, `struck` has the index of the point of each
 * injected fault, `broken` has the ids of the violated cases, and `unjudged` says why the run has no verdict, or is null. In the comments below, "it" is the
 * run. A *gap* is how long the client waits before a request, counted in *turns*, each of which ends when the program becomes idle after a change.
 */

import * as z from 'zod';
import { lookedUpSchema } from '../../../conformance/harness/effects-file/lookups.ts';
import { totalsSchema } from '../../../conformance/harness/power/coverage.ts';
import { storedRemarkSchema } from '../../../properties/results/remarks/migration.ts';
import { COULD_NOT_RUN_CAUSES } from '../../../properties/results/verdict.ts';
import { rowSchema } from '../advice/rows.ts';
import { caseId, RULES } from '../check/rules/index.ts';
import { CLIENT_VARIANTS } from '../drivers/run-options.ts';
import { lastingWriteSchema } from '../history/edges.ts';
import { clientWaitsSchema } from '../history/gaps.ts';
import { isAtSqliteTransaction } from '../history/points.ts';
import { unseenSchema } from '../history/unseen.ts';
import { searchedRunSchema } from './tree/tree.ts';

/** A call or a statement that has made an effect. */
const writerSchema = z.object({
  /** The name of the call in a report. */
  call: z.string(),
  /** The id of its fault point, if it was one. */
  point: z.string().optional(),
  /** The user has excluded every fault that applies to it. */
  isExcluded: z.boolean(),
  /** The program repeats it even while it is idle. */
  isPoll: z.boolean(),
  /** The file's `recover` command has made it. */
  isOfRecover: z.boolean(),
});
export type EffectWritingCall = z.infer<typeof writerSchema>;

const laterGapSchema = z.object({
  gaps: clientWaitsSchema,
  /** The ids of the points that a run with these gaps has, and of those that no earlier gap has. */
  points: z.array(z.string()),
  ownPoints: z.array(z.string()),
  /** The program has had the turns that the gap asks for, and has then refused no request. */
  isServedAfterTurn: z.boolean(),
});
export type LongerClientWait = z.infer<typeof laterGapSchema>;

/** Journals store runs, so a field keeps its name, and a new one is optional. */
export const runSchema = searchedRunSchema.extend({
  /** The findings of the run. Each is a violation, whose text is `harm`, with its advice. */
  harms: z.array(
    z.object({
      rule: z.enum(RULES),
      effect: z.string().nullable(),
      order: z.string().optional(),
      harm: z.string(),
      cause: z.string(),
      fix: z.string(),
      /** This text is equal for violations that differ only in details. It is absent if `harm` has no such details. */
      harmKind: z.string().optional(),
      /** A replay that reads the affected record at each step may add to the cause. */
      isTraceable: z.boolean().optional(),
      /** What such a replay has seen. */
      lastChange: z.string().optional(),
      reason: z
        .object({ code: z.string(), facts: z.record(z.string(), z.union([z.string(), z.number()])) })
        .default({ code: 'unexplained', facts: {} }),
    }),
  ),
  /** The ids of further cases that it has violated. They likely follow from those in `broken`, and are not reported as failures. */
  alsoBroken: z.array(z.string()).default([]),
  /** The ids of the cases whose situation arose. */
  exercised: z.array(z.string()).optional(),
  /** For each effect that the checker counts, the calls that made it. */
  writers: z
    .array(z.object({ effect: z.string(), isAtProvider: z.boolean(), calls: z.array(writerSchema) }))
    .optional(),
  /** The statements and reads that got no faults, because the idle program repeats them. */
  idle: z.array(z.string()).optional(),
  /** The program called its services after it had answered. */
  hasBackground: z.boolean().default(false),
  /** Only of the run without faults: a signature of each successful response that its client got. */
  answers: z.array(z.string()).default([]),
  /** Only of the run without faults: the tables that each of its statements names. */
  tables: z.record(z.string(), z.object({ isRead: z.boolean(), names: z.array(z.string()) })).default({}),
  /** Only of the run without faults: how long its requests took, and how long the worker took for its jobs. */
  requestMs: z.record(z.string(), z.number()).optional(),
  jobTimes: z.object({ pickupMs: z.number(), workMs: z.number() }).optional(),
  /** Only of the run without faults: the shortest gaps at which its requests succeed, and the longer ones that were tried (`gap-search.ts`). */
  gaps: clientWaitsSchema.optional(),
  laterGaps: z.array(laterGapSchema).optional(),
  /** The program has had fewer turns than one of the run's gaps asks for. */
  isGapTooLong: z.boolean().optional(),
  /** Only of a run with an empty schedule: its actions in the order in which they were sent, and the first request that failed. */
  sentActions: z.array(z.string()).optional(),
  acceptedActions: z.array(z.string()).optional(),
  firstRefused: z.string().optional(),
  /** True if `firstRefused` was the very first request, before which no gap lies. */
  isRefusedAtOnce: z.boolean().optional(),
  /** The invariants that were false until the worker's first poll, for longer than the repair time. */
  invariantsAwaitingPoll: z.array(z.string()).optional(),
  /** The program did not respond, or end, while its job was held. */
  waitsForJob: z.boolean().optional(),
  /** The fault points at those statements of the worker that make no effect that the checker counts. A timer may have sent them. */
  workerStatements: z.array(z.string()).optional(),
  /** A call that the worker has made for a job was a fault point. */
  hasPointInJob: z.boolean().optional(),
  /** A fault has left a request without a clear response, and time can pass before another try. */
  mayAskLater: z.boolean().optional(),
  /** The other choices of the client, such as a retry before a webhook, with which the run would have taken another course (`follow-ups.ts`). */
  variants: z.array(z.enum(CLIENT_VARIANTS)).optional(),
  /** The actions or verbs with which its order could go on: after the background work that repairs a fault, and (early) before that work. */
  sequels: z.array(z.string()).optional(),
  earlySequels: z.array(z.string()).optional(),
  /** The program retried a call until its outage was over. */
  hasOutlastedOutage: z.boolean().optional(),
  /** Only under the clock: the length of its jump, and how far into that the caller gave up or a provider last changed. */
  time: z.object({ jumpMs: z.number().optional(), turnMs: z.number().optional() }).optional(),
  /** Only of the run without faults: it is set if the program works only in exact steps of the clock, as when it counts its sleeps. */
  grain: z.literal('exact').optional(),
  /** Why it was run without the clock that its file asks for. */
  unclocked: z.string().optional(),
  /** Only of the run without faults: the reads that the file does not name, and that a slow timer has sent. */
  unknownTimerReads: z.array(z.string()).optional(),
  /** What keeps it from being judged was done by a slow timer, such as a call that the file does not name. */
  isProblemLate: z.boolean().optional(),
  /**
   * Only of a run that has failed after the fence, which guards the user's files under the virtual clock, had ignored a change: the warning that shows both.
   */
  behindFence: storedRemarkSchema.optional(),
  /** Why it was run in real time. */
  whyRealTime: z.string().optional(),
  /** Only of the run without faults: how long those sleeps were that the clock has skipped. */
  idleSleepsMs: z.array(z.number()).optional(),
  /** The clock has followed a new loop of sleeps only for so long after the fault. */
  coveredMs: z.number().optional(),
  /** How much time passed at the end of the run. In real time, that is `limits.repairMs`. */
  horizonMs: z.number().optional(),
  /** Only of a program that has a database of SQLite in its folder. `whyNot` is only in the run without faults. */
  sqlite: z
    .object({
      /** Its transactions were fault points. */
      isWatched: z.boolean(),
      whyNot: z.string().optional(),
      /** The server did not read a rival's request while one of its threads was paused. */
      wasRivalUnread: z.boolean().optional(),
      /** Some transaction got no faults, since the limit on their number was reached. */
      wereTooMany: z.boolean().optional(),
    })
    .optional(),
  /** With `--power-loss`: what its power cuts have tested. */
  power: totalsSchema.optional(),
  /** Which names of the file it has found, and which it has looked for in vain. */
  names: lookedUpSchema.default({ found: [], missed: [] }),
  /** Whose fault it is if the run has no verdict. */
  blame: z.enum(COULD_NOT_RUN_CAUSES).nullable(),
  warnings: z.array(storedRemarkSchema),
  /** Lines for "Not seen": what the run has met, and could not test. */
  unseen: z.array(unseenSchema).optional(),
  /** The trace, only of a run that failed. */
  story: z.array(rowSchema),
  /** For each action, its changes at providers and its writes, in words. `similar-passing-run.ts` compares these between two runs. */
  deeds: z.record(z.string(), z.array(z.string())).default({}),
  /** Only of a system: for each action, the writes that took effect and were not rolled back. */
  lastingWrites: z.record(z.string(), z.array(lastingWriteSchema)).optional(),
  /** The writes that the idle program repeats, so that their number says nothing. */
  polled: z.array(z.string()).optional(),
  /** The fingerprints of the transactions that the idle program repeats. */
  pollingTransactions: z.array(z.string()).optional(),
  /** Only of the run without faults: the kinds of calls that came while no request was open. */
  jobs: z.array(z.string()).default([]),
  /** For each effect, the orders that it was asked for. */
  orders: z.record(z.string(), z.array(z.string())),
});
export type RunSummary = z.infer<typeof runSchema>;

export const caseIdOf = ({ rule, effect }: RunSummary['harms'][number]): string => caseId(rule, effect);

export const findingFor = (id: string, { harms }: RunSummary) => harms.find((finding) => caseIdOf(finding) === id);

/** The run was judged, and has violated nothing. */
export const hasPassed = (run: RunSummary | undefined): boolean => run?.broken.length === 0 && run.unjudged === null;

/** A transaction of SQLite was one of its fault points. */
export const hasSqliteFaultPoint = ({ points }: RunSummary): boolean =>
  points.some(({ id }) => isAtSqliteTransaction(id));
