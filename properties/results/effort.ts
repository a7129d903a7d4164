/** How hard a run tries. A plan has what only its target's file knows, and a policy has the least that it accepts. */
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
  tests: z
    .array(testFormSchema)
    .max(1_000)
    .optional()
    .describe('normal forms of tests; a run must have one of them, or a stronger one'),
});
export type Effort = z.infer<typeof effortSchema>;

/** The limits of a file as an effort. A limit that is in neither list may not change in either direction. */
export function boundLimits<Limits extends Readonly<Record<string, number>>>(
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

/** Of a scenario: those of which a lower value allows fewer schedules. */
export const SCENARIO_LIMITS = [
  'composites',
  'coordinators',
  'tasks',
  'crashesPerParty',
  'faultWindow',
  'maximumEvents',
];

/** The amount of runs that a search or a proof has beside it. */
export const SEEDED_RUNS = 'seeded runs';
