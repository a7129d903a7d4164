/**
 * EFFECT-INVARIANT: a query under `always` gives a wrong result. There are three kinds of invariant:
 * - A plain one looks for what must not exist, such as a negative balance, and must find nothing.
 * - One with `"unchangedAfter": "cancel"` reads a value, such as the stock. Once every customer has cancelled, that must be
 *   what it was before the first action.
 * - A `sum` adds up values from several services, and must end as it began.
 *
 * Only an invariant with a `sum` has `terms`, one for each query. `harmKind` is a text that is equal for violations
 * which differ only in details.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Invariant } from '../../../../conformance/harness/effects-file/spec.ts';
import { isEmptyResult, oneLine } from '../../../../conformance/harness/events/records.ts';
import { excerpt } from '../../../../model/excerpt.ts';
import {
  type ClientOperation,
  hasSucceeded,
  isOutcomeStillUnknown,
  precedes,
  type RecordsSnapshot,
  type RunHistory,
  snapshotAt,
  wasRefused,
} from '../../history/history.ts';
import { hasAllTermValues, isBalanced, isDecimal, termChangesOf } from '../../history/sums.ts';
import { namesOf } from '../counting.ts';
import type { Rule, RuleViolation } from '../rule.ts';

export const INVARIANT: Rule = {
  statement: 'What the file lists under always is true in the end.',
  cases: ({ always }) => namesOf(always),
  check: ({ spec, history }) =>
    spec.always
      .filter((each) => isDue(each, history))
      .flatMap((each) => (each.terms ? violationOfSum(each, history) : violationOf(each, history)) ?? []),
  situation: {
    otherwise: 'it was never due: no run ended with the action of its "unchangedAfter" for every customer',
    aroseFor: ({ spec, history }) => namesOf(spec.always.filter((each) => isDue(each, history))),
  },
};

const valuesIn = (snapshot: RecordsSnapshot | undefined, { name }: Invariant): readonly unknown[] =>
  snapshot?.invariants.filter((each) => each.name === name).map(({ value }) => value) ?? [];

/** Whether the invariant must hold in this run, and was read as often as that takes. */
function isDue(invariant: Invariant, history: RunHistory): boolean {
  const wasReadAt = (moment: RecordsSnapshot['moment']) => valuesIn(snapshotAt(moment, history), invariant).length > 0;
  const { unchangedAfter } = invariant;
  if (!wasReadAt('end')) return false;
  if (invariant.terms !== undefined) return readingsOfSum(invariant, history) !== undefined;
  if (unchangedAfter === undefined) return true;
  return wasReadAt('start') && isLastForEveryCustomer(unchangedAfter, history);
}

/**
 * Removes ids and times, which differ from run to run although the violation is the same. They are strings with digits, or are known by the names of their
 * fields.
 */
function withoutIds(value: unknown): unknown {
  if (typeof value === 'string') return isDecimal(value) ? value : value.replace(/[\w-]*\d[\w-]*/g, '');
  if (typeof value !== 'object' || value === null) return value;
  const stableFields = Object.entries(value).filter(([name]) => !/(^id|_id|Id|^at|_at|At)$/.test(name));
  return stableFields.map(([, each]) => withoutIds(each));
}

const shown = (value: unknown): string => excerpt(oneLine(value));

/**
 * An invariant must hold at the end. Under the virtual clock it must also hold before time passes (the snapshot `idle`), since time might let a violation
 * expire. One with `eventually` is not read then.
 */
function violationOf(invariant: Invariant, history: RunHistory): RuleViolation | undefined {
  const { name, unchangedAfter: action } = invariant;
  const [initial] = valuesIn(snapshotAt('start', history), invariant);
  const isWrong = (value: unknown) =>
    action === undefined ? !isEmptyResult(value) : !isDeepStrictEqual(value, initial);
  const [end, idle] = [snapshotAt('end', history), snapshotAt('idle', history)];
  const snapshot = [end, idle].find((each) => valuesIn(each, invariant).some(isWrong));
  if (snapshot === undefined) return undefined;
  const wrong = valuesIn(snapshot, invariant).find(isWrong);
  const now = shown(wrong);
  const harmKind = excerpt(oneLine(withoutIds(wrong)));
  const violation = { name, text: `the invariant ${name} is broken`, seenIn: snapshot === end ? undefined : snapshot };
  if (action === undefined) return { ...violation, text: `${violation.text}: it finds ${now}`, harmKind };
  return { ...violation, seen: { code: 'invariant/changed', facts: { action, before: shown(initial), now } } };
}

/** Returns the first and the last reading of a sum, or undefined unless all its terms could be read in the end. */
function readingsOfSum({ name }: Invariant, history: RunHistory) {
  const readingAt = (moment: RecordsSnapshot['moment']) =>
    snapshotAt(moment, history)?.invariants.find((each) => each.name === name);
  const [first, last] = [readingAt('start'), readingAt('end')];
  return first && last && hasAllTermValues(last) ? { first, last } : undefined;
}

function violationOfSum(sum: Invariant, history: RunHistory): RuleViolation | undefined {
  const { first, last } = readingsOfSum(sum, history) ?? {};
  if (first === undefined || last === undefined || isBalanced(first, last)) return undefined;
  const moves = termChangesOf(first, last);
  const terms = moves.map(({ text, from, to }) =>
    from === to ? `${text} stayed ${to}` : `${text} went from ${from} to ${to}`,
  );
  return {
    name: sum.name,
    text: `the sum ${sum.name} began as ${first.value}, and ended as ${last.value}`,
    harmKind: `off by ${Number((Number(last.value) - Number(first.value)).toPrecision(9))}`,
    movedAt: moves.flatMap(({ at = [], from, to }) => (from === to ? [] : at)),
    seen: { code: 'invariant/sum', facts: { terms: terms.join('; ') } },
  };
}

/** Whether every other operation that was not refused has a clear outcome, and its customer has succeeded with this action after it. */
function isLastForEveryCustomer(action: string, { operations }: RunHistory): boolean {
  const closings = operations.filter((operation) => operation.name === action && hasSucceeded(operation));
  const others = operations.filter((operation) => operation.name !== action && !wasRefused(operation));
  const isClosed = (operation: ClientOperation) =>
    !isOutcomeStillUnknown(operation) &&
    closings.some((closing) => closing.order === operation.order && precedes(operation, closing));
  return closings.length > 0 && others.every(isClosed);
}
