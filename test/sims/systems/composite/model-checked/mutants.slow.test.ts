/** Every mutation that schedules of a small composite can show: the shortest of all of them, and the registry's. */

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parseDraft } from '../../../../../model/composite/draft.ts';
import { ACCEPTED_DIFFERENCES, EXPECTED_VERDICTS } from '../../../../../model/registry/index.ts';
import { PROPERTIES, property } from '../../../../../properties/registry.ts';
import { EXPLORED_DIFFERENCES, SHORTER_IN_SIMULATOR } from '../../../../../scripts/explored-differences.ts';
import type { RecordedTable } from '../../../../../scripts/mutations-page.ts';
import { checkingClosure } from '../../../../../sims/model-checker/liveness/closure.ts';
import { PLAIN_SEARCH } from '../../../../../sims/model-checker/search/options.ts';
import { explore } from '../../../../../sims/model-checker/search/search.ts';
import { StateSpace } from '../../../../../sims/model-checker/successors/state-space.ts';
import { compositeAssembly } from '../../../../../sims/systems/composite/model-checked/assembly.ts';
import {
  boundsOfMutant,
  EXPLORED_MUTANTS,
  type ExploredMutant,
} from '../../../../../sims/systems/composite/model-checked/mutants.ts';
import { isStepProperty } from '../../../../../sims/systems/composite/model-checked/observer.ts';
import { searchableComposite } from '../../../../../sims/systems/composite/model-checked/searchable.ts';
import { sample } from '../../../../level.ts';
import { sampleOf } from '../../../../search.ts';
import { follow } from '../../../model-checker/registry-schedule.ts';
import { actFor, type ExploredRow, exploreMutant, mutantDraft } from './explored-mutant.ts';

const BY_STEP = PROPERTIES.filter(isStepProperty);
const isAccepted = (id: string, by: string) => ACCEPTED_DIFFERENCES.some((each) => each.id === id && each.by === by);

const known = new Map<string, ExploredRow>();
function explored(mutant: ExploredMutant): ExploredRow {
  const key = JSON.stringify(mutant);
  const row = known.get(key) ?? exploreMutant(mutant);
  known.set(key, row);
  return row;
}
const recorded = JSON.parse(
  readFileSync(new URL('../../../../golden/mutants.json', import.meta.url), 'utf8'),
) as RecordedTable;

describe('the shortest of all schedules', () => {
  test.each(
    sample(
      EXPLORED_MUTANTS.map((mutant) => [mutant.id, mutant] as const),
      4,
      1,
    ),
  )(
    "%s: every property that the registry names falls, in the registry's number of steps or a listed one",
    (id, mutant) => {
      for (const { by, steps, expected } of explored(mutant).kills) {
        if (isAccepted(id, by)) {
          expect(steps, by).toBeNull();
          continue;
        }
        expect(steps, by).not.toBeNull();
        if (expected !== null) expect(steps, by).toBe(expected);
      }
    },
  );

  test.each(
    sample(
      EXPLORED_MUTANTS.filter(({ liveness }) => liveness).map((mutant) => [mutant.id, mutant] as const),
      3,
    ),
  )('%s never closes on some fair way', (_, mutant) => {
    const fairness = { A5: true, A6: true, A7: true };
    const slices = checkingClosure(
      [searchableComposite(mutantDraft(mutant), actFor(mutant), boundsOfMutant(mutant))],
      property('T2'),
      100_000,
      fairness,
    );
    for (;;) {
      const slice = slices.next();
      if (slice.done !== true) continue;
      expect(slice.value.verdict).toBe('violated');
      return;
    }
  });

  test.each(
    sample(
      EXPLORED_MUTANTS.map((mutant) => [mutant.id, mutant] as const),
      4,
      1,
    ),
  )('%s: the simulator finds the same properties violated, and no shorter schedule', (id, mutant) => {
    const row = recorded.rows.find(({ mutation }) => mutation === id);
    for (const { by, steps } of explored(mutant).kills) {
      const simulated = row?.kills.find((kill) => kill.by === by);
      expect(simulated?.outcome === 'killed', by).toBe(steps !== null);
      const more = SHORTER_IN_SIMULATOR.find((each) => each.id === id && each.by === by)?.more;
      const wider = { ...mutant, ...more, bounds: { ...mutant.bounds, ...more?.bounds } };
      const least = more === undefined ? steps : explored(wider).kills.find((kill) => kill.by === by)?.steps;
      if (steps !== null) expect(simulated?.steps, by).toBeGreaterThanOrEqual(least ?? Number.POSITIVE_INFINITY);
      if (more !== undefined) expect(simulated?.steps, by).toBeLessThan(steps ?? 0);
    }
  });

  test('every difference is one, and belongs to a row that is explored', () => {
    for (const { id, by, steps } of EXPLORED_DIFFERENCES) {
      expect(EXPLORED_MUTANTS.some((mutant) => mutant.id === id)).toBe(true);
      const kill = EXPECTED_VERDICTS.find((each) => each.id === id)?.caughtBy.find((each) => each.by === by);
      expect(kill?.steps, `${id} ${by}`).not.toBe(steps);
    }
  });
});

describe("the registry's schedule on our machines", () => {
  const played = EXPLORED_DIFFERENCES.flatMap(({ id, by, clause, registryReplay: each }) =>
    each === undefined ? [] : [[id, by, clause, each] as const],
  );

  test.each(played)('%s, %s: is refused where %s says', (id, by, _, { schedule, refusedAt }) => {
    const mutant = EXPLORED_MUTANTS.find((each) => each.id === id);
    if (mutant === undefined) throw new Error(`${id} is not explored`);
    const properties = BY_STEP.filter((each) => each.id === by);
    const space = new StateSpace(
      compositeAssembly(mutantDraft(mutant), actFor(mutant), boundsOfMutant(mutant), properties),
      {
        deadMessages: true,
      },
    );
    const followed = follow(space, schedule, (place) => `child ${place + 1}`);
    expect(followed.refusedAt).toBe(refusedAt);
    expect(followed.ends.length > 0).toBe(refusedAt === null);
  });
});

describe('the same bounds without the mutation', () => {
  const bounds = new Map(
    EXPLORED_MUTANTS.filter(({ under }) => under === undefined).map((mutant) => [
      JSON.stringify([boundsOfMutant(mutant), actFor(mutant)]),
      mutant,
    ]),
  );

  test.each(
    sampleOf(
      [...bounds.values()].map((mutant) => [mutant.id, mutant] as const),
      6,
      1,
    ),
  )('as for %s: nothing falls', (_, mutant) => {
    const reference = parseDraft('reference');
    if (!reference.ok) throw new Error('no reference');
    const assembly = compositeAssembly(reference.value, actFor(mutant), boundsOfMutant(mutant), BY_STEP);
    const { ended, violated } = explore(new StateSpace(assembly, { deadMessages: true }), {
      ...PLAIN_SEARCH,
      symmetry: true,
    });
    expect(ended).toBe('complete');
    expect(violated.map(({ id }) => id)).toEqual([]);
  });
});
