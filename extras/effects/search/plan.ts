/**
 * Defines two stored formats. The *plan* says what a search is to do; it is kept in the record of the search, and all shards share it. A *saved failure* is a
 * file with one failing schedule, which can be replayed. Files of earlier releases must stay readable, so a field keeps its name, and a new one is optional.
 */
import * as z from 'zod';
import { injectionSchema } from '../../../conformance/harness/search/faults.ts';
import { effortSchema } from '../../../properties/results/effort.ts';
import { unseenSchema } from '../history/unseen.ts';

export const ROLE = 'effects';
/** The version of the suite. It rises with every change of what is tried or checked. */
export const SUITE = '0.11';

const text = z.string().max(4_096);

export const savedFailureSchema = z.strictObject({
  format: z.literal('composite-finality/effects-failure'),
  version: z.literal(1),
  /** The path of the effects file, as the user gave it. */
  target: text,
  options: z.literal('--power-loss').optional(),
  /** The ids of the cases that the failure violates. */
  breaks: z.array(text).max(64),
  /** The schedule: each step is a fault with the id of its point. */
  steps: z.array(injectionSchema).max(16),
});
export type SavedFailure = z.infer<typeof savedFailureSchema>;

export const effectsPlanSchema = z.strictObject({
  role: z.literal(ROLE),
  target: text,
  /** A digest of the file and the program, since all shards must test the same build. */
  digest: text.nullable(),
  suite: text,
  /** The kind of program, in words. */
  subject: text,
  /** The ids of the cases that the file gives rise to. */
  cases: z.array(text).max(10_000),
  /** True if the file describes several services, and names nothing by which a run could fail. Only the run without faults is then made. */
  lacksCheck: z.literal(true).optional(),
  /** Whether a server can hold and abort each of its resources. It is null for a script, and for an application with actions. */
  canPrepare: z.boolean().nullable(),
  /** What a pass says nothing about. A report lists it under "Not seen". */
  limitations: z.array(text).max(100),
  /** The same lines as `limitations`, as codes with facts. Old plans lack the field, so read it through `plan-migration.ts`. */
  unseen: z.array(unseenSchema).max(100).optional(),
  effort: effortSchema.optional(),
  /** The program runs in a network namespace of its own. */
  isContained: z.boolean(),
  /** The greatest number of faults in a schedule. */
  depth: z.int().min(1).max(3),
  /** Heuristics may leave schedules out, which `--all` forbids. */
  isPruned: z.boolean(),
  powerLoss: z.literal(true).optional(),
  /** The user has switched the clock off. */
  realTime: z.literal(true).optional(),
  /** How many schedules with three faults are drawn. */
  samples: z.int().min(0),
  seed: text,
  /** The saved failures that are replayed in place of a search; null for a search. */
  only: z.array(savedFailureSchema).max(10_000).nullable(),
  /** The saved failures that are replayed before the search. */
  corpus: z.array(savedFailureSchema).max(10_000).optional(),
});
export type EffectsPlan = z.infer<typeof effectsPlanSchema>;
