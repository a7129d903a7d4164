/**
 * This file defines the part of a comparison that `--vectors` and `--sink` add. A *vector* is a short script of messages, waits and faults,
 * after which a child that follows the first draft may look different from one that follows the second. A vendor runs the vectors on a real
 * sink, to learn which of the two drafts that sink implements.
 */
import * as z from 'zod';
import type { Plain } from './plain.ts';

const decisionSchema = z.enum(['COMMIT', 'ABORT']);

/**
 * This says what the harness does to a child in a vector. `tell` sends the child a decision, `decide` writes one into the log, and `advance` moves the
 * clock. A `fault` waits for the next call of the child that it fits.
 */
const vectorStepSchema = z.discriminatedUnion('do', [
  z.object({ do: z.enum(['prepare', 'crash', 'log away', 'log back', 'revoke', 'stage another act']) }),
  z.object({ do: z.enum(['tell', 'decide']), value: decisionSchema }),
  z.object({ do: z.literal('advance'), ms: z.int().describe('For a promise with a TTL of `ttlMs`.') }),
  z.object({
    do: z.literal('fault'),
    fault: z.enum([
      'COMMIT before the write',
      'ABORT before the write',
      'write lost',
      'reply to the write lost',
      'ABORT before the reservation',
      'reservation refused',
      'post refused',
    ]),
  }),
]);
export type VectorStep = Plain<typeof vectorStepSchema>;

/** This says how a child looks from outside once it has done all that it owes. */
const childOutcomeSchema = z
  .object({
    child: z
      .enum([
        'never reserved',
        'withdrawn',
        'leaked',
        'reserved',
        'released',
        'posted',
        'posted twice',
        'posted another act',
      ])
      .describe(
        'A reservation is `withdrawn` if it ended without a promise, and `released` if it ended after one. It is `leaked` if it stands without a promise, and `reserved` if it stands with one.',
      ),
    log: z.enum(['EMPTY', 'COMMIT', 'ABORT']),
  })
  .meta({ id: 'ChildOutcome' });
export type ChildOutcome = Plain<typeof childOutcomeSchema>;

const changeVectorSchema = z.object({
  position: z
    .enum(['any', 'first', 'middle', 'last'])
    .describe('Of the child among the children. It is `any` unless a draft has a `firstChild` or a `lastChild`.'),
  steps: z.array(vectorStepSchema),
  quietAfterMs: z.int().describe('For this long after the last step, a timer of a draft may still change the outcome.'),
  waitsForHoldLimit: z
    .literal(true)
    .optional()
    .describe('One of those timers is the limit of a HOLD, which is taken to be an hour at most.'),
  allowed: z
    .tuple([z.array(childOutcomeSchema), z.array(childOutcomeSchema)])
    .describe('The outcomes that each draft allows.'),
  needs: z.string().optional().describe('A message that the second draft sends in this vector, and the wire lacks.'),
  text: z
    .object({ steps: z.array(z.string()), allowed: z.tuple([z.string(), z.string()]) })
    .describe('The same as a report prints it.'),
});
export type ChangeVector = Plain<typeof changeVectorSchema>;

export const changeVectorsSchema = z.object({
  summary: z.string(),
  list: z.array(changeVectorSchema),
  ttlMs: z.int(),
  addedTimersMs: z.array(z.int()).describe('The lengths of the timers that the drafts add to the child.'),
  searchedSteps: z.int().describe('Every script of up to this many steps was searched.'),
  missingMessages: z
    .array(z.string())
    .describe('The child of the second draft sends or receives these messages, and the wire lacks them.'),
  notes: z.array(z.object({ label: z.string(), text: z.string() })),
});
export type ChangeVectors = Plain<typeof changeVectorsSchema>;

export const sinkOnVectorsSchema = z.object({
  target: z.string(),
  verdict: z.enum(['follows', 'does not follow', 'not judged']).describe('Whether the sink follows the second draft.'),
  summary: z.string(),
  errorOf: z
    .enum(['target', 'adapter', 'harness'])
    .optional()
    .describe('The vectors could not run, by the fault of this part.'),
  vectors: z
    .array(
      z.object({
        follows: z.enum(['A', 'B', 'both', 'neither', 'not judged']).describe('A is the first draft, B the second.'),
        seen: childOutcomeSchema.optional(),
        text: z.string().describe('What was seen, or why the vector was not judged.'),
      }),
    )
    .describe('One for each of `vectors.list`, in that order.'),
});
export type SinkOnVectors = Plain<typeof sinkOnVectorsSchema>;
