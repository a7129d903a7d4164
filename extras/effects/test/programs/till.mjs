// Authorizes and captures at Stripe, ships, and refunds if it cannot ship. MUTANT names one mistake; without it it is right.
// Exit codes: 0 done, 1 failed and nothing is left, 3 a person must decide, 75 unknown.
import { existsSync, writeFileSync } from 'node:fs';
import { send } from './post.mjs';

const { MUTANT, STRIPE_URL, POST_URL, HOME } = process.env;
const order = process.argv[2];

/** A success or a definite error. */
async function ask(method, url, step, fields) {
  const call = (key) => send(method, url.startsWith('/') ? `${STRIPE_URL}/v1${url}` : url, key, fields);
  let { status, body } = await call(step && `${order}/${step}`);
  if (status === 0 && MUTANT === 'busyIsFailure') ({ status, body } = await call(`${order}/${step}`));
  if (status === 409 && MUTANT === 'busyIsFailure') process.exit(1);
  for (const key of MUTANT === 'newKeyAfterError' ? [step, `${step}/2`] : [])
    if (status === 500) ({ status, body } = await call(`${order}/${key}`));
  if (![200, 400, 402, 404].includes(status)) process.exit(75);
  return body;
}

async function final(object, path) {
  if (!['processing', 'pending'].includes(object.status) || MUTANT === 'neverWaits') return object;
  return final(await ask('GET', `${path}/${object.id}`), path);
}

/** Stripe may have forgotten the key, so an order that was begun is looked up first. */
async function authorized() {
  const wasBegun = existsSync(`${HOME}/begun`);
  writeFileSync(`${HOME}/begun`, '');
  const lookup = MUTANT === 'trustsSearch' ? `/search?query=customer:'${order}'` : `?customer=${order}`;
  const found =
    wasBegun && MUTANT !== 'trustsKey' ? (await ask('GET', `/payment_intents${lookup}`)).data[0] : undefined;
  const payment = { amount: 900, currency: 'eur', customer: order, capture_method: 'manual', confirm: true };
  return found ?? ask('POST', '/payment_intents', MUTANT === 'trustsSearch' ? undefined : 'authorize', payment);
}

let intent = await final(await authorized(), '/payment_intents');
if (intent.status === 'requires_capture') {
  const { id } = intent;
  intent = await final(
    await ask('POST', `/payment_intents/${id}/capture`, 'capture', { amount_to_capture: 700 }),
    '/payment_intents',
  );
  if (intent.status === 'requires_capture') await ask('POST', `/payment_intents/${id}/cancel`, 'cancel', {});
}
if (intent.status !== 'succeeded' && MUTANT !== 'ignoresStatus') process.exit(1);
if ((await ask('POST', `${POST_URL}/parcels`, 'ship', { order })).error === undefined) process.exit(0);

const amount = { refundsPart: 100, refundsHold: 900 }[MUTANT] ?? intent.amount_received;
const named = MUTANT === 'refundsOrder' ? { payment_intent: order } : { charge: intent.latest_charge };
const refund = await final(await ask('POST', '/refunds', 'refund', { ...named, amount }), '/refunds');
process.exit(refund.status === 'failed' ? 3 : 1);
