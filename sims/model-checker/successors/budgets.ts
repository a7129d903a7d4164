/** A fault may strike only so often in one schedule. The whole counts how much of each budget is used. */
import type { Spontaneous } from '../assembly.ts';
import type { GlobalState } from '../state/state.ts';
import { changed, conditionOf, type PartialStep } from './partial-step.ts';
import type { Reactions } from './reactions.ts';

export class Budgets {
  private readonly reactions: Reactions;
  private readonly names: readonly string[];

  constructor(reactions: Reactions) {
    this.reactions = reactions;
    this.names = Object.keys(reactions.assembly.budgets);
  }

  /** Takes the step's cost off its budget and records its condition. Undefined if the budget is used up. */
  allowed(before: PartialStep, { budget, when }: Spontaneous): PartialStep | undefined {
    const at =
      when === undefined
        ? before
        : changed(before, { when: conditionOf(this.reactions.facts.number(when), before.composite, true) });
    if (budget === undefined) return at;
    const whole = this.spend(at.whole, budget);
    return whole === undefined ? undefined : changed(at, { whole });
  }

  spend(whole: GlobalState, budget: string): GlobalState | undefined {
    const index = this.names.indexOf(budget);
    const used = whole.used[index];
    if (used === undefined) throw new RangeError(`no budget "${budget}"`);
    if (used >= (this.reactions.assembly.budgets[budget] ?? 0)) return undefined;
    const { heads, composites, operator, strays, logDown } = whole;
    return { heads, composites, operator, strays, used: whole.used.with(index, used + 1), logDown };
  }
}
