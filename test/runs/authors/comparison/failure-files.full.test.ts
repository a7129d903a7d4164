/** Each run that a comparison shows has a failure file, which still fails under the wrong draft and is fixed under `reference`. */

import { expect, test } from 'vitest';
import { createMachine } from 'xstate';
import { replay } from '../../../../index.ts';
import { REFERENCE } from '../../../../model/composite/draft.ts';
import { CHANGED, type SeparatingSchedule } from '../../../../properties/results/result.ts';
import { answerClaims } from '../../../../runs/authors/claims/claims.ts';
import { SeededRunsOfBothDrafts } from '../../../../runs/authors/comparison/compared-runs.ts';
import { compositePlan } from '../../../../runs/authors/comparison/composite-plan.ts';
import { failureFilesIn } from '../../../../runs/authors/comparison/failure-files.ts';
import { draftFrom } from '../../../../runs/inputs/documents.ts';
import { boundsFrom } from '../../../../runs/inputs/exploration.ts';
import type { DraftInput } from '../../../../runs/library/given.ts';
import { inThisThread } from '../../../../runs/workers/jobs.ts';
import { KNOWN } from '../../../known.ts';

/** Any role moves a draft to the generic engine. */
const ROLE = { roles: { bystander: { machine: createMachine({}) } } };
/** A child believes its coordinator, which is safe only if that is honest. */
const TRUSTING = { extends: 'reference+decision_trust=relay' };
const RELEASING = { extends: 'reference', rules: { onEmptyRead: 'release' } } as const;

const optionsUnder = (allow: string) => ({
  children: 2,
  allowed: boundsFrom({ allow, composites: 1, logAccess: 'atomic' }, REFERENCE),
  mostStates: 20_000,
  comparesProofs: false,
  lanes: 1,
  stop: () => false,
  progress: () => {},
});

async function expectReplays(
  run: SeparatingSchedule | undefined,
  wrong: DraftInput,
  right: DraftInput = { extends: 'reference' },
) {
  const files = failureFilesIn({ schedules: [run] } as never);
  expect(files).toHaveLength(1);
  const file = JSON.parse(JSON.stringify(files[0]));
  expect((await replay(file, { draft: wrong })).result).toMatchObject({ verdict: 'STILL FAILS', property: 'T1' });
  expect((await replay(file, { draft: right })).result.verdict).toBe('FIXED');
}

test.each([
  ['a dishonest coordinator', TRUSTING, 'rogue=2', 'dishonest'],
  ['a draft with roles', { ...RELEASING, ...ROLE }, 'none', undefined],
  ['a dishonest coordinator in a draft with roles', { ...TRUSTING, ...ROLE }, 'rogue=2', 'dishonest'],
])('the search that breaks Theorem 1 with %s', KNOWN, async (_name, definition, allow, coordinator) => {
  const drafts = [REFERENCE, draftFrom('wrong.ts', definition)] as const;
  const options = optionsUnder(allow);
  const claims = await answerClaims(compositePlan(inThisThread(), drafts, options).claims, options);
  const broken = claims.find((each) => each.property === 'T1' && each.coordinator === coordinator);
  expect(broken?.verdict).toBe('broken');
  await expectReplays(broken?.run, definition);
});

test('the seeded runs of a draft with roles under --allow', KNOWN, async () => {
  const definition = { ...RELEASING, ...ROLE };
  const drafts = [REFERENCE, draftFrom('wrong.ts', definition)] as const;
  const { violations } = await new SeededRunsOfBothDrafts(inThisThread(), drafts, optionsUnder('log-outage')).run(
    CHANGED,
    ['T1'],
  );
  await expectReplays(violations[0]?.run, definition, { extends: 'reference', ...ROLE });
});
