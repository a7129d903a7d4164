import { expect, test } from 'vitest';
import { type Group, untilAllGroupsSleep } from '../../../../conformance/hooks/time/rest-together.ts';

/** Returns groups that pass a job on. Each entry of `turns` is the group that works next, which takes that entry out when it is awaited. */
function groupsWith(count: number, turns: number[]): readonly Group[] {
  return Array.from({ length: count }, (_, index) => {
    const group = {
      runsSeen: 0,
      async rest() {
        for (; turns[0] === index; turns.shift()) group.runsSeen++;
        return true;
      },
    };
    return group;
  });
}

test.for([
  { count: 1, job: [0] },
  { count: 2, job: [1, 0] },
  { count: 2, job: [0, 1, 0, 1, 0] },
  { count: 3, job: [0, 2, 1, 0, 2, 0] },
])('a job that goes through the groups $job has ended when all rest', async ({ count, job }) => {
  const turns = [...job];
  expect([await untilAllGroupsSleep(groupsWith(count, turns), () => false), turns]).toEqual([true, []]);
});

test('the wait ends also if two groups never stop waking each other', async () => {
  const turns = Array.from({ length: 10_000 }, (_, index) => index % 2);
  expect(await untilAllGroupsSleep(groupsWith(2, turns), () => false)).toBe(true);
  expect(turns).not.toEqual([]);
});

test.for([0, 1])('the wait fails if group %i does not come to rest', async (restless) => {
  const groups = [0, 1].map((index) => ({ runsSeen: 0, rest: async () => index !== restless }));
  expect(await untilAllGroupsSleep(groups, () => true)).toBe(false);
});
