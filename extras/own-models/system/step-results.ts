/**
 * What a machine has done at an event, before the engine makes a reaction of it. The checks of a reaction compute it many times, and
 * comparing these results costs far less than building a state and its key from each.
 */
import { dataText, isSameData, sealed } from '../../../model/system/data.ts';
import type { Played, PlayedStep } from './played-machine.ts';

/** The step has only assigned these fields, and the short cut has computed it. */
export interface Assignment {
  readonly assigned: object;
}

/** Undefined if the event is ignored. */
export type StepResult = Assignment | PlayedStep | undefined;

/** True only if the result leads to the same reaction, unless the order of Sets and keys counts. False says nothing. */
export type ResultTest = (other: StepResult) => boolean;

/**
 * Call it before the step is computed again, which may change the objects that the user's code has returned. So the test keeps only
 * sealed data. `context`: the sealed one of the state that the result has led to.
 */
export function sameAs(result: StepResult, context: object): ResultTest {
  if (result === undefined) return (other) => other === undefined;
  if ('assigned' in result) {
    const assigned = Object.fromEntries(Object.keys(result.assigned).map((field) => [field, Object(context)[field]]));
    return (other) => other !== undefined && 'assigned' in other && isSameData(assigned, other.assigned);
  }
  const { status, value, historyValue } = result.snapshot;
  const actions = sealedActions(result.actions);
  return (other) =>
    other !== undefined &&
    !('assigned' in other) &&
    status === other.snapshot.status &&
    isSameData(value, other.snapshot.value) &&
    isSameData(historyValue, other.snapshot.historyValue) &&
    isSameData(context, other.snapshot.context) &&
    actions?.length === other.actions.length &&
    actions.every((action, index) => isSameAction(action, other.actions[index] as Played));
}

/** Undefined if one has parameters that are no data, as a plain action may. */
function sealedActions(actions: readonly Played[]): readonly Played[] | undefined {
  try {
    dataText(actions.map(({ params }) => params));
  } catch {
    return undefined;
  }
  return actions.map(({ type, exec, params }) => ({ type, exec, params: sealed(params) }));
}

/** XState binds the code of its own actions anew each time. */
function isSameAction({ type, params, exec }: Played, other: Played): boolean {
  const hasSameCode = exec === other.exec || type.startsWith('xstate.');
  return type === other.type && hasSameCode && isSameData(params, other.params);
}
