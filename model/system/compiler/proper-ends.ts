/**
 * Classifies a party's state for the check of deadlocks: if nothing more happens, has the party `finished`, or is it `waiting`, or `idle` like a
 * server between tasks? A role may list its proper `ends`. Without that list, `UsualEnds` decides from the chart.
 *
 * In the result, `isKnown` says that the role lists its ends or has states that tell them, and `isProper` is the author's own function for them.
 */
import type { AnyStateNode, AnyTransitionDefinition } from 'xstate';
import { nearestNameAdvice } from '../../../model/nearest-name.ts';
import { type Chart, RESTART, transitionsOf } from '../../../model/system/chart.ts';
import type { RoleDefinition } from '../../../model/system/definition.ts';
import {
  type DeadlockCriteria,
  type RestingStatus,
  type StateView,
  SystemRefused,
} from '../../../model/system/model.ts';

/** Returns the active states below a node, outermost first. `value` is XState's value of that node. */
function activeBelow(node: AnyStateNode, value: unknown): readonly AnyStateNode[] {
  const entries = typeof value === 'string' ? [[value, {}] as const] : Object.entries(value as object);
  return entries.flatMap(([key, inner]) => {
    const child = node.states[key] as AnyStateNode;
    return [child, ...activeBelow(child, inner)];
  });
}

const isFinal = (node: AnyStateNode, active: readonly AnyStateNode[]): boolean => {
  const children = active.filter(({ parent }) => parent === node);
  if (node.type === 'parallel') return children.every((child) => isFinal(child, active));
  return children.some(({ type }) => type === 'final');
};

/** Says whether a node is at one of the listed ends. Each region of a parallel state must be, unless it is final or has no states. */
function isAtEnd(node: AnyStateNode, active: readonly AnyStateNode[], ends: readonly string[]): boolean {
  if (ends.includes(node.path.join('.'))) return true;
  const children = active.filter(({ parent }) => parent === node);
  const hasEnded = (child: AnyStateNode): boolean => isAtEnd(child, active, ends);
  const isOver = (region: AnyStateNode): boolean =>
    hasEnded(region) || isFinal(region, active) || Object.keys(region.states).length === 0;
  return children.some(hasEnded) && children.every(isOver);
}

/**
 * The rules for a role that does not list its ends. They go by the chart alone:
 * - A party has finished in a state that no transition leaves, except on a fault or `RESTART`.
 * - An idle server waits only if it lets a message wait, or if no party has finished.
 * - A party whose machine never changes its state waits only if it lets a message wait.
 * - In any other state, a party waits.
 */
class UsualEnds {
  private readonly chart: Chart;
  /** The types of the events that never have to happen. */
  private readonly faults: readonly string[];

  constructor(chart: Chart, faults: readonly string[]) {
    this.chart = chart;
    this.faults = [...faults, RESTART];
  }

  restOf(active: readonly AnyStateNode[]): RestingStatus {
    if (!this.hasStates) return 'unknown';
    if (![this.chart.machine.root, ...active].some((node) => this.leadsAway(node, active))) return 'finished';
    return this.isIdle(active) ? 'idle' : 'waiting';
  }

  /** True if any transition leads from one state to another. Otherwise all progress of the machine is in its context. */
  get hasStates(): boolean {
    const goesElsewhere = ({ source, target = [] }: AnyTransitionDefinition): boolean =>
      target.some((each) => each !== source);
    return this.chart.nodes.length > 2 && this.chart.nodes.flatMap(transitionsOf).some(goesElsewhere);
  }

  private transitionsWithoutFaults(node: AnyStateNode): readonly AnyTransitionDefinition[] {
    const isOfFault = ({ eventType }: AnyTransitionDefinition): boolean => this.faults.includes(eventType);
    return transitionsOf(node).filter((each) => !isOfFault(each));
  }

  /**
   * Says whether a transition of this node leads to another state. A parent may choose among its children, as with `on: { COMMIT: '.committed',
   * ABORT: '.aborted' }`. A party that is in one of those does not wait for the others.
   */
  private leadsAway(node: AnyStateNode, active: readonly AnyStateNode[]): boolean {
    const targets = this.transitionsWithoutFaults(node).flatMap(({ target = [] }) => target);
    const isInside = (target: AnyStateNode): boolean => target.path.length > node.path.length && isBelow(target, node);
    const hasChosen = targets.some((target) => isInside(target) && active.includes(target));
    return targets.some((target) => !active.includes(target) && target !== node && !(hasChosen && isInside(target)));
  }

  /** A server is idle in its initial state if it comes back there after its work, and asks for nothing on entering it. */
  private isIdle(active: readonly AnyStateNode[]): boolean {
    const isInitial = (node: AnyStateNode): boolean =>
      node.parent?.type === 'parallel' || node.parent?.initial.target.includes(node) === true;
    const others = this.chart.nodes.filter((node) => !active.includes(node));
    const targets = others.flatMap((node) => this.transitionsWithoutFaults(node)).flatMap(({ target = [] }) => target);
    const isReturnedTo = targets.some((target) => active.includes(target));
    return active.every(isInitial) && isReturnedTo && !active.some((node) => this.chart.maySendOnEntry(node));
  }
}

const isBelow = (node: AnyStateNode, ancestor: AnyStateNode): boolean =>
  node.parent !== undefined && (node.parent === ancestor || isBelow(node.parent, ancestor));

/** `faults`: the types of the events that the role lists as faults. It throws `SystemRefused` for a state that the machine lacks. */
export function endsOf(
  role: string,
  chart: Chart,
  ends: RoleDefinition['ends'],
  faults: readonly string[],
): DeadlockCriteria {
  const { root } = chart.machine;
  const states = chart.paths.slice(1);
  const unknown = typeof ends === 'function' ? undefined : ends?.find((path) => !states.includes(path));
  if (unknown !== undefined)
    throw new SystemRefused(`${role}: \`ends\` names the state "${unknown}": ${nearestNameAdvice(unknown, states)}`);
  const usual = new UsualEnds(chart, faults);
  const restOf = ({ value }: StateView): RestingStatus => {
    const active = activeBelow(root, value);
    if (isFinal(root, active)) return 'finished';
    if (ends === undefined) return usual.restOf(active);
    return typeof ends !== 'function' && isAtEnd(root, active, ends) ? 'finished' : 'waiting';
  };
  return {
    restOf,
    isKnown: ends !== undefined || usual.hasStates,
    ...(typeof ends === 'function' && { isProper: (_, self) => ends(self as never) }),
  };
}
