/** Searches the children of both drafts together, breadth first, for scripts after which their allowed outcomes differ. */

import type { VectorStep } from '../../../properties/results/result.ts';
import type { Pair } from '../comparison/options.ts';
import { type ScriptEnding, type SituationSet, type SituationSets, TooManySituations } from './possibilities.ts';
import { outcomeKey } from './situation.ts';
import { limitsOnNextSteps, MOST_STEPS, mayFollow } from './steps.ts';

/** No longer scripts are begun once this many are known. It bounds the time for drafts with many timers. */
const MOST_SCRIPTS = 12_000;

/** A script, and how it may end under each draft. */
export interface EndedScript {
  readonly steps: readonly VectorStep[];
  readonly endings: Pair<ScriptEnding>;
}

export interface DifferenceSearch {
  /** The scripts whose two endings differ, the shortest first. */
  readonly differences: readonly EndedScript[];
  /** Every script of up to this many steps was searched. */
  readonly searchedSteps: number;
}

interface Prefix {
  readonly steps: readonly VectorStep[];
  readonly possible: Pair<SituationSet>;
}

const outcomesText = ({ outcomes }: ScriptEnding): string => outcomes.map(outcomeKey).join(' or ');

/** Equal for two scripts if each draft allows the same outcomes for both. */
export const endingsKey = ({ endings }: Pick<EndedScript, 'endings'>): string =>
  endings.map(outcomesText).join(' against ');

/** A script is not continued if an earlier one has led both drafts to the same situations, and may be continued in the same ways. */
export function searchDifferences([a, b]: Pair<SituationSets>, steps: readonly VectorStep[]): DifferenceSearch {
  const differences: EndedScript[] = [];
  const known = new Set<string>();

  function continuationsOf(prefix: Prefix): readonly Prefix[] {
    return steps.flatMap((step) => {
      if (!mayFollow(prefix.steps, step)) return [];
      const possible = [a.afterStep(prefix.possible[0], step), b.afterStep(prefix.possible[1], step)] as const;
      const script = [...prefix.steps, step];
      const keyWith = (limits: string): string => `${possible[0].id} ${possible[1].id} ${limits}`;
      if (known.has(keyWith('none')) || known.has(keyWith(limitsOnNextSteps(script)))) return [];
      known.add(keyWith(limitsOnNextSteps(script)));
      const endings = [a.endingOf(possible[0]), b.endingOf(possible[1])] as const;
      if (outcomesText(endings[0]) !== outcomesText(endings[1])) differences.push({ steps: script, endings });
      return [{ steps: script, possible }];
    });
  }

  let prefixes: readonly Prefix[] = [{ steps: [], possible: [a.atStart, b.atStart] }];
  let searchedSteps = 0;
  try {
    for (; searchedSteps < MOST_STEPS && known.size < MOST_SCRIPTS; searchedSteps++)
      prefixes = prefixes.flatMap(continuationsOf);
  } catch (error) {
    if (!(error instanceof TooManySituations)) throw error;
  }
  return { differences, searchedSteps };
}
