/** What is asked of a program, as JSON that is stored with the run; and the file that keeps one failure. */
import * as z from 'zod';
import { effortSchema } from '../../../../properties/results/effort.ts';
import { injectionSchema } from '../../../search/faults.ts';

export const ROLE = 'effects';
/** It rises with every change of what is tried or judged. */
export const SUITE = '0.5';

const text = z.string().max(4_096);

export const savedFailureSchema = z.strictObject({
  format: z.literal('composite-finality/effects-failure'),
  version: z.literal(1),
  /** The effects file, as it was named. */
  target: text,
  options: z.literal('--power-loss').optional(),
  breaks: z.array(text).max(64),
  steps: z.array(injectionSchema).max(16),
});
export type SavedFailure = z.infer<typeof savedFailureSchema>;

export const effectsPlanSchema = z.strictObject({
  role: z.literal(ROLE),
  target: text,
  /** Of the file and the program: all shards must test the same build. */
  digest: text.nullable(),
  suite: text,
  subject: text,
  /** The ids of the cases that the file gives rise to. */
  cases: z.array(text).max(10_000),
  /** Whether a program that serves can hold each of its effects; null for one that calls, or has actions. */
  canPrepare: z.boolean().nullable(),
  limitations: z.array(text).max(100),
  effort: effortSchema.optional(),
  isContained: z.boolean(),
  depth: z.int().min(1).max(3),
  isPruned: z.boolean(),
  powerLoss: z.literal(true).optional(),
  samples: z.int().min(0),
  seed: text,
  /** Played in place of the search; null for a search. */
  only: z.array(savedFailureSchema).max(10_000).nullable(),
});
export type EffectsPlan = z.infer<typeof effectsPlanSchema>;
