/**
 * SAGA-LEAK: an effect or a hold is left although the program said that nothing is, as when a checkout reports failure and its charge stays. Three special
 * cases count too: the rest of a partly captured hold, a hold that can never be committed, and a prepared transaction that is left in the database.
 *
 * The *rest* of a hold is the amount that a partial capture has not taken. An account's `promise` is a clause such as "the program reported failure". Under
 * the fault `late`, a request takes effect after its caller has given up. `isToStoreOrOwnService` holds for calls to stores, brokers and the user's other
 * services.
 */

import { type Action, isReverting, type Spec } from '../../../../conformance/harness/effects-file/spec.ts';
import { callsIn, type EffectChange, isCrash, isUnclear } from '../../../../conformance/harness/events/events.ts';
import { moneyText } from '../../../../conformance/harness/events/money.ts';
import { property } from '../../../../properties/registry.ts';
import { isToStoreOrOwnService } from '../../history/calls.ts';
import { stateOf } from '../../history/counts.ts';
import {
  type ClientOperation,
  hasSucceeded,
  isOutcomeStillUnknown,
  operationsFor,
  type RunHistory,
  wasRefused,
} from '../../history/history.ts';
import { type Account, holdRemaindersOf } from '../accounts.ts';
import { leftOverText, namesOf, requiredEffectsOf, violationOf } from '../counting.ts';
import { violatesSagaRule } from '../monitors.ts';
import { holdAfterRefusedCommit } from '../refusals.ts';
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
  check({ spec, accounts, history }) {
    const leaks = accounts.filter((account) => violatesSagaRule('SAGA-LEAK', account));
    const leftHold = (account: Account) =>
      restLeft(account, spec, history) ??
      strandedHold(account, history) ??
      holdAfterRefusedCommit(account, spec, history);
    const isTransactionLeft = history.hasPreparedTransaction && !hasUndecidedHold(history);
    return [
      ...leaks.map((account) => violationOf(account, leftOverText(account))),
      ...accounts.filter((account) => !leaks.includes(account)).flatMap((account) => leftHold(account) ?? []),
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

/** Finds the rest of a hold that a partial capture has kept, and that the program has neither taken nor released. */
function restLeft(account: Account, spec: Spec, history: RunHistory): RuleViolation | undefined {
  const { effect, expected, promise } = account;
  const isLeft = ({ to }: EffectChange) => to === 'held' || (to === 'stands' && expected === 'gone');
  const rest = account.isAtProvider ? holdRemaindersOf(account, history).find(isLeft) : undefined;
  if (rest === undefined || !['stands', 'gone', 'settled'].includes(expected)) return undefined;
  const text = `the rest of ${effect.name} (${moneyText(rest)}) is left ${rest.to === 'held' ? 'held' : 'standing'} although ${promise}`;
  const violation = { ...violationOf(account, text), harmKind: 'rest' };
  if (rest.to !== 'held') return violation;
  const call = callsIn(account.events).findLast(({ verb }) => verb === 'commit')?.label ?? 'its commit';
  const seen = { code: 'left/rest', facts: { call, service: effect.at ?? '' } };
  const taken = operationsFor(account.order, history).map(({ name }) => name);
  const mayDecideRest = ({ name, after, claims }: Action) =>
    !taken.includes(name) && after.some((each) => taken.includes(each)) && claims.get(effect.name) !== 'gone';
  const next = expected === 'gone' ? undefined : spec.actions.find(mayDecideRest);
  return { ...violation, seen, ...(next && { doubt: `${next.name} may still take or release it` }) };
}

/**
 * Finds a hold that must go because nothing can complete its request: another step of that request was definitely refused, and the client got no clear
 * response. The refusal must be the only fault, since after a further one the program may just have had no chance to release the hold.
 */
function strandedHold(account: Account, history: RunHistory): RuleViolation | undefined {
  const { effect, order, expected, changes, events } = account;
  if (expected !== 'open' || effect.optional === true || !account.isAtProvider || stateOf(changes) !== 'held')
    return undefined;
  const operations = operationsFor(order, history);
  const needsNoHold = (operation: ClientOperation) =>
    operation.claims[effect.name] === undefined ||
    (isOutcomeStillUnknown(operation) && operation.isPending !== true && operation.claims[effect.name] === 'stands');
  const calls = callsIn(history.events);
  const faulted = calls.filter(({ fault }) => fault !== null);
  const [refusal] = faulted;
  const isOnlyFault =
    faulted.every(({ fault }) => fault === 'refused') && history.clientFault === null && !history.events.some(isCrash);
  if (
    refusal === undefined ||
    !isOnlyFault ||
    !operations.some(isOutcomeStillUnknown) ||
    !operations.every(needsNoHold)
  )
    return undefined;
  const isOtherStep =
    refusal.effect !== null &&
    refusal.effect !== effect.name &&
    (order.name === null || refusal.subject === order.name);
  const later = calls.slice(calls.indexOf(refusal));
  const hasGoneOn = later.some((call) => call.changes.length > 0 || (events.includes(call) && isReverting(call.verb)));
  if (!isOtherStep || hasGoneOn) return undefined;
  return violationOf(account, `${effect.name} is left held although ${refusal.effect} was refused for good`);
}

/**
 * Whether a wrong program could have leaked the effect in this run. Either the program had to release or undo it, or a write got
 * no clear response, which a wrong program takes for a failure.
 */
function mayBeLeft({ expected, events, isAtProvider }: Account, history: RunHistory): boolean {
  const restrictsWhatIsLeft = expected === 'gone' || expected === 'settled' || expected === 'uncommitted';
  if (restrictsWhatIsLeft) return true;
  const writes = isAtProvider
    ? callsIn(events).filter(({ changes, fault }) => changes.length > 0 || fault === 'late')
    : callsIn(history.events).filter(isToStoreOrOwnService);
  return writes.some(isUnclear);
}

/** Whether a client has asked for a hold, and has neither committed nor aborted it. A prepared transaction may rightly be that hold. */
function hasUndecidedHold({ operations }: RunHistory): boolean {
  const isHold = ({ claims }: ClientOperation) => Object.values(claims).includes('held');
  const isDecision = (operation: ClientOperation) =>
    hasSucceeded(operation) && !isHold(operation) && Object.keys(operation.claims).length > 0;
  const endsAfterBeginOf = (hold: ClientOperation, { ended = Infinity }: ClientOperation) => ended >= (hold.began ?? 0);
  const isDecided = (hold: ClientOperation) =>
    operations.some((each) => each.order === hold.order && isDecision(each) && endsAfterBeginOf(hold, each));
  return operations.some((operation) => isHold(operation) && !wasRefused(operation) && !isDecided(operation));
}
