/**
 * Detects that a machine which a draft file has edited still behaves like the built-in one. The edit is then lost, and
 * a pass would say nothing about it, so the author gets a warning.
 */
import { type ChartState, chartStatesOf } from './chart-states.ts';
import { handlerMatchesEvent, handlersOf } from './handlers.ts';
import type { RoleMachine } from './setup.ts';

/**
 * Whether the edit adds a handler whose effect the built-in events cannot show: it waits for a new event, or has a new
 * guard, which may read new data.
 */
function hasHandlerBeyondAlphabet({ machine }: RoleMachine, builtIn: RoleMachine): boolean {
  const known = new Set(handlersOf(builtIn.machine.root).map(({ key }) => key));
  const isUserGuard = (guard: unknown): boolean =>
    guard !== undefined && !(String(guard) in builtIn.machine.implementations.guards);
  return handlersOf(machine.root).some(
    ({ key, event, guard }) =>
      !known.has(key) && (isUserGuard(guard) || !builtIn.alphabet.some(({ type }) => handlerMatchesEvent(event, type))),
  );
}

const keyAndTagsOf = ({ key, tags }: ChartState): string => `${key} ${[...tags].sort()}`;

/** This reports progress before the edited machine gets an event, since the author's code may never return. */
type OnStep = (stateKey: string, eventType: string) => void;

/** Follows both machines through every event, up to the first difference. */
function reactAlike(edited: RoleMachine, builtIn: RoleMachine, onStep: OnStep): boolean {
  const [editedStates, builtInStates] = [chartStatesOf(edited), chartStatesOf(builtIn)];
  const pairs = new Map([[editedStates.initial, builtInStates.initial]]);
  for (const [state, builtInState] of pairs) {
    if (keyAndTagsOf(state) !== keyAndTagsOf(builtInState)) return false;
    for (const [event, { type }] of builtIn.alphabet.entries()) {
      onStep(state.key, type);
      const [now, before] = [editedStates.reaction(state, event), builtInStates.reaction(builtInState, event)];
      if (JSON.stringify(now?.outputs) !== JSON.stringify(before?.outputs)) return false;
      if (now?.target.key !== before?.target.key) return false;
      if (now !== null && before !== null) pairs.set(now.target, before.target);
    }
  }
  return true;
}

export function isUnchanged(edited: RoleMachine, builtIn: RoleMachine, onStep: OnStep): boolean {
  if (edited.machine === builtIn.machine) return true;
  if (hasHandlerBeyondAlphabet(edited, builtIn)) return false;
  try {
    return reactAlike({ ...edited }, builtIn, onStep);
  } catch {
    // The built-in machine runs without an error. The edited one gets its message when its table is made.
    return false;
  }
}
