import { fc, test as law } from '@fast-check/vitest';
import { expect, test } from 'vitest';
import { parseDraft, REFERENCE } from '../../../../model/composite/draft.ts';
import { PROPERTIES } from '../../../../properties/registry.ts';
import { PLAIN_SEARCH } from '../../../../sims/model-checker/search/options.ts';
import { explore } from '../../../../sims/model-checker/search/search.ts';
import { StateSpace } from '../../../../sims/model-checker/successors/state-space.ts';
import { compositeAssembly } from '../../../../sims/systems/composite/model-checked/assembly.ts';
import { FAULT_FREE } from '../../../../sims/systems/composite/model-checked/bounds.ts';
import { plainAct } from '../../../../sims/systems/composite/model-checked/searchable.ts';

/** In this composite, a step with orders outgrows the first layout while new states wait to be looked at. */
function visited(packed: boolean): readonly string[] {
  const assembly = compositeAssembly(REFERENCE, plainAct(1), { ...FAULT_FREE, coordinatorCrashes: 1 }, PROPERTIES);
  const states: string[] = [];
  explore(new StateSpace(assembly), { ...PLAIN_SEARCH, packed, visit: (state) => states.push(state.join()) });
  return states;
}

test('a search that widens its layout visits the same states as one that does not pack them', () => {
  expect(visited(true)).toEqual(visited(false));
});

const settings = fc.record({
  name: fc.constantFrom('reference', 'reference+M-20'),
  symmetry: fc.boolean(),
  packed: fc.boolean(),
  groupedFrom: fc.nat(40),
});

law.prop([settings], { numRuns: 6 })('a complete search has the same result if it groups its levels', (drawn) => {
  const { name, groupedFrom, ...options } = drawn;
  const draft = parseDraft(name);
  if (!draft.ok) throw new RangeError(`no draft ${name}`);
  const space = new StateSpace(compositeAssembly(draft.value, plainAct(2), FAULT_FREE, PROPERTIES), {
    deadMessages: true,
  });
  const [plain, grouped] = [undefined, groupedFrom].map((from) => {
    const { violated, bytes: _, ...counts } = explore(space, { ...PLAIN_SEARCH, ...options, groupedFrom: from });
    return { ...counts, paths: Object.fromEntries(violated.map(({ id, states: chain }) => [id, chain.length])) };
  });
  expect(grouped).toEqual(plain);
});

test('a search is left early if another engine has found a violation', () => {
  const assembly = compositeAssembly(REFERENCE, plainAct(3), { ...FAULT_FREE, childCrashes: 1 }, PROPERTIES);
  const { ended, violated } = explore(new StateSpace(assembly), { ...PLAIN_SEARCH, statesIfViolatedElsewhere: 1_000 });
  expect([ended, violated]).toEqual(['violated', []]);
});
