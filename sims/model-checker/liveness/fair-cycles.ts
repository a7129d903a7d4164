import { remembered } from '../state/state.ts';
import { firesAt } from '../successors/actions.ts';
import type { Spoken, Successor } from '../successors/successors.ts';
import { componentsOf } from './components.ts';
import { type Edge, type Graph, wayTo } from './graph.ts';

export interface Fairness {
  readonly A5: boolean;
  readonly A6: boolean;
  readonly A7: boolean;
  /** From some moment on only the child's timers fire: the other side has fallen silent. */
  readonly isAlone?: true;
  /** No message has to arrive. */
  readonly owesNoMessage?: true;
  /** A6 ends every outage of the log, but a child may still go without its answers for ever. */
  readonly owesNoAnswer?: true;
}

export interface Lasso {
  readonly stem: readonly Successor[];
  /** Ends where it began. Empty if nothing happens any more. */
  readonly loop: readonly Successor[];
}

const STARTS = 'the coordinator starts';

/** Steps of a coordinator that only A7 requires. */
export const BY_A7: ReadonlySet<string> = new Set([
  STARTS,
  'the coordinator starts, second',
  'the coordinator restarts',
  'the coordinator restarts, second',
]);

export class Liveness {
  private readonly graph: Graph;
  private readonly closed: Uint8Array;
  private readonly started: Uint8Array;

  constructor(graph: Graph) {
    this.graph = graph;
    const { states, rows } = graph;
    this.started = startedStates(graph);
    this.closed = Uint8Array.from(states, (state) => Number(rows.isClosed(state)));
  }

  get closedStates(): number {
    return this.closed.reduce((sum, each) => sum + each, 0);
  }

  /** The steps to a state from which no repair and no waiting leads to a closed state. Undefined if there is none. */
  stuck(): readonly Successor[] | undefined {
    const { edges, states } = this.graph;
    const before: number[][] = states.map(() => []);
    for (const [from, all] of edges.entries()) {
      for (const { to, step } of all) if (!step.fault) (before[to] as number[]).push(from);
    }
    const canClose = Uint8Array.from(this.closed);
    const open = states.flatMap((_, state) => (canClose[state] === 1 ? [state] : []));
    for (let state = open.pop(); state !== undefined; state = open.pop()) {
      for (const from of before[state] as number[]) {
        if (canClose[from] === 1) continue;
        canClose[from] = 1;
        open.push(from);
      }
    }
    const stuck = canClose.indexOf(0);
    return stuck < 0 ? undefined : wayTo(this.graph, stuck);
  }

  /** A shortest stem with a loop. Undefined if every fair path closes. */
  lasso(fairness: Fairness): Lasso | undefined {
    const { edges, states } = this.graph;
    const isIn = (state: number) => this.closed[state] === 0 && !(fairness.A6 && this.isLogDown(state));
    const isOwedAnswer = ({ child }: Successor) => fairness.A6 && (child === null || fairness.owesNoAnswer !== true);
    const stays = ({ step }: Edge) => isLeft(step, fairness) && !(step.isUnanswered && isOwedAnswer(step));
    const next = (state: number) => (edges[state] as readonly Edge[]).filter(stays).map(({ to }) => to);
    const components = componentsOf(states.length, next, isIn);
    /** States are numbered breadth first, so the smallest number is the nearest. */
    const nearest = (component: readonly number[]) => component.reduce((least, each) => Math.min(least, each));
    const fair = components.filter((component) => this.isFair(component, fairness, stays));
    const inOrder = fair.toSorted((a, b) => nearest(a) - nearest(b));
    /** A run in which the coordinator never starts has nothing to show, so any other one is preferred. */
    const hasBegun = (component: readonly number[]): boolean =>
      !edges[nearest(component)]?.some(({ step }) => step.name === STARTS);
    const first = inOrder.find(hasBegun) ?? inOrder[0];
    if (first === undefined) return undefined;
    const from = nearest(first);
    return { stem: wayTo(this.graph, from), loop: this.loopIn(new Set(first), from, fairness, stays) };
  }

  private isFair(component: readonly number[], fairness: Fairness, stays: (edge: Edge) => boolean): boolean {
    return this.owed(component, fairness, stays).length === 0;
  }

  /** Owed actions that are possible in every state of a component but never stay in it. */
  private owed(component: readonly number[], fairness: Fairness, stays: (edge: Edge) => boolean): readonly string[] {
    if (!fairness.A5) return [];
    const inside = new Set(component);
    const taken = new Set<string>();
    const arming: Successor[] = [];
    let sent = 0;
    let everywhere: Set<string> | undefined;
    const decides = fairness.A7 && component.every((state) => this.started[state] === 0);
    for (const state of component) {
      const possible = new Set<string>();
      for (const edge of this.graph.edges[state] as readonly Edge[]) {
        const { step, to } = edge;
        if (!isLeft(step, fairness) || (BY_A7.has(step.name) && !decides)) continue;
        if (!fairness.A6 && step.name === 'the log is reachable again') continue;
        const action = actionOf(step);
        if (fairness.owesNoMessage !== true || step.delivers === 0) possible.add(action);
        if (!stays(edge) || !inside.has(to)) continue;
        taken.add(action);
        sent |= step.sent;
        if (step.armed.length > 0) arming.push(step);
      }
      everywhere = everywhere === undefined ? possible : common(everywhere, possible);
    }
    /**
     * A timer that is started anew is not owed its firing. A message does that for ever only if it is sent for ever, since
     * the network's repeats are faults, and end. One coordinator starts none of the other's timers.
     */
    for (const step of arming.filter(({ delivers }) => (delivers & ~sent) === 0))
      for (const firing of step.armed)
        if (isOfSecond(firing.name) === isOfSecond(step.name)) taken.add(actionOf(firing));
    return [...(everywhere ?? [])].filter((action) => !taken.has(action));
  }

  /** A loop through the component that takes every owed action that is possible on the way and stays inside. */
  private loopIn(
    inside: ReadonlySet<number>,
    from: number,
    fairness: Fairness,
    stays: (edge: Edge) => boolean,
  ): readonly Successor[] {
    const missing = new Set<string>();
    const within = (state: number) =>
      (this.graph.edges[state] as readonly Edge[]).filter((edge) => stays(edge) && inside.has(edge.to));
    for (const state of inside) for (const { step } of within(state)) missing.add(actionOf(step));
    if (!fairness.A5) missing.clear();
    const loop: Successor[] = [];
    let at = from;
    const goTo = (isThere: (state: number, edge: Edge) => boolean): boolean => {
      const way = shortestWithin(at, within, isThere);
      if (way === undefined) return false;
      for (const { step, to } of way) {
        loop.push(step);
        missing.delete(actionOf(step));
        at = to;
      }
      return true;
    };
    while (missing.size > 0) {
      const [wanted] = missing;
      if (wanted === undefined || !goTo((_, { step }) => actionOf(step) === wanted)) break;
    }
    if (at !== from) goTo((_, { to }) => to === from);
    return loop;
  }

  private isLogDown(state: number): boolean {
    return this.graph.rows.wholeOf(this.graph.states[state]?.[0] as number).logDown;
  }
}

const isLeft = ({ fault, name }: Successor, { isAlone }: Fairness): boolean =>
  !fault && (isAlone !== true || name.endsWith(firesAt('', 'child')));

/** The data of a message stands in braces, and says nothing about who takes the step. */
const isOfSecond = (name: string): boolean => /\bsecond( coordinator| composite|$)/.test(name.replace(/\{.*\}/s, ''));

const common = (a: ReadonlySet<string>, b: ReadonlySet<string>): Set<string> =>
  new Set([...a].filter((each) => b.has(each)));

/** Different outcomes of a step count as one action, because no particular outcome is owed. */
const actionOf = ({ name, child }: Pick<Successor, 'name' | 'child'>): string => `${name} ${child ?? ''}`;

/**
 * 1 for each state that follows a promise of a required child or a decision of the log, as they were observed. From then on
 * a coordinator owes nothing (AMB-07).
 */
function startedStates({ rows, edges }: Graph): Uint8Array {
  const starting = new Map<number, boolean>();
  const isStarting = ({ letter, child }: Spoken): boolean => {
    if (child !== null && rows.assembly.kinds?.[child]?.group === 'optional') return false;
    return remembered(starting, letter, () => {
      const seen = rows.assembly.observer?.observation(letter, 0, undefined, 0);
      if (seen?.type === 'prepared') return seen.readOnly !== true;
      return seen?.type === 'log.effective' && seen.value !== 'EMPTY';
    });
  };
  const started = new Uint8Array(edges.length);
  const reached: number[] = [];
  const reach = (state: number): void => {
    if (started[state] === 0) reached.push(state);
    started[state] = 1;
  };
  for (const all of edges)
    for (const { to, step } of all) if (started[to] === 0 && step.said.some(isStarting)) reach(to);
  for (const state of reached) for (const { to } of edges[state] as readonly Edge[]) reach(to);
  return started;
}

function shortestWithin(
  from: number,
  within: (state: number) => readonly Edge[],
  isThere: (state: number, edge: Edge) => boolean,
): readonly Edge[] | undefined {
  const reached = new Map<number, { readonly before: number; readonly edge: Edge } | undefined>([[from, undefined]]);
  const queue = [from];
  for (const state of queue) {
    for (const edge of within(state)) {
      if (isThere(state, edge)) {
        const way = [edge];
        for (let at = reached.get(state); at !== undefined; at = reached.get(at.before)) way.unshift(at.edge);
        return way;
      }
      if (reached.has(edge.to)) continue;
      reached.set(edge.to, { before: state, edge });
      queue.push(edge.to);
    }
  }
  return undefined;
}
