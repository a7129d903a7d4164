/**
 * Finds the test vectors of `finality compare A B --vectors`: the shortest scripts after which the children of the two drafts differ from outside. Each `Pair`
 * has the value for A first. A position is searched only if the two children differ there.
 */

import type { Draft } from '../../../model/composite/draft.ts';
import { MachineRefused } from '../../../model/machine/table.ts';
import type { ChangeVector, ChangeVectors } from '../../../properties/results/result.ts';
import type { DraftChange } from '../comparison/comparison.ts';
import type { Pair } from '../comparison/options.ts';
import { ChildMachine, type Position, positionsIn, TTL_MS } from './child-machine.ts';
import { ExactChild } from './exact-child.ts';
import { summaryAndNotes, type VectorFindings } from './notes.ts';
import { SituationSets } from './possibilities.ts';
import { type EndedScript, searchDifferences } from './search.ts';
import { selectVectors } from './selection.ts';
import { outcomesText, scriptTexts } from './sentences.ts';
import { longWaitFor, MOST_STEPS, stepsFor } from './steps.ts';

/** The children that the two drafts have at one position. */
interface Children {
  readonly position: Position;
  readonly machines: Pair<ChildMachine>;
}

export function changeVectors(drafts: Pair<Draft>, change: DraftChange): ChangeVectors {
  const findings = findingsOrObstacle(drafts);
  const { list, addedTimersMs, searchedSteps, missingMessages } = findings;
  const { summary, notes } = summaryAndNotes(drafts, change, findings);
  return { summary, list, ttlMs: TTL_MS, addedTimersMs, searchedSteps, missingMessages, notes };
}

type FindingsWithTimers = VectorFindings & Pick<ChangeVectors, 'addedTimersMs'>;

/** The child of a draft with added roles may have no finite table. The result then has no vectors, and `obstacle` says why. */
function findingsOrObstacle(drafts: Pair<Draft>): FindingsWithTimers {
  try {
    return findingsOf(drafts);
  } catch (error) {
    if (!(error instanceof MachineRefused)) throw error;
    const nothing = { list: [], addedTimersMs: [], searchedSteps: 0, missingMessages: [] };
    return { ...nothing, childrenDiffer: true, obstacle: error.message };
  }
}

function findingsOf([a, b]: Pair<Draft>): FindingsWithTimers {
  const all = positionsIn([a, b]).map(
    (position): Children => ({ position, machines: [new ChildMachine(a, position), new ChildMachine(b, position)] }),
  );
  const addedTimersMs = [...new Set(all.flatMap(({ machines }) => machines.flatMap(addedTimersOf)))].sort(
    (x, y) => x - y,
  );
  const searches = all
    .filter(({ machines }) => !machines[0].isLike(machines[1]))
    .map((children) => searchVectors(children, addedTimersMs));
  return {
    list: searches.flatMap(({ vectors }) => vectors),
    addedTimersMs,
    searchedSteps: Math.min(MOST_STEPS, ...searches.map(({ searchedSteps }) => searchedSteps)),
    missingMessages: [...new Set(all.flatMap(({ machines }) => [...machines[1].missingMessages]))].sort(),
    childrenDiffer: searches.length > 0,
  };
}

const addedTimersOf = ({ timerLengths }: ChildMachine): readonly number[] =>
  [...timerLengths].flatMap(([name, ms]) => (name === 'reservation' ? [] : [ms]));

function searchVectors(
  { position, machines }: Children,
  addedTimersMs: readonly number[],
): { readonly vectors: readonly ChangeVector[]; readonly searchedSteps: number } {
  const possibilitiesOf = (machine: ChildMachine) => new SituationSets(new ExactChild(machine));
  const possibilities = [possibilitiesOf(machines[0]), possibilitiesOf(machines[1])] as const;
  const { differences, searchedSteps } = searchDifferences(possibilities, stepsFor(addedTimersMs));
  const vectors = selectVectors(differences, machines, possibilities, longWaitFor(addedTimersMs)).map((script) =>
    vectorOf(script, position),
  );
  return { vectors, searchedSteps };
}

function vectorOf({ steps, endings: [a, b] }: EndedScript, position: Position): ChangeVector {
  return {
    position,
    steps,
    quietAfterMs: Math.max(a.quietAfterMs, b.quietAfterMs),
    ...((a.waitsForHoldLimit || b.waitsForHoldLimit) && { waitsForHoldLimit: true }),
    allowed: [a.outcomes, b.outcomes],
    ...(b.missingMessage !== undefined && { needs: b.missingMessage }),
    text: { steps: scriptTexts(steps, position), allowed: [outcomesText(a.outcomes), outcomesText(b.outcomes)] },
  };
}
