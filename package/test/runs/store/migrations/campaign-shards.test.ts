import { expect, test } from 'vitest';
import { systemNamed } from '../../../../../runs/kinds/engines.ts';
import { countedBy } from '../../../../../runs/store/migrations/campaign-shards.ts';
import { VERSION } from '../../../../../runs/version.ts';

test.each(['0.1.0', '0.2.0', '0.3.0', '0.3.1', '0.4.0', VERSION])('the counters of release %s are known', (release) => {
  expect(countedBy(release)?.composite).toMatch(/^T1 NoSplit /);
});

test.each(['0.0.9', '99.0.0', 'next', 'all', 'no', ''])('those of a release "%s" are not', (release) => {
  expect(countedBy(release)).toBeUndefined();
});

/** If this fails, add a row to `COUNTED_SINCE`, and leave the earlier rows as they are. */
test.each([
  ['composite', 'reference'],
  ['delegated task', 'gate-reference'],
  ['saga', 'saga-reference'],
] as const)('the last row has the properties of a %s in the order of this release', (kind, draft) => {
  const system = systemNamed(draft);
  const ids = system.ok ? system.value.properties.map(({ id }) => id) : system.problems;
  expect(countedBy(VERSION)?.[kind]?.split(/\s+/)).toEqual(ids);
});
