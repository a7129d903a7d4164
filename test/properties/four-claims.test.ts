/** Each of the four claims is written twice, as a monitor and as a plain predicate. The two must agree on every run. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { MUTATIONS } from '../../model/composite/mutations.ts';
import { GATE_FAMILY } from '../../model/delegation/draft.ts';
import type { Observation, ObservationType } from '../../model/observation.ts';
import { closes, isAtomic, keepsBudget, neverReleasesOnTimeout } from '../../properties/four-claims.ts';
import type { Property } from '../../properties/property.ts';
import { property } from '../../properties/registry.ts';
import { CLAIMS, draftWithBug } from '../../runs/fast-check/claims.ts';
import { checkWithoutThrowing } from '../../runs/fast-check/details.ts';
import { byLevel, fullRows } from '../level.ts';
import { sizeOf } from '../search.ts';
import { judgedBy } from './verdicts.ts';

const PREDICATES: Readonly<Record<string, (trace: readonly Observation[]) => boolean>> = {
  T1: isAtomic,
  T2: closes,
  'NO-TIMEOUT-RELEASE': neverReleasesOnTimeout,
  'GATE-RELEASE': keepsBudget,
};

const claimsOf = (draft: string) => Object.values(CLAIMS).filter(({ reference }) => draft.startsWith(reference));

/** A plan may run a second composite beside the first. */
function byComposite(trace: readonly Observation[]): readonly (readonly Observation[])[] {
  const names = new Set(trace.map(({ composite }) => composite));
  return [...names].map((name) => trace.filter(({ composite }) => composite === name));
}

function agreement(draft: string, monitors: readonly Property[]) {
  const { modelUnder } = draft.startsWith('gate-') ? CLAIMS.budgetIsKept : CLAIMS.atomicity;
  const { plans, run } = modelUnder(draft);
  return fc.property(plans, (plan) => {
    for (const trace of byComposite(run(plan).trace))
      for (const monitor of monitors) {
        const { verdict } = judgedBy(monitor, trace);
        /** A monitor may give no verdict, for example if the run ends before a write is answered. That never counts as a pass. */
        if (verdict === 'not judged') continue;
        const holds = verdict !== 'violated';
        if (holds !== PREDICATES[monitor.id]?.(trace))
          throw new Error(`the monitor of ${monitor.id} says ${holds}, and its predicate disagrees`);
      }
  });
}

const DRAFTS = [
  'reference',
  'gate-reference',
  ...Object.values(CLAIMS).map(draftWithBug),
  ...fullRows(MUTATIONS.map(({ id }) => `reference+${id}`)),
  ...fullRows(GATE_FAMILY.mutations.map(({ id }) => `gate-reference+${id}`)),
];

test.each(DRAFTS)('the predicates agree with the monitors on %s', async (draft) => {
  const monitors = claimsOf(draft).map((claim) => property(claim.property));
  await fc.assert(agreement(draft, monitors), {
    numRuns: byLevel({ run: 15, full: sizeOf({ sample: 100, whole: 3_000 }) }),
  });
});

test.each([
  [
    'a second register takes COMMIT',
    'reference+M-41',
    [
      { fault: 'log replica answers', party: 'coordinator', nth: 1 },
      { fault: 'operator aborts', child: 'pay', atMs: 40 },
    ],
  ],
  [
    'the log forgets while its answers are on their way',
    'reference+M-42',
    [
      { fault: 'log reply delayed', party: 'coordinator', nth: 1, delayMs: 40 },
      { fault: 'composite handle revoked', atMs: 20 },
      { fault: 'log collects old decisions', atMs: 200 },
      { with: 'split log access' },
    ],
  ],
])('a composite whose children have all read ABORT is closed, even if %s', (_, draft, plan) => {
  const { trace } = CLAIMS.atomicity.modelUnder(draft).run(plan);
  expect(trace.findLast(({ type }) => type === 'log.effective')?.value).not.toBe('ABORT');
  expect(closes(trace)).toBe(true);
  expect(judgedBy(property('T2'), trace).verdict).toBe('holds');
});

test.each<[id: string, overlooked: ObservationType, draft: string]>([
  ['T1', 'posted', draftWithBug(CLAIMS.atomicity)],
  ['T2', 'prepared', 'reference+M-27'],
  ['T2', 'posted', 'reference'],
  ['NO-TIMEOUT-RELEASE', 'timer.fired', draftWithBug(CLAIMS.noReleaseOnTimeout)],
  ['NO-TIMEOUT-RELEASE', 'log.answered', 'reference'],
  ['GATE-RELEASE', 'budget.released', draftWithBug(CLAIMS.budgetIsKept)],
  ['GATE-RELEASE', 'evidence.received', 'gate-reference'],
])('a monitor of %s that overlooks "%s" disagrees with its predicate on %s', async (id, overlooked, draft) => {
  const right = property(id);
  const edited = { ...right, observes: right.observes.filter((type) => type !== overlooked) };
  const { errorInstance } = await checkWithoutThrowing(agreement(draft, [edited]), {
    numRuns: 20_000,
    endOnFailure: true,
  });
  expect(String(errorInstance)).toContain('its predicate disagrees');
});
