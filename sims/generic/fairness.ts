/**
 * Decides which cycles of a search's graph are weakly fair, so that `liveness.ts` reports only infinite runs that a real system could take. A fair
 * cycle has no fault, and:
 * - a step that is possible all along the cycle is taken in it;
 * - a timer that runs all along fires in it, or is started anew;
 * - a promise is not overtaken by timers for ever;
 * - under the model's option `time`, time passes. Every clock ends in the cycle, so it is enough that one state has nothing that is due at once.
 *
 * If a lost message just never arrives (`losesWithoutStep`), only the messages that the cycle itself sends arrive in it, and must be delivered.
 * A step is *owed* if fairness demands it. A step with `ends` settles a promise that a machine has invoked.
 */
import type { PausableWork } from '../model-checker/pace.ts';
import { type EdgeTest, Graph } from './graph.ts';
import type { GenericStep } from './steps.ts';

/**
 * A set of states that contains a fair cycle. The edges that `stays` accepts connect it strongly, and `isOwed` accepts the steps that fairness
 * demands there.
 */
export interface FairPart {
  readonly region: number;
  readonly stays: EdgeTest;
  readonly isOwed: (step: GenericStep) => boolean;
}

/** Ordinary weak fairness applies to a plain step. Timers and promises have their own rules, and a missed deadline (`late`) never has to happen. */
const isPlain = ({ isFault, kind, ends }: GenericStep): boolean =>
  !isFault && kind !== 'timer' && kind !== 'late' && ends === undefined;

/** The different outcomes of one promise count as the same step. */
const isAlike = (a: GenericStep, b: GenericStep): boolean =>
  a === b || (a.ends !== undefined && a.ends === b.ends && a.party === b.party);

export class FairGraph extends Graph {
  /** A bit for each edge, which is set once the edge is known to lie on no fair cycle. */
  private readonly ruledOut = new Uint8Array((this.search.edges >>> 3) + 1);

  /**
   * Returns the fair parts of a strongly connected component. A step that is possible in every state of the component, and taken in none, rules out
   * all its cycles. If that step delivers a message that may be lost, it rules out only the cycles that send the message.
   */
  *fairParts(component: Int32Array): PausableWork<readonly FairPart[]> {
    const { pace } = this;
    const { space } = this.search;
    const region = this.newRegionOf(component);
    const stays: EdgeTest = (edge) => this.regionOf(this.target(edge)) === region && this.mayTake(edge);
    const neglected = yield* this.neglectedIn(component, stays);
    if (!neglected.every(this.isLossy)) return [];
    if (yield* pace.every(component, (state) => this.isInstant(state))) return [];
    for (const duty of yield* this.timersAndPromisesIn(component)) {
      if (yield* pace.some(component, (state) => this.satisfyingEdge(state, duty, stays) !== undefined)) continue;
      if (duty.kind === 'timer' && space.clocks !== undefined) return [];
      const rest = yield* pace.filter(component, (state) => !this.isPossible(state, duty));
      if (rest.length < component.length) return yield* this.fairPartsAmong(rest);
    }
    if (!space.losesWithoutStep) return [{ region, stays, isOwed: (step) => !step.isFault }];
    const { isOwed, hasRuledOut } = yield* this.ruleOutByMessages(component, stays, neglected);
    return hasRuledOut ? yield* this.fairPartsAmong(component) : [{ region, stays, isOwed }];
  }

  /** Builds a fair cycle from `entry` back to it. Each owed step that is possible at the entry is taken on the way, or becomes impossible. */
  *fairCycle(entry: number, { stays, isOwed }: FairPart): PausableWork<readonly GenericStep[]> {
    const cycle: number[] = [];
    const stateAfter = (steps: number): number => (steps === 0 ? entry : this.target(cycle[steps - 1] as number));
    const here = (): number => stateAfter(cycle.length);
    const goTo = (isGoal: (state: number) => boolean): PausableWork<void> => this.extend(cycle, here(), stays, isGoal);
    const pending = new Set([...this.edges(entry).map((edge) => this.step(edge)), ...this.timers(entry)]);
    for (const step of pending) {
      if (!isOwed(step) || step.kind === 'late') continue;
      const isOff = (state: number): boolean =>
        step.kind === 'timer' ? !this.timers(state).includes(step) : isPlain(step) && !this.isPossible(state, step);
      const settles = (edge: number, index: number): boolean =>
        isOff(this.target(edge)) || this.satisfyingEdge(stateAfter(index), step, (each) => each === edge) !== undefined;
      if (cycle.some(settles)) continue;
      yield* goTo((state) => isOff(state) || this.satisfyingEdge(state, step, stays) !== undefined);
      const edge = isOff(here()) ? undefined : this.satisfyingEdge(here(), step, stays);
      if (edge !== undefined) cycle.push(edge);
    }
    yield* goTo((state) => !this.isInstant(state));
    yield* goTo((state) => state === entry);
    return cycle.map((edge) => this.step(edge));
  }

  private readonly mayTake: EdgeTest = (edge) =>
    this.isFaultFree(edge) && (((this.ruledOut[edge >>> 3] as number) >> (edge & 7)) & 1) === 0;

  private readonly isLossy = (step: GenericStep): boolean =>
    this.search.space.losesWithoutStep && step.kind === 'deliver';

  /** Appends the edges of a shortest path to a goal, if there is one. */
  private *extend(
    path: number[],
    from: number,
    mayTake: EdgeTest,
    isGoal: (state: number) => boolean,
  ): PausableWork<void> {
    const reached = yield* this.reached(Int32Array.of(from), mayTake);
    const goal = yield* this.pace.find(reached.states, isGoal);
    for (const edge of reached.pathTo(goal ?? from).edges) path.push(edge);
  }

  private *fairPartsAmong(states: Int32Array): PausableWork<readonly FairPart[]> {
    const parts: FairPart[] = [];
    for (const component of yield* this.components(states, this.mayTake)) {
      for (const part of yield* this.fairParts(component)) parts.push(part);
      if (this.pace.isPauseDue()) yield;
    }
    return parts;
  }

  private isPossible(state: number, step: GenericStep): boolean {
    return this.hasEdge(state, (edge) => this.step(edge) === step);
  }

  /** Returns the plain steps that are possible in all these states, and always lead out of them. */
  private *neglectedIn(states: Int32Array, stays: EdgeTest): PausableWork<readonly GenericStep[]> {
    const leavingFrom = (state: number): GenericStep[] =>
      this.edges(state)
        .filter((edge) => !stays(edge))
        .map((edge) => this.step(edge));
    let neglected = leavingFrom(states[0] as number).filter(isPlain);
    for (let index = 1; index < states.length && neglected.length > 0; index++) {
      const leaving = leavingFrom(states[index] as number);
      neglected = neglected.filter((step) => leaving.includes(step));
      if (this.pace.isPauseDue()) yield;
    }
    return neglected;
  }

  /** Rules out the edges that send a neglected message, and the edges that deliver a message which no edge among these states sends. */
  private *ruleOutByMessages(
    states: Int32Array,
    stays: EdgeTest,
    neglected: readonly GenericStep[],
  ): PausableWork<Pick<FairPart, 'isOwed'> & { readonly hasRuledOut: boolean }> {
    const { space, visited } = this.search;
    const sentHere = new Set<number>();
    let hasRuledOut = false;
    const ruleOut = (edge: number): void => {
      (this.ruledOut[edge >>> 3] as number) |= 1 << (edge & 7);
      hasRuledOut = true;
    };
    yield* this.pace.each(states, (state) => {
      for (const edge of this.edges(state).filter(stays)) {
        const { sent } = space.effectsOf(visited.state(state), this.step(edge));
        for (const message of sent) sentHere.add(message);
        if (neglected.some(({ what }) => sent.includes(what))) ruleOut(edge);
      }
    });
    const isOwed = (step: GenericStep): boolean => !step.isFault && (!this.isLossy(step) || sentHere.has(step.what));
    yield* this.pace.each(states, (state) => {
      for (const edge of this.edges(state).filter(stays)) if (!isOwed(this.step(edge))) ruleOut(edge);
    });
    return { isOwed, hasRuledOut };
  }

  /** Says whether something is due at once in this state, so that no time can pass. */
  private isInstant(state: number): boolean {
    const { space, visited } = this.search;
    return space.clocks?.isDueAtOnce(visited.state(state)[space.zoneIndex] as number) === true;
  }

  /** Returns the timers that run in all these states, and the ends of promises that are possible in some. */
  private *timersAndPromisesIn(states: Int32Array): PausableWork<ReadonlySet<GenericStep>> {
    let timers = this.timers(states[0] as number);
    for (let index = 1; index < states.length && timers.length > 0; index++) {
      const running = this.timers(states[index] as number);
      timers = timers.filter((timer) => running.includes(timer));
      if (this.pace.isPauseDue()) yield;
    }
    const duties = new Set(timers);
    yield* this.pace.each(states, (state) => {
      for (const edge of this.edges(state)) {
        const step = this.step(edge);
        if (step.ends !== undefined && !step.isFault) duties.add(step);
      }
    });
    return duties;
  }

  /** Returns an edge from this state that satisfies an owed step: the edge takes the step, restarts its timer, or abandons its promise. */
  private satisfyingEdge(state: number, owed: GenericStep, mayTake: EdgeTest): number | undefined {
    const { space, visited } = this.search;
    const edges = this.edges(state).filter(mayTake);
    const renews = (step: GenericStep): boolean =>
      space
        .effectsOf(visited.state(state), step)
        .rows.some(({ party, restartedTimers: restarts, abandonedPromises: abandons }) =>
          owed.ends === undefined
            ? restarts.includes(owed.what)
            : step.kind !== 'timer' && party === owed.party && abandons.includes(owed.ends),
        );
    return (
      edges.find((edge) => isAlike(this.step(edge), owed)) ??
      edges.find((edge) => !isPlain(owed) && renews(this.step(edge)))
    );
  }
}
