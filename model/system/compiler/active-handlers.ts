/** Tells whether a machine has a transition for an event in one state. No guard is evaluated, so none of the user's code runs. */
import { type AnyStateMachine, getStateNodes, type StateValue } from 'xstate';
import { handlerMatchesEvent } from '../../../model/machine/handlers.ts';

/** `guarded` means that at least one of the transitions has a guard. */
export type Handling = 'none' | 'guarded' | 'unguarded';

/** `value` is the state, as XState writes it. A machine that has ended handles nothing. */
export function handlingOf({ root }: AnyStateMachine, value: unknown, eventType: string): Handling {
  const active = getStateNodes(root, value as StateValue);
  const hasEnded = root.type === 'compound' && active.some(({ type, parent }) => type === 'final' && parent === root);
  const transitions = active
    .flatMap((node) => [...node.transitions])
    .filter(([handler]) => handlerMatchesEvent(handler, eventType))
    .flatMap(([, branches]) => branches);
  if (hasEnded || transitions.length === 0) return 'none';
  return transitions.some(({ guard }) => guard !== undefined) ? 'guarded' : 'unguarded';
}
