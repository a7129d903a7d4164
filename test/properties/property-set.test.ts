import { fc, test as law } from '@fast-check/vitest';
import { describe, expect, test } from 'vitest';
import { parseDraft } from '../../model/composite/draft.ts';
import { hasProperty, indexesIn, propertySet } from '../../properties/property-set.ts';
import { property } from '../../properties/registry.ts';
import { SCENARIOS } from '../../sims/composite/built-in-scenarios.ts';
import { CompiledDraft } from '../../sims/composite/compiled-draft.ts';
import { pathToViolation } from '../../sims/model-checker/counterexamples/reconstruction.ts';
import { PLAIN_SEARCH } from '../../sims/model-checker/search/options.ts';
import { explore } from '../../sims/model-checker/search/search.ts';
import { StateSpace } from '../../sims/model-checker/successors/state-space.ts';
import { SeededChoices } from '../../sims/run/choices.ts';
import { compositeAssembly } from '../../sims/systems/composite/model-checked/assembly.ts';
import { FAULT_FREE } from '../../sims/systems/composite/model-checked/bounds.ts';
import { plainAct } from '../../sims/systems/composite/model-checked/searchable.ts';
import { Simulator } from '../../sims/systems/composite/simulated/simulator.ts';

law.prop([fc.uniqueArray(fc.nat(200)), fc.nat(200)])('a set holds what was put into it', (indexes, asked) => {
  const set = propertySet(indexes);
  expect(indexesIn(set)).toEqual(indexes.toSorted((a, b) => a - b));
  expect(hasProperty(set, asked)).toBe(indexes.includes(asked));
});

describe('of 70 properties, only the 33rd and the 65th are violated', () => {
  const violated = [32, 64];
  const properties = Array.from({ length: 70 }, (_, index) => ({
    ...property(violated.includes(index) ? 'T1' : 'DUP'),
    id: `P${index + 1}`,
  }));
  const parsed = parseDraft('reference+M-20');
  if (!parsed.ok) throw new RangeError('no such draft');
  const draft = parsed.value;

  test('in the simulator', () => {
    const compiled = new CompiledDraft(draft, properties);
    const seen = SCENARIOS.flatMap((scenario) => {
      const simulator = new Simulator(compiled, plainAct(2), scenario);
      return Array.from({ length: 20 }, (_, run) => indexesIn(simulator.run(new SeededChoices(`${run}`)).violated));
    });
    expect(new Set(seen.flat())).toEqual(new Set(violated));
  });

  test('in the explorer', () => {
    const rows = new StateSpace(compositeAssembly(draft, plainAct(2), FAULT_FREE, properties), { deadMessages: true });
    const found = explore(rows, { ...PLAIN_SEARCH, symmetry: true, until: ['P33', 'P65'] }).violated;
    expect(found.map(({ id }) => id)).toEqual(['P33', 'P65']);
    for (const each of found) expect(pathToViolation(rows, each, true, String).length).toBeGreaterThan(0);
  });
});
