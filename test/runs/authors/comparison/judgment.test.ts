import { expect, test } from 'vitest';
import { CHANGED } from '../../../../properties/results/result.ts';
import { judgeDraft } from '../../../../runs/authors/comparison/judgment.ts';
import { KnownEvidence } from '../../../../runs/authors/judge/evidence.ts';

const PASSES = { violations: [], exercised: ['RCPT'] };
const IS_CUT_OFF = { ...PASSES, unfinished: 'it needs a higher --max-states' };
const BREAKS = { ...PASSES, violations: [{ steps: 9, run: { property: 'RCPT' } }] };

/** Judges a property that has passed its survey and that no prover takes, with searches that have these findings. */
async function verdictAfter({ otherChildren = PASSES, otherFaults = PASSES }: Record<string, object>) {
  const searchFinding = (name: string, findings: object) => [{ name, checks: () => true, run: async () => findings }];
  const plan = {
    properties: ['RCPT'],
    isClaimed: () => true,
    surveys: [{ checks: () => true, run: async () => ({ exercised: ['RCPT'], settings: [] }) }],
    otherChildren: searchFinding('4 children', otherChildren),
    otherFaults: searchFinding('two faults', otherFaults),
  };
  const effort = { proves: () => true, refutes: () => true, searchesOpen: () => true, repeatsSurveys: false };
  const options = { stop: () => false };
  const { properties } = await judgeDraft(CHANGED, plan as never, effort, new KnownEvidence(), options as never);
  return properties.get('RCPT')?.verdict;
}

test('a property without a proof holds if it passes with other children and other faults', async () => {
  expect(await verdictAfter({})).toMatchObject({ verdict: 'held' });
});

test.each(['otherChildren', 'otherFaults'])('a search with %s can break a property without a proof', async (kind) => {
  expect(await verdictAfter({ [kind]: BREAKS })).toMatchObject({ verdict: 'violated', steps: 9 });
});

test('a property without a proof is not judged if a search with other children does not end', async () => {
  expect(await verdictAfter({ otherChildren: IS_CUT_OFF })).toMatchObject({
    verdict: 'not judged',
    why: expect.stringContaining('"4 children" did not end'),
  });
});
