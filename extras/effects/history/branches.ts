/**
 * Works out from the recorded statements how each branch of a distributed transaction ended, so that the checker can find a split. A *branch* is one
 * database's part of the transaction: a branch of XA (the standard for two-phase commit across databases), or a prepared transaction of PostgreSQL.
 * Its id is its *xid*. A statement's `access.branch.step` says whether it starts, prepares, commits or rolls back a branch.
 */
import { type CallEvent, callsIn, type Event, isCrash } from '../../../conformance/harness/events/events.ts';
import { decidesBranch, hasFailed, mayHaveWritten } from './statements.ts';

/** One try at a branch, and what followed. */
export interface BranchAttempt {
  /** `XA START`, or in PostgreSQL `PREPARE TRANSACTION`. */
  readonly start: CallEvent;
  /** The statements between the start and the prepare that may have changed rows. They are known only in XA. */
  readonly writes: readonly CallEvent[];
  /** The last try to prepare it. */
  readonly prepare: CallEvent | undefined;
  /** The first commit or rollback that has taken effect. If none has, it is the last that was tried. */
  readonly decision: CallEvent | undefined;
  /** A branch that was never prepared is rolled back with its connection. */
  readonly outcome: 'committed' | 'rolled back' | 'in doubt';
}

/** Two branches of one transaction with different outcomes. */
export interface Split {
  readonly committed: BranchAttempt;
  readonly rolledBack: BranchAttempt;
}

const stepOf = (call: CallEvent | undefined) => call?.access?.branch?.step;

function isStart(call: CallEvent): boolean {
  const isXa = call.access?.branch?.transaction !== undefined;
  return isXa ? stepOf(call) === 'start' && !hasFailed(call) : stepOf(call) === 'prepare';
}

/** `later` has the calls after the start. A program may use an xid again, which begins another branch. */
function attemptOf(start: CallEvent, later: readonly CallEvent[]): BranchAttempt {
  const isOwn = ({ access }: CallEvent) => access?.branch?.id === start.access?.branch?.id;
  const until = (calls: readonly CallEvent[], isEnd: (call: CallEvent) => boolean) =>
    calls.some(isEnd) ? calls.slice(0, calls.findIndex(isEnd)) : calls;
  const steps = [start, ...until(later.filter(isOwn), isStart)];
  const onConnection = later.filter(({ access }) => access?.connection === start.access?.connection);
  const work = stepOf(start) === 'start' ? until(onConnection, (call) => stepOf(call) !== undefined) : [];
  const prepares = steps.filter((call) => stepOf(call) === 'prepare');
  const decisions = steps.filter(decidesBranch);
  const effective = decisions.find((call) => !hasFailed(call));
  const withoutDecision = prepares.some((call) => !hasFailed(call)) ? 'in doubt' : 'rolled back';
  const byDecision = stepOf(effective) === 'commit' ? 'committed' : 'rolled back';
  return {
    start,
    writes: work.filter(mayHaveWritten),
    prepare: prepares.at(-1),
    decision: effective ?? decisions.at(-1),
    outcome: effective === undefined ? withoutDecision : byDecision,
  };
}

export function branchAttemptsIn(events: readonly Event[]): readonly BranchAttempt[] {
  const calls = callsIn(events);
  return calls.flatMap((call, index) => (isStart(call) ? attemptOf(call, calls.slice(index + 1)) : []));
}

/** Each pair of a committed branch and one that was rolled back, if each had begun before the other ended. */
export function differingPairsIn(events: readonly Event[]): readonly Split[] {
  const attempts = branchAttemptsIn(events);
  const startOf = ({ start }: BranchAttempt) => events.indexOf(start);
  /** Without a decision, a branch ends at the latest when the program does. */
  const endOf = (attempt: BranchAttempt) => {
    const crash = events.slice(startOf(attempt)).find(isCrash);
    const end = attempt.decision ?? (stepOf(attempt.start) === 'prepare' ? attempt.start : crash);
    return end === undefined ? Infinity : events.indexOf(end);
  };
  /** Returns the index of the first call on the branch's connection that got a fault, failed or decided the branch. */
  const firstTroubleIndexOf = (attempt: BranchAttempt) => {
    const isOnItsConnection = ({ access }: CallEvent) => access?.connection === attempt.start.access?.connection;
    const ownCalls = callsIn(events.slice(startOf(attempt))).filter(isOnItsConnection);
    const trouble = ownCalls.find((call) => call.fault !== null || hasFailed(call) || call === attempt.decision);
    return trouble === undefined ? Infinity : events.indexOf(trouble);
  };
  /** The program may give a branch up, and do its work again in another one before it commits. */
  const isRedone = ({ committed, rolledBack }: Split) =>
    attempts.some((other) => {
      const isInTime = firstTroubleIndexOf(rolledBack) < startOf(other) && startOf(other) < endOf(committed);
      const hasSameWork = other.writes.length > 0 && other.writes[0]?.label === rolledBack.writes[0]?.label;
      return other.outcome === 'committed' && isInTime && hasSameWork;
    });
  const having = (wanted: BranchAttempt['outcome']) => attempts.filter(({ outcome }) => outcome === wanted);
  return having('committed')
    .flatMap((committed) => having('rolled back').map((rolledBack) => ({ committed, rolledBack })))
    .filter(({ committed: one, rolledBack: other }) => startOf(one) < endOf(other) && startOf(other) < endOf(one))
    .filter((pair) => !isRedone(pair));
}

/**
 * Returns a committed and a rolled-back branch that have both changed rows, and whose xids say that they are one transaction. Only XA says so: the
 * names of PostgreSQL's prepared transactions have no common part.
 */
export function splitOfXaIn(events: readonly Event[]): Split | undefined {
  const transactionOf = ({ start }: BranchAttempt) => start.access?.branch?.transaction;
  /** A branch that is done again under its own xid is no other branch. */
  const idOf = ({ start }: BranchAttempt) => start.access?.branch?.id;
  return differingPairsIn(events).find(({ committed, rolledBack }) => {
    const areSiblings = transactionOf(committed) === transactionOf(rolledBack) && idOf(committed) !== idOf(rolledBack);
    return areSiblings && committed.writes.length > 0 && rolledBack.writes.length > 0;
  });
}
