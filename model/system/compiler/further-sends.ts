/**
 * Tells from its chart alone whether a machine may still send, so that the check of logs knows whether a log can lack sends. Every guard is taken to
 * hold, so only "no" is certain.
 */
import { type AnyStateNode, type AnyTransitionDefinition, getStateNodes, type StateValue } from 'xstate';
import { actionOf, type Chart, nodesOf, transitionsOf } from '../../../model/system/chart.ts';

/** Returns all states that a transition may enter on its way to one target. */
function enteredFor({ source, reenter }: AnyTransitionDefinition, target: AnyStateNode): readonly AnyStateNode[] {
  const entered = [...nodesOf(target.type === 'history' ? (target.parent as AnyStateNode) : target)];
  for (let outer = target.parent; outer !== undefined; outer = outer.parent) {
    const isLeft = !nodesOf(outer).includes(source) || (reenter && outer === source);
    if (outer.type === 'parallel') entered.push(...nodesOf(outer));
    else if (isLeft) entered.push(outer);
    else break;
  }
  return entered;
}

/** `value` is the machine's state, as XState writes it. An action with `collect` is an `enqueueActions`, which may send anything. */
export function maySendAfter({ machine }: Chart, value: unknown): boolean {
  const maySend = (actions: readonly unknown[]): boolean =>
    actions
      .map((reference) => actionOf(machine, reference))
      .some((action) => action?.type === 'xstate.emit' || action?.collect !== undefined);
  const sendsOnEntry = (node: AnyStateNode): boolean =>
    maySend(node.entry) || (node.type === 'compound' && maySend(node.initial.actions));
  const reachable = new Set<AnyStateNode>(getStateNodes(machine.root, value as StateValue));
  for (const node of reachable) {
    if (maySend(node.exit)) return true;
    for (const transition of transitionsOf(node)) {
      const entered = (transition.target ?? []).flatMap((target) => enteredFor(transition, target));
      if (maySend(transition.actions) || entered.some(sendsOnEntry)) return true;
      for (const each of entered) reachable.add(each);
    }
  }
  return false;
}
