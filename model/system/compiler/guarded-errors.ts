/**
 * Chooses the errors with which an invoked promise fails if its role lists none. One error stands for all, unless a guard of `onError` reads it. Then
 * errors are made up from the literals in the guards' source: `event.error.code === 503` adds an error with that code. `mayMissBranch` checks at each
 * step that those errors take every branch that any error could.
 */
import type { AnyMachineSnapshot, AnyStateMachine, AnyTransitionDefinition } from 'xstate';
import { evaluateGuard } from 'xstate/guards';
import { guardSourceOf, nodesOf } from '../../../model/system/chart.ts';
import type { PartyEvent } from '../../../model/system/model.ts';

export const ANY_ERROR = { name: 'Error', message: 'it failed' };

const MOST_ERRORS = 32;

const FIELDS = String.raw`((?:\??\.\w+)*?)`;
const LITERAL = String.raw`('[^'\\]*'|"[^"\\]*"|-?\d+(?![\w.])|true\b|false\b)`;
/**
 * Finds tests such as `error.code === 503`, `error?.status >= 500` and `error.message.includes('timeout')`. It captures the fields, the operator, the
 * method and the literal.
 */
const TEST = new RegExp(
  String.raw`\berror${FIELDS}(?:\s*([!=]==?|[<>]=?)\s*|\??\.(includes|startsWith|endsWith)\()${LITERAL}`,
  'g',
);
/** What may stand before and after a whole operand of `&&` or `||`. So `typeof event.error.code === 'number'` is no comparison. */
const BEFORE = String.raw`(?<=(?:=>|\breturn|\(|&&|\|\|)\s*)`;
const AFTER = String.raw`(?=\s*(?:[);}]|&&|\|\||$))`;
/** Finds the comparisons whose result for any error equals their result for one of the made-up errors. */
const COMPARISON = new RegExp(
  String.raw`${BEFORE}event\.error${FIELDS}\s*(?:[!=]==?\s*${LITERAL}|[<>]=?\s*-?\d+)${AFTER}`,
  'g',
);

const literalValue = (literal: string): unknown => (/^['"]/.test(literal) ? literal.slice(1, -1) : JSON.parse(literal));

const branchesOn = (machine: AnyStateMachine, type: string): readonly AnyTransitionDefinition[] =>
  nodesOf(machine.root).flatMap((node) => node.transitions.get(type) ?? []);

function withField(error: unknown, [field, ...rest]: readonly string[], value: unknown): unknown {
  return field === undefined ? value : { ...Object(error), [field]: withField(Object(error)[field], rest, value) };
}

/** Returns the errors to try for the event of this type. They have every combination of the values that the guards name, unless those are too many. */
export function errorsFor(machine: AnyStateMachine, type: string): readonly unknown[] {
  const source = branchesOn(machine, type).map(({ guard }) => guardSourceOf(machine, guard));
  const valuesByPath = new Map<string, Set<unknown>>();
  for (const [, fields = '', operator = '', , literal = ''] of source.join('\n').matchAll(TEST)) {
    const [path, value] = [fields.replaceAll('?', ''), literalValue(literal)];
    const neighbours = typeof value === 'number' && /[<>]/.test(operator) ? [value - 1, value + 1] : [];
    valuesByPath.set(path, new Set([...(valuesByPath.get(path) ?? []), value, ...neighbours]));
  }
  let errors: readonly unknown[] = [ANY_ERROR];
  for (const [path, values] of valuesByPath) {
    const fields = path.split('.').slice(1);
    errors = errors.flatMap((error) => [error, ...[...values].map((value) => withField(error, fields, value))]);
  }
  return errors.length > MOST_ERRORS ? [ANY_ERROR] : errors;
}

/** Says whether a guard destructures its parameter, and then uses the event only to compare fields of its error with literals. */
function onlyCompares(machine: AnyStateMachine, guard: unknown): boolean {
  const source = guardSourceOf(machine, guard).replace(COMPARISON, '');
  const [parameter] = /^\(\{[\w\s,]*\}\)\s*=>/.exec(source) ?? [];
  return parameter !== undefined && !/\b(event|error|self)\b/.test(source.slice(parameter.length));
}

/** Says whether `run` reads the error of the event that it is given. */
function readsError(event: PartyEvent, run: (event: PartyEvent) => unknown): boolean {
  let isRead = false;
  const get = (): never => {
    isRead = true;
    throw new TypeError('the error is read');
  };
  const watched = Object.defineProperty({ ...event }, 'error', { get });
  try {
    run(watched);
  } catch (error) {
    if (!isRead) throw error;
  }
  return isRead;
}

/** Says whether some error could take a branch in this state that no error of `errorsFor` takes. */
export function mayMissBranch(machine: AnyStateMachine, snapshot: AnyMachineSnapshot, event: PartyEvent): boolean {
  if (!readsError(event, (watched) => machine.getTransitionData(snapshot, watched))) return false;
  const errors = errorsFor(machine, event.type);
  if (errors.length === 1) return true;
  const holds = ({ guard }: AnyTransitionDefinition, given: PartyEvent): boolean =>
    guard === undefined || evaluateGuard(guard, snapshot.context, given, snapshot);
  const branches = branchesOn(machine, event.type);
  const reading = branches.filter((branch) => readsError(event, (watched) => holds(branch, watched)));
  if (reading.length === 0) return true;
  if (reading.every(({ guard }) => onlyCompares(machine, guard))) return false;
  /** Nothing is known of other guards, so each must be the first that holds for some error, and all must fail for one. */
  const firstHolding = errors.map((error) => reading.findIndex((branch) => holds(branch, { ...event, error })));
  return new Set(firstHolding).size <= reading.length;
}
