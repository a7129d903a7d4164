/** The handlers of a chart, and the events that they take. */
import type { AnyStateMachine, AnyStateNode } from 'xstate';

export interface Handled {
  readonly node: AnyStateNode;
  readonly place: string;
  /** As the chart names the event: it may end in a wildcard. */
  readonly event: string;
  readonly transition: object;
  readonly guard: unknown;
  /** Equal for the same branch in two charts. */
  readonly key: string;
  /** Without target and actions, it only keeps an outer handler from being taken. */
  readonly isInert: boolean;
}

export function handlersOf(node: AnyStateNode): readonly Handled[] {
  const place = node.path.join('.') || 'the root';
  const own = [...node.transitions].flatMap(([event, transitions]) =>
    transitions.map((transition) => {
      const { guard, target = [], actions } = transition;
      const key = JSON.stringify([place, event, guard, target.map(({ path }) => path), actions]);
      return { node, place, event, transition, guard, key, isInert: target.length + actions.length === 0 };
    }),
  );
  return [
    ...own.filter(({ event }) => !event.startsWith('xstate.')),
    ...Object.values(node.states).flatMap(handlersOf),
  ];
}

/** `handler` may end in a wildcard. */
export const isHandledBy = (handler: string, type: string): boolean =>
  handler === type || handler === '*' || (handler.endsWith('.*') && `${type}.`.startsWith(handler.slice(0, -1)));

/** The events for which a machine has a handler, as its chart names them. */
export const handledBy = ({ root }: AnyStateMachine): readonly string[] => [
  ...new Set(handlersOf(root).map(({ event }) => event)),
];

export const handles = (machine: AnyStateMachine, type: string): boolean =>
  handledBy(machine).some((event) => isHandledBy(event, type));
