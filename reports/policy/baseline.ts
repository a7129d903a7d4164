/**
 * A baseline: checks that are known to fail, each with a reason, a responsible person and an expiry date. It excuses
 * violations only; a check that could not be judged is not a known failure.
 */
import * as z from 'zod';
import type { Check } from '../check.ts';
import { noneTwice } from './none-twice.ts';

const text = z.string().min(1).max(4_096);

export const BASELINE_FORMAT = 'composite-finality/baseline';

const acceptedSchema = z.strictObject({
  suite: text,
  /** The draft, document or sink, as the check names it. */
  subject: text.describe('the draft, document or sink, as the check names it'),
  check: text,
  bugs: z
    .record(text, z.array(text).max(1_000))
    .optional()
    .describe('for hooks: by target, each hook with its reason code'),
  reason: text,
  owner: text,
  /** The last valid day, as 2027-01-31. */
  expires: z.iso.date().describe('the last day on which it counts'),
});
export type Accepted = z.infer<typeof acceptedSchema>;

export const baselineSchema = z.strictObject({
  format: z.literal(BASELINE_FORMAT),
  version: z.literal(1),
  accepted: z
    .array(acceptedSchema)
    .max(10_000)
    .superRefine(
      noneTwice(({ suite, subject, check }) => [suite, subject, check], 'Keep one of them: a check has one excuse.'),
    ),
});
export type Baseline = z.infer<typeof baselineSchema>;

export const EMPTY_BASELINE: Baseline = { format: BASELINE_FORMAT, version: 1, accepted: [] };

export function isOf(accepted: Accepted, { suite, subject, name }: Pick<Check, 'suite' | 'subject' | 'name'>): boolean {
  return accepted.suite === suite && accepted.subject === subject && accepted.check === name;
}

/** ISO dates can be compared as text. */
export function isExpired({ expires }: Accepted, today: string): boolean {
  return expires < today;
}

/** The baseline without stale entries and with all current violations. Existing entries keep their text. */
export function updated(
  { accepted }: Baseline,
  checks: readonly Check[],
  words: Pick<Accepted, 'reason' | 'owner' | 'expires'>,
): Baseline {
  const failing = checks.filter(({ required, verdict }) => required && verdict === 'violated');
  const kept = accepted.filter(
    (each) => !checks.some((check) => isOf(each, check)) || failing.some((check) => isOf(each, check)),
  );
  /** Two runs may have the same check, and one entry accepts both. */
  const entries = [...kept];
  for (const { suite, subject, name } of failing)
    if (!entries.some((each) => isOf(each, { suite, subject, name })))
      entries.push({ suite, subject, check: name, ...words });
  return { ...EMPTY_BASELINE, accepted: entries };
}
