/**
 * Every case on a mutant: it is caught by what its row names, and by nothing that does not follow. `.ci/full` runs the first mutant,
 * and `.ci/search` all of them. `mutants.slow.test.ts` replays every mutant.
 */
import { expect, test } from 'vitest';
import { mailSink } from '../../../conformance/sink/builtin.ts';
import { SINK } from '../../../conformance/sink/role.ts';
import type { CaseResult } from '../../../properties/results/result.ts';
import { killTablePage } from '../../../scripts/kill-table-page.ts';
import { sampleOf, searchRows, searchTest } from '../../search.ts';
import { brokenIn, erredIn, Kills } from '../kills.ts';
import { EXPECTED, EXPECTED_OF_MAIL, KILL_ROWS } from './expected.ts';
import { suiteOf, suiteOn, withImplied } from './suite.ts';

const kills = new Kills('sink');
const table = new Map<string, readonly string[]>();

function note(mutant: string, breaks: readonly string[], cases: readonly CaseResult[]): void {
  kills.note({ mutant, breaks }, cases);
  table.set(
    mutant,
    cases.filter(({ verdict }) => verdict.verdict === 'failed').map(({ id }) => id),
  );
}

test.each(searchRows(EXPECTED_OF_MAIL))('mail: $mutant', async ({ mutant, breaks }) => {
  const { cases } = await suiteOf(mailSink(mutant));
  note(`mail: ${mutant}`, breaks, cases);
  expect(brokenIn(cases, true)).toEqual(breaks);
});

/** Five mutants share one thread, so on a busy machine the slowest takes more than the usual limit. */
const TIMEOUT_MS = 1_800_000;

/** Some of them wait more than they work. */
test.concurrent.each(sampleOf(EXPECTED, EXPECTED.length))(
  '$mutant',
  async ({ mutant, breaks }) => {
    const { cases } = await suiteOn([mutant]);
    const [broken, allowed] = [brokenIn(cases, true), withImplied(breaks)];
    note(mutant, breaks, cases);
    expect(broken, 'what the row names').toEqual(expect.arrayContaining([...breaks]));
    expect(
      broken.filter((label) => !allowed.includes(label)),
      'what does not follow',
    ).toEqual([]);
    expect(erredIn(cases)).toEqual([]);
  },
  TIMEOUT_MS,
);

searchTest('kills.json names a case that kills each of them', () => kills.check());

searchTest(
  'docs/generated/kill-table.md says which case catches which (`npm run generate -- kill-table` writes it)',
  async () => {
    await expect(killTablePage(SINK, table, KILL_ROWS)).toMatchFileSnapshot('../../../docs/generated/kill-table.md');
  },
);
