/** What the explorer finds is judged again by the monitors without tables, and its length counted again on the trace. */
import { describe, expect, test } from 'vitest';
import { parseDraft } from '../../../../model/composite/draft.ts';
import { CompositeJudge } from '../../../../properties/judge.ts';
import { monitorSettingsFor } from '../../../../properties/property.ts';
import { PROPERTIES } from '../../../../properties/registry.ts';
import { registrySteps } from '../../../../properties/registry-steps.ts';
import { pathToViolation } from '../../../../sims/model-checker/counterexamples/reconstruction.ts';
import { buildingGraph } from '../../../../sims/model-checker/liveness/graph.ts';
import { coverageOf } from '../../../../sims/model-checker/search/coverage.ts';
import { PLAIN_SEARCH } from '../../../../sims/model-checker/search/options.ts';
import { explore } from '../../../../sims/model-checker/search/search.ts';
import { StateSpace } from '../../../../sims/model-checker/successors/state-space.ts';
import { compositeAssembly } from '../../../../sims/systems/composite/model-checked/assembly.ts';
import { type CompositeBounds, FAULT_FREE } from '../../../../sims/systems/composite/model-checked/bounds.ts';
import { isStepProperty } from '../../../../sims/systems/composite/model-checked/observer.ts';
import { sampleOf } from '../../../search.ts';
import { actOf } from '../acts.ts';

const BOUNDS: CompositeBounds = { ...FAULT_FREE, coordinatorCrashes: 1, lostReplies: 'of writes', logOutages: 1 };
const BY_STEP = PROPERTIES.filter(isStepProperty);

function draftOf(name: string) {
  const draft = parseDraft(name);
  if (!draft.ok) throw new Error(`not a draft: ${name}`);
  return draft.value;
}

describe('every way to a violation', () => {
  test.each(sampleOf(['M-17', 'M-20', 'M-22', 'M-30', 'M-34', 'M-37', 'M-44'], 3))(
    'of %s is a trace that violates the property with its last observation, in as many registry steps',
    (mutation) => {
      const draft = draftOf(`reference+${mutation}`);
      for (const order of ['breadth first', 'registry steps', 'depth first'] as const) {
        const space = new StateSpace(compositeAssembly(draft, actOf(2), BOUNDS, BY_STEP), { deadMessages: true });
        const { violated } = explore(space, { ...PLAIN_SEARCH, symmetry: true, order, mostStates: 20_000 });
        expect(violated.length).toBeGreaterThan(0);
        for (const found of violated) {
          const way = pathToViolation(space, found, true, (place) => `child ${place + 1}`);
          const cut = way.trace.slice(0, way.lastIndex + 1);
          const judge = new CompositeJudge(PROPERTIES, monitorSettingsFor(draft.switches));
          const broken = cut.map((observation) => judge.observe(observation));
          expect(broken.at(-1)).toContain(found.id);
          expect(broken.slice(0, -1).flat()).not.toContain(found.id);
          expect(way.length).toBe(registrySteps(cut).length);
          expect(way.steps.flatMap(({ observations: said }) => said)).toEqual(way.trace.slice(1));
        }
      }
    },
  );
});

test('the order of registry steps finds no longer way than the order of steps, and often a shorter one', () => {
  const draft = draftOf('reference+M-20');
  const lengths = (['breadth first', 'registry steps'] as const).map((order) => {
    const space = new StateSpace(compositeAssembly(draft, actOf(2), BOUNDS, BY_STEP), { deadMessages: true });
    const { violated, states, edges } = explore(space, { ...PLAIN_SEARCH, symmetry: true, order });
    const ways = violated.map((found) => [found.id, pathToViolation(space, found, true, String).length] as const);
    return { ways: new Map(ways), states, edges };
  });
  const [steps, registry] = lengths;
  expect(registry?.states).toBe(steps?.states);
  expect(registry?.edges).toBe(steps?.edges);
  for (const [id, length] of registry?.ways ?? []) expect(length).toBeLessThanOrEqual(steps?.ways.get(id) ?? 0);
});

test('depth first sees the same states, edges and transitions of the machines', () => {
  const explored = (order: 'breadth first' | 'depth first') => {
    const space = new StateSpace(compositeAssembly(draftOf('reference'), actOf(2), BOUNDS, BY_STEP), {
      deadMessages: true,
    });
    const {
      states,
      edges,
      changingEdges,
      exercised,
      transitions: took,
    } = explore(space, { ...PLAIN_SEARCH, symmetry: true, order });
    return { states, edges, changingEdges, exercised, coverage: coverageOf(space.machines, took) };
  };
  expect(explored('depth first')).toEqual(explored('breadth first'));
});

test('the slow graph has the states and edges of the search', () => {
  const assembly = compositeAssembly(draftOf('reference'), actOf(2), { ...FAULT_FREE, coordinatorCrashes: 1 }, BY_STEP);
  const { states, edges } = explore(new StateSpace(assembly), PLAIN_SEARCH);
  const slices = buildingGraph(new StateSpace(assembly), 100_000);
  for (;;) {
    const slice = slices.next();
    if (slice.done !== true) continue;
    expect(slice.value?.states.length).toBe(states);
    expect(slice.value?.edges.flat().length).toBe(edges);
    break;
  }
});
