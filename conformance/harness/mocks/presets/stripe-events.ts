/**
 * Makes and signs the webhooks of the Stripe mock. `ROWS` maps each kind of ledger event to Stripe's event types, in the order in which they are sent. For
 * example, a capture (`committed`) sends `charge.captured` and then `payment_intent.succeeded`.
 */
import type { LedgerEvent } from '../ledger.ts';
import { hmac, TEST_WEBHOOK_SECRET } from '../signatures.ts';
import type { Webhooks } from './preset.ts';
import {
  charge,
  hasIntent,
  INTENTS,
  intent,
  refund,
  SESSIONS,
  type StripeObject,
  session,
  wasCreatedAt,
} from './stripe-objects.ts';

type Row = readonly [kind: LedgerEvent['kind'], type: string];

const ROWS: readonly Row[] = [
  ['held', 'charge.succeeded'],
  ['held', 'payment_intent.amount_capturable_updated'],
  ['held', 'checkout.session.completed'],
  ['done', 'charge.succeeded'],
  ['done', 'payment_intent.succeeded'],
  ['done', 'checkout.session.completed'],
  ['committed', 'charge.captured'],
  ['committed', 'payment_intent.succeeded'],
  ['aborted', 'payment_intent.canceled'],
  ['aborted', 'checkout.session.expired'],
  ['undone', 'charge.refunded'],
  ['undone', 'refund.created'],
  ['failed', 'charge.failed'],
  ['failed', 'payment_intent.payment_failed'],
  ['undo-failed', 'refund.failed'],
];

/** Renders the object that an event of this type carries. Returns undefined if the payment has no such object, and the event is then not sent. */
function objectOf(type: string, { resource }: LedgerEvent): StripeObject | undefined {
  const last = resource.refunds.at(-1);
  if (!resource.call.effect.routes.some(({ path }) => path === INTENTS)) return undefined;
  if (type.startsWith('charge.')) return charge(resource);
  if (type.startsWith('refund.')) return last && refund(resource, last);
  if (type.startsWith('payment_intent.')) return hasIntent(resource) ? intent(resource) : undefined;
  return wasCreatedAt(resource, SESSIONS) && type.endsWith('.completed') === hasIntent(resource)
    ? session(resource)
    : undefined;
}

/** Typed SDKs refuse an event of another version than their own, which they name in each request. */
function envelopeOf({ resource, call = resource.call }: LedgerEvent): object {
  const api_version = call.request.raw.headers['stripe-version'] ?? '2026-12-16.endive';
  return { api_version, pending_webhooks: 1, request: { id: null, idempotency_key: null } };
}

export const STRIPE_WEBHOOKS: Webhooks = {
  variable: 'STRIPE_WEBHOOK_SECRET',
  types: ROWS.map(([, type]) => type),
  events: (event, newId) =>
    ROWS.flatMap(([kind, type]) => {
      const object = kind === event.kind ? objectOf(type, event) : undefined;
      const created = event.at ?? event.resource.created;
      return object === undefined
        ? []
        : [
            {
              type,
              json: {
                id: newId(),
                object: 'event',
                type,
                ...envelopeOf(event),
                created,
                livemode: false,
                data: { object },
              },
            },
          ];
    }),
  scheme: {
    testSecret: TEST_WEBHOOK_SECRET,
    sign: (json, secret, time) => ({
      json,
      headers: { 'stripe-signature': `t=${time},v1=${hmac(secret, `${time}.${JSON.stringify(json)}`, 'hex')}` },
    }),
  },
};
