/** Stripe's webhooks about a payment, and their signature. */
import type { News } from '../ledger.ts';
import { hmac, MADE_UP } from '../signatures.ts';
import type { Webhooks } from './preset.ts';
import {
  charge,
  hasIntent,
  INTENTS,
  intent,
  isMadeAt,
  refund,
  SESSIONS,
  type StripeObject,
  session,
} from './stripe-objects.ts';

type Row = readonly [what: News['what'], type: string];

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

/** Undefined if the payment has no object of the event's kind. */
function objectOf(type: string, { thing }: News): StripeObject | undefined {
  const last = thing.refunds.at(-1);
  if (!thing.call.effect.routes.some(({ path }) => path === INTENTS)) return undefined;
  if (type.startsWith('charge.')) return charge(thing);
  if (type.startsWith('refund.')) return last && refund(thing, last);
  if (type.startsWith('payment_intent.')) return hasIntent(thing) ? intent(thing) : undefined;
  return isMadeAt(thing, SESSIONS) && type.endsWith('.completed') === hasIntent(thing) ? session(thing) : undefined;
}

/** Typed SDKs refuse an event of another version than their own, which they name in each request. */
function envelopeOf({ thing, call = thing.call }: News): object {
  const api_version = call.request.raw.headers['stripe-version'] ?? '2026-12-16.endive';
  return { api_version, pending_webhooks: 1, request: { id: null, idempotency_key: null } };
}

export const STRIPE_WEBHOOKS: Webhooks = {
  variable: 'STRIPE_WEBHOOK_SECRET',
  types: ROWS.map(([, type]) => type),
  events: (news, newId) =>
    ROWS.flatMap(([what, type]) => {
      const object = what === news.what ? objectOf(type, news) : undefined;
      const created = news.at ?? news.thing.created;
      return object === undefined
        ? []
        : [
            {
              type,
              json: {
                id: newId(),
                object: 'event',
                type,
                ...envelopeOf(news),
                created,
                livemode: false,
                data: { object },
              },
            },
          ];
    }),
  scheme: {
    madeUp: MADE_UP,
    sign: (json, secret, time) => ({
      json,
      headers: { 'stripe-signature': `t=${time},v1=${hmac(secret, `${time}.${JSON.stringify(json)}`, 'hex')}` },
    }),
  },
};
