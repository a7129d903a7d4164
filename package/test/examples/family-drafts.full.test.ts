/** `compare` on the examples of drafts of the gate and of sagas, and on every mutation of sagas. */

import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { SETTINGS_OF_HOLDS, usualSagaSettings } from '../../../extras/sagas/library/settings.ts';
import { SAGA_FAMILY } from '../../../extras/sagas/model/draft.ts';
import { SAGA_MUTATIONS } from '../../../extras/sagas/model/mutations.ts';
import type { ComparisonResult } from '../../../properties/results/result.ts';
import { searchDraft } from '../../../runs/authors/search/search.ts';
import { folder } from '../../../test/bin/folder.ts';
import { sampleOf, searchRows, sizeOf } from '../../../test/search.ts';

const example = (name: string): string => fileURLToPath(new URL(`../../../examples/${name}`, import.meta.url));
const { finality, remove } = folder();
afterAll(remove);

/** Each file, and a property that it must break. */
const BREAKS: Readonly<Record<string, string | null>> = {
  'gate-drafts/patience-frees.ts': 'GATE-TIMEOUT',
  'gate-drafts/patience.ts': null,
  'gate-drafts/progress-frees.ts': 'GATE-LEAK',
  'gate-drafts/progress.ts': null,
  'saga-drafts/deadline-fails-the-step.ts': 'SAGA-LEAK',
  'saga-drafts/deadline.ts': null,
};

test('every example is compared', () => {
  const files = ['gate-drafts', 'saga-drafts'].flatMap((name) =>
    readdirSync(example(name)).map((file) => `${name}/${file}`),
  );
  expect(files.sort()).toEqual(Object.keys(BREAKS));
});

const WRONG = Object.entries(BREAKS).filter(([, property]) => property !== null);
const RIGHT = Object.entries(BREAKS).filter(([, property]) => property === null);

/** A wrong draft shows its fault early. Only a search to the end can pass a right one. */
const BOUND = sizeOf({ sample: ['--max-states', '5000'], whole: [] });

test.each([...WRONG, ...searchRows(RIGHT)])('%s breaks %s', (file, property) => {
  const { code, out, err } = finality(['compare', `${file.slice(0, 4)}-reference`, example(file), '--json', ...BOUND]);
  expect([code, err.includes('warning')]).toEqual([property === null ? 0 : 1, false]);
  const { properties } = JSON.parse(out) as ComparisonResult;
  const changed = properties.filter(({ change }) => change !== 'same').map((each) => each.property);
  expect(changed).toEqual(property === null ? [] : expect.arrayContaining([property]));
});

/** extras/sagas/test/system/mutants.full.test.ts catches every one of them. */
test.each(sampleOf(SAGA_MUTATIONS, 10, 1))('the usual settings of sagas show $id', ({ id, caughtBy }) => {
  const draft = SAGA_FAMILY.parse(`saga-reference+${id}`);
  if (!draft.ok) throw new Error(id);
  const isShown = [...usualSagaSettings(), ...SETTINGS_OF_HOLDS].some((setting) =>
    searchDraft(draft.value, setting, { mostStates: 200_000 }).violations.some(({ property }) =>
      caughtBy.some((each) => each === property),
    ),
  );
  expect(isShown).toBe(true);
});
