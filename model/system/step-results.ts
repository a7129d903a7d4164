/**
 * What a machine has done at an event, before the engine makes a reaction of it. The checks of a reaction compute it many times, and
 * comparing these results costs far less than building a state and its key from each.
 */
import { isSameData } from './data.ts';
import type { Played, PlayedStep } from './played-machine.ts';

/** The step has only assigned these fields, and the short cut has computed it. */
export interface Assignment {
  readonly assigned: object;
}

/** Undefined if the event is ignored. */
export type StepResult = Assignment | PlayedStep | undefined;

/** True only if both lead to the same reaction, unless the order of Sets and keys counts. False says nothing. */
export function isSameResult(first: StepResult, second: StepResult): boolean {
  if (first === undefined || second === undefined) return first === second;
  if ('assigned' in first) return 'assigned' in second && isSameData(first.assigned, second.assigned);
  return !('assigned' in second) && isSameStep(first, second);
}

function isSameStep({ snapshot, actions }: PlayedStep, other: PlayedStep): boolean {
  return (
    snapshot.status === other.snapshot.status &&
    isSameData(snapshot.value, other.snapshot.value) &&
    isSameData(snapshot.historyValue, other.snapshot.historyValue) &&
    isSameData(snapshot.context, other.snapshot.context) &&
    actions.length === other.actions.length &&
    actions.every((action, index) => isSameAction(action, other.actions[index] as Played))
  );
}

/** XState binds the code of its own actions anew each time. */
function isSameAction({ type, params, exec }: Played, other: Played): boolean {
  const hasSameCode = exec === other.exec || type.startsWith('xstate.');
  return type === other.type && hasSameCode && isSameData(params, other.params);
}
