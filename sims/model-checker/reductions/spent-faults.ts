/**
 * A fault that leaves no trace, such as a restart at which nothing is under way, still uses its budget. The search would
 * then visit all later states a second time. This reduction skips a state if an expanded state differs from it only by
 * having used less of the budgets.
 *
 * No machine and no monitor reads a budget, and a budget that is left only enables steps. So the expanded state has every
 * path of the skipped one, with the same observations. It was expanded earlier, so no shortest path is lost.
 */
import { IntLists } from '../../../properties/int-tables.ts';
import { keyOfGlobalState } from '../state/state.ts';
import { FIRST_CHILD_FIELD, globalIdIn, type StateVector } from '../state/state-vector.ts';
import type { StateSpace } from '../successors/state-space.ts';

export class SpentFaults {
  private readonly space: StateSpace;
  /** These number the global states, and the full states, without their budgets. `IntLists` gives equal lists of integers the same number. */
  private readonly globalsWithoutBudgets = new IntLists();
  private readonly statesWithoutBudgets = new IntLists();
  private readonly withoutBudgetsByGlobalId: number[] = [];
  /** For each state without budgets, the ids of the global states with which it has been expanded. */
  private readonly expandedWith: number[][] = [];

  constructor(space: StateSpace) {
    this.space = space;
  }

  /** Returns false if the state can be skipped. Otherwise the caller must expand the state. */
  shouldExpand(state: StateVector): boolean {
    const { globals } = this.space;
    const globalId = globalIdIn(state);
    const global = globals.get(globalId);
    this.withoutBudgetsByGlobalId[globalId] ??= keyOfGlobalState(
      { ...global, budgetsUsed: [] },
      this.globalsWithoutBudgets,
    ).number();
    this.statesWithoutBudgets.add(this.withoutBudgetsByGlobalId[globalId]);
    for (let field = FIRST_CHILD_FIELD; field < state.length; field++)
      this.statesWithoutBudgets.add(state[field] as number);
    const number = this.statesWithoutBudgets.number();
    const earlier = this.expandedWith[number] ?? [];
    const hasUsedNoMore = (otherId: number): boolean =>
      globals.get(otherId).budgetsUsed.every((used, budget) => used <= (global.budgetsUsed[budget] as number));
    if (earlier.some(hasUsedNoMore)) return false;
    this.expandedWith[number] = [...earlier, globalId];
    return true;
  }
}
