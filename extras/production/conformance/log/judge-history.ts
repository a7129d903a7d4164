/**
 * Checks a history of write-once registers for A1 (no decision is lost), A2 (no two decisions), A3 (one winner) and LIN (linearizability), and returns the
 * operations that show each violation. A register changes once, so no search is needed: its history is linearizable if some moment is late enough for every
 * EMPTY, early enough for every other answer, and lies in a write that can have made the decision. Times are only compared, and the check takes linear time.
 *
 * Two habits of client libraries are correct. A library that retries a write after a lost reply is refused with its own value, so such a write can have made
 * the decision. And a log may tell a writer again that it has won.
 */
import type { Decision } from '../../../../model/names.ts';
import type { LogOperation, Write } from './history.ts';

export type LogProperty = 'A1' | 'A2' | 'A3' | 'LIN';

export interface LogViolation {
  readonly property: LogProperty;
  readonly register: string;
  /** Of two operations, the later one completes the violation. */
  readonly shownBy: readonly [LogOperation, LogOperation] | readonly [LogOperation];
}

/** Returns all violations, register by register. LIN is named only where no other property says what is wrong. */
export function judgeHistory(history: readonly LogOperation[]): readonly LogViolation[] {
  const registers = new Map<string, LogOperation[]>();
  for (const operation of history) {
    const known = registers.get(operation.register);
    if (known === undefined) registers.set(operation.register, [operation]);
    else known.push(operation);
  }
  return [...registers.values()].flatMap(judgeRegister);
}

/** Summarizes all operations whose answer shows one value. */
interface Shown {
  /** The operation that ended first. From then on the value was known. */
  readonly first: LogOperation;
  /** The operation that began last. */
  readonly last: LogOperation;
}

function judgeRegister(operations: readonly LogOperation[]): readonly LogViolation[] {
  const facts = factsOf(operations);
  const { commit, abort, empty, wins } = facts;
  const violations: LogViolation[] = [];
  const addViolation = (property: LogProperty, one: LogOperation, other: LogOperation) =>
    violations.push({
      property,
      register: one.register,
      shownBy: one.ended <= other.ended ? [one, other] : [other, one],
    });
  const lost = lostFor(commit, abort, empty) ?? lostFor(abort, commit, empty);
  if (lost !== undefined) addViolation('A1', ...lost);
  if (commit !== undefined && abort !== undefined) addViolation('A2', commit.first, abort.first);
  const [win] = wins;
  const isDisputed = commit !== undefined && abort !== undefined;
  const denied =
    win && (wins.find((each) => !isSameWrite(win, each)) ?? (isDisputed ? deniedIn(operations, win) : undefined));
  if (win !== undefined && denied !== undefined) addViolation('A3', win, denied);
  if (violations.length > 0) return violations;
  const stale = notLinearizable(operations, facts);
  return stale === undefined ? [] : [{ property: 'LIN', register: stale[0].register, shownBy: stale }];
}

interface Facts {
  readonly commit: Shown | undefined;
  readonly abort: Shown | undefined;
  readonly empty: Shown | undefined;
  /** Of all operations that show some decision, this one ended first. */
  readonly decided: LogOperation | undefined;
  readonly wins: readonly Write[];
}

function factsOf(operations: readonly LogOperation[]): Facts {
  let [commit, abort, empty]: (Shown | undefined)[] = [];
  let decided: LogOperation | undefined;
  const wins: Write[] = [];
  for (const each of operations) {
    if (each.answer === 'unknown') continue;
    if (each.answer === 'EMPTY') {
      empty = withOne(empty, each);
      continue;
    }
    if (decided === undefined || each.ended < decided.ended) decided = each;
    if (each.answer === 'won') wins.push(each);
    const value = valueIn(each);
    if (value === 'COMMIT') commit = withOne(commit, each);
    else if (value === 'ABORT') abort = withOne(abort, each);
  }
  return { commit, abort, empty, decided, wins };
}

/** The decision that an answer names. */
function valueIn(operation: LogOperation): Decision | undefined {
  const { answer } = operation;
  if (answer === 'COMMIT' || answer === 'ABORT') return answer;
  return answer === 'won' && operation.kind === 'write' ? operation.value : undefined;
}

/** Adds an operation to a summary. Ties are broken so that the result does not depend on the order of the list. */
function withOne(shown: Shown | undefined, each: LogOperation): Shown {
  if (shown === undefined) return { first: each, last: each };
  const { first, last } = shown;
  const isFirst = each.ended < first.ended || (each.ended === first.ended && each.begun < first.begun);
  const isLast = each.begun > last.begun || (each.begun === last.begun && each.ended > last.ended);
  return isFirst || isLast ? { first: isFirst ? each : first, last: isLast ? each : last } : shown;
}

const isBefore = (one: LogOperation, other: LogOperation): boolean => one.ended < other.begun;

/**
 * Returns two operations if the decision `known` was seen, and later answers deny it permanently. If it comes back after the other decision was seen, the log
 * acts as two registers, and nothing was lost. If it comes back after the last EMPTY, that answer was only stale.
 */
function lostFor(
  known: Shown | undefined,
  other: Shown | undefined,
  empty: Shown | undefined,
): readonly [LogOperation, LogOperation] | undefined {
  if (known === undefined) return undefined;
  const { first, last } = known;
  if (other !== undefined && isBefore(first, other.last) && !isBefore(other.first, last)) return [first, other.last];
  if (empty !== undefined && isBefore(first, empty.last) && !isBefore(empty.last, last)) return [first, empty.last];
  return undefined;
}

const isSameWrite = (one: Write, other: Write): boolean => one.party === other.party && one.value === other.value;

/** Finds a write that was refused with another value than the one that has won. */
const deniedIn = (operations: readonly LogOperation[], win: Write): LogOperation | undefined =>
  operations.find(
    ({ kind, answer }) => kind === 'write' && (answer === 'COMMIT' || answer === 'ABORT') && answer !== win.value,
  );

/** Returns the operations that violate linearizability, if any. The caller has made sure that there is at most one value, and one winner. */
function notLinearizable(
  operations: readonly LogOperation[],
  { commit, abort, empty, decided, wins }: Facts,
): readonly [LogOperation, LogOperation] | readonly [LogOperation] | undefined {
  if (decided === undefined) return undefined;
  if (empty !== undefined && isBefore(decided, empty.last)) return [decided, empty.last];
  const value = commit !== undefined ? 'COMMIT' : abort !== undefined ? 'ABORT' : undefined;
  const [win] = wins;
  const canHaveDecided = (each: LogOperation): boolean =>
    each.kind === 'write' &&
    (value === undefined || each.value === value) &&
    (win === undefined || isSameWrite(win, each)) &&
    !isBefore(decided, each);
  return operations.some(canHaveDecided) ? undefined : [decided];
}
