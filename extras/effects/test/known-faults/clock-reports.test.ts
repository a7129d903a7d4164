/** The reports of the recorded failures in extras/effects/test/corpus/effects/clock-reports/. */
import { expect, test } from 'vitest';
import { CLOCK_REPORTS } from './batches.ts';
import { reportOf } from './judged.ts';

const CAUSES: Readonly<Record<string, RegExp>> = {
  E01: /Cause rollback read .*\(no row\).* then deduct ran "insert into taken/,
  E06: /Cause job recover sent POST \S+compensate .* 30 minutes passed Faults/,
  E08: /Cause webhook#2 payment.failed ran "update orders/,
};

test.each([
  ['E01', 'a rollback overtakes its branch', /SAGA-LEAK.stock.*POST \/rollback.*POST \/deduct/],
  ['E03', "a node recovers its neighbour's transaction", /EFFECT-ACK.*neighbour/],
  ['E04', 'a reader forgets a hole that is a minute old', /EFFECT-ACK.projected.*61 seconds pass/],
  ['E06', 'a timeout undoes a finished saga', /SAGA-SUCCESS.*61 seconds pass.*30 minutes pass.*compensate/],
  ['E07', 'an expired ticket can still be paid', /EFFECT-BOOKS.pay.*61 minutes pass/],
  ['E08', 'an abandoned page cancels a paid order', /15 minutes pass.*payment.failed/],
  ['E10', 'a message becomes visible again', /SAGA-DOUBLE.row.*31 seconds pass/],
] as const)('the report of %s shows that %s', async (name, _, trace) => {
  const report = await reportOf(CLOCK_REPORTS, name);
  expect(report).toMatch(trace);
  expect(report).toMatch(CAUSES[name] ?? / Cause /);
});
