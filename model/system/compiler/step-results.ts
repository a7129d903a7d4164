/**
 * Compares the raw results of a machine's step, before a reaction is built from them. The checks of a reaction compute it many times, and comparing
 * raw results costs far less than building a state and its key from each. *Sealed* data is deeply copied and frozen.
 */
import { dataText, frozenDataCopy, isSameData } from '../../../model/system/data.ts';
import type { RecordedAction, RecordedMachineStep } from './recording-machine.ts';

/** The result of the fast path: the step has only assigned these fields. */
export interface Assignment {
  readonly assigned: object;
}

/** It is undefined if the event is ignored. */
export type StepResult = Assignment | RecordedMachineStep | undefined;

/** True means that the result leads to the same reaction, apart from the order of Sets and keys. False proves nothing. */
export type ResultTest = (other: StepResult) => boolean;

/**
 * Returns a test for equality with `result`. Call it before the step is computed again, which may change the objects that the user's code has
 * returned. `context` is the sealed context of the state that the result has led to.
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
    actions.every((action, index) => isSameAction(action, other.actions[index] as RecordedAction));
}

/** Returns undefined if an action has parameters that are no data, as a plain action may. */
function sealedActions(actions: readonly RecordedAction[]): readonly RecordedAction[] | undefined {
  try {
    dataText(actions.map(({ params }) => params));
  } catch {
    return undefined;
  }
  return actions.map(({ type, exec, params }) => ({ type, exec, params: frozenDataCopy(params) }));
}

/** XState binds the code of its own actions anew each time, so their code is not compared. */
function isSameAction({ type, params, exec }: RecordedAction, other: RecordedAction): boolean {
  const hasSameCode = exec === other.exec || type.startsWith('xstate.');
  return type === other.type && hasSameCode && isSameData(params, other.params);
}
