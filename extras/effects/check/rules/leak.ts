/**
 * SAGA-LEAK: an effect or a hold is left although the program said that nothing is. A prepared transaction that is left in the
 * database counts as such a hold.
 */

import { callsIn, isInternal, isUnclear } from '../../../../conformance/harness/events/events.ts';
import { property } from '../../../../properties/registry.ts';
import { type History, hasSucceeded, type Operation, wasRefused } from '../../history/history.ts';
import type { Account } from '../accounts.ts';
import { leftText, namesOf, requiredEffectsOf, violationOf } from '../counting.ts';
import { breaks } from '../monitors.ts';
import type { Rule, RuleViolation } from '../rule.ts';

const PREPARED_TRANSACTION: RuleViolation = {
  name: 'prepared-transaction',
  text: 'a prepared transaction is left over, and keeps its locks',
  seen: { code: 'left/prepared', facts: { seen: 'the program prepared it' } },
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

/**
 * Whether a wrong program could have leaked the effect in this run. Either the program had to release or undo it, or a write got
 * no clear response, which a wrong program takes for a failure.
 */
function mayBeLeft({ expected, events, isAtProvider }: Account, history: History): boolean {
  const restrictsWhatIsLeft = expected === 'gone' || expected === 'settled' || expected === 'uncommitted';
  if (restrictsWhatIsLeft) return true;
  const writes = isAtProvider
    ? callsIn(events).filter(({ changes, fault }) => changes.length > 0 || fault === 'late')
    : callsIn(history.events).filter(isInternal);
  return writes.some(isUnclear);
}

/** A client has asked for a hold, and has neither committed nor aborted it. A prepared transaction may rightly be that hold. */
function hasUndecidedHold({ operations }: History): boolean {
  const isHold = ({ claims }: Operation) => Object.values(claims).includes('held');
  const isDecision = (operation: Operation) =>
    hasSucceeded(operation) && !isHold(operation) && Object.keys(operation.claims).length > 0;
  const endsAfterBeginOf = (hold: Operation, { ended = Infinity }: Operation) => ended >= (hold.began ?? 0);
  const isDecided = (hold: Operation) =>
    operations.some((each) => each.order === hold.order && isDecision(each) && endsAfterBeginOf(hold, each));
  return operations.some((operation) => isHold(operation) && !wasRefused(operation) && !isDecided(operation));
}
