/** What is searched from single states must be what the whole graph says, looked at from its good ends backwards. */

import { expect, test } from 'vitest';
import { parseDraft } from '../../../../model/composite/draft.ts';
import { NO_PROPERTIES } from '../../../../properties/property-set.ts';
import { buildingGraph, type Edge } from '../../../../sims/model-checker/liveness/graph.ts';
import { GoodEnds } from '../../../../sims/model-checker/no-return/good-ends.ts';
import { Successors } from '../../../../sims/model-checker/successors/successors.ts';
import { FAULT_FREE } from '../../../../sims/systems/composite/model-checked/bounds.ts';
import { compositeContext } from '../../../../sims/systems/composite/model-checked/context.ts';
import { actOf } from '../acts.ts';

const MOST_STATES = 60_000;

function contextOf(name: string) {
  const draft = parseDraft(name);
  if (!draft.ok) throw new Error(`not a draft: ${name}`);
  return compositeContext(draft.value, actOf(1), { ...FAULT_FREE, logAccess: 'late', childCrashes: 1, impatience: 1 });
}

test.each([
  ['reference', false],
  ['reference+M-20', true],
])('under %s the states with a good end ahead are those from which the graph leads to one', (name, isBroken) => {
  const context = contextOf(name);
  const slices = buildingGraph(context.space, MOST_STATES);
  let slice = slices.next();
  while (slice.done !== true) slice = slices.next();
  const graph = slice.value;
  if (graph === undefined) throw new Error('the graph is too large');
  const ends = new GoodEnds(context, new Successors(context.space), Number.POSITIVE_INFINITY);
  const happens = graph.edges.map((edges) =>
    edges.filter(({ step }) => !step.isFault && !context.isUnbudgetedFault(step)),
  );
  const isHarmful = ({ step }: Edge) => (step.violated & context.required) !== NO_PROPERTIES;
  const allBefore = (targets: readonly number[], by: (edge: Edge) => boolean): ReadonlySet<number> => {
    const before: number[][] = graph.states.map(() => []);
    for (const [from, edges] of happens.entries()) for (const edge of edges) if (by(edge)) before[edge.to]?.push(from);
    const found = new Set(targets);
    for (const state of found) for (const from of before[state] ?? []) found.add(from);
    return found;
  };
  const numbers = [...graph.states.keys()];
  const harmful = allBefore(
    numbers.filter((number) => happens[number]?.some(isHarmful)),
    () => true,
  );
  const good = numbers.filter(
    (number) => context.space.isClosed(graph.states[number] as Int32Array, context.required) && !harmful.has(number),
  );
  const open = allBefore(good, (edge) => !isHarmful(edge));
  expect(graph.states.map((state) => ends.isReachableFrom(state))).toEqual(
    graph.states.map((_, number) => open.has(number)),
  );
  expect(open.size < graph.states.length).toBe(isBroken);
});

test('too few steps to look at leave the question open', () => {
  const context = contextOf('reference');
  const start = context.space.initial;
  const successors = new Successors(context.space);
  expect(new GoodEnds(context, successors, 2).isReachableFrom(start)).toBeUndefined();
  expect(new GoodEnds(context, successors, 1_000).isReachableFrom(start)).toBe(true);
});
