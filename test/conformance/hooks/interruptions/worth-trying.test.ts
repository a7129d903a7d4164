import { describe, expect, test } from 'vitest';
import {
  COPY,
  type Interruption,
  OTHER_ORDERS,
  SERVICE_KILLS,
  STORE_FAULTS,
  TOP_UP,
} from '../../../../conformance/hooks/interruptions/table.ts';
import { isTriedBefore, isTriedIn, type Round } from '../../../../conformance/hooks/interruptions/worth-trying.ts';

const STEPS = {
  BEGIN: { isWrite: false, continuesWrite: false, inTransaction: 'begins it' },
  UPDATE: { isWrite: true, continuesWrite: true, inTransaction: 'continues it' },
  COMMIT: { isWrite: true, continuesWrite: false },
  'lone SELECT': { isWrite: false, continuesWrite: false },
} as const;
const ALL = 'BEGIN, UPDATE, COMMIT, lone SELECT';
const ALL_BUT_BEGIN = 'UPDATE, COMMIT, lone SELECT';
const OUTSIDE = 'COMMIT, lone SELECT';
const ROWS = [COPY, ...OTHER_ORDERS, TOP_UP, ...STORE_FAULTS, ...SERVICE_KILLS];

function stepsOfPostIn(round: Round, row: Interruption): string {
  const steps = Object.entries(STEPS).filter(([, step]) => isTriedBefore(step, row, round));
  return isTriedIn(round, row, 'post') ? steps.map(([name]) => name).join(', ') : '';
}

describe.each([
  ['rival-copy', ALL, ALL_BUT_BEGIN, ALL],
  ['rival-post', ALL, ALL_BUT_BEGIN, ALL],
  ['rival-reserve', ALL, ALL_BUT_BEGIN, ''],
  ['rival-top-up', ALL, ALL_BUT_BEGIN, ''],
  ['statement-error', ALL, OUTSIDE, ALL],
  ['connection-cut', ALL, OUTSIDE, ALL],
  ['statement-reply-lost', OUTSIDE, OUTSIDE, OUTSIDE],
  ['service-killed-after', 'COMMIT', 'COMMIT', ''],
])('the row %s', (name, ...expected) => {
  test.each(['only', 'across replicas', 'at one replica'].map((round, index) => [round, expected[index]]))(
    'is tried in the round "%s" before: %s',
    (round, steps) => {
      expect(stepsOfPostIn(round as Round, ROWS.find((row) => row.name === name) as Interruption)).toBe(steps);
    },
  );
});
