/**
 * From which states an act can still end well: some way leads, without another mishap and without a violation, to a
 * closed state after which no step violates anything either. Only the ways from the states that are asked about are
 * searched, so no graph of all states is needed.
 */
import { NO_PROPERTIES } from '../../../properties/property-set.ts';
import type { Successor, Successors } from '../successors/successors.ts';
import type { ExplorationContext } from './context.ts';

export class GoodEnds {
  private readonly scene: ExplorationContext;
  private readonly successors: Successors;
  private readonly known = new Map<string, boolean>();
  /** States from which no allowed step, and none after it, violates anything; and some from which one does. */
  private readonly calm = new Map<string, boolean>();
  private left: number;

  /** `mostSteps`: how many steps may be looked at, for all questions together. */
  constructor(scene: ExplorationContext, successors: Successors, mostSteps: number) {
    this.scene = scene;
    this.successors = successors;
    this.left = mostSteps;
  }

  get hasStepsLeft(): boolean {
    return this.left > 0;
  }

  /** Allows more questions; what is known already costs nothing. */
  allow(mostSteps: number): void {
    this.left = mostSteps;
  }

  /** Whether a good end can be reached from this state. Undefined if it would take too many steps to know. */
  isOpen(state: Int32Array): boolean | undefined {
    const first = state.join();
    const answered = this.known.get(first);
    if (answered !== undefined) return answered;
    /** Each state that was visited for this question, and the one from which it was reached. */
    const from = new Map<string, string | undefined>([[first, undefined]]);
    const waiting: (readonly [string, Int32Array])[] = [[first, state]];
    for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
      const [key, at] = next;
      if (!this.hasStepsLeft) return undefined;
      const isEnd =
        this.known.get(key) === true || (this.scene.rows.isClosed(at, this.scene.required) && this.isCalm(at, key));
      if (isEnd === undefined) return undefined;
      if (isEnd) {
        for (let on: string | undefined = key; on !== undefined; on = from.get(on)) this.known.set(on, true);
        return true;
      }
      for (const step of this.stepsFrom(at)) {
        if (!this.isAllowed(step)) continue;
        const to = step.next.join();
        if (from.has(to) || this.known.get(to) === false) continue;
        from.set(to, key);
        waiting.push([to, step.next]);
      }
    }
    for (const key of from.keys()) this.known.set(key, false);
    return false;
  }

  /** An access under way or an armed timer may still do harm when all else has ended. */
  private isCalm(state: Int32Array, first: string): boolean | undefined {
    const from = new Map<string, string | undefined>([[first, undefined]]);
    const waiting: (readonly [string, Int32Array])[] = [[first, state]];
    const isHarmful = (key: string) => {
      for (let on: string | undefined = key; on !== undefined; on = from.get(on)) this.calm.set(on, false);
      return false;
    };
    for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
      const [key, at] = next;
      const known = this.calm.get(key);
      if (known === true) continue;
      if (known === false) return isHarmful(key);
      if (!this.hasStepsLeft) return undefined;
      for (const step of this.stepsFrom(at)) {
        if (step.fault || this.scene.isLuck(step)) continue;
        if (!this.isHarmless(step)) return isHarmful(key);
        const to = step.next.join();
        if (from.has(to)) continue;
        from.set(to, key);
        waiting.push([to, step.next]);
      }
    }
    for (const key of from.keys()) this.calm.set(key, true);
    return true;
  }

  /** Whether a good end can be reached by this step, be it a mishap or not. */
  isKeptBy(step: Successor): boolean | undefined {
    return this.isHarmless(step) ? this.isOpen(step.next) : false;
  }

  /** Whether a way to a good end may take this step: it is no mishap, and violates nothing. */
  isAllowed(step: Successor): boolean {
    return !step.fault && this.isHarmless(step) && !this.scene.isLuck(step);
  }

  private stepsFrom(state: Int32Array): readonly Successor[] {
    const steps = this.successors.of(state);
    this.left -= steps.length;
    return steps;
  }

  private isHarmless({ violated }: Successor): boolean {
    return (violated & this.scene.required) === NO_PROPERTIES;
  }
}
