/** What notices that a piece of the gate's charts is missing, found anew for every piece, beside the recorded table. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { MatrixRow } from '../../../../properties/results/matrix-result.ts';
import { gateCharts } from '../../../../runs/authors/omissions/charts.ts';
import { omissionRows } from '../../../../runs/authors/omissions/omissions.ts';
import { inThisThread } from '../../../../runs/workers/jobs.ts';
import { sampleOf } from '../../../search.ts';
import { exampleOf } from '../../../sims/systems/delegation/fixture.ts';

const golden: Readonly<Record<string, string>> = JSON.parse(
  readFileSync(new URL('../../../golden/omissions.json', import.meta.url), 'utf8'),
);
const isOfTheDelegation = (name: string) => /^(delegator|organization)\./.test(name);

/** Every piece that is noticed is tried. To show that the others make no difference takes all runs, so they are sampled. */
const HARMLESS = Object.keys(golden).filter((name) => ['survives', 'did nothing'].includes(golden[name] ?? ''));
const SAMPLED = sampleOf(HARMLESS, 20);
const isTried = (name: string) => !HARMLESS.includes(name) || SAMPLED.includes(name);

/** In the words of the recorded table. */
function recorded({ outcome, why, falls }: MatrixRow): string {
  if (falls.length > 0) return falls.map(({ by }) => by).join(' ');
  return outcome === 'equivalent' || outcome === 'survived' ? 'survives' : outcome === 'killed' ? `${why}` : outcome;
}

test('each piece of the gate is noticed, or not, as the table says', async () => {
  const tasks = (['purchase', 'transfers', 'hotel', 'report-upload'] as const).map(exampleOf);
  const rows = await omissionRows(inThisThread(), gateCharts(tasks), {
    only: isTried,
    lanes: 1,
    stop: () => false,
    progress: () => {},
  });
  const found = Object.fromEntries(rows.map((row) => [row.mutation.slice('omit='.length), recorded(row)]));
  const expected = Object.entries(golden).filter(([name]) => isOfTheDelegation(name) && isTried(name));
  expect(found).toEqual(Object.fromEntries(expected));
  expect(rows.filter(({ outcome }) => outcome === 'survived')).toEqual([]);
});
