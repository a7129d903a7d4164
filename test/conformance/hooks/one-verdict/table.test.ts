import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { HOOKS_CASES } from '../../../../conformance/hooks/cases/cases.ts';
import { ROUTES, verdictTableSchema } from '../../../../scripts/verdict-table.ts';
import { TABLE } from './table.ts';

test.each(ROUTES)('on the route %s, each bug has a case of the suite or cannot exist', (route) => {
  const cells = Object.values(TABLE.bugs).map(({ routes }) => routes[route]);
  const ids = HOOKS_CASES.map(({ id }) => id);
  expect(cells.filter((cell) => !('impossible' in cell || ids.includes(cell.case)))).toEqual([]);
  expect(cells.filter((cell) => 'reason' in cell).length).toBeGreaterThanOrEqual(12);
});

test.each(ROUTES)('the route %s has a test file and several right designs', (route) => {
  expect(existsSync(new URL(`${route}.full.test.ts`, import.meta.url))).toBe(true);
  expect(Object.values(TABLE.rightDesigns).filter(({ routes }) => routes.includes(route)).length).toBeGreaterThan(1);
});

test.each([undefined, {}, { impossible: '' }, { form: 'function', case: 'hooks-plain' }])(
  'the empty cell %j is refused',
  (redis) => {
    const { rounding } = TABLE.bugs;
    const bugs = { rounding: { ...rounding, routes: { ...rounding?.routes, redis } } };
    const { error } = verdictTableSchema.safeParse({ ...TABLE, bugs });
    expect(error?.issues[0]?.path.slice(0, 4)).toEqual(['bugs', 'rounding', 'routes', 'redis']);
  },
);
