import { expect, test } from 'vitest';
import { decisionText, NO_COLOURS } from '../../../reports/index.ts';
import type { GateReason } from '../../../reports/policy/reason.ts';

const OUTDATED: GateReason = { answer: 'missing', about: 'hooks', run: null, why: 'hooks.ts has changed' };
const FAILED: GateReason = { ...OUTDATED, run: 'first', why: 'hooks.ts has changed. It did not pass' };

const rowsOf = (...reasons: readonly GateReason[]) =>
  decisionText({ answer: 'missing', reasons }, NO_COLOURS)
    .split('\n')
    .filter((line) => line.includes(OUTDATED.why));

test('a reason that another one continues gets no row of its own', () => {
  expect(rowsOf(OUTDATED, FAILED)).toEqual([expect.stringContaining(FAILED.why)]);
});

test.each([{ about: 'sink' }, { answer: 'no' }] as const)('it keeps its row if the other has %j', (difference) => {
  expect(rowsOf(OUTDATED, { ...FAILED, ...difference })).toHaveLength(2);
});
