/**
 * Removes from a chart all that one draft never uses. A built-in chart has the branches of every reading of the source
 * and of every mutation, each behind a guard that reads the draft's rules. A user who prints the chart should see only
 * the branches of that draft. They are found by trying, in every reachable state, every event that the machine may get (its `alphabet`).
 */
import type { AnyStateNode } from 'xstate';
import { chartStatesOf } from '../machine/chart-states.ts';
import { type Branch, branchesIn, type ChartStateConfig, copyOf, type Handler } from '../machine/redraw.ts';
import type { RoleMachine } from '../machine/setup.ts';

type Transition = NonNullable<AnyStateNode['always']>[number];

/** Returns XState's objects for the transitions that are ever chosen, and for the states that are ever entered. */
export function reachableStatesAndTransitions(role: RoleMachine): ReadonlySet<object> {
  const chart = chartStatesOf(role);
  const used = new Set<object>();
  const states = new Set([chart.initial]);
  for (const state of states)
    for (const [number, event] of role.alphabet.entries()) {
      const reaction = chart.reaction(state, number);
      if (reaction !== null) states.add(reaction.target);
      /** An event may be ignored because of a branch that does nothing, which hides the branches after it. */
      for (const each of reaction?.taken ?? role.machine.getTransitionData(state.snapshot, event)) used.add(each);
    }
  const enter = (node: AnyStateNode): void => {
    for (let above: AnyStateNode | undefined = node; above !== undefined; above = above.parent) used.add(above);
    for (const inner of node.type === 'parallel' ? Object.values(node.states) : node.initial.target) enter(inner);
  };
  const targets = [...used].flatMap((each) => (each as Transition).target ?? []);
  for (const node of [role.machine.root, ...targets]) enter(node);
  for (const { snapshot } of states) for (const node of snapshot._nodes) used.add(node);
  return used;
}

const isEmpty = (value: unknown): boolean =>
  value === undefined || (typeof value === 'object' && value !== null && Object.keys(value).length === 0);

/** The chart, as `createMachine` takes it, with only what the events of the role's alphabet use. */
export function chartWithoutUnreachableParts(role: RoleMachine): ChartStateConfig {
  const used = reachableStatesAndTransitions(role);
  const { guards } = role.machine.implementations;
  /**
   * A guard without parameters reads only the rules, so if it holds once, it always holds. XState's own guards, such as
   * `and`, also have no parameters, and are recognized by their property `check`.
   */
  const isConstantGuard = (guard: unknown): boolean =>
    typeof guard === 'function' && guard.length === 0 && !('check' in guard);
  /** Drops a guard that always holds under these rules. */
  const withoutConstantGuard = ({ guard, ...branch }: Branch): Branch =>
    guard === undefined || (typeof guard === 'string' && isConstantGuard(guards[guard]))
      ? branch
      : { guard, ...branch };
  const usedBranches = (handler: Handler, transitions: readonly object[] = []): Handler => {
    const branches = branchesIn(handler ?? {}).filter((_, index) => used.has(transitions[index] ?? {}));
    return branches.length > 1 ? branches.map(withoutConstantGuard) : branches.map(withoutConstantGuard)[0];
  };
  const pruned = (node: AnyStateNode): ChartStateConfig => {
    const state = copyOf(node.config) as ChartStateConfig;
    const on = Object.entries(state.on ?? {}).map(([event, all]) => [
      event,
      usedBranches(all, node.transitions.get(event)),
    ]);
    const inside = Object.values(node.states).filter((each) => used.has(each));
    // If every transition into this state names an inner state, the initial one may be unused, and another replaces it.
    const isInitialKept = node.initial.target.every((each) => used.has(each));
    const fields = {
      ...state,
      initial: isInitialKept ? state.initial : inside[0]?.key,
      on: Object.fromEntries(on.filter(([, handler]) => handler !== undefined)),
      always: usedBranches(state.always, node.always),
      states: Object.fromEntries(inside.map((each) => [each.key, pruned(each)])),
    };
    return Object.fromEntries(Object.entries(fields).filter(([, value]) => !isEmpty(value)));
  };
  return pruned(role.machine.root);
}
