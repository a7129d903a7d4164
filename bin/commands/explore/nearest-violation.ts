/** The shortest schedule from a place of an exploration to a violation, by a breadth-first search with a budget. */
import { hasProperty, NO_PROPERTIES } from '../../../properties/property-set.ts';
import type { explorerPage } from '../../../reports/index.ts';
import type { Explorer } from '../../../sims/model-checker/explorer/explorer.ts';
import type { Successor } from '../../../sims/model-checker/successors/successors.ts';

/** Steps that are looked at: for every page, and when a user asks for more. */
export const BUDGETS = { usual: 20_000, further: 200_000 } as const;

type ViolationAhead = NonNullable<Parameters<typeof explorerPage>[1]['ahead']>;

interface Visit {
  readonly state: Int32Array;
  readonly before?: Visit;
  readonly by?: Successor;
}

export class NearestViolation {
  private readonly places: Explorer;
  /** By state: the rest of a way that was found, so that a user can follow it without another search. */
  private readonly ways = new Map<string, readonly Successor[]>();

  constructor(places: Explorer) {
    this.places = places;
  }

  /** `taken`: the numbers of steps that are possible. */
  from(taken: readonly number[], budget: number): ViolationAhead {
    const { choices, explorable } = this.places;
    const steps = choices.stepsOf(taken) ?? [];
    const state = choices.stateAfter(steps);
    const found = this.ways.get(state.join()) ?? this.search(state, budget);
    if ('kind' in found) return found;
    for (const index of found.keys()) this.ways.set((found[index - 1]?.next ?? state).join(), found.slice(index));
    const violated = (found.at(-1)?.violated ?? NO_PROPERTIES) & explorable.context.required;
    const properties = explorable.context.space.assembly.observer?.properties ?? [];
    return {
      kind: 'found',
      steps: choices.indexesOf([...steps, ...found]).slice(taken.length),
      violates: properties.filter((_, index) => hasProperty(violated, index)),
    };
  }

  private search(start: Int32Array, budget: number): readonly Successor[] | ViolationAhead {
    const { choices, explorable } = this.places;
    const seen = new Set([start.join()]);
    let left = budget;
    let level: readonly Visit[] = [{ state: start }];
    for (let depth = 0; level.length > 0; depth++) {
      const next: Visit[] = [];
      for (const before of level) {
        if (left <= 0) return { kind: 'unknown', depth, canGoFurther: budget < BUDGETS.further };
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
