/**
 * Looks in the graph of a search for a way on which something stays owed for ever. Faults are finitely many, so the way
 * ends in a cycle without any. It must be weakly fair: a step that stays possible all along the cycle is taken in it.
 * A timer that runs all along fires in it, or is started anew. A promise is not overtaken by timers for ever. Under `time`, time
 * goes on in the cycle: every clock ends in it, so it can as soon as one state has nothing that is due at once.
 *
 * Where a lost message is one that just never arrives, only the messages that a cycle sends arrive in it, and are owed.
 */
import { Graph } from './graph.ts';
import type { Search } from './search.ts';
import type { Step } from './steps.ts';

/** Per state. */
export interface Obligation {
  readonly arises: (state: Int32Array) => boolean;
  readonly isMet: (state: Int32Array) => boolean;
}

export interface Lasso {
  /** From the first state to the one at which the cycle begins. */
  readonly stem: readonly number[];
  /** Empty if nothing more happens. */
  readonly cycle: readonly Step[];
}

export interface Owed {
  readonly hasArisen: boolean;
  /** The states in which it is owed. */
  readonly owers: readonly number[];
  readonly lasso: Lasso | undefined;
  /** Under symmetry a cycle may come back with the parties exchanged, so its fairness cannot be judged. */
  readonly hasCycles: boolean;
}

export function owedIn(search: Search, { arises, isMet }: Obligation): Owed {
  const graph = new FairGraph(search);
  const { expanded, visited, space } = search;
  const [isOpen, isDue] = [new Uint8Array(visited.size), new Uint8Array(visited.size)];
  const vector = new Int32Array(space.width);
  let hasArisen = false;
  for (let state = 0; state < expanded; state++) {
    visited.state(state, vector);
    isOpen[state] = Number(!isMet(vector));
    if (!arises(vector)) continue;
    hasArisen = true;
    isDue[state] = isOpen[state] as number;
  }
  /** Owed in a state: it is reached from one in which the obligation arose, without being met in between. */
  const owing = graph.reached(
    [...isDue.keys()].filter((state) => isDue[state] === 1),
    (edge) => isOpen[graph.target(edge)] === 1,
  );
  const { isCalm } = graph;
  const owers = [...owing.keys()];
  const components = graph.components(owers, isCalm);
  const hasCycles = components.some(
    ([first = 0, second]) =>
      second !== undefined || graph.edges(first).some((edge) => isCalm(edge) && graph.target(edge) === first),
  );
  const fair = components.flatMap((states) => graph.fairParts(states, isCalm));
  if (fair.length === 0) return { hasArisen, hasCycles, owers, lasso: undefined };
  const partOf = new Map(fair.flatMap((part) => [...part.states].map((state) => [state, part] as const)));
  const entry = owers.find((state) => partOf.has(state)) as number;
  const edges = graph.wayTo(entry, owing);
  const arisen = edges[0] === undefined ? entry : edges[0].from;
  const stem = [...search.chain(arisen), ...edges.map(({ edge }) => graph.target(edge))];
  return { hasArisen, hasCycles, owers, lasso: { stem, cycle: graph.fairCycle(entry, partOf.get(entry) as FairPart) } };
}

/** States that are strongly connected by the edges that `stays` takes, and the steps that must not be neglected there. */
interface FairPart {
  readonly states: ReadonlySet<number>;
  readonly stays: (edge: number) => boolean;
  readonly isOwed: (step: Step) => boolean;
}

/** Timers and promises have rules of their own, and no deadline has to be missed. */
const isPlain = ({ isFault, kind, ends }: Step): boolean =>
  !isFault && kind !== 'timer' && kind !== 'late' && ends === undefined;

const isAlike = (a: Step, b: Step): boolean =>
  a === b || (a.ends !== undefined && a.ends === b.ends && a.party === b.party);

class FairGraph extends Graph {
  /**
   * A step that is possible in every state of a component, and taken in none, rules out all its cycles. If it is the
   * delivery of a message that may be lost, it rules out only those that send the message.
   */
  fairParts(component: readonly number[], mayTake: (edge: number) => boolean): readonly FairPart[] {
    const { space, visited } = this.search;
    const states = new Set(component);
    const stays = (edge: number): boolean => states.has(this.target(edge)) && mayTake(edge);
    const isLossy = (step: Step): boolean => space.impliesLoss && step.kind === 'deliver';
    let neglected = this.edges(component[0] as number).flatMap((edge) =>
      isPlain(this.step(edge)) ? this.step(edge) : [],
    );
    for (const state of component) {
      const waiting = this.edges(state).flatMap((edge) => (stays(edge) ? [] : this.step(edge)));
      neglected = neglected.filter((step) => waiting.includes(step));
    }
    if (!neglected.every(isLossy)) return [];
    if (component.every((state) => this.isInstant(state))) return [];
    for (const duty of this.dutiesIn(component)) {
      if (component.some((state) => this.discharging(state, duty, stays) !== undefined)) continue;
      if (duty.kind === 'timer' && space.clocks !== undefined) return [];
      const rest = component.filter((state) => !this.edges(state).some((edge) => this.step(edge) === duty));
      if (rest.length === 0) return [];
      if (rest.length < component.length)
        return this.components(rest, mayTake).flatMap((part) => this.fairParts(part, mayTake));
    }
    if (!space.impliesLoss) return [{ states, stays, isOwed: (step) => !step.isFault }];
    const sends = new Map<number, readonly number[]>();
    for (const state of component)
      for (const edge of this.edges(state).filter(stays))
        sends.set(edge, space.effectsOf(visited.state(state), this.step(edge)).sent);
    const sent = new Set([...sends.values()].flat());
    const isOwed = (step: Step): boolean => !step.isFault && (!isLossy(step) || sent.has(step.what));
    const isKept = (edge: number): boolean =>
      sends.has(edge) && isOwed(this.step(edge)) && !neglected.some(({ what }) => sends.get(edge)?.includes(what));
    if ([...sends.keys()].every(isKept)) return [{ states, stays, isOwed }];
    return this.components(component, isKept).flatMap((part) => this.fairParts(part, isKept));
  }

  /** Each owed step that is possible at the entry is taken, or becomes impossible, before the cycle comes back. */
  fairCycle(entry: number, { stays, isOwed }: FairPart): readonly Step[] {
    const cycle: number[] = [];
    const here = (): number => (cycle.length === 0 ? entry : this.target(cycle.at(-1) as number));
    const goTo = (isGoal: (state: number) => boolean): void => {
      const reached = this.reached([here()], stays);
      cycle.push(...this.wayTo([...reached.keys()].find(isGoal) ?? here(), reached).map(({ edge }) => edge));
    };
    const possible = this.edges(entry).map((edge) => this.step(edge));
    for (const step of [...new Set([...possible, ...this.timers(entry)])].filter(
      (each) => isOwed(each) && each.kind !== 'late',
    )) {
      const isOff = (state: number): boolean =>
        step.kind === 'timer'
          ? !this.timers(state).includes(step)
          : isPlain(step) && !this.edges(state).some((edge) => this.step(edge) === step);
      const from = (index: number): number => (index === 0 ? entry : this.target(cycle[index - 1] as number));
      if (
        cycle.some(
          (edge, index) =>
            isOff(this.target(edge)) || this.discharging(from(index), step, (each) => each === edge) !== undefined,
        )
      )
        continue;
      goTo((state) => isOff(state) || this.discharging(state, step, stays) !== undefined);
      const edge = isOff(here()) ? undefined : this.discharging(here(), step, stays);
      if (edge !== undefined) cycle.push(edge);
    }
    goTo((state) => !this.isInstant(state));
    goTo((state) => state === entry);
    return cycle.map((edge) => this.step(edge));
  }

  private isInstant(state: number): boolean {
    const { space, visited } = this.search;
    return space.clocks?.isInstant(visited.state(state)[space.zone] as number) === true;
  }

  /** The timers that run in all these states, and the promises that can end in some. */
  private dutiesIn(states: readonly number[]): ReadonlySet<Step> {
    const timers = states
      .map((state) => this.timers(state))
      .reduce((all, own) => all.filter((timer) => own.includes(timer)));
    const steps = states.flatMap((state) => this.edges(state).map((edge) => this.step(edge)));
    return new Set([...timers, ...steps.filter(({ ends, isFault }) => ends !== undefined && !isFault)]);
  }

  /** An edge from this state after which the step is not owed from before. */
  private discharging(state: number, owed: Step, mayTake: (edge: number) => boolean): number | undefined {
    const { space, visited } = this.search;
    const edges = this.edges(state).filter(mayTake);
    const renews = (step: Step): boolean =>
      space
        .effectsOf(visited.state(state), step)
        .rows.some(({ party, restarts, abandons }) =>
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
