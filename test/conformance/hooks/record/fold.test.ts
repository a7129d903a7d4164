import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { CaseHistory } from '../../../../conformance/hooks/record/history.ts';
import { callIn, orderIn } from './recorded.ts';

function orderAfter(steps: readonly string[], { isTaken = true } = {}) {
  const history = new CaseHistory();
  const order = orderIn(history);
  for (const step of steps) {
    const called = callIn(history, order, step);
    if (isTaken) history.add({ type: 'response taken', called });
  }
  return order;
}

test.each([
  ['reserve done, reserve unknown', 'held', 'held'],
  ['reserve not now', 'none', 'new'],
  ['reserve unknown, reserve not now', 'in doubt', 'new'],
  ['reserve unknown, release done, reserve done', 'released', 'released'],
  ['release unknown, reserve done', 'in doubt', 'releasing'],
  ['reserve done, post unknown, lookUp absent', 'in doubt', 'posting'],
  ['reserve done, post unknown, lookUp done, reserve done', 'paid', 'posted'],
])('after %s the money is %s, and the order is %s', (steps, expectedMoney, expectedPhase) => {
  const { money, phase } = orderAfter(steps.split(', '));
  expect([money.uncertainCall === undefined ? money.state : 'in doubt', phase]).toEqual([expectedMoney, expectedPhase]);
});

test('a response that the kit does not take moves the money, and completes no phase', async () => {
  const step = fc.tuple(
    fc.constantFrom('reserve', 'post', 'release', 'lookUp'),
    fc.constantFrom('done', 'unknown', 'not now'),
  );
  await fc.assert(
    fc.property(fc.array(step.map((words) => words.join(' '))), (steps) => {
      const ignored = orderAfter(steps, { isTaken: false });
      expect(ignored.money).toEqual(orderAfter(steps).money);
      expect(['new', 'posting', 'releasing']).toContain(ignored.phase);
    }),
  );
});

test('a kill marks only the orders that have a hold', () => {
  const history = new CaseHistory();
  const [held, fresh] = [orderIn(history), orderIn(history)];
  history.add({ type: 'response taken', called: callIn(history, held, 'reserve done') });
  history.add({ type: 'kill', of: 'hooks', text: '' });
  expect([held.outlived, fresh.outlived, history.state.kills]).toEqual(['a kill', undefined, 1]);
});
