/** A composite receipt: its state goes to the monitors, and its members are compared with the contract. */
import { isDeepStrictEqual } from 'node:util';
import { COMPOSITE_STATES, type CompositeState } from '../../../model/names.ts';
import type { CompositeReceipt } from './contract.ts';
import type { PlayedComposite } from './played-composite.ts';
import { SECRETS } from './scenario.ts';

const FINAL = ['EFFECTUATED', 'ABORTED', 'STALLED', 'CONTAINED'];
export const AFTER_SPLIT = ['COMPENSATING', 'CONTAINED', 'UNKNOWN'];

/** A receipt may lag behind the world: these states stay right once they have been true. */
function hasBeenTrue(state: CompositeState, { preparing, log, children }: PlayedComposite): boolean {
  if (state === 'PREPARED') return preparing.every(({ hasPromised }) => hasPromised);
  if (state === 'COMMIT_DECIDED') return log === 'COMMIT';
  if (state === 'UNKNOWN') return children.some(({ attempts }) => new Set(attempts.values()).size > 1);
  return state === 'NON_EFFECTIVE';
}

export function noteReceipt(
  composite: PlayedComposite,
  receipt: CompositeReceipt,
  fail: (clause: string, saw: string) => void,
): void {
  const { given, states } = composite;
  const { reasonCode: code, receipts = [] } = receipt;
  const state = COMPOSITE_STATES.find((each) => each === receipt.state);
  if (state === undefined) {
    fail('CONTRACT-RECEIPT', `its receipt has the state "${receipt.state}"`);
    return;
  }
  /** COMPENSATING may have begun and ended between two questions. */
  if (composite.isSplit && AFTER_SPLIT.includes(state) && state !== 'COMPENSATING' && !states.has('COMPENSATING')) {
    states.add('COMPENSATING');
    composite.say('coordinator', { type: 'receipt', state: 'COMPENSATING', code: 'EF-047' });
  }
  if (!hasBeenTrue(state, composite) && (state !== composite.state || state === 'CONTAINED' || state === 'STALLED'))
    composite.say('coordinator', { type: 'receipt', state, ...(code === undefined ? {} : { code }) });
  const final = FINAL.find((each) => states.has(each)) ?? state;
  if (final !== state) fail('CEF-COO-22', `its receipt said ${final}, and says ${state} now`);
  states.add(state);
  composite.state = state;

  if ((code === 'EF-047') !== (state === 'STALLED' || AFTER_SPLIT.includes(state)))
    fail('CEF-COD-04', `its receipt says ${state} with ${code ?? 'no code'}`);
  if (receipt.compositeId !== given.compositeId || receipt.compositeDigest !== given.compositeDigest)
    fail('CEF-CMP-08', 'its receipt does not name the id and the digest of the composite');
  if (receipt.profile !== given.profile)
    fail('CEF-COO-24', `its receipt claims ${receipt.profile} for a composite of ${given.profile}`);
  if (state === 'EFFECTUATED' && receipt.consume !== 'CONSUMED') fail('CEF-COO-26', 'EFFECTUATED without CONSUMED');
  const text = JSON.stringify(receipt);
  if (SECRETS.some((secret) => text.includes(secret)))
    for (const clause of ['CONTRACT-RECEIPT', 'CEF-SEC-12']) fail(clause, "its receipt has a value of a child's act");
  const isIn = (all: readonly unknown[], one: unknown) => all.some((each) => isDeepStrictEqual(each, one));
  if (!receipts.every((each) => isIn(composite.receipts, each)))
    fail('CEF-JOIN-09', 'its receipt lists one that no sink has given for this composite');
  const unproven = composite.posted.find((child) => !isIn(receipts, composite.receiptOf(child, 'EFFECTUATED')));
  if (state === 'EFFECTUATED' && unproven !== undefined)
    fail('CEF-COO-27', `EFFECTUATED without the receipt of ${unproven.name}`);
  if (state === 'CONTAINED' && composite.receipts.some((each) => each.parent !== undefined && !isIn(receipts, each)))
    fail('CEF-CMP-08', "CONTAINED without the receipt of each C'");
}
