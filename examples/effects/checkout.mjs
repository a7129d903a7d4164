// A checkout on the official stripe client: authorize, book a seat, capture. It knows nothing of the harness.
// STYLE: plain (keys left to the client), keyed (keys of its own; every error is a failure), careful (only a refusal is).
// Exit codes: 0 done, 1 failed and nothing is left, 75 unknown: run it again.
const { STYLE = 'plain', CLIENT = 'stripe', RETRIES, SEATS_URL } = process.env;
const order = process.argv[2];
const { default: Stripe } = await import(CLIENT);
const stripe = new Stripe('sk_test_made_up', {
  host: 'stripe.test',
  telemetry: false,
  ...(RETRIES && { maxNetworkRetries: Number(RETRIES) }),
});

const keyed = (step) => (STYLE === 'plain' ? undefined : { idempotencyKey: `${order}/${step}` });

async function seats(path, step) {
  const headers = { 'content-type': 'application/json', ...(keyed(step) && { 'idempotency-key': `${order}/${step}` }) };
  const response = await fetch(`${SEATS_URL}${path}`, { method: 'POST', headers, body: JSON.stringify({ order }) });
  if (!response.ok) throw Object.assign(new Error(`seats: ${response.status}`), { statusCode: response.status });
  return response.json();
}

function unclear() {
  if (STYLE === 'careful') process.exit(75);
}

let intent;
let seat;
try {
  const payment = { amount: 900, currency: 'eur', capture_method: 'manual', confirm: true, metadata: { order } };
  intent = await stripe.paymentIntents.create(payment, keyed('authorize'));
  if (STYLE === 'careful' && intent.status === 'requires_action')
    throw Object.assign(new Error('the customer is not here to confirm'), { statusCode: 402 });
  seat = await seats('/seats', 'seat');
  await stripe.paymentIntents.capture(intent.id, {}, keyed('capture'));
  process.exit(0);
} catch (error) {
  if (error.statusCode !== 402) unclear();
  if (seat) await seats(`/seats/${seat.id}/cancel`, 'release').catch(unclear);
  if (intent) await stripe.paymentIntents.cancel(intent.id, {}, keyed('void')).catch(unclear);
  process.exit(1);
}
