/** A wrong draft never passes because its occasion was left out of the bounds. */
import { describe, expect, test } from 'vitest';
import { parseDraft } from '../../../../../model/composite/draft.ts';
import { MUTATIONS } from '../../../../../model/composite/mutations.ts';
import { expectedVerdict } from '../../../../../model/registry/index.ts';
import { PROPERTIES } from '../../../../../properties/registry.ts';
import { blindSpots } from '../../../../../sims/systems/composite/model-checked/blind-spots.ts';
import { type CompositeBounds, FAULT_FREE } from '../../../../../sims/systems/composite/model-checked/bounds.ts';
import { EXPLORED_MUTANTS } from '../../../../../sims/systems/composite/model-checked/mutants.ts';
import { isStepProperty } from '../../../../../sims/systems/composite/model-checked/observer.ts';
import { actOf } from '../../../model-checker/acts.ts';

function draftOf(name: string) {
  const parsed = parseDraft(name);
  if (!parsed.ok) throw new Error(`not a draft: ${name}`);
  return parsed.value;
}
const reasons = (name: string, bounds: Partial<CompositeBounds>, children = 2, liveness = false) =>
  Object.fromEntries(blindSpots(draftOf(name), actOf(children), { ...FAULT_FREE, ...bounds }, liveness));
const bySchedules = MUTATIONS.filter(({ id }) => expectedVerdict(id)?.judgedBy === 'simulator').map(({ id }) => id);

describe('what is not judged', () => {
  test('is nothing of the reference draft', () => {
    expect(reasons('reference', {})).toEqual({});
  });

  test.each(bySchedules)(
    '%s: where nothing may go wrong, either its own row needs nothing or somebody says what is missing',
    (id) => {
      const row = EXPLORED_MUTANTS.find((each) => each.id === id);
      const calm = row !== undefined && Object.keys(row.bounds).length === 0 && row.under === undefined;
      const found = reasons(`reference+${id}`, {}, 3);
      const elsewhere = expectedVerdict(id)?.caughtBy.filter(
        ({ by }) => !PROPERTIES.some((each) => each.id === by && isStepProperty(each)),
      );
      if (!calm || row?.optional !== undefined) expect(Object.keys(found).length).toBeGreaterThan(0);
      else expect(Object.keys(found)).toEqual(elsewhere?.map(({ by }) => by));
    },
  );

  test.each(EXPLORED_MUTANTS.filter(({ optional }) => optional === undefined))(
    '$id: within the bounds of its row only what a clock or an end shows',
    ({ id, bounds, under = '', liveness, children }) => {
      const found = reasons(`reference${under}+${id}`, bounds, children ?? 2, liveness === true);
      for (const by of Object.keys(found)) expect(['TB', 'CLOSE', 'T2']).toContain(by);
    },
  );

  test('names the option that is missing', () => {
    expect(reasons('reference+M-40', {}).LIN).toBe('M-40 shows only with --allow replica');
    expect(reasons('reference+M-58', {}).COVER).toBe('M-58 shows only with --allow stop --children 3');
    expect(reasons('reference+M-28', { rogueActs: 2 }).I1).toBe(
      "M-28 shows only with the draft's switch coordinator=rogue",
    );
    expect(reasons('reference+M-07', {}).EXTRA).toContain('--composites 2');
    expect(reasons('reference+M-07', { composites: 2 })).toEqual({});
    expect(reasons('reference+M-16', {}).TB).toContain('needs a clock');
    expect(reasons('reference+M-19', { coordinatorCrashes: 1 }).T2).toContain('--no-closure');
  });
});
