// Prints what the official SDK gets from Stripe as TypeScript, so that the compiler can hold it against the SDK's types.
import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';

const { SDKS, STRIPE_URL, OUT } = process.env;
const { hostname: host, port } = new URL(STRIPE_URL);
const stripe = createRequire(`${SDKS}/`)('stripe')('sk_test_madeup', { host, port, protocol: 'http' });
const intent = await stripe.paymentIntents.create({
  amount: 900,
  currency: 'eur',
  confirm: true,
  description: '7',
  metadata: { amount: 1, enabled: true },
  application_fee_amount: 9,
  automatic_payment_methods: { enabled: true },
  excluded_payment_method_types: ['eps'],
  payment_method_options: { card: { require_cvc_recollection: false }, boleto: { expires_after_days: 3 } },
  transfer_data: { destination: 'acct_1', amount: 800 },
  expand: ['latest_charge'],
});
const answers = {
  PaymentIntent: intent,
  Refund: await stripe.refunds.create({ payment_intent: intent.id, amount: 100 }),
  'Checkout.Session': await stripe.checkout.sessions.create({
    mode: 'payment',
    expires_at: 2_000_000_000,
    allow_promotion_codes: true,
    automatic_tax: { enabled: false },
    custom_fields: [{ key: '1', type: 'text', optional: true, text: { maximum_length: 9 } }],
    shipping_address_collection: { allowed_countries: ['DE'] },
    line_items: [{ quantity: 2, price_data: { currency: 'eur', unit_amount: 450 } }],
    expand: ['line_items'],
  }),
};
const lines = Object.entries(answers).map(
  ([type, json]) => `(${JSON.stringify(json)}) satisfies Some<Stripe.${type}>;`,
);
const head = `import type Stripe from 'stripe';
type Some<T> = T extends string ? string : T extends (infer I)[] ? Some<I>[] : T extends object ? { [K in keyof T]?: Some<T[K]> } & Record<string, unknown> : T;`;
writeFileSync(OUT, [head, ...lines].join('\n'));
