/**
 * The default search without the named cases must catch each mutant that `left-out.ts` does not name. Nothing is shrunk.
 * `.ci/full` searches the mutant `sampled`, and `.ci/search` all of them. The seed is the default one in both.
 */
import { describe, expect, test } from 'vitest';
import type { SuiteOptions } from '../../conformance/harness/runner/suite.ts';
import type { ConformanceResult } from '../../properties/results/result.ts';
import { searchRows, sizeOf } from '../search.ts';
import { isLeftOut, SEARCH_ALONE } from './left-out.ts';

type Options = Pick<SuiteOptions, 'search' | 'onSearchProgress' | 'signal'>;

export function testSearchAlone<Name extends string>(
  role: string,
  rows: readonly { readonly mutant: Name }[],
  sampled: NoInfer<Name>,
  run: (mutant: Name, options: Options) => Promise<ConformanceResult>,
): void {
  const demanded = rows.filter(({ mutant }) => !isLeftOut(`${role}/${SEARCH_ALONE}`, mutant));
  const searched = sizeOf({ sample: rows.filter(({ mutant }) => mutant === sampled), whole: searchRows(demanded) });

  describe('generated schedules alone', () => {
    test.concurrent.each(searched)('catch $mutant', async ({ mutant }) => {
      const stop = new AbortController();
      const searching = (_played: number, _of: number | null, failures: number) => {
        if (failures > 0) stop.abort('the mutant is caught');
      };
      const labelsOf = async (search: NonNullable<Options['search']>): Promise<readonly string[]> => {
        const { random } = await run(mutant, { search, onSearchProgress: searching, signal: stop.signal });
        return random?.found.map(({ label }) => label) ?? [];
      };
      /** The first batch of the default search comes alone: beside the others it would end only with them. */
      const early = await labelsOf({ runs: 6 });
      const labels = early.length > 0 ? early : await labelsOf({});
      expect(labels, 'the search missed it').not.toEqual([]);
      /** That is how `withCheck` reports that `finality check` judges the trace otherwise. */
      expect(labels).not.toContain('CONTRACT-CLOCK');
    });
  });
}
