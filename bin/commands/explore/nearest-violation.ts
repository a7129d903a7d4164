/**
 * Finds the shortest path from the user's position in `finality explore` to a violation, by a breadth-first search with a budget. A state is an array of
 * integers, and a `Successor` is one possible step with its `next` state. `violated` and `required` are bit sets: the properties that the step violates,
 * and those that the draft must keep.
 */
import { hasProperty, NO_PROPERTIES } from '../../../properties/property-set.ts';
import type { explorerPage } from '../../../reports/index.ts';
import type { Explorer } from '../../../sims/model-checker/explorer/explorer.ts';
import type { Successor } from '../../../sims/model-checker/successors/successors.ts';

/** How many steps a search may look at: for every page, and when the user asks for more. */
export const SEARCH_STEP_BUDGETS = { usual: 20_000, further: 200_000 } as const;

type ViolationAhead = NonNullable<Parameters<typeof explorerPage>[1]['ahead']>;

interface Visit {
  readonly state: Int32Array;
  readonly before?: Visit;
  readonly by?: Successor;
}

export class NearestViolation {
  private readonly explorer: Explorer;
  /** For each state on a path that was found: the rest of that path, so that the user can follow it without another search. */
  private readonly knownPaths = new Map<string, readonly Successor[]>();

  constructor(explorer: Explorer) {
    this.explorer = explorer;
  }

  /**
   * `taken` is the position: the index of each step so far among those that were possible. `choices` converts between such indexes and steps. The result is
   * `unknown` if the budget ends before the search does.
   */
  from(taken: readonly number[], budget: number): ViolationAhead {
    const { choices, explorable } = this.explorer;
    const steps = choices.stepsOf(taken) ?? [];
    const state = choices.stateAfter(steps);
    const found = this.knownPaths.get(state.join()) ?? this.search(state, budget);
    if ('kind' in found) return found;
    for (const index of found.keys()) this.knownPaths.set((found[index - 1]?.next ?? state).join(), found.slice(index));
    const violated = (found.at(-1)?.violated ?? NO_PROPERTIES) & explorable.context.required;
    const properties = explorable.context.space.assembly.observer?.properties ?? [];
    return {
      kind: 'found',
      steps: choices.indexesOf([...steps, ...found]).slice(taken.length),
      violates: properties.filter((_, index) => hasProperty(violated, index)),
    };
  }

  private search(start: Int32Array, budget: number): readonly Successor[] | ViolationAhead {
    const { choices, explorable } = this.explorer;
    const seen = new Set([start.join()]);
    let left = budget;
    let level: readonly Visit[] = [{ state: start }];
    for (let depth = 0; level.length > 0; depth++) {
      const next: Visit[] = [];
      for (const before of level) {
        if (left <= 0) return { kind: 'unknown', depth, canGoFurther: budget < SEARCH_STEP_BUDGETS.further };
        for (const by of choices.successors.of(before.state)) {
          left--;
          const visit = { state: by.next, before, by };
          if ((by.violated & explorable.context.required) !== NO_PROPERTIES) return stepsTo(visit);
          const key = by.next.join();
          if (!seen.has(key)) next.push(visit);
          seen.add(key);
        }
      }
      level = next;
    }
    return { kind: 'none', states: seen.size };
  }
}

const stepsTo = ({ before, by }: Visit): readonly Successor[] =>
  before === undefined || by === undefined ? [] : [...stepsTo(before), by];
