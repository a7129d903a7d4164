/** When someone other than the program has decided an order. The program then cannot keep what it has promised. */

import type { Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { type CallEvent, callsIn } from '../../../conformance/harness/events/events.ts';
import { QUIRKS } from '../../../conformance/harness/search/faults.ts';
import { isInternal } from '../history/calls.ts';
import type { History } from '../history/history.ts';

/** `QUIRKS` are the faults that only some providers have. They count as the provider's decision too. */
export const isDeclined = ({ fault }: CallEvent): boolean =>
  fault === 'refused' || QUIRKS.some((quirk) => quirk === fault);

/** The calls that are, or may be, for this order. */
function callsFor(order: string | null, { events, orders }: History): readonly CallEvent[] {
  const isAmbiguous = order === null || orders.some((each) => each.isAmbiguous);
  return callsIn(events).filter(({ subject }) => isAmbiguous || subject === order || subject === '');
}

/** A mock that refuses to capture what the program itself has voided has declined nothing. Of a real provider, that cannot be told. */
export function hasProviderDeclined(order: string | null, { services }: Spec, history: History): boolean {
  const isRefusedUpstream = ({ to, outcome }: CallEvent) =>
    outcome === 'refused' && services.some(({ name, upstream }) => name === to && upstream !== undefined);
  const hasExpired = history.events.some((event) => event.type === 'note' && event.isExpiry === true);
  return (
    hasExpired ||
    callsFor(order, history).some((call) => !isInternal(call) && (isDeclined(call) || isRefusedUpstream(call)))
  );
}

/** The order has a payment page, on which the customer may pay late or never. */
export const isLeftToCustomer = (order: string | null, history: History): boolean =>
  callsFor(order, history).some(({ isPage }) => isPage === true);
