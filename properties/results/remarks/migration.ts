/**
 * Lets this release read the remarks that earlier releases have stored, and the retired ids that users' files still accept.
 */
import * as z from 'zod';
import { type Remark, remark, remarkSchema } from './index.ts';

/** No run raises these ids, but a stored file may accept them. */
export const RETIRED_IDS: readonly string[] = ['newer-contract', 'refusal-after-many-orders'];

/** A remark in the journal of a shard or of a killed run. Before release 0.11.0 only its text was stored. */
export const storedRemarkSchema: z.ZodType<Remark> = z.union([
  remarkSchema,
  remarkSchema.shape.text.transform((stored) => remark('unnamed', stored)),
]);

/** An old result of a case has only the text `warning`. This returns that result with the text also as a remark, whose id is `unnamed`. */
export function withWarningAsRemark<Result extends { warning?: string | undefined; remarks?: unknown }>(
  result: Result,
): Result {
  const { warning, remarks } = result;
  return warning === undefined || remarks !== undefined ? result : { ...result, remarks: [remark('unnamed', warning)] };
}
