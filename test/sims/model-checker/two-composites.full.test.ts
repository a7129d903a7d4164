/** Two composites that have the same children at the same sinks: what they share, and what they must not. */
import { describe, expect, test } from 'vitest';
import { parseDraft } from '../../../model/composite/draft.ts';
import { CompositeJudge } from '../../../properties/judge.ts';
import { monitorSettingsFor } from '../../../properties/property.ts';
import { PROPERTIES } from '../../../properties/registry.ts';
import { childNameAtIndex } from '../../../sims/composite/act.ts';
import { pathToViolation } from '../../../sims/model-checker/counterexamples/reconstruction.ts';
import { PLAIN_SEARCH } from '../../../sims/model-checker/search/options.ts';
import { explore } from '../../../sims/model-checker/search/search.ts';
import { StateSpace } from '../../../sims/model-checker/successors/state-space.ts';
import { compositeAssembly } from '../../../sims/systems/composite/model-checked/assembly.ts';
import { type CompositeBounds, FAULT_FREE } from '../../../sims/systems/composite/model-checked/bounds.ts';
import { isStepProperty } from '../../../sims/systems/composite/model-checked/observer.ts';
import { sampleOf } from '../../search.ts';
import { actOf } from './acts.ts';

const BY_STEP = PROPERTIES.filter(isStepProperty);
const ids = (found: readonly { readonly id: string }[]) => found.map(({ id }) => id).sort();

function searched(name: string, bounds: Partial<CompositeBounds>, children: number, until?: readonly string[]) {
  const parsed = parseDraft(name);
  if (!parsed.ok) throw new Error(`not a draft: ${name}`);
  const draft = parsed.value;
  const act = actOf(children);
  const space = new StateSpace(compositeAssembly(draft, act, { ...FAULT_FREE, ...bounds }, BY_STEP), {
    deadMessages: true,
  });
  return {
    space,
    draft,
    act,
    explored: explore(space, { ...PLAIN_SEARCH, symmetry: true, ...(until === undefined ? {} : { until }) }),
  };
}

describe('two composites that share no register', () => {
  test.each(sampleOf([1, 2], 2))('have the states of one, squared, at %i children each', (children) => {
    const one = searched('reference', {}, children).explored;
    const two = searched('reference', { composites: 2 }, children).explored;
    expect(two.states).toBe(one.states ** 2);
    expect(two.depth).toBe(2 * one.depth);
    expect(two.violated).toEqual([]);
    expect([...two.exercised].sort()).toEqual([...one.exercised].sort());
  });

  test.each(sampleOf(['M-17', 'M-30', 'M-47'], 3))('%s violates what it does in one', (id) => {
    const one = searched(`reference+${id}`, {}, 2).explored;
    const two = searched(`reference+${id}`, { composites: 2 }, 2).explored;
    expect(ids(two.violated)).toEqual(ids(one.violated));
  });

  test.each(
    sampleOf(
      [
        ['crashes of either side', { coordinatorCrashes: 1, childCrashes: 1 }],
        ['an outage of the log', { logOutages: 1 }],
        ['lost answers', { lostReplies: 'of writes' }],
        ['revocations and stops', { revocations: 1, stops: 1 }],
        ['an operator', { operatorActs: 1 }],
        ['a log that restarts and collects', { logRestarts: 1, logCollections: 1 }],
        ['accesses in three parts', { logAccess: 'split' }],
      ] as const,
      3,
    ),
  )('the reference holds with %s', (_, bounds) => {
    const { explored } = searched('reference', { ...bounds, composites: 2 }, 1);
    expect(explored.ended).toBe('complete');
    expect(explored.violated).toEqual([]);
  });
});

describe('two composites under one id in a log that is keyed by the id alone (AMB-22)', () => {
  const { space, draft, act, explored } = searched('reference+cdl_key=id', { composites: 2 }, 2);

  test('EXTRA and BIND fall: the other list posts on a COMMIT that was not for it', () => {
    expect(ids(explored.violated)).toEqual(expect.arrayContaining(['BIND', 'EXTRA']));
  });

  test.each(['EXTRA', 'BIND'])('the trace of %s names both, and is judged the same without tables', (id) => {
    const found = explored.violated.find((each) => each.id === id);
    if (found === undefined) throw new Error(`${id} holds`);
    const { trace, lastIndex: at } = pathToViolation(space, found, true, (place) => childNameAtIndex(act, place));
    expect(new Set(trace.map(({ composite }) => composite))).toEqual(new Set(['C', 'C#2']));
    const cut = trace.slice(0, at + 1);
    const last = cut.at(-1)?.composite;
    const judge = new CompositeJudge(PROPERTIES, monitorSettingsFor(draft.switches));
    const broken = cut.filter(({ composite }) => composite === last).map((observation) => judge.observe(observation));
    expect(broken.at(-1)).toContain(id);
    expect(broken.slice(0, -1).flat()).not.toContain(id);
  });
});

describe('a sink that ends whatever is pending with any decision (PY-01a)', () => {
  test('splits a composite by the decision of another, which it never does alone', () => {
    const one = searched('reference+PY-01a', {}, 2).explored;
    const two = searched('reference+PY-01a', { composites: 2 }, 2, ['T1']).explored;
    expect(ids(one.violated)).not.toContain('T1');
    expect(ids(two.violated)).toContain('T1');
  });
});
