import { expect, test } from 'vitest';
import { type History, historySchema, type Step } from '../../../../conformance/hooks/histories/history.ts';
import { ofAccount, shrink } from '../../../../conformance/hooks/histories/shrink.ts';

const wait = (seconds: number): Step => ({ do: 'wait', seconds, until: 'after the end', ofHolds: 0 });
const life = (order: string): Step[] => (['reserve', 'post', 'audit'] as const).map((name) => ({ do: name, order }));
const names = ['o1', 'o2', 'o3', 'o4', 'o5'];
const HISTORY: History = {
  accounts: { a1: 100, a2: 100 },
  orders: Object.fromEntries(
    names.map((name) => [name, { account: name === 'o1' ? 'a2' : 'a1', amount: 1, seconds: 60 }]),
  ),
  steps: [
    ...life('o1'),
    wait(5),
    ...life('o2'),
    ...life('o3'),
    wait(10),
    { do: 'restart' },
    ...life('o4'),
    wait(20),
    ...life('o5'),
  ],
};
const has = ({ steps }: History, name: string, order: string) =>
  steps.some((step) => step.do === name && 'order' in step && step.order === order);

test('only the steps that a failure needs remain, with their orders and accounts', async () => {
  const fails = async (history: History) => has(history, 'reserve', 'o3') && has(history, 'post', 'o5');
  expect(await shrink(ofAccount(HISTORY, 'a1'), 'o5', fails)).toEqual({
    accounts: { a1: 100 },
    orders: { o3: HISTORY.orders.o3, o5: HISTORY.orders.o5 },
    steps: [
      { do: 'reserve', order: 'o3' },
      { do: 'post', order: 'o5' },
    ],
  });
});

test('a wait that is left out gives its time to the next, and none comes first', async () => {
  const seconds = ({ steps }: History) => steps.flatMap((step) => (step.do === 'wait' ? step.seconds : []));
  const fails = async (history: History) =>
    has(history, 'post', 'o2') && seconds(history).reduce((sum, each) => sum + each, 0) >= 30;
  expect(seconds((await shrink(ofAccount(HISTORY, 'a1'), 'o2', fails)) ?? HISTORY)).toEqual([30]);
});

test('a failure that does not come again gives no history, after a bounded number of replays', async () => {
  let replays = 0;
  expect(await shrink(HISTORY, 'o5', async () => replays++ < 0)).toBeUndefined();
  expect(replays).toBeLessThanOrEqual(37);
});

test('a saved history whose step names an unknown order is refused', () => {
  expect(historySchema.safeParse({ ...HISTORY, steps: life('o9') }).error?.message).toContain('that the history lacks');
});

test.each([
  [1, ['o1']],
  [2, ['o1', 'o1+']],
])('if the failure of many equal orders needs only %i of them, those remain as single orders', async (needed, left) => {
  const single = { account: 'a1', amount: 1, seconds: 60 };
  const many: History = {
    accounts: { a1: 500 },
    orders: { o1: { ...single, count: 110 } },
    steps: [{ do: 'reserve', order: 'o1' }],
  };
  const fails = async ({ orders }: History) =>
    Object.values(orders).reduce((sum, { count = 1 }) => sum + count, 0) >= needed;
  expect((await shrink(many, 'o1', fails))?.orders).toEqual(Object.fromEntries(left.map((name) => [name, single])));
});
