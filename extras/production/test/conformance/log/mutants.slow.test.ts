/** Right logs pass every case, and each mutant meets the case that is recorded as killing it. `mutants.full.test.ts` is the search. */
import { expect, test } from 'vitest';
import { LOG_MUTANTS } from '../../../../../extras/production/conformance/log/builtin.ts';
import { Kills } from '../../../../../test/conformance/kills.ts';
import { EXPECTED } from './expected.ts';
import { suiteOn } from './suite.ts';

const kills = new Kills('log');
const RIGHT = ['reference', ...LOG_MUTANTS.flatMap(({ name, isRight }) => (isRight ? [name] : []))];

test.concurrent.each(RIGHT)('%s breaks nothing and may be called strict', async (name) => {
  const { cases, profile } = await suiteOn(name);
  const open = cases.filter(({ verdict }) => verdict.verdict === 'failed' || verdict.verdict === 'could not run');
  expect(open.map(({ id, verdict }) => [id, verdict])).toEqual([]);
  expect(profile).toBe('strict');
});

test.concurrent.each(Object.entries(EXPECTED))('%s is killed', (mutant, { rules }) =>
  kills.replay({ mutant, breaks: rules }, (only) => suiteOn(mutant, only), 'any'),
);
