/** No table of outcomes can be rewritten so that it hides a missed fault or a false alarm. */
import { expect, test } from 'vitest';
import { gainedWarnings, type Outcome, objectionTo } from './outcomes.ts';

const PASS: Outcome = { exitCode: 0, failed: {}, warnings: [] };
const WARNING: Outcome = { exitCode: 2, failed: {}, warnings: ['hold-expired'] };
const FAILURE: Outcome = { exitCode: 1, failed: { 'SAGA-DOUBLE.pay': 'twice/new-key' }, warnings: [] };

test.each([
  ['a pass', PASS],
  ['a warning', WARNING],
  ['the failure of another case', { ...FAILURE, failed: { 'SAGA-LEAK.pay': null } }],
])('a caught fault cannot become %s', (_, now) => {
  expect(objectionTo(now, FAILURE, ['SAGA-DOUBLE.pay'])).toContain('no longer caught by SAGA-DOUBLE.pay');
});

test('a caught fault may get another code', () => {
  expect(
    objectionTo({ ...FAILURE, failed: { 'SAGA-DOUBLE.pay': null } }, FAILURE, ['SAGA-DOUBLE.pay']),
  ).toBeUndefined();
});

test('a right program can neither fail nor lose its verdict, but it can gain a warning', () => {
  expect(objectionTo(FAILURE, PASS, [])).toContain('fails SAGA-DOUBLE.pay');
  expect(objectionTo(FAILURE, undefined, [])).toContain('fails SAGA-DOUBLE.pay');
  expect(objectionTo({ ...PASS, exitCode: 3 }, PASS, [])).toContain('exits with 3');
  expect([objectionTo(WARNING, PASS, []), gainedWarnings(WARNING, PASS)]).toEqual([undefined, ['hold-expired']]);
  expect(gainedWarnings(WARNING, WARNING)).toEqual([]);
});
