/**
 * An effort says how thoroughly a run has tested. A CI policy states the least effort that it accepts, and `finality
 * gate` compares each run with that, so that nobody can turn the gate green by weakening a test. For example:
 *
 *     { atLeast: { depth: 2 }, with: ['probe'], without: ['charge: reply-lost'] }
 *
 * demands schedules of two faults, and a probe, which is the user's program that reports the real effects. It lets the
 * run leave out one fault, `reply-lost`, and only at the effect `charge`.
 */
import * as z from 'zod';
import { testFormSchema } from './test-form.ts';

const name = z.string().min(1).max(4_096);
const amounts = z.record(name, z.number());
const names = z.array(name).max(10_000);

export const effortSchema = z.strictObject({
  atLeast: amounts.optional().describe('amounts of which less is weaker, such as the depth'),
  atMost: amounts.optional().describe('limits that let more pass if they are raised'),
  with: names.optional().describe('what must be switched on, such as a probe'),
  without: names.optional().describe('the only faults that may be left out, as FAULT or as EFFECT: FAULT'),
  acceptedWarnings: names.optional().describe('the only warnings that a run may accept; without this field, none'),
  /** The "normal form" of a test is a fingerprint of its file, with one value for each setting (`test-form.ts`). */
  tests: z
    .array(testFormSchema)
    .max(1_000)
    .optional()
    .describe('normal forms of tests; a run must have one of them, or a stronger one'),
});
export type Effort = z.infer<typeof effortSchema>;

/** Adds up what two options contribute to an effort. The result has no field that both of them lack. */
export const combinedEffort = (a: Effort, b: Effort): Effort => ({
  ...((a.atLeast ?? b.atLeast) && { atLeast: { ...a.atLeast, ...b.atLeast } }),
  ...((a.atMost ?? b.atMost) && { atMost: { ...a.atMost, ...b.atMost } }),
  ...((a.with ?? b.with) && { with: [...(a.with ?? []), ...(b.with ?? [])] }),
  ...((a.without ?? b.without) && { without: [...(a.without ?? []), ...(b.without ?? [])] }),
  ...((a.acceptedWarnings ?? b.acceptedWarnings) && { acceptedWarnings: a.acceptedWarnings ?? b.acceptedWarnings }),
});

/**
 * Turns the section `limits` of a test file into an effort. Raising a limit in `harder` makes the test stronger, so a
 * policy lets it rise. Raising one in `laxer` lets more pass, so it may only fall. Any other limit may not change.
 */
export function effortOfLimits<Limits extends Readonly<Record<string, number>>>(
  limits: Limits,
  { harder, laxer }: Readonly<Record<'harder' | 'laxer', readonly (keyof Limits)[]>>,
): Required<Pick<Effort, 'atLeast' | 'atMost'>> {
  /** JSON has no infinity. */
  const except = (others: readonly (keyof Limits)[]) =>
    Object.fromEntries(
      Object.entries(limits)
        .filter(([limit]) => !others.includes(limit))
        .map(([limit, value]) => [`limits.${limit}`, Math.min(value, Number.MAX_SAFE_INTEGER)]),
    );
  return { atLeast: except(laxer), atMost: except(harder) };
}

/** These are the limits of a simulator's scenario for which a lower value allows fewer schedules, and so weakens the test. */
export const SCENARIO_LIMITS = [
  'composites',
  'coordinators',
  'tasks',
  'crashesPerParty',
  'faultWindow',
  'maximumEvents',
];

/** This is the name, in `atLeast`, of the number of simulated runs that cross-check an exhaustive search or a proof. */
export const SEEDED_RUNS = 'seeded runs';
