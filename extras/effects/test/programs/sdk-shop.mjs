// A shop on a provider's official SDK, which it loads from the folder SDKS. Its webhook books payments and refunds.
// MUTANT=neverChecks books a payment as often as it is told of it.
import { createServer } from 'node:http';
import { createRequire } from 'node:module';
import { text } from 'node:stream/consumers';

const { PROVIDER, MUTANT, SDKS, SECRET, PORT } = process.env;
const load = createRequire(`${SDKS}/`);

/** `pay` gives the id that a refund needs, or nothing after a decline. `read` throws at a wrong signature. */
const PROVIDERS = {
  stripe() {
    const stripe = new (load('stripe'))('sk_test_made_up', { host: 'stripe.test', telemetry: false });
    return {
      async pay(order) {
        const payment = { amount: 900, currency: 'eur', confirm: true, metadata: { order }, expand: ['latest_charge'] };
        const declined = (error) => (error.payment_intent?.last_payment_error ? undefined : Promise.reject(error));
        const intent = await stripe.paymentIntents.create(payment, { idempotencyKey: order }).catch(declined);
        return intent?.latest_charge.id;
      },
      refund: (charge, order) => stripe.refunds.create({ charge }, { idempotencyKey: `${order}/refund` }),
      read(body, headers) {
        const { type, data } = stripe.webhooks.constructEvent(body, headers['stripe-signature'], SECRET);
        return [type === 'charge.refunded', data.object.metadata.order];
      },
    };
  },
  paypal() {
    const sdk = load('@paypal/paypal-server-sdk');
    const credentials = { oAuthClientId: 'made-up', oAuthClientSecret: 'made-up' };
    const client = new sdk.Client({ clientCredentialsAuthCredentials: credentials, environment: 'Sandbox' });
    const [orders, payments] = [new sdk.OrdersController(client), new sdk.PaymentsController(client)];
    return {
      async pay(order) {
        const purchaseUnits = [{ customId: order, amount: { currencyCode: 'EUR', value: '9.00' } }];
        const made = await orders.createOrder({ body: { intent: 'CAPTURE', purchaseUnits }, paypalRequestId: order });
        const declined = (error) => (error.body?.includes('INSTRUMENT_DECLINED') ? undefined : Promise.reject(error));
        const paid = await orders.captureOrder({ id: made.result.id, paypalRequestId: `${order}/c` }).catch(declined);
        return paid?.result.purchaseUnits[0].payments.captures[0].id;
      },
      refund: (captureId, order) => payments.refundCapturedPayment({ captureId, paypalRequestId: `${order}/refund` }),
      async read(body, headers) {
        const event = JSON.parse(body);
        const [transmission_time, transmission_sig] = ['time', 'sig'].map(
          (end) => headers[`paypal-transmission-${end}`],
        );
        const asked = await fetch('https://api-m.sandbox.paypal.com/v1/notifications/verify-webhook-signature', {
          method: 'POST',
          body: JSON.stringify({ transmission_time, transmission_sig, webhook_id: SECRET, webhook_event: event }),
        });
        if ((await asked.json()).verification_status !== 'SUCCESS') throw new Error('wrong signature');
        return [event.event_type.endsWith('REFUNDED'), event.resource.custom_id];
      },
    };
  },
  adyen() {
    const sdk = load('@adyen/api-library');
    const api = new sdk.CheckoutAPI(new sdk.Client({ apiKey: 'made-up', environment: 'TEST' }));
    const payment = { amount: { currency: 'EUR', value: 900 }, merchantAccount: 'Shop' };
    return {
      async pay(reference) {
        const request = { ...payment, reference, paymentMethod: { type: 'scheme' }, returnUrl: 'https://shop.test' };
        const { resultCode, pspReference } = await api.PaymentsApi.payments(request, { idempotencyKey: reference });
        return resultCode === 'Authorised' ? pspReference : undefined;
      },
      refund: (id, order) =>
        api.ModificationsApi.refundCapturedPayment(id, payment, { idempotencyKey: `${order}/refund` }),
      read(body) {
        const item = JSON.parse(body).notificationItems[0].NotificationRequestItem;
        if (!new sdk.hmacValidator().validateHMAC(item, SECRET)) throw new Error('wrong signature');
        return item.success === 'true' ? [item.eventCode === 'REFUND', item.merchantReference] : [];
      },
    };
  },
};

const provider = PROVIDERS[PROVIDER]();
const [ids, paid, refunded] = [new Map(), [], new Set()];

const ROUTES = {
  pay: async (order) => (ids.set(order, await provider.pay(order)).get(order) === undefined ? 402 : 200),
  refund: (order) => provider.refund(ids.get(order), order).then(() => 200),
  async hook(_, request) {
    const [isRefund, order] = await provider.read(await text(request), request.headers);
    if (isRefund) refunded.add(order);
    else if (order !== undefined && (MUTANT === 'neverChecks' || !paid.includes(order))) paid.push(order);
    return 200;
  },
  orders: async () => 200,
};

createServer(async (request, response) => {
  const [, action, order] = request.url.split('/');
  const failed = (error) => response.writeHead(503).end(String(error));
  const body = () => JSON.stringify(action === 'orders' ? paid.filter((each) => !refunded.has(each)) : {});
  await ROUTES[action](order, request).then((status) => response.writeHead(status).end(body()), failed);
}).listen(Number(PORT), '127.0.0.1');
