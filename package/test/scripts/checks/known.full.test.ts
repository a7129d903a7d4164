/** `.ci/full --known` replays every known fault of the corpus. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { hasKnownTests, KNOWN_TAG } from '../../../../scripts/checks/known.ts';
import { LANES, laneOf, ROOT, testFiles } from '../../../../scripts/checks/lanes.ts';
import { folder } from '../../../../test/bin/folder.ts';
import { isLeftOut } from '../../../../test/conformance/left-out.ts';
import { type CorpusFault, corpusFaults, unreadBatches } from '../../corpus-faults.ts';

const { written, remove } = folder();
afterAll(remove);

let selected: readonly { readonly name: string; readonly file: string }[];

beforeAll(() => {
  const list = written('list.json', '');
  const words = [
    'list',
    '--staticParse=false',
    `--tagsFilter=${KNOWN_TAG}`,
    `--json=${list}`,
    ...testFiles().filter(hasKnownTests),
  ];
  const env = { ...process.env, CHECKS: 'full', THIRD: '' };
  execFileSync(process.execPath, ['node_modules/vitest/vitest.mjs', ...words], { cwd: ROOT, env });
  selected = JSON.parse(readFileSync(list, 'utf8'));
});

function isSelected({ batch, name }: CorpusFault): boolean {
  return selected.some((each) => {
    const words = each.name.split(/[\s,:]+/);
    return words.includes(`${batch}/${name}`) || (words.includes(batch) && words.includes(name));
  });
}

test('each known fault of the corpus has a test in the selection, or a reason in left-out.ts', () => {
  const faults = corpusFaults();
  expect(faults.length).toBeGreaterThan(1_000);
  expect(faults.filter((fault) => !isSelected(fault) && !isLeftOut(fault.batch, fault.name))).toEqual([]);
});

test('a fault that no test names is noticed', () => {
  expect(isSelected({ batch: 'hooks/blind', name: 'new-fault' })).toBe(false);
});

test('the labels of every batch are read', () => {
  expect(unreadBatches(), 'add the batch to package/test/corpus-faults.ts').toEqual([]);
});

test.each(LANES)('the lane %s has a selection', (lane) => {
  expect(selected.filter(({ file }) => laneOf(relative(ROOT, file)) === lane)).not.toEqual([]);
});
