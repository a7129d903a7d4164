/**
 * Lists the event handlers of a chart without running it, and tells whether a machine has a handler for an event. The
 * checks of draft files use this to find messages that nothing handles, and handlers that nothing triggers.
 */
import type { AnyStateMachine, AnyStateNode } from 'xstate';

/** One branch of a handler. `place` is the dotted path of its state, and `transition` is XState's object for it. */
export interface HandlerBranch {
  readonly node: AnyStateNode;
  readonly place: string;
  /** The event as the chart names it, which may end in a wildcard, as in `FOLD.*`. */
  readonly event: string;
  readonly transition: object;
  readonly guard: unknown;
  /** This text is equal for the same branch in two charts. */
  readonly key: string;
  /** The branch has no target and no actions, so it only keeps the handler of a parent state from being taken. */
  readonly isInert: boolean;
}

/** Lists the branches of a state and of all states inside it, without those for XState's internal events. */
export function handlersOf(node: AnyStateNode): readonly HandlerBranch[] {
  const place = node.path.join('.') || 'the root';
  const ofThisNode = [...node.transitions].flatMap(([event, transitions]) =>
    transitions.map((transition) => {
      const { guard, target = [], actions } = transition;
      const key = JSON.stringify([place, event, guard, target.map(({ path }) => path), actions]);
      return { node, place, event, transition, guard, key, isInert: target.length + actions.length === 0 };
    }),
  );
  return [
    ...ofThisNode.filter(({ event }) => !event.startsWith('xstate.')),
    ...Object.values(node.states).flatMap(handlersOf),
  ];
}

/** Whether an event of this `type` matches the event name of a `handler`, which may end in a wildcard. */
export const handlerMatchesEvent = (handler: string, type: string): boolean =>
  handler === type || handler === '*' || (handler.endsWith('.*') && `${type}.`.startsWith(handler.slice(0, -1)));

/** A search of a draft with roles asks at almost every step. */
const EVENTS_BY_ROOT = new WeakMap<AnyStateNode, readonly string[]>();

/** The events for which a machine has a handler, as its chart names them. */
export const eventsHandledBy = ({ root }: AnyStateMachine): readonly string[] =>
  EVENTS_BY_ROOT.getOrInsertComputed(root, () => [...new Set(handlersOf(root).map(({ event }) => event))]);

export const hasHandlerForEvent = (machine: AnyStateMachine, type: string): boolean =>
  eventsHandledBy(machine).some((event) => handlerMatchesEvent(event, type));
