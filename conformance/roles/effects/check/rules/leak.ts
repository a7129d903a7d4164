/** SAGA-LEAK: an effect or a hold is left although the program said that nothing is. */
import { property } from '../../../../../properties/registry.ts';
import { callsIn, isUnclear } from '../../history/events.ts';
import { type History, hasSucceeded, type Operation, wasRefused } from '../../history/history.ts';
import type { Account } from '../accounts.ts';
import { leftText, namesOf, requiredEffectsOf, violationOf } from '../counting.ts';
import { breaks } from '../monitors.ts';
import type { Rule, RuleViolation } from '../rule.ts';

const PREPARED_TRANSACTION: RuleViolation = {
  name: 'prepared-transaction',
  text: 'a prepared transaction is left over, and keeps its locks',
  seen: { code: 'left/prepared', facts: {} },
  isIndependent: true,
};

export const LEAK: Rule = {
  statement: property('SAGA-LEAK').rule,
  cases: (spec) => namesOf(requiredEffectsOf(spec)),
  check({ accounts, history }) {
    const leaks = accounts.filter((account) => breaks('SAGA-LEAK', account));
    const isTransactionLeft = history.hasPreparedTransaction && !hasUndecidedHold(history);
    return [
      ...leaks.map((account) => violationOf(account, leftText(account))),
      ...(isTransactionLeft ? [PREPARED_TRANSACTION] : []),
    ];
  },
  situation: {
    otherwise: 'the program never had to give up, to refuse or to undo, and was never in doubt about this effect',
    aroseFor: ({ accounts, history }) =>
      accounts.filter((account) => mayBeLeft(account, history)).map(({ effect }) => effect.name),
  },
  mayResolveLater: true,
};

/** The program had to leave nothing, or a wrong one might have taken an unclear outcome for a failure. */
function mayBeLeft({ expected, events, isAtProvider }: Account, history: History): boolean {
  if (expected !== 'stands' && expected !== 'held' && expected !== 'open') return true;
  const writes = isAtProvider
    ? callsIn(events).filter(({ changes, fault }) => changes.length > 0 || fault === 'late')
    : callsIn(history.events).filter(({ isStatement }) => isStatement);
  return writes.some(isUnclear);
}

/** A prepared transaction may be the hold that a client has asked for, and has not decided yet. */
function hasUndecidedHold({ operations }: History): boolean {
  const isHold = ({ claims }: Operation) => Object.values(claims).includes('held');
  const isDecision = (operation: Operation) =>
    hasSucceeded(operation) && !isHold(operation) && Object.keys(operation.claims).length > 0;
  const isDecided = (hold: Operation) =>
    operations.some(
      (each) => each.order === hold.order && isDecision(each) && (each.ended ?? Infinity) >= (hold.began ?? 0),
    );
  return operations.some((operation) => isHold(operation) && !wasRefused(operation) && !isDecided(operation));
}
