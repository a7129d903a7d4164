import { expect, test } from 'vitest';
import {
  OTHER_ORDER_RIVALS,
  RIVAL_COPY,
  SERVICE_KILLS,
  STORE_FAULTS,
  TOP_UP,
} from '../../../../conformance/hooks/interruptions/table.ts';
import { isTriedBefore, routeOf } from '../../../../conformance/hooks/interruptions/worth-trying.ts';

const BEGIN_UPDATE_COMMIT_AND_LONE_SELECT = [
  { isWrite: false, continuesWrite: false, inTransaction: 'begins it' },
  { isWrite: true, continuesWrite: true, inTransaction: 'continues it' },
  { isWrite: true, continuesWrite: false },
  { isWrite: false, continuesWrite: false },
] as const;
const ROWS = [RIVAL_COPY, ...OTHER_ORDER_RIVALS, TOP_UP, ...STORE_FAULTS, ...SERVICE_KILLS];

const NEVER = undefined;
const BOTH = ['across replicas', 'at one replica'];
const AT_ONE = ['at one replica', 'left out'];
const ACROSS = ['across replicas', 'left out'];

test.each([
  ['rival-copy', [AT_ONE, BOTH, BOTH, BOTH]],
  ['rival-reserve', [AT_ONE, BOTH, BOTH, BOTH]],
  ['rival-top-up', [AT_ONE, BOTH, BOTH, BOTH]],
  ['statement-error', [AT_ONE, AT_ONE, BOTH, BOTH]],
  ['connection-cut', [AT_ONE, AT_ONE, BOTH, BOTH]],
  ['statement-reply-lost', [NEVER, NEVER, BOTH, BOTH]],
  ['service-killed-after', [NEVER, NEVER, ACROSS, NEVER]],
])('the routes of %s in the first and the second round', (name, expected) => {
  const routes = ROWS.filter((row) => row.name === name).flatMap((row) =>
    BEGIN_UPDATE_COMMIT_AND_LONE_SELECT.map((step) =>
      isTriedBefore(step, row) ? [routeOf('first', step, row), routeOf('second', step, row)] : NEVER,
    ),
  );
  expect(routes).toEqual(expected);
});

test('a single round leaves nothing out', () => {
  const routes = ROWS.flatMap((row) => BEGIN_UPDATE_COMMIT_AND_LONE_SELECT.map((step) => routeOf('only', step, row)));
  expect(new Set(routes)).toEqual(new Set(['across replicas']));
});
