/** What became of the branches of distributed transactions, which `PREPARE TRANSACTION` or `XA PREPARE` has made. */
import { type CallEvent, callsIn, type Event } from './events.ts';
import { decidesBranch, endOfTransaction, hasFailed, hasWritten } from './statements.ts';

/** One try to prepare a branch, and what followed. */
export interface Fate {
  readonly prepare: CallEvent;
  /** The statement that has settled it, which is the prepare itself if that failed. Undefined if it is in doubt. */
  readonly end: CallEvent | undefined;
  /** The last try to decide it, whether or not that took effect. */
  readonly lastTry: CallEvent | undefined;
}

/** Two branches of one transaction with different ends. */
export interface Split {
  readonly committed: Fate;
  readonly rolledBack: Fate;
}

export function fatesIn(events: readonly Event[]): readonly Fate[] {
  const calls = callsIn(events);
  return calls.flatMap((prepare, index) => {
    const { step, id } = prepare.access?.branch ?? {};
    if (step !== 'prepare') return [];
    if (hasFailed(prepare)) return { prepare, end: prepare, lastTry: undefined };
    const decisions = calls.slice(index + 1).filter((call) => decidesBranch(call) && call.access?.branch?.id === id);
    return { prepare, end: decisions.find((call) => !hasFailed(call)), lastTry: decisions.at(-1) };
  });
}

const isCommitted = ({ end }: Fate): boolean => end?.access?.branch?.step === 'commit';

/** Each pair of a committed branch and one that was not, if each was prepared before the other had ended. */
export function differingPairsIn(events: readonly Event[]): readonly Split[] {
  const settled = fatesIn(events).filter(({ end }) => end !== undefined);
  const isPreparedBeforeEndOf = (one: Fate, { end }: Fate) =>
    end !== undefined && events.indexOf(one.prepare) < events.indexOf(end);
  return settled.filter(isCommitted).flatMap((committed) =>
    settled
      .filter((other) => !isCommitted(other))
      .filter((other) => isPreparedBeforeEndOf(committed, other) && isPreparedBeforeEndOf(other, committed))
      .map((rolledBack) => ({ committed, rolledBack })),
  );
}

/**
 * A branch that has changed rows was rolled back after another had committed, and their xids say that they are one transaction.
 * Only XA says so: the names of PostgreSQL's prepared transactions have no common part.
 */
export function splitOfXaIn(events: readonly Event[]): Split | undefined {
  const transactionOf = ({ prepare }: Fate) => prepare.access?.branch?.transaction;
  const endOf = ({ end }: Fate) => (end === undefined ? Infinity : events.indexOf(end));
  const hasChangedRows = ({ prepare }: Fate) =>
    callsIn(events).some((call) => hasWritten(call, events) && endOfTransaction(call, events) === prepare);
  return differingPairsIn(events).find(({ committed, rolledBack }) => {
    const isOneTransaction =
      transactionOf(committed) !== undefined && transactionOf(committed) === transactionOf(rolledBack);
    return isOneTransaction && endOf(committed) < endOf(rolledBack) && hasChangedRows(rolledBack);
  });
}
