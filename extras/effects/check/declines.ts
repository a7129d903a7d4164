/**
 * Finds out whether someone other than the program has decided an order: a provider has declined a call or let a hold expire, or a customer has to pay on a
 * payment page. The program then cannot keep what it has promised, so `queued-jobs.ts` and `rules/promise.ts` excuse it.
 */

import type { Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { type CallEvent, callsIn } from '../../../conformance/harness/events/events.ts';
import { PROVIDER_FAULTS } from '../../../conformance/harness/search/faults.ts';
import { isToStoreOrOwnService } from '../history/calls.ts';
import type { RunHistory } from '../history/history.ts';

/** `PROVIDER_FAULTS` are the faults that only some providers have. They count as the provider's decision too. */
export const isDeclined = ({ fault }: CallEvent): boolean =>
  fault === 'refused' || PROVIDER_FAULTS.some((providerFault) => providerFault === fault);

/** Returns the calls that are, or may be, for this order. A call's `subject` is the order that it names, and is empty if it names none. */
function callsFor(order: string | null, { events, orders }: RunHistory): readonly CallEvent[] {
  const isAmbiguous = order === null || orders.some((each) => each.isAmbiguous);
  return callsIn(events).filter(({ subject }) => isAmbiguous || subject === order || subject === '');
}

/**
 * Whether a provider has declined a call for the order, or has let a hold expire. A mock's refusal counts only if it was an injected fault, since a mock also
 * refuses to capture what the program itself has voided. Of a real provider (`upstream`) the reason is not known, so every refusal counts.
 */
export function hasProviderDeclined(order: string | null, { services }: Spec, history: RunHistory): boolean {
  const isRefusedUpstream = ({ to, outcome }: CallEvent) =>
    outcome === 'refused' && services.some(({ name, upstream }) => name === to && upstream !== undefined);
  const hasExpired = history.events.some((event) => event.type === 'note' && event.isExpiry === true);
  return (
    hasExpired ||
    callsFor(order, history).some(
      (call) => !isToStoreOrOwnService(call) && (isDeclined(call) || isRefusedUpstream(call)),
    )
  );
}

/** Whether the order has a payment page, on which the customer may pay late or never. */
export const hasPaymentPage = (order: string | null, history: RunHistory): boolean =>
  callsFor(order, history).some(({ isPage }) => isPage === true);
