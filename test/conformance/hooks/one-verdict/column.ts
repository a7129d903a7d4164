/** The tests of one route of `table.json`. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ConformanceResult } from '../../../../properties/results/result.ts';
import type { WalletRoute } from '../../../../scripts/verdict-table.ts';
import { KNOWN } from '../../../known.ts';
import { searchRows, searchTest, seedOr } from '../../../search.ts';
import { type OpenRoute, openRoute } from './routes.ts';
import { TABLE } from './table.ts';

/** Such as "hooks/wrong-balance after rival of another key, another replica". */
function reasonIn({ cases }: ConformanceResult): string {
  const { code, facts } = cases[0]?.reasons?.[0] ?? {};
  return `${code} after ${facts?.after}, ${facts?.needs}`;
}

export function testColumn(route: WalletRoute): void {
  const seed = seedOr(1);
  let wallet: OpenRoute;
  beforeAll(async () => {
    wallet = await openRoute(route);
  });
  afterAll(() => wallet?.close());

  for (const [bug, { replicas, routes }] of Object.entries(TABLE.bugs)) {
    const cell = routes[route];
    if ('impossible' in cell) continue;
    const runCase = () => wallet.run(bug, cell.form, { replicas, cases: [cell.case] });
    if ('notTested' in cell) {
      test(`${bug} is out of reach, and the report says so`, async () => {
        const { ok, result, text } = await runCase();
        expect(ok, text).toBe(true);
        expect(result.unseen).toContainEqual(expect.stringContaining(cell.notTested));
      });
      continue;
    }
    test(`${bug} fails in ${cell.case}, for its reason`, KNOWN, async () => {
      const { result, text } = await runCase();
      expect(result.cases, text).toMatchObject([{ id: cell.case, verdict: { verdict: 'failed' } }]);
      expect(reasonIn(result), text).toMatch(new RegExp(cell.reason));
    });
    searchTest(`${bug} fails the default run`, async () => {
      const { result, text } = await wallet.run(bug, cell.form, { replicas, seed, failFast: true });
      const verdicts = result.cases.map(({ verdict }) => verdict.verdict);
      expect(verdicts, text).toContain('failed');
    });
  }

  const rightDesigns = Object.entries(TABLE.rightDesigns).filter(([, { routes }]) => routes.includes(route));
  const sample = [...rightDesigns.slice(0, 1), ...searchRows(rightDesigns.slice(1))];
  test.each(sample)('the right design %s passes the default run', async (design, { form, replicas }) => {
    const { ok, text } = await wallet.run(design, form, { replicas, seed });
    expect(ok, text).toBe(true);
  });
}
