import { fc, test as law } from '@fast-check/vitest';
import { describe, expect } from 'vitest';
import { componentsOf } from '../../../../sims/model-checker/liveness/components.ts';

const graph = fc.array(fc.array(fc.nat(11), { maxLength: 4 }), { minLength: 12, maxLength: 12 });

/** By definition: two nodes are of one component if each is reachable from the other. */
function reachable(edges: readonly (readonly number[])[], from: number, isIn: (node: number) => boolean): Set<number> {
  const found = new Set([from]);
  for (const node of found) for (const to of edges[node] ?? []) if (isIn(to)) found.add(to);
  return found;
}

describe('strongly connected components', () => {
  law.prop([graph, fc.array(fc.boolean(), { minLength: 12, maxLength: 12 })])(
    'are the classes of mutual reachability, without the nodes that are left out',
    (edges, kept) => {
      const isIn = (node: number) => kept[node] === true;
      const components = componentsOf(edges.length, (node) => edges[node] ?? [], isIn);
      const found = components.map((component) => component.toSorted((a, b) => a - b).join()).sort();
      const nodes = edges.flatMap((_, node) => (isIn(node) ? [node] : []));
      const reach = new Map(nodes.map((node) => [node, reachable(edges, node, isIn)]));
      const expected = new Set(
        nodes.map((node) =>
          nodes.filter((other) => reach.get(node)?.has(other) === true && reach.get(other)?.has(node) === true).join(),
        ),
      );
      expect(found).toEqual([...expected].sort());
    },
  );
});
