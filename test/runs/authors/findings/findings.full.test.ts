/** `finality findings` searches every defect of the published draft and its repair again. */

import { readFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { pathInPackage } from '../../../../conformance/io/package-files.ts';
import { proofOf } from '../../../../runs/library/prove.ts';
import { ISSUES } from '../../../../runs/review/issues.ts';
import { folder } from '../../../bin/folder.ts';

const { finality, remove } = folder();
afterAll(remove);

test('the command prints docs/generated/findings.md', () => {
  const { code, out, err } = finality(['findings']);
  expect(code, err).toBe(0);
  expect(out).toBe(readFileSync(new URL('../../../../docs/generated/findings.md', import.meta.url), 'utf8'));
});

test('the published draft with all the repairs of that page has proofs of both theorems', async () => {
  const page = readFileSync(new URL('../../../../docs/generated/findings.md', import.meta.url), 'utf8');
  const [, draft = ''] = /^finality prove --allow usual --draft (published\S+)$/m.exec(page) ?? [];
  expect(draft).toContain('+commit_writers=ehc_holder+');
  expect(draft).not.toMatch(/commit_guard|ehc_check|late_prepare/);
  expect((await proofOf(['T1', 'T2'], { draft, allow: 'usual' })).properties).toMatchObject([
    { property: 'T1', verdict: 'proved' },
    { property: 'T2', verdict: 'proved' },
  ]);
});

test('the weaker formula on EH_C fails for a coordinator that never checks the handle', () => {
  const draft = `${pathInPackage('examples/review/checked-handle.ts')}+M-38`;
  const { out } = finality([
    'verify',
    '--draft',
    draft,
    ...'--children 1 --allow revocation --runs 0 --no-closure --verbose'.split(' '),
  ]);
  expect(out).toMatch(/^ +currentAtCheck +(violated|failed)/im);
});

const PAGE = readFileSync(pathInPackage('docs/generated/findings.md'), 'utf8');
const RUNS = [...PAGE.matchAll(/```sh\nfinality (verify .*)\n```\n\n```text\n([^`]+)```/g)];
const REPAIRS = [...PAGE.matchAll(/`finality (verify [^`]+)` finds no such run in ([\d,]+) states/g)];
const SEARCHES = ISSUES.flatMap(({ search, timed }) => (timed === undefined ? [search] : [search, timed]));
const argumentsOf = (command = ''): readonly string[] =>
  command.split(' ').map((word) => (word.startsWith('examples/') ? pathInPackage(word) : word));

test('each search of the review has a run and a repair on the page, and the page has no other', () => {
  expect([RUNS.length, REPAIRS.length]).toEqual([SEARCHES.length, SEARCHES.length]);
  expect(PAGE.match(/finality verify/g)?.length).toBe(2 * SEARCHES.length);
});

test.each(RUNS.map(([, command, run]) => [command, run]))('finality %s prints the run beside it', (command, run) => {
  expect(finality(argumentsOf(command)).out).toContain(run);
});

test.each(REPAIRS.map(([, command, states], index) => [command, states, index] as const))(
  'finality %s passes the repaired property',
  (command, states, index) => {
    const { out } = finality([...argumentsOf(command), '--verbose']);
    expect(out).toMatch(new RegExp(`^ +${SEARCHES[index]?.weakerProperty ?? SEARCHES[index]?.property} +passed`, 'm'));
    expect(out).toMatch(new RegExp(`^States +${states}, `, 'm'));
  },
);
