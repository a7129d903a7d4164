/** The open engine as a second opinion on the tuned one: they share the charts and the monitors, and no step of a search. */
import { describe, expect, test } from 'vitest';
import { MUTATIONS } from '../../../../model/composite/mutations.ts';
import { EXPLORED_MUTANTS } from '../../../../sims/systems/composite/model-checked/mutants.ts';
import { COMPARISON_SETTINGS } from '../../../../sims/systems/composite/model-checked/settings.ts';
import { sampleOf } from '../../../search.ts';
import { draftNamed, expectSameClosure, expectSameVerdicts } from './both-engines.ts';

/** The open engine plays one composite. */
const OF_ONE_COMPOSITE = COMPARISON_SETTINGS.filter(
  ({ when, children }) => when === undefined && children === undefined,
);

describe.each(['reference', 'published'])('%s', (name) => {
  /** With a second coordinator the published draft has more than three million states. */
  const settings = OF_ONE_COMPOSITE.filter(({ bounds }) => name === 'reference' || bounds.secondCoordinator !== true);

  test.each(sampleOf(settings, name === 'reference' ? 4 : settings.length))('with $name', ({ bounds }) => {
    const violated = expectSameVerdicts(draftNamed(name), bounds);
    expect(violated.includes('T1')).toBe(name === 'published');
  });

  test('closes in both or in neither', () => {
    expect(expectSameClosure(draftNamed(name), { coordinatorCrashes: 1 })).toBe(name === 'published');
  });
});

const MUTATION_IDS = MUTATIONS.map(({ id }) => id);

/**
 * test/runs/authors/mutations/judge-mutation.slow.test.ts catches every mutation, so this comparison takes a sample.
 */
test.each(sampleOf(MUTATION_IDS, 5))('%s, with the faults that show it', (id) => {
  const { bounds = {}, under = '', optional = 0, liveness } = EXPLORED_MUTANTS.find((each) => each.id === id) ?? {};
  const draft = draftNamed(`reference+${id}${under}`);
  expectSameVerdicts(draft, { ...bounds, composites: 1 }, optional);
  if (liveness === true) expect(expectSameClosure(draft, bounds)).toBe(true);
});
