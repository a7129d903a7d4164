/**
 * The duties that concern what a call has changed at a simulated provider. There the suite sees each request and its result, so it can tell
 * that `lookup` has made a payment, that `release` has ended the hold of another key, or that `post` has charged 19 for an act of 1901.
 *
 * A change moves an entry to one of the states `held` (a hold), `applied` (a payment or a refund) and `reverted` (a hold that has ended).
 */

import { asText } from '../../io/values.ts';
import type { CallRecord, EntryChange } from './facts.ts';
import type { ProviderEntry } from './provider-books.ts';
import { callText, type HookViolation } from './violation.ts';

/**
 * Returns the first wrong change among the requests of this call. `compared` names the fields of the act that the provider keeps. If
 * several calls for the key were open, any of them may have sent a request, so a request is wrong only if it is wrong for all of those calls.
 */
export function judgeChanges(called: CallRecord, compared: readonly string[]): HookViolation | undefined {
  for (const request of called.sent) {
    const violationBy = (sender: CallRecord): HookViolation | undefined =>
      request.changes
        .map((change) => judgeChange(sender, change, compared))
        .find((violation) => violation !== undefined);
    const violation = violationBy(called);
    if (violation !== undefined && request.otherSenders.every(violationBy)) return violation;
  }
  return undefined;
}

function judgeChange(called: CallRecord, change: EntryChange, compared: readonly string[]): HookViolation | undefined {
  const { hook, order } = called;
  const { entry, to, isOwn } = change;
  if (!isOwn)
    return { hook, code: 'hooks/wrong-thing', saw: `${callText(called)} changed what belongs to another key` };
  /** A post that has returned "unknown" may go on in the background, and its requests then arrive during a lookup. */
  if (hook === 'lookUp' && order.phase === 'posting') return undefined;
  const isPayment = to === 'applied';
  if (hook === 'lookUp' || (isPayment && hook !== 'post')) {
    const saw = `${callText(called)} ${isPayment ? 'made the effect' : 'changed a hold'}`;
    return { hook, code: 'hooks/wrong-step', saw };
  }
  /** A release may make a hold in order to void it, which closes the key. And any hook may end a hold of its own key. */
  if (hook === 'release' || to === 'reverted') return undefined;
  /** An order with a `parent` refunds that payment, so its entry must be a refund, which has `reverses`. */
  if (order.parent !== undefined && entry.reverses === undefined)
    return { hook, code: 'hooks/wrong-step', saw: 'reverse made a hold or a charge, and no refund' };
  return judgeNewEntry(called, entry, compared);
}

/** A new hold or payment must have the fields of the act, and a hold must last as long as was asked. */
function judgeNewEntry(
  { hook, order: { call } }: CallRecord,
  entry: ProviderEntry,
  compared: readonly string[],
): HookViolation | undefined {
  for (const name of compared) {
    const [found, expected] = [asText(entry.fields[name]), asText(call.act[name])];
    const isSameCurrency = name === 'currency' && found?.toUpperCase() === expected;
    if (found !== expected && !isSameCurrency)
      return {
        hook,
        code: 'hooks/other-act',
        saw: `${name} is "${found}" at the provider, and "${expected}" in the act`,
      };
  }
  const { lastsMs = call.holdMs } = entry;
  if (hook !== 'reserve' || lastsMs >= call.holdMs) return undefined;
  const saw = `the hold lasts ${lastsMs / 1000} s, and ${call.holdMs / 1000} s were asked for`;
  return { hook, code: 'hooks/hold-ends-early', saw };
}
