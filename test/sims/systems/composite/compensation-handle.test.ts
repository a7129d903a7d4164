/** CEF-CMP-04: a sink that does not verify the handle of a compensation is caught by both engines. */
import { expect, test } from 'vitest';
import { type Draft, REFERENCE } from '../../../../model/composite/draft.ts';
import { draftOf } from '../../../../model/composite/draft-definition.ts';
import { PROPERTIES, property } from '../../../../properties/registry.ts';
import { MAIN_SCENARIOS } from '../../../../sims/composite/built-in-scenarios.ts';
import { PLAIN_SEARCH } from '../../../../sims/model-checker/search/options.ts';
import { explore } from '../../../../sims/model-checker/search/search.ts';
import { StateSpace } from '../../../../sims/model-checker/successors/state-space.ts';
import { Campaign } from '../../../../sims/run/campaign/campaign.ts';
import { compositeAssembly } from '../../../../sims/systems/composite/model-checked/assembly.ts';
import { blindSpots } from '../../../../sims/systems/composite/model-checked/blind-spots.ts';
import { FAULT_FREE } from '../../../../sims/systems/composite/model-checked/bounds.ts';
import { plainAct } from '../../../../sims/systems/composite/model-checked/searchable.ts';
import { CompositeSystem } from '../../../../sims/systems/composite/system.ts';
import { strictAct } from '../../act-fixture.ts';

const made = draftOf({ extends: 'reference', rules: { compensationHandle: 'unchecked' } }, {}, './unchecked.ts', []);
if (!made.ok) throw new Error(made.problems[0]?.reason);
const UNCHECKED = made.value;

function violatesInRuns(draft: Draft): boolean {
  const plan = { act: strictAct(), scenarios: MAIN_SCENARIOS, seed: '1' };
  const { violations } = new Campaign(new CompositeSystem(draft), plan).block(0, 200, false);
  return (violations[PROPERTIES.findIndex(({ id }) => id === 'BIND')] ?? 0) > 0;
}

function violatedInSearch(draft: Draft, attacks: number): readonly string[] {
  const assembly = compositeAssembly(draft, plainAct(1, 0), { ...FAULT_FREE, attacks }, [property('BIND')]);
  const explored = explore(new StateSpace(assembly, { deadMessages: true }), {
    ...PLAIN_SEARCH,
    order: 'registry steps',
    symmetry: true,
  });
  return explored.violated.map(({ id }) => id);
}

test('the simulator finds a violation of BIND in its usual scenarios, and none in the reference', () => {
  expect([violatesInRuns(UNCHECKED), violatesInRuns(REFERENCE)]).toEqual([true, false]);
});

test('the explorer finds it with one attack, and none in the reference', () => {
  expect([violatedInSearch(UNCHECKED, 1), violatedInSearch(REFERENCE, 1)]).toEqual([['BIND'], []]);
});

test('an exploration without attacks cannot find it, and says that BIND is not judged', () => {
  expect(violatedInSearch(UNCHECKED, 0)).toEqual([]);
  expect(blindSpots(UNCHECKED, plainAct(1, 0), FAULT_FREE, false).get('BIND')).toMatch(
    /shows only with --allow attack/,
  );
});
