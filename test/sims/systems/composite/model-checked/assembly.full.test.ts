import { describe, expect, test } from 'vitest';
import { type Draft, parseDraft } from '../../../../../model/composite/draft.ts';
import { PROPERTIES } from '../../../../../properties/registry.ts';
import type { Act } from '../../../../../sims/composite/act.ts';
import { PLAIN_SEARCH, type StateSearchOptions } from '../../../../../sims/model-checker/search/options.ts';
import { explore } from '../../../../../sims/model-checker/search/search.ts';
import { StateSpace } from '../../../../../sims/model-checker/successors/state-space.ts';
import { compositeAssembly } from '../../../../../sims/systems/composite/model-checked/assembly.ts';
import { type CompositeBounds, FAULT_FREE } from '../../../../../sims/systems/composite/model-checked/bounds.ts';
import { isStepProperty } from '../../../../../sims/systems/composite/model-checked/observer.ts';
import { isRequired } from '../../../../../sims/systems/composite/required.ts';
import { sampleOf, searchTest } from '../../../../search.ts';
import { actOf } from '../../../model-checker/acts.ts';

function draftOf(name: string): Draft {
  const parsed = parseDraft(name);
  if (!parsed.ok) throw new Error(`not a draft: ${name}`);
  return parsed.value;
}

const MITIGATION = 'reference+profile=mitigation_cdl';
const TWO: CompositeBounds = { ...FAULT_FREE, coordinatorCrashes: 1, lostReplies: 'all', refusedWithoutValue: true };

function exploreDraft(
  name: string,
  bounds: CompositeBounds,
  options: Partial<StateSearchOptions> = {},
  act = actOf(2),
) {
  const space = new StateSpace(compositeAssembly(draftOf(name), act, bounds, PROPERTIES.filter(isStepProperty)), {
    deadMessages: true,
  });
  return explore(space, { ...PLAIN_SEARCH, symmetry: true, mostStates: 2_000_000, ...options });
}

/** test/sims/model-checker/references.full.test.ts makes a similar search through the command. */
searchTest('the reference draft violates nothing, whatever the order', () => {
  const explored = exploreDraft('reference', { ...TWO, childCrashes: 1, refusals: true });
  expect(explored.ended).toBe('complete');
  expect(explored.violated.map(({ id }) => id)).toEqual([]);
  expect(explored.exercised).toEqual(expect.arrayContaining(['T1', 'NoSplit', 'I1', 'I2', 'I3', 'A1', 'A2', 'A3']));
});

test('sorting the children changes no verdict', () => {
  for (const name of ['reference', 'reference+M-17']) {
    const [plain, sorted] = [false, true].map((symmetry) => exploreDraft(name, TWO, { symmetry }));
    expect(sorted?.ended).toBe('complete');
    expect(new Set(sorted?.violated.map(({ id }) => id))).toEqual(new Set(plain?.violated.map(({ id }) => id)));
    expect(sorted?.states).toBeLessThan(plain?.states as number);
  }
});

test.each([
  ['M-14', 'I2'],
  ['M-17', 'T1'],
  ['M-22', 'T1'],
  ['M-30', 'NoSplit'],
  ['M-34', 'RCPT'],
  ['M-37', 'RCPT'],
  ['M-47', 'DUP'],
])('%s violates %s', (mutation, property) => {
  const explored = exploreDraft(`reference+${mutation}`, TWO);
  expect(explored.violated.map(({ id }) => id)).toContain(property);
});

describe('children of every group', () => {
  const [first, second, third] = actOf(3).children;
  if (first === undefined || second === undefined || third === undefined) throw new Error('three children');
  const act = (joinRule: string, ...children: Act['children']): Act => ({ ...actOf(1), joinRule, children });

  test.each([
    ['an optional child', 'reference', act('ALL_THEN_OPTIONAL', first, second, { ...third, required: false })],
    ['a child that cannot prepare', MITIGATION, act('ALL_REQUIRED', first, second, { ...third, noPrepare: true })],
    ['a quorum', MITIGATION, act('QUORUM(1)', first, second)],
    ['a best effort', `${MITIGATION.replace('_cdl', '_nocdl')}`, act('BEST_EFFORT', first, second)],
  ])('%s: the reference violates nothing that it claims', (_, name, composite) => {
    const explored = exploreDraft(name, { ...FAULT_FREE, coordinatorCrashes: 1, refusals: true }, {}, composite);
    expect(explored.ended).toBe('complete');
    const required = PROPERTIES.filter((each) => isRequired(each, draftOf(name))).map(({ id }) => id as string);
    expect(explored.violated.map(({ id }) => id).filter((id) => required.includes(id))).toEqual([]);
  });

  test('a handle that fails verification is never promised anything', () => {
    const broken = act('ALL_REQUIRED', first, { ...second, verification: 'EF-040' });
    const explored = exploreDraft('reference', { ...FAULT_FREE, coordinatorCrashes: 1 }, {}, broken);
    expect(explored.violated.map(({ id }) => id)).toEqual([]);
    expect(explored.exercised).toContain('CODES');
  });
});

test.each(
  sampleOf(
    [
      ['a second coordinator', { secondCoordinator: true }, 'WIN'],
      ['a handle that is revoked', { revocations: 1 }, 'CUR'],
      ['an operator', { operatorActs: 1 }, 'OPS'],
      ['a child that is stopped by law', { stops: 1 }, 'FENCE'],
      ['wrong presentations and an undo', { attacks: 1 }, 'BIND'],
      ['a store that is down', { storeDown: true, atOnce: true }, 'CODES'],
      [
        'a log that restarts, collects and answers from elsewhere',
        { logRestarts: 1, logCollections: 1, replica: true },
        'A1',
      ],
      ['an impatient child', { impatience: 1 }, 'A3'],
    ] as const,
    2,
    1,
  ),
)('with %s the reference violates nothing either', (_, bounds, exercised) => {
  const explored = exploreDraft('reference', { ...FAULT_FREE, lostReplies: 'of writes', ...bounds });
  expect(explored.ended).toBe('complete');
  expect(explored.violated.map(({ id }) => id)).toEqual([]);
  expect(explored.exercised).toContain(exercised);
});
