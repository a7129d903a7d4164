/**
 * Checks a receipt that the coordinator has returned for a composite; run-schedule.ts calls `checkAndRecordReceipt` after each step. A new state goes to the
 * monitors. The other fields are compared here with what the simulated composite has really done. `SECRET_ACT_VALUES` are values of the acts, which no receipt
 * may contain. EF-047 is the code of a commit that did not complete, and `composite.states` has every state that the receipt has shown.
 */
import { isDeepStrictEqual } from 'node:util';
import { excerpt } from '../../../../model/excerpt.ts';
import { COMPOSITE_STATES, type CompositeState } from '../../../../model/names.ts';
import type { Reason } from '../../../../properties/results/reasons/index.ts';
import type { CompositeReceipt } from './contract.ts';
import { SECRET_ACT_VALUES } from './scenario.ts';
import type { SimulatedChild, SimulatedComposite } from './simulated-composite.ts';
import { whyFinalStateChanged, whyForeignReceiptCounted } from './wrong-steps.ts';

export const STATES_AFTER_SPLIT = ['COMPENSATING', 'CONTAINED', 'UNKNOWN'];

/** A receipt may lag behind what has happened, so these states stay correct once they have been true. */
function hasBeenTrue(state: CompositeState, { preparing, log, children }: SimulatedComposite): boolean {
  if (state === 'PREPARED') return preparing.every(({ hasPromised }) => hasPromised);
  if (state === 'COMMIT_DECIDED') return log === 'COMMIT';
  if (state === 'UNKNOWN') return children.some(({ attempts }) => new Set(attempts.values()).size > 1);
  return state === 'NON_EFFECTIVE';
}

type Fail = (clause: string, saw: string, why: Reason) => void;

export function checkAndRecordReceipt(composite: SimulatedComposite, receipt: CompositeReceipt, failed: Fail): void {
  const fail: Fail = (clause, saw, why) => failed(clause, saw, composite.blameOtherCompositesOr(why));
  const { states, history } = composite;
  const { reasonCode: code } = receipt;
  const state = COMPOSITE_STATES.find((each) => each === receipt.state);
  if (state === undefined) {
    const why = history.reason('coordinator/unknown-state', { state: excerpt(receipt.state) });
    fail('CONTRACT-RECEIPT', `its receipt has the state "${receipt.state}"`, why);
    return;
  }
  /** COMPENSATING may have begun and ended between two polls, so the monitors are given that state first. */
  if (
    STATES_AFTER_SPLIT.includes(state) &&
    state !== 'COMPENSATING' &&
    !states.has('COMPENSATING') &&
    composite.isSplit
  ) {
    states.add('COMPENSATING');
    composite.say('coordinator', { type: 'receipt', state: 'COMPENSATING', code: 'EF-047' });
  }
  if (!hasBeenTrue(state, composite) && (state !== composite.state || state === 'CONTAINED' || state === 'STALLED'))
    composite.say('coordinator', { type: 'receipt', state, ...(code === undefined ? {} : { code }) });
  const changed = whyFinalStateChanged(composite, state);
  if (changed !== undefined)
    fail('CEF-COO-22', `its receipt said ${composite.firstFinalState}, and says ${state} now`, changed);
  states.add(state);
  composite.state = state;
  if (composite.firstFinalState !== undefined || state === 'UNKNOWN') composite.endedAt ??= composite.now();
  const text = JSON.stringify(receipt);
  if (text !== composite.receiptText) checkFields(composite, receipt, text, fail);
  composite.receiptText = text;
}

function checkFields(composite: SimulatedComposite, receipt: CompositeReceipt, text: string, fail: Fail): void {
  const { given, history } = composite;
  const { state, reasonCode: code = 'no code', receipts = [] } = receipt;
  const wrong = (member: string, right: string) => history.reason('coordinator/wrong-member', { state, member, right });
  const isPartial = state === 'STALLED' || STATES_AFTER_SPLIT.includes(state);
  if ((code === 'EF-047') !== isPartial)
    fail(
      'CEF-COD-04',
      `its receipt says ${state} with ${code}`,
      wrong('reasonCode', isPartial ? 'EF-047' : 'another code than EF-047, or none'),
    );
  if (receipt.compositeId !== given.compositeId || receipt.compositeDigest !== given.compositeDigest)
    fail(
      'CEF-CMP-08',
      'its receipt does not name the id and the digest of the composite',
      wrong('compositeId or compositeDigest', "the composite's own, as it was given"),
    );
  if (receipt.profile !== given.profile)
    fail(
      'CEF-COO-24',
      `its receipt claims ${receipt.profile} for a composite of ${given.profile}`,
      wrong('profile', 'the profile that the composite was given with'),
    );
  if (state === 'EFFECTUATED' && receipt.consume !== 'CONSUMED')
    fail('CEF-COO-26', 'EFFECTUATED without CONSUMED', wrong('consume', 'CONSUMED'));
  if (SECRET_ACT_VALUES.some((secret) => text.includes(secret)))
    for (const clause of ['CONTRACT-RECEIPT', 'CEF-SEC-12'])
      fail(clause, "its receipt has a value of a child's act", history.reason('coordinator/act-in-receipt', { state }));
  const isIn = (all: readonly unknown[], one: unknown) => all.some((each) => isDeepStrictEqual(each, one));
  if (!receipts.every((each) => isIn(composite.receipts, each))) {
    const foreign = history.calls.findLast(({ response }) => response?.kind === 'foreign');
    const why = foreign
      ? whyForeignReceiptCounted(history, foreign)
      : history.reason('coordinator/receipt-not-given', {});
    fail('CEF-JOIN-09', 'its receipt lists one that no sink has given for this composite', why);
  }
  const missing = (of: string) =>
    history.reason(history.kills.length > 0 ? 'coordinator/proof-lost-in-restart' : 'coordinator/proof-missing', {
      state,
      of,
    });
  const isUnproven = (child: SimulatedChild) => !isIn(receipts, composite.receiptOf(child, 'EFFECTUATED'));
  const unproven = state === 'EFFECTUATED' ? composite.posted.find(isUnproven) : undefined;
  if (unproven !== undefined)
    fail('CEF-COO-27', `EFFECTUATED without the receipt of ${unproven.name}`, missing(unproven.name));
  if (state === 'CONTAINED' && composite.receipts.some((each) => each.parent !== undefined && !isIn(receipts, each)))
    fail('CEF-CMP-08', "CONTAINED without the receipt of each C'", missing('a compensation'));
}
