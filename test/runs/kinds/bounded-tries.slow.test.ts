/** A trial on made-up states ends, whatever the author's code does with them. */
import { expect, test } from 'vitest';
import { createMachine } from 'xstate';
import { always } from '../../../model/system/definition.ts';
import type { GlobalStateView } from '../../../model/system/model.ts';
import { someSucceedsWithinTimeout } from '../../../runs/kinds/bounded-tries.ts';
import { verified } from '../../sims/generic/fixture.ts';

test('a property that follows made-up pointers in a circle gets its warning', () => {
  const rooted = always(({ tree }: GlobalStateView) => {
    const parents = tree?.[0]?.context.parents as readonly number[];
    let node = 2;
    while (node !== 0) node = parents[node] ?? node;
    return true;
  });
  const roles = { tree: { machine: createMachine({ context: { parents: [0, 0, 1] } }) } };
  const { warnings } = verified({ roles, properties: { rooted } }, { madeUpTries: someSucceedsWithinTimeout }).result;
  expect(warnings).toEqual([expect.stringContaining('rooted is true even in made-up states')]);
});

test('an endless try is left out, and one that only waits for the processor is not', () => {
  const succeeds = (index: number): boolean => {
    while (index === 0);
    return Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 200) === 'timed-out';
  };
  expect(someSucceedsWithinTimeout(2, succeeds)).toBe(true);
});
