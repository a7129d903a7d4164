/** Searches every schedule of a mutant, and sets the lengths beside those of the registry. */

import { type Draft, parseDraft } from '../../../../../model/composite/draft.ts';
import { EXPECTED_VERDICTS } from '../../../../../model/registry/index.ts';
import { EXPLORED_DIFFERENCES } from '../../../../../scripts/explored-differences.ts';
import { type Act, childNameAtIndex } from '../../../../../sims/composite/act.ts';
import { pathToViolation } from '../../../../../sims/model-checker/counterexamples/reconstruction.ts';
import { PLAIN_SEARCH } from '../../../../../sims/model-checker/search/options.ts';
import { explore } from '../../../../../sims/model-checker/search/search.ts';
import { StateSpace } from '../../../../../sims/model-checker/successors/state-space.ts';
import { compositeAssembly } from '../../../../../sims/systems/composite/model-checked/assembly.ts';
import { boundsOfMutant, type ExploredMutant } from '../../../../../sims/systems/composite/model-checked/mutants.ts';
import { STEP_PROPERTIES } from '../../../../../sims/systems/composite/model-checked/observer.ts';
import { plainAct } from '../../../../../sims/systems/composite/model-checked/searchable.ts';

/** One property that must notice a mutant, and the length of the shortest schedule in which it does. */
export interface ExploredKill {
  readonly by: string;
  readonly registry: number | null;
  /** Null if no schedule violates it. */
  readonly steps: number | null;
  /** The expected length: the registry's, or that of a listed difference; null if the registry gives none. */
  readonly expected: number | null;
  readonly reason: string | null;
}

export interface ExploredRow {
  readonly id: string;
  readonly draft: string;
  readonly states: number;
  readonly kills: readonly ExploredKill[];
}

export function mutantDraft({ id, under = '' }: ExploredMutant): Draft {
  const draft = parseDraft(`reference+${id}${under}`);
  if (!draft.ok) throw new RangeError(`no draft reference+${id}${under}`);
  return draft.value;
}

/** An act for a mutant: only children, without special properties. */
export const actFor = ({ children = 2, optional = 0 }: ExploredMutant): Act => plainAct(children, optional);

/** Searches every schedule of a mutant. Properties that only the end of a run can show are left out. */
export function exploreMutant(mutant: ExploredMutant): ExploredRow {
  const draft = mutantDraft(mutant);
  const act = actFor(mutant);
  const space = new StateSpace(compositeAssembly(draft, act, boundsOfMutant(mutant), STEP_PROPERTIES), {
    deadMessages: true,
  });
  const explored = explore(space, { ...PLAIN_SEARCH, order: 'registry steps', symmetry: true });
  const expected = EXPECTED_VERDICTS.find(({ id }) => id === mutant.id)?.caughtBy ?? [];
  return {
    id: mutant.id,
    draft: draft.name,
    states: explored.states,
    kills: expected
      .filter(({ by }) => STEP_PROPERTIES.some(({ id }) => id === by))
      .map(({ by, steps }): ExploredKill => {
        const found = explored.violated.find(({ id }) => id === by);
        const difference = EXPLORED_DIFFERENCES.find((each) => each.id === mutant.id && each.by === by);
        return {
          by,
          registry: steps,
          steps:
            found === undefined
              ? null
              : pathToViolation(space, found, true, (place) => childNameAtIndex(act, place)).length,
          expected: difference?.steps ?? steps,
          reason: difference?.reason ?? null,
        };
      }),
  };
}
