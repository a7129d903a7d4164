/** What became of the branches of distributed transactions: those of XA, and PostgreSQL's prepared transactions. */
import { type CallEvent, callsIn, type Event, isCrash } from '../../../conformance/harness/events/events.ts';
import { decidesBranch, hasFailed, mayHaveWritten } from './statements.ts';

/** One try at a branch, and what followed. */
export interface Fate {
  /** `XA START`, or in PostgreSQL `PREPARE TRANSACTION`. */
  readonly start: CallEvent;
  /** The statements between that and its prepare that may have changed rows. They are known only in XA. */
  readonly writes: readonly CallEvent[];
  /** The last try to prepare it. */
  readonly prepare: CallEvent | undefined;
  /** The last try to decide it, or the first that has taken effect. */
  readonly decision: CallEvent | undefined;
  /** A branch that was never prepared is rolled back with its connection. */
  readonly outcome: 'committed' | 'rolled back' | 'in doubt';
}

/** Two branches of one transaction with different outcomes. */
export interface Split {
  readonly committed: Fate;
  readonly rolledBack: Fate;
}

const stepOf = (call: CallEvent | undefined) => call?.access?.branch?.step;

function isStart(call: CallEvent): boolean {
  const isXa = call.access?.branch?.transaction !== undefined;
  return isXa ? stepOf(call) === 'start' && !hasFailed(call) : stepOf(call) === 'prepare';
}

/** `later` has the calls after the start. A program may use an xid again, which begins another branch. */
function fateOf(start: CallEvent, later: readonly CallEvent[]): Fate {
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

export function fatesIn(events: readonly Event[]): readonly Fate[] {
  const calls = callsIn(events);
  return calls.flatMap((call, index) => (isStart(call) ? fateOf(call, calls.slice(index + 1)) : []));
}

/** Each pair of a committed branch and one that was rolled back, if each had begun before the other ended. */
export function differingPairsIn(events: readonly Event[]): readonly Split[] {
  const fates = fatesIn(events);
  const startOf = ({ start }: Fate) => events.indexOf(start);
  /** Without a decision, a branch ends at the latest when the program does. */
  const endOf = (fate: Fate) => {
    const crash = events.slice(startOf(fate)).find(isCrash);
    const end = fate.decision ?? (stepOf(fate.start) === 'prepare' ? fate.start : crash);
    return end === undefined ? Infinity : events.indexOf(end);
  };
  const troubleOf = (fate: Fate) => {
    const isOnItsConnection = ({ access }: CallEvent) => access?.connection === fate.start.access?.connection;
    const ownCalls = callsIn(events.slice(startOf(fate))).filter(isOnItsConnection);
    const trouble = ownCalls.find((call) => call.fault !== null || hasFailed(call) || call === fate.decision);
    return trouble === undefined ? Infinity : events.indexOf(trouble);
  };
  /** The program may give a branch up, and do its work again in another one before it commits. */
  const isRedone = ({ committed, rolledBack }: Split) =>
    fates.some((other) => {
      const isInTime = troubleOf(rolledBack) < startOf(other) && startOf(other) < endOf(committed);
      const hasSameWork = other.writes.length > 0 && other.writes[0]?.label === rolledBack.writes[0]?.label;
      return other.outcome === 'committed' && isInTime && hasSameWork;
    });
  const having = (wanted: Fate['outcome']) => fates.filter(({ outcome }) => outcome === wanted);
  return having('committed')
    .flatMap((committed) => having('rolled back').map((rolledBack) => ({ committed, rolledBack })))
    .filter(({ committed: one, rolledBack: other }) => startOf(one) < endOf(other) && startOf(other) < endOf(one))
    .filter((pair) => !isRedone(pair));
}

/**
 * Two such branches that have both changed rows, and whose xids say that they are one transaction. Only XA says so: the names of
 * PostgreSQL's prepared transactions have no common part.
 */
export function splitOfXaIn(events: readonly Event[]): Split | undefined {
  const transactionOf = ({ start }: Fate) => start.access?.branch?.transaction;
  /** A branch that is done again under its own xid is no other branch. */
  const idOf = ({ start }: Fate) => start.access?.branch?.id;
  return differingPairsIn(events).find(({ committed, rolledBack }) => {
    const areSiblings = transactionOf(committed) === transactionOf(rolledBack) && idOf(committed) !== idOf(rolledBack);
    return areSiblings && committed.writes.length > 0 && rolledBack.writes.length > 0;
  });
}
