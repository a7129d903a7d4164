/** A row is one line in the trace of a failure. Rows are stored with a run, and a report draws them as a list or as a timeline. */
import * as z from 'zod';

export const rowSchema = z.object({
  kind: z.enum(['message', 'fault', 'crash', 'restart', 'other']),
  from: z.string(),
  to: z.string().nullable(),
  text: z.string(),
  /** What became of a call. */
  result: z.string(),
  reply: z.enum(['arrives', 'lost']).optional(),
  /** Its marks: the effects that it changed, each by its name and also as `markOf` gives it with its order. */
  changed: z.array(z.string()),
  /** The advice rests on it, so even a short report shows it. */
  isTelling: z.boolean().optional(),
  /** Something else happens before the call has ended, so it has several rows. All have its number, and only the first a `to`. */
  call: z.int().optional(),
  /** The part of the program that makes or handles the call. */
  lane: z.string().optional(),
});
export type Row = z.infer<typeof rowSchema>;

/** A report points at the rows that have the mark of its violation. */
export const markOf = (effect: string, order?: string): string =>
  order === undefined ? effect : `${effect} for ${order}`;
