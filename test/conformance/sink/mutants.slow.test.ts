/** Each mutant of the sink meets the case that is recorded as killing it. `mutants.full.test.ts` is the search. */
import { expect, test } from 'vitest';
import { mailSink, SINK_MUTANTS } from '../../../conformance/sink/builtin.ts';
import { KNOWN } from '../../known.ts';
import { unlessCostly } from '../../level.ts';
import { Kills } from '../kills.ts';
import { EXPECTED, EXPECTED_OF_MAIL } from './expected.ts';
import { suiteOf, suiteOn, withImplied } from './suite.ts';

const kills = new Kills('sink');

test('every mutant has a row of expected clauses', () => {
  const rows = [
    ...EXPECTED.map(({ mutant }) => `reference+${mutant}`),
    ...EXPECTED_OF_MAIL.map(({ mutant }) => `mail+${mutant}`),
  ];
  expect(rows.sort()).toEqual(SINK_MUTANTS.flatMap(({ name, isRight }) => (isRight ? [] : [name])).sort());
  expect(EXPECTED.length).toBeGreaterThanOrEqual(40);
});

/** Their cases wait through many retries for an alert or an answer that never comes, or need hundreds of promises. */
const COSTLY = [
  'alertsOnceForEver',
  'missesLateRefusals',
  'raisesNoAlert',
  'hidesThatItCannot',
  'locksByChildId',
  'postsInOneQueue',
  'releasesInOneQueue',
  'armsAPageOfPromises',
  'sweepsOnePage',
  'hasTwentyConnections',
  'dropsOldReleases',
];
const PLAYED = unlessCostly(EXPECTED, ({ mutant }) => COSTLY.includes(mutant));

test.concurrent.each(PLAYED)('$mutant breaks $breaks', { ...KNOWN }, (row) =>
  kills.replay(row, (only) => suiteOn([row.mutant], only), withImplied(row.breaks)),
);

test.each(EXPECTED_OF_MAIL)('mail: $mutant breaks $breaks', KNOWN, ({ mutant, breaks }) =>
  kills.replay({ mutant: `mail: ${mutant}`, breaks }, (only) => suiteOf(mailSink(mutant), only)),
);
