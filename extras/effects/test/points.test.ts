/** The ids of fault points, as schedules store them. */
import { expect, test } from 'vitest';
import { parsePoint } from '../../../extras/effects/history/points.ts';

test.each([
  ['charge.do#1', '', 'charge.do', undefined],
  ['pay.commit/charge.commit and downtime#2', 'pay.commit', 'charge.commit', 'downtime'],
  ['pay/request and pay of another customer#1', 'pay', 'request', 'pay of another customer'],
  ['bank GET /rates#1', '', 'bank GET /rates', undefined],
  ['sql(select a / ? from t where b and c)#3', '', 'sql(select a / ? from t where b and c)', undefined],
  [
    'pay/sql(select ? from t where f(b) and c) and its copy#1',
    'pay',
    'sql(select ? from t where f(b) and c)',
    'its copy',
  ],
])('%s', (id, scope, place, companion) => {
  expect(parsePoint(id)).toEqual({ scope, place, companion });
});
