/** EFFECT-INVARIANT: a query under `always` finds something, or gives another value than before the first action. */
import { isDeepStrictEqual } from 'node:util';
import { excerpt } from '../../../../../model/excerpt.ts';
import type { Invariant } from '../../file/spec.ts';
import {
  type History,
  hasSucceeded,
  isOpen,
  type Operation,
  precedes,
  type Snapshot,
  snapshotAt,
  wasRefused,
} from '../../history/history.ts';
import { isNothing, oneLine } from '../../history/records.ts';
import { namesOf } from '../counting.ts';
import type { Rule, RuleViolation } from '../rule.ts';

export const INVARIANT: Rule = {
  statement: 'What the file lists under always is true in the end.',
  cases: ({ always }) => namesOf(always),
  check: ({ spec, history }) =>
    spec.always.flatMap((invariant) => (isDue(invariant, history) ? violationOf(invariant, history) : undefined) ?? []),
  situation: {
    otherwise: 'it was never due: no run ended with the action of its "unchangedAfter" for every customer',
    aroseFor: ({ spec, history }) => namesOf(spec.always.filter((each) => isDue(each, history))),
  },
};

const valuesIn = (snapshot: Snapshot | undefined, { name }: Invariant): readonly unknown[] =>
  snapshot?.invariants.filter((each) => each.name === name).map(({ value }) => value) ?? [];

function isDue(invariant: Invariant, history: History): boolean {
  const wasRead = (moment: Snapshot['moment']) => valuesIn(snapshotAt(moment, history), invariant).length > 0;
  const { unchangedAfter } = invariant;
  return (
    wasRead('end') &&
    (unchangedAfter === undefined || (wasRead('start') && isLastForEveryCustomer(unchangedAfter, history)))
  );
}

const shown = (value: unknown): string => excerpt(oneLine(value));

/** It must hold at the end. Under a clock it must also hold before time passes, which might let a violation expire. */
function violationOf(invariant: Invariant, history: History): RuleViolation | undefined {
  const { name, unchangedAfter: action } = invariant;
  const [initial] = valuesIn(snapshotAt('start', history), invariant);
  const isWrong = (value: unknown) => (action === undefined ? !isNothing(value) : !isDeepStrictEqual(value, initial));
  const [end, idle] = [snapshotAt('end', history), snapshotAt('idle', history)];
  const snapshot = [end, idle].find((each) => valuesIn(each, invariant).some(isWrong));
  if (snapshot === undefined) return undefined;
  const now = shown(valuesIn(snapshot, invariant).find(isWrong));
  const violation = { name, text: `the invariant ${name} is broken`, seenIn: snapshot === end ? undefined : snapshot };
  if (action === undefined) return { ...violation, text: `${violation.text}: it finds ${now}` };
  return { ...violation, seen: { code: 'invariant/changed', facts: { action, before: shown(initial), now } } };
}

/** Every customer who may have got anything has since succeeded with this action. */
function isLastForEveryCustomer(action: string, { operations }: History): boolean {
  const closings = operations.filter((operation) => operation.name === action && hasSucceeded(operation));
  const others = operations.filter((operation) => operation.name !== action && !wasRefused(operation));
  const isClosed = (operation: Operation) =>
    !isOpen(operation) && closings.some((closing) => closing.order === operation.order && precedes(operation, closing));
  return closings.length > 0 && others.every(isClosed);
}
