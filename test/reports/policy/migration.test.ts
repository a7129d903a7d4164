import { expect, test } from 'vitest';
import { migratedEntry } from '../../../reports/policy/migration.ts';

const entry = (role: string, suite: string, schedules: number) => ({
  facts: { role },
  atLeast: { suite, 'random schedules': schedules },
});

test.each([
  ['hooks', '0.8', 24, 8],
  ['hooks', '0.10', 24, 8],
  ['hooks', '0.10', 200, 200],
  ['hooks', '0.10', 3, 3],
  ['hooks', '0.11', 24, 24],
  ['sink', '0.8', 24, 24],
])(
  'a policy for the role %s and the suite %s that asks for %i schedules demands %i',
  (role, suite, asked, demanded) => {
    expect(migratedEntry(entry(role, suite, asked))).toEqual(entry(role, suite, demanded));
  },
);
