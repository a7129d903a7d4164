/**
 * A *story* is a case whose calls are scripted for one kind of bug. What the other cases catch says more about new bugs, so `.ci/search` gives those
 * cases each fault that is recorded with a story.
 */
import { expect, test } from 'vitest';
import type { Conformance } from '../../../runs/library/conformance.ts';
import type { ConformanceOptions } from '../../../runs/library/conformance-plan.ts';
import { searchRows } from '../../search.ts';
import { CASE_IDS } from './shares.ts';

/** The histories, and the interruptions of each step. */
const GENERATED_CASES = CASE_IDS.filter((id) =>
  /-(repeats|many-orders|time|statements|last-funds|meets-(faults|silence|reserve|post)|between-tries|slow-call|balance)$/.test(
    id,
  ),
);

/** The faults that only a story catches, as `BATCH/NAME`. */
export const NEED_STORY: readonly string[] = [
  'blind/lookup-ended-hold-is-paid',
  'blind/post-unescaped-form',
  'blind/release-forgets-commit',
  'blind/reserve-remembers-by-handle',
  'packages/stock/key-cut-to-column',
  'reported/nothing-to-capture',
  'reported-barriers/barrier-hides-failure',
  'reported-barriers/refund-drops-cents',
  'reported-barriers/refund-failure-ignored',
  'reported-captures/declined-hold-succeeds',
  'reported-captures/failed-capture-accepted',
  'reported-captures/reverse-voids-capture',
];

export function testWithoutStories(
  batch: string,
  caughtBy: Readonly<Record<string, string | undefined>>,
  run: (name: string, options: ConformanceOptions) => Promise<Conformance>,
): void {
  const ofStories = Object.entries(caughtBy).filter(([, id]) => id !== undefined && !GENERATED_CASES.includes(id));
  for (const [name] of searchRows(ofStories))
    test(`${batch}/${name} is caught without a story, unless it is listed`, async () => {
      const { result, text } = await run(name, { cases: [...GENERATED_CASES, 'hooks-reverse'], failFast: true });
      /** `hooks-reverse` has stories beside its interruptions, and only the latter have names. */
      const isCaught = result.cases.some(
        ({ id, verdict, failedAttempt }) => verdict.verdict === 'failed' && (id !== 'hooks-reverse' || failedAttempt),
      );
      expect(isCaught, text).toBe(!NEED_STORY.includes(`${batch}/${name}`));
    });
}
