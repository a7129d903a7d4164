import { fc, test as law } from '@fast-check/vitest';
import { expect, test } from 'vitest';
import { parseDraft, REFERENCE } from '../../../model/composite/draft.ts';
import { PROPERTIES } from '../../../properties/registry.ts';
import { BOUNDLESS } from '../../../sims/model-checker/explored.ts';
import { Rows } from '../../../sims/model-checker/rows.ts';
import { explore } from '../../../sims/model-checker/search.ts';
import { compositeAssembly } from '../../../sims/systems/composite/model-checked/assembly.ts';
import { CALM } from '../../../sims/systems/composite/model-checked/bounds.ts';
import { plainAct } from '../../../sims/systems/composite/model-checked/scene.ts';

/** In this composite, a step with orders outgrows the first layout while new states wait to be looked at. */
function visited(packed: boolean): readonly string[] {
  const assembly = compositeAssembly(REFERENCE, plainAct(1), { ...CALM, coordinatorCrashes: 1 }, PROPERTIES);
  const states: string[] = [];
  explore(new Rows(assembly), { ...BOUNDLESS, packed, visit: (state) => states.push(state.join()) });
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
  const rows = new Rows(compositeAssembly(draft.value, plainAct(2), CALM, PROPERTIES), { deadMessages: true });
  const [plain, grouped] = [undefined, groupedFrom].map((from) => {
    const { violated, bytes: _, ...counts } = explore(rows, { ...BOUNDLESS, ...options, groupedFrom: from });
    return { ...counts, paths: Object.fromEntries(violated.map(({ id, chain }) => [id, chain.length])) };
  });
  expect(grouped).toEqual(plain);
});
