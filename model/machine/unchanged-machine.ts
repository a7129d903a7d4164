/** A machine that a draft file has edited may still behave as before. The edit is then lost, and a pass says nothing about it. */
import { type ChartState, statesOf } from './chart-states.ts';
import { handlersOf, isHandledBy } from './dead-handlers.ts';
import type { RoleMachine } from './setup.ts';

/** The built-in alphabet cannot show what such a handler does: it waits for a new event, or its guard may read new data. */
function hasHandlerBeyondAlphabet({ machine }: RoleMachine, given: RoleMachine): boolean {
  const known = new Set(handlersOf(given.machine.root).map(({ key }) => key));
  const isOwnGuard = (guard: unknown): boolean =>
    guard !== undefined && !(String(guard) in given.machine.implementations.guards);
  return handlersOf(machine.root).some(
    ({ key, event, guard }) =>
      !known.has(key) && (isOwnGuard(guard) || !given.alphabet.some(({ type }) => isHandledBy(event, type))),
  );
}

const nameOf = ({ key, tags }: ChartState): string => `${key} ${[...tags].sort()}`;

/** Is called before the edited machine gets an event, since the author's code may never return from that. */
type OnStep = (stateKey: string, eventType: string) => void;

/** Follows both machines through every event, up to the first difference. */
function reactAlike(edited: RoleMachine, given: RoleMachine, onStep: OnStep): boolean {
  const [ours, theirs] = [statesOf(edited), statesOf(given)];
  const pairs = new Map([[ours.initial, theirs.initial]]);
  for (const [state, twin] of pairs) {
    if (nameOf(state) !== nameOf(twin)) return false;
    for (const [event, { type }] of given.alphabet.entries()) {
      onStep(state.key, type);
      const [now, before] = [ours.reaction(state, event), theirs.reaction(twin, event)];
      if (JSON.stringify(now?.outputs) !== JSON.stringify(before?.outputs)) return false;
      if (now?.target.key !== before?.target.key) return false;
      if (now !== null && before !== null) pairs.set(now.target, before.target);
    }
  }
  return true;
}

export function isUnchanged(edited: RoleMachine, given: RoleMachine, onStep: OnStep): boolean {
  if (edited.machine === given.machine) return true;
  if (hasHandlerBeyondAlphabet(edited, given)) return false;
  try {
    return reactAlike({ ...edited }, given, onStep);
  } catch {
    // The built-in machine runs without an error. The edited one gets its message when its table is made.
    return false;
  }
}
