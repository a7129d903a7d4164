/** The explorer against models whose counts are published: every state and every edge, or the engine is wrong. */
import { describe, expect, test } from 'vitest';
import type { Assembly } from '../../../../sims/model-checker/assembly.ts';
import { PLAIN_SEARCH, type StateSearchOptions } from '../../../../sims/model-checker/search/options.ts';
import { explore } from '../../../../sims/model-checker/search/search.ts';
import { StateSpace } from '../../../../sims/model-checker/successors/state-space.ts';
import { m1, T1 } from '../models/m1.ts';
import { transactionCommit, twoPhaseCommit } from '../models/two-phase-commit.ts';

const PLAIN: StateSearchOptions = { ...PLAIN_SEARCH, mostStates: 1_000_000 };
const counted = (assembly: Assembly, options: Partial<StateSearchOptions> = {}) =>
  explore(new StateSpace(assembly), { ...PLAIN, ...options });

describe('classic two-phase commit (TLC counts one more than there are edges)', () => {
  test.each([
    [1, 12, 20, 12],
    [2, 56, 154, 34],
    [3, 288, 1_146, 80],
    [4, 1_568, 8_258, 166],
    [5, 8_832, 58_146, 314],
    [6, 50_816, 402_306, 553],
  ])('%i resource managers: %i states, %i generated, %i up to symmetry', (children, states, generated, orbits) => {
    const never = [{ id: 'consistent', facts: ['some committed', 'some aborted'] }];
    const plain = counted(twoPhaseCommit(children), { never });
    expect(plain).toMatchObject({ ended: 'complete', states, edges: generated - 1, violated: [] });
    expect(counted(twoPhaseCommit(children), { never, symmetry: true })).toMatchObject({
      ended: 'complete',
      states: orbits,
      violated: [],
    });
  });
});

test('transaction commit, 3 resource managers: 34 states, 94 generated', () => {
  expect(counted(transactionCommit(3))).toMatchObject({ ended: 'complete', states: 34, edges: 93 });
});

describe('M1', () => {
  test.each([
    [2, 3_652, 17_656, 18, 1_954],
    [3, 47_884, 307_728, 24, 9_645],
    [4, 653_864, 5_204_760, 30, 39_212],
  ])(
    '%i children: %i states, %i changing edges, depth %i, %i up to symmetry',
    (children, states, edges, depth, orbits) => {
      const plain = counted(m1(children), { never: [T1] });
      expect(plain).toMatchObject({ ended: 'complete', states, changingEdges: edges, depth, violated: [] });
      const symmetric = counted(m1(children), { never: [T1], symmetry: true });
      expect(symmetric).toMatchObject({ ended: 'complete', states: orbits, depth, violated: [] });
    },
  );

  test('5 children, up to symmetry: 137,688 states', () => {
    expect(counted(m1(5), { symmetry: true })).toMatchObject({ ended: 'complete', states: 137_688, depth: 36 });
  });

  test.each([
    [1, 10],
    [2, 9],
  ] as const)('BUG=%i breaks T1 after %i steps, with symmetry and without', (bug, length) => {
    for (const symmetry of [false, true]) {
      const [found] = counted(m1(2, bug), { never: [T1], symmetry }).violated;
      expect(found?.id).toBe('T1');
      expect(found?.states).toHaveLength(length + 1);
    }
  });
});

describe('packing', () => {
  test.each([
    [3, false],
    [3, true],
    [4, true],
  ])('changes no count: M1, %i children, symmetry %s', (children, symmetry) => {
    const { bytes: packed, ...counts } = counted(m1(children), { symmetry });
    const { bytes: loose, ...same } = counted(m1(children), { symmetry, packed: false });
    expect(same).toEqual(counts);
    expect(loose).toBeGreaterThan(packed);
  });
});

describe('a bound', () => {
  test('stops the search, which then is not complete and has seen no more than one step too much', () => {
    const bounded = counted(m1(3), { mostStates: 10_000 });
    expect(bounded.ended).toBe('states');
    expect(bounded.states).toBeGreaterThan(10_000);
    expect(bounded.states).toBeLessThan(10_100);
  });

  test('that is just large enough changes nothing', () => {
    expect(counted(m1(2), { mostStates: 3_652 })).toMatchObject({ ended: 'complete', states: 3_652 });
  });
});
