/**
 * This file looks for a fair path that never closes. In a finite graph such a path ends up circling within one strongly connected component of
 * open states. It can be fair there unless some owed action is enabled in every state of the component and always leads out of it. The
 * counterexample is a lasso: a path to the component (the *stem*), and a loop through it.
 */
import type { StateVector } from '../state/state-vector.ts';
import { isOfSecondHead } from '../successors/action.ts';
import { includesTypes, NO_MESSAGE_TYPES } from '../successors/message-types.ts';
import type { ActionLabel, StepObservation, Successor } from '../successors/successors.ts';
import { componentsOf } from './components.ts';
import {
  COORDINATOR_STARTS,
  type Fairness,
  isCoveredByAssumptions,
  isRequiredByFairness,
  mayRepeatForEver,
} from './fairness.ts';
import { type Edge, edgesFrom, type Graph, stepsTo } from './graph.ts';

export interface Lasso {
  readonly stem: readonly Successor[];
  /** The loop ends where it begins. It is empty if the path can stay in the stem's last state without any step. */
  readonly loop: readonly Successor[];
}

/** The nodes of a strongly connected component. */
type Component = readonly number[];

/** Returns a lasso with a shortest stem, or undefined if every fair path closes. `isClosed` is indexed by node. */
export function findFairLasso(graph: Graph, isClosed: readonly boolean[], fairness: Fairness): Lasso | undefined {
  const isLogDown = (node: number) => graph.space.globalStateIn(graph.states[node] as StateVector).logDown;
  const mayRecur = (node: number) => !isClosed[node] && !(fairness.A6 && isLogDown(node));
  const repeatableEdges = (node: number) =>
    edgesFrom(graph, node).filter(({ step }) => mayRepeatForEver(step, fairness));
  const components = componentsOf(graph.states.length, (node) => repeatableEdges(node).map(({ to }) => to), mayRecur);

  const hasA7Expired = nodesAfterPromiseOrDecision(graph);
  const isA7InForce = (component: Component) => fairness.A7 && component.every((node) => hasA7Expired[node] === 0);
  const fairComponents = components
    .filter((component) => !fairness.A5 || !starvesAnAction(graph, component, fairness, isA7InForce(component)))
    .toSorted((a, b) => entryOf(a) - entryOf(b));

  // A path on which the coordinator never starts shows the reader nothing, so any other counterexample is preferred.
  const hasStarted = (component: Component) =>
    !edgesFrom(graph, entryOf(component)).some(({ step }) => step.name === COORDINATOR_STARTS);
  const chosen = fairComponents.find(hasStarted) ?? fairComponents[0];
  if (chosen === undefined) return undefined;

  const members = new Set(chosen);
  const innerEdges = (node: number) => repeatableEdges(node).filter(({ to }) => members.has(to));
  return { stem: stepsTo(graph, entryOf(chosen)), loop: fairness.A5 ? loopWithEveryAction(chosen, innerEdges) : [] };
}

/** Returns the node of a component that is nearest to the initial state. */
const entryOf = (component: Component): number => component.reduce((least, node) => Math.min(least, node));

/** All results of an action share this key, because fairness owes the action and not one particular outcome of it. */
const keyOfAction = ({ name, child }: ActionLabel): string => `${name} ${child ?? ''}`;

/** Whether a path that stays in the component must neglect an owed action that is enabled all the time. */
function starvesAnAction(graph: Graph, component: Component, fairness: Fairness, isA7InForce: boolean): boolean {
  const members = new Set(component);
  const innerSteps: Successor[] = [];
  let alwaysOwed: readonly string[] | undefined;
  for (const node of component) {
    const owedHere = new Set<string>();
    for (const { step, to } of edgesFrom(graph, node)) {
      if (!isCoveredByAssumptions(step, fairness, isA7InForce)) continue;
      if (isRequiredByFairness(step, fairness)) owedHere.add(keyOfAction(step));
      if (members.has(to) && mayRepeatForEver(step, fairness)) innerSteps.push(step);
    }
    alwaysOwed = alwaysOwed?.filter((action) => owedHere.has(action)) ?? [...owedHere];
  }
  const satisfied = new Set([...innerSteps, ...timersRestartedForEver(innerSteps)].map(keyOfAction));
  return (alwaysOwed ?? []).some((action) => !satisfied.has(action));
}

/**
 * A timer that is started again and again need never fire. A delivery can do that for ever only if the loop also keeps
 * sending the message, because duplicates that the network makes are faults, and faults end.
 */
function timersRestartedForEver(innerSteps: readonly Successor[]): readonly ActionLabel[] {
  const sentForEver = innerSteps.reduce((types, { sent }) => types | sent, NO_MESSAGE_TYPES);
  return (
    innerSteps
      .filter(({ startedTimers, delivers }) => startedTimers.length > 0 && includesTypes(sentForEver, delivers))
      // `startedTimers` lists a head's timer for both heads, but one coordinator never starts a timer of the other.
      .flatMap((step) => step.startedTimers.filter(({ name }) => isOfSecondHead(name) === isOfSecondHead(step.name)))
  );
}

/**
 * Returns 1 for each node that a path can reach after a required child has prepared, or after the log has decided. From
 * then on the assumption A7 no longer obliges a coordinator to start or restart.
 */
function nodesAfterPromiseOrDecision(graph: Graph): Uint8Array {
  const { observer, kinds } = graph.space.assembly;
  const knownAnswers = new Map<number, boolean>();
  const isPromiseOrDecision = ({ id, child }: StepObservation): boolean => {
    if (child !== null && kinds?.[child]?.group === 'optional') return false;
    return knownAnswers.getOrInsertComputed(id, () => {
      const observation = observer?.observation(id, 0, undefined, 0);
      // A `readOnly` child has nothing to post, so its vote is no promise.
      if (observation?.type === 'prepared') return observation.readOnly !== true;
      // `log.effective` says that the log's value has changed.
      return observation?.type === 'log.effective' && observation.value !== 'EMPTY';
    });
  };
  const isMarked = new Uint8Array(graph.states.length);
  const marked: number[] = [];
  const mark = (node: number): void => {
    if (isMarked[node] === 0) marked.push(node);
    isMarked[node] = 1;
  };
  for (const outgoing of graph.edges)
    for (const { to, step } of outgoing)
      if (isMarked[to] === 0 && step.observations.some(isPromiseOrDecision)) mark(to);
  // The list grows while the loop goes through it, so this marks everything that is reachable.
  for (const node of marked) for (const { to } of edgesFrom(graph, node)) mark(to);
  return isMarked;
}

/** Returns a loop from the entry of a component that takes each action with an inner edge at least once, so that it is fair. */
function loopWithEveryAction(
  component: Component,
  innerEdges: (node: number) => readonly Edge[],
): readonly Successor[] {
  const missing = new Set(component.flatMap(innerEdges).map(({ step }) => keyOfAction(step)));
  const entry = entryOf(component);
  const loop: Successor[] = [];
  let current = entry;
  const extendUntil = (isGoal: (edge: Edge) => boolean): void => {
    for (const { step, to } of shortestPath(current, innerEdges, isGoal)) {
      loop.push(step);
      missing.delete(keyOfAction(step));
      current = to;
    }
  };
  for (const action of missing) extendUntil(({ step }) => keyOfAction(step) === action);
  if (current !== entry) extendUntil(({ to }) => to === entry);
  return loop;
}

/** Searches breadth first for a path whose last edge is a goal. Within a component there always is one. */
function shortestPath(
  start: number,
  edgesOf: (node: number) => readonly Edge[],
  isGoal: (edge: Edge) => boolean,
): readonly Edge[] {
  const reachedBy = new Map<number, { readonly from: number; readonly edge: Edge } | undefined>([[start, undefined]]);
  for (const node of reachedBy.keys()) {
    for (const edge of edgesOf(node)) {
      if (isGoal(edge)) {
        const path = [edge];
        for (let by = reachedBy.get(node); by !== undefined; by = reachedBy.get(by.from)) path.unshift(by.edge);
        return path;
      }
      if (!reachedBy.has(edge.to)) reachedBy.set(edge.to, { from: node, edge });
    }
  }
  return [];
}
