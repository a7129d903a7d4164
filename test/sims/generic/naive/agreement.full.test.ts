/** A naive search is the oracle, for crashes inside a step, symmetry, Sets, liveness and deadlocks. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { always } from '../../../../runs/authoring.ts';
import { seedOr, sizeOf } from '../../../search.ts';
import { verified } from '../fixture.ts';
import { definitionOf, pairsFor } from './machines.ts';
import { type Graph, graphOf, leadsToVerdict, waitingIn } from './search.ts';
import { CONDITIONS, type ConditionName, STATES, sketches } from './sketches.ts';

const SKETCHES = 30;
/** Of each sketch, so many pairs of conditions that lead to each other, and as many that do not. */
const PAIRS = 4;

function naiveVerdicts(graph: Graph, [first, second]: readonly [ConditionName, ConditionName]) {
  const [from, to] = [CONDITIONS[first], CONDITIONS[second]];
  return {
    [`never-${first}-${second}`]: graph.seen.some((seen) => from(seen) && to(seen)) ? 'violated' : 'held',
    [`${first}-to-${second}`]: leadsToVerdict(graph, from, to),
  };
}

const SEED_COUNT = sizeOf({ sample: 2, whole: 40 });
const seeds = Array.from({ length: SEED_COUNT }, (_, index) => seedOr(0) + index);

test.each(seeds)(
  `the search and the seeded runs judge ${SKETCHES} sketches of seed %i as a naive search does`,
  async (seed) => {
    const counts = { held: 0, violated: 0 };
    const agrees = fc.property(sketches, fc.nat(), (sketch, turn) => {
      const graph = graphOf(sketch);
      fc.pre(graph !== undefined);
      const all = pairsFor(sketch).map((pair) => ({ pair, verdicts: naiveVerdicts(graph, pair) }));
      const some = (verdict: keyof typeof counts) => {
        const alike = all.filter(({ verdicts }) => Object.values(verdicts)[1] === verdict);
        const chosen = [...alike, ...alike].slice(turn % (alike.length || 1)).slice(0, Math.min(PAIRS, alike.length));
        counts[verdict] += chosen.length;
        return chosen;
      };
      const judged = [...some('held'), ...some('violated')];
      const definition = definitionOf(
        sketch,
        judged.map(({ pair }) => pair),
      );
      const { properties } = verified(definition, { crossCheckRuns: 30 }).result;
      expect(Object.fromEntries(properties.map(({ property, verdict }) => [property, verdict]))).toEqual(
        Object.assign({}, ...judged.map(({ verdicts }) => verdicts)),
      );
    });
    await fc.assert(agrees, { numRuns: SKETCHES, seed, endOnFailure: true });
    expect(Math.min(counts.held, counts.violated)).toBeGreaterThan(SKETCHES);
  },
);

test.each(seeds)(
  `the search finds the deadlocks of ${SKETCHES} sketches of seed %i that a naive search finds`,
  async (seed) => {
    const counts = { held: 0, violated: 0 };
    const agrees = fc.property(sketches, fc.subarray([...STATES]), (sketch, ends) => {
      const graph = graphOf(sketch);
      fc.pre(graph !== undefined);
      const { roles, ...rest } = definitionOf(sketch, []);
      const definition = {
        ...rest,
        roles: { hub: { ...roles.hub, ends }, node: { ...roles.node, ends } },
        properties: { anything: always(() => true) },
      };
      const waiting = waitingIn(graph, ends);
      const verdict = waiting.length > 0 ? 'violated' : 'held';
      counts[verdict]++;
      const { deadlock, properties } = verified(definition, { deadlock: 'fails' }).result;
      expect([deadlock?.waiting ?? [], properties.at(-1)?.verdict]).toEqual([waiting, verdict]);
    });
    await fc.assert(agrees, { numRuns: SKETCHES, seed, endOnFailure: true });
    expect(Math.min(counts.held, counts.violated)).toBeGreaterThan(0);
  },
);
