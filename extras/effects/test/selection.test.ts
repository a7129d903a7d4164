/** Which faults are tried, in which order, and how long that is said to take. */
import { expect, test } from 'vitest';
import { comesLast, secondsLeft } from '../../../extras/effects/search/search.ts';
import { interleavedByFaultKind, mostReproducibleFirst } from '../../../extras/effects/search/tree/tree.ts';
import { script, tester } from './tested.ts';

const { tested } = tester();

test('actions take turns, and repeats and doubled webhooks come before rivals', () => {
  const steps = [
    { fault: 'rival', at: 'pay/sql(a)#1' },
    { fault: 'rival', at: 'pay/sql(b)#1' },
    { fault: 'rival', at: 'refund/sql(a)#1' },
    { fault: 'webhook-twice', at: 'pay/bank paid#1' },
    { fault: 'repeat', at: 'refund/request#1' },
  ] as const;
  expect(interleavedByFaultKind(steps.map((step) => [step])).flat()).toEqual(
    [4, 3, 0, 2, 1].map((place) => steps[place]),
  );
});

test('a race by luck is played after all rivals, which force it', () => {
  const rivals = [1, 2, 3, 4].map((count) => ({ at: `pay/sql(COMMIT) and cancel#${count}`, fault: 'rival' }) as const);
  const lucky = { at: 'pay/request and cancel#1', fault: 'together' } as const;
  expect(interleavedByFaultKind([lucky, ...rivals].map((step) => [step])).flat()).toEqual([...rivals, lucky]);
});

test('a slow start does not count towards the time that is left', () => {
  const times = Array.from({ length: 12 }, (_, done) => 1_000 * done + 10_000 * Math.min(done, 3));
  expect(secondsLeft(times.slice(0, 2), 93, 2)).toBeUndefined();
  expect(secondsLeft(times, 93, 2)).toBe(81);
});

test('an unknown fault is refused with the nearest name', async () => {
  await expect(tested(script(''), { only: 'repeat,kill-aftr' })).rejects.toThrow(/"kill-aftr" is no fault.*kill-after/);
});

test('a version in quotes is told to leave them out', async () => {
  const quoted = tested({ ...script(''), version: '2' });
  await expect(quoted).rejects.toMatchObject({ problems: [{ remedy: 'Leave the quotes out: write 2.' }] });
});

test.each([
  [[['overlap'], ['kill-during'], ['repeat']], 'repeat'],
  [[['together'], ['reply-lost']], 'reply-lost'],
  [[['rival'], ['repeat']], 'rival'],
  [[['overlap'], ['hang-up'], ['refused', 'restart']], 'overlap'],
] as const)('of the failing schedules %j, a report shows %s', (schedules, shown) => {
  const run = { points: [], struck: [], broken: ['harm'], unjudged: null, ending: '', history: '' };
  const nodes = schedules.map((faults) => ({ run, schedule: faults.map((fault) => ({ at: 'pay#1', fault })) }));
  expect(mostReproducibleFirst(nodes)[0]?.schedule[0]?.fault).toBe(shown);
});

test('the rivals of a resource are run after the faults of its client', () => {
  const rival = { at: 'stock.commit/sql(commit) and abort#1', fault: 'rival' } as const;
  const opposite = { at: 'stock.commit/commit#1', fault: 'opposite' } as const;
  expect(interleavedByFaultKind([[rival], [opposite]], comesLast).flat()).toEqual([opposite, rival]);
});
