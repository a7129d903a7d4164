/**
 * A row is one line in the trace of a failure, such as "pay sends POST /charges: answered 500". `trace.ts` makes the rows, and a report draws them as a list or
 * as a timeline. Rows are stored with a run, so a field keeps its name, and a new one is optional.
 */
import * as z from 'zod';

export const rowSchema = z.object({
  kind: z.enum(['message', 'fault', 'crash', 'restart', 'other']),
  from: z.string(),
  /** The receiver. It is null if the row is no message from one party to another. */
  to: z.string().nullable(),
  text: z.string(),
  /** What became of a call. */
  result: z.string(),
  /** Whether the response reached the caller. It is absent if none was sent. */
  reply: z.enum(['arrives', 'lost']).optional(),
  /** The row's marks, which name the effects that it changed. Each is there alone and with its order: "charge", "charge for order-1a". */
  changed: z.array(z.string()),
  /** True if the advice rests on this row, so that even a short report shows it. */
  isTelling: z.boolean().optional(),
  /**
   * A call has several rows if something else happens between its sending and its response. Those rows have the same number here,
   * and only the first has a `to`.
   */
  call: z.int().optional(),
  /** The origin of the call: the part of the program that makes or handles it. */
  lane: z.string().optional(),
});
export type TraceRow = z.infer<typeof rowSchema>;

/** A report points with `>` at the rows that have the mark of its violation. */
export const markOf = (effect: string, order?: string): string =>
  order === undefined ? effect : `${effect} for ${order}`;
