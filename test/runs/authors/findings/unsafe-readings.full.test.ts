/** What the draft's printed readings cost, and that the repair holds within the same bounds. */
import { describe, expect, test } from 'vitest';
import { parseDraft } from '../../../../model/composite/draft.ts';
import { PROPERTIES } from '../../../../properties/registry.ts';
import { UNSAFE_READINGS, type UnsafeReading } from '../../../../runs/authors/findings/unsafe-readings.ts';
import { pathToViolation } from '../../../../sims/model-checker/counterexamples/reconstruction.ts';
import { PLAIN_SEARCH, type StateSearchOptions } from '../../../../sims/model-checker/search/options.ts';
import { explore } from '../../../../sims/model-checker/search/search.ts';
import { StateSpace } from '../../../../sims/model-checker/successors/state-space.ts';
import { compositeAssembly } from '../../../../sims/systems/composite/model-checked/assembly.ts';
import { FAULT_FREE } from '../../../../sims/systems/composite/model-checked/bounds.ts';
import { isStepProperty } from '../../../../sims/systems/composite/model-checked/observer.ts';
import { sampleOf } from '../../../search.ts';
import { actOf } from '../../../sims/model-checker/acts.ts';

const BY_STEP = PROPERTIES.filter(isStepProperty);

function searched(name: string, { bounds, children = 2 }: UnsafeReading, options: Partial<StateSearchOptions>) {
  const draft = parseDraft(name);
  if (!draft.ok) throw new Error(`not a draft: ${name}`);
  const assembly = compositeAssembly(draft.value, actOf(children), { ...FAULT_FREE, ...bounds }, BY_STEP);
  const rows = new StateSpace(assembly, { deadMessages: true });
  return { rows, explored: explore(rows, { ...PLAIN_SEARCH, symmetry: true, ...options }) };
}

describe.each(UNSAFE_READINGS.map((defect) => [defect.ambiguity, defect.draft, defect] as const))(
  '%s: %s',
  (_, name, defect) => {
    const ids = Object.keys(defect.falls);

    test('falls in as many steps as the table says', () => {
      const { rows, explored } = searched(name, defect, { order: 'registry steps', until: ids });
      for (const [id, steps] of Object.entries(defect.falls)) {
        const found = explored.violated.find((each) => each.id === id);
        expect(found, id).toBeDefined();
        if (found !== undefined) expect(pathToViolation(rows, found, true, String).length, id).toBe(steps);
      }
    });
  },
);

/** findings.full.test.ts searches every repair too, through the command. */
test.each(sampleOf(UNSAFE_READINGS, 5))('$ambiguity: the repair $repaired holds', (defect) => {
  const { explored } = searched(defect.repaired, defect, {});
  expect(explored.ended).toBe('complete');
  expect(explored.violated.map(({ id }) => id).filter((id) => id in defect.falls)).toEqual([]);
});
