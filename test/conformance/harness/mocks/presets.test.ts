/** The presets for PayPal and Adyen answer as docs/extras/effects/providers.md says. */
import { describe, expect, it } from 'vitest';
import type { LedgerEvent } from '../../../../conformance/harness/mocks/ledger.ts';
import { isLiveHost, PRESETS } from '../../../../conformance/harness/mocks/presets/index.ts';
import { webhookEventsOf } from '../../../../conformance/harness/mocks/webhooks.ts';
import { valueAtDottedName } from '../../../../conformance/io/values.ts';
import { KNOWN } from '../../../known.ts';
import { mock } from './mock.ts';

describe('PayPal', () => {
  const order = (intent: string) => ({ intent, purchase_units: [{ amount: { currency_code: 'EUR', value: '9.00' } }] });
  const issue = (name: string) => [422, '', { details: [{ issue: name }] }];
  const ORDER = '/v2/checkout/orders/NORDER1';

  it('shows no payment of an order that has expired', async () => {
    const ask = mock({}, { preset: 'paypal' });
    await ask('POST /v2/checkout/orders', order('CAPTURE'));
    for (const thing of ask.ledger.resources)
      ask.ledger.move(Object.assign(thing, { substate: 'expired' }), 'reverted');
    const [, , body] = await ask(`GET ${ORDER}`);
    expect(body).toMatchObject({ status: 'VOIDED' });
    expect(body).not.toHaveProperty('purchase_units.0.payments');
  });

  it('accepts the refund of an unknown capture if the effect is fenced', async () => {
    const ask = mock({ fenced: true }, { preset: 'paypal' });
    const refund = { status: 'COMPLETED', amount: { value: '0' } };
    expect(await ask('POST /v2/payments/captures/unknown/refund')).toMatchObject([201, '', refund]);
  });

  it('has no effect until an order is captured, which it is once', async () => {
    const ask = mock({}, { preset: 'paypal' });
    expect(await ask('POST /v2/checkout/orders', order('CAPTURE'))).toMatchObject([201, '', { status: 'CREATED' }]);
    expect(await ask(`POST ${ORDER}/capture`, '', 'a', 'refused')).toMatchObject(issue('INSTRUMENT_DECLINED'));
    const captures = [{ id: 'NCAPT1', status: 'COMPLETED', amount: { value: '9.00' } }];
    expect(await ask(`POST ${ORDER}/capture`, '', 'b')).toMatchObject([
      201,
      'stands',
      { purchase_units: [{ payments: { captures } }] },
    ]);
    expect(await ask(`POST ${ORDER}/capture`, '', 'c')).toMatchObject(issue('ORDER_ALREADY_CAPTURED'));
  });

  describe('keeps the rest of a partial capture', KNOWN, () => {
    const AUTHORIZATION = '/v2/payments/authorizations/NAUTH1';
    const part = (value: string, more = {}) => ({ amount: { currency_code: 'EUR', value }, ...more });
    async function afterCapture(body: object) {
      const ask = mock({}, { preset: 'paypal' });
      await ask('POST /v2/checkout/orders', order('AUTHORIZE'));
      await ask(`POST ${ORDER}/authorize`);
      await ask(`POST ${AUTHORIZATION}/capture`, body, 'a');
      const status = async () => valueAtDottedName((await ask(`GET ${AUTHORIZATION}`))[2], 'status');
      return { ask, status, states: () => ask.ledger.resources.map(({ state, taken }) => `${state} ${taken}`) };
    }

    it('unless the capture is final', async () => {
      const { status, states } = await afterCapture(part('6.00', { final_capture: true }));
      expect([await status(), states()]).toEqual(['CAPTURED', ['applied 6']]);
    });

    it('until a void releases it', async () => {
      const { ask, status, states } = await afterCapture(part('6.00'));
      expect([await status(), states()]).toEqual(['PARTIALLY_CAPTURED', ['applied 6', 'held 3']]);
      expect((await ask(`POST ${AUTHORIZATION}/void`))[0]).toBe(204);
      expect([await status(), states()]).toEqual(['VOIDED', ['applied 6', 'reverted 3']]);
    });

    it('for a further capture, which can take no more than that, and can be refunded', async () => {
      const { ask, status, states } = await afterCapture(part('6.00'));
      expect(await ask(`POST ${AUTHORIZATION}/capture`, part('4.00'), 'b')).toMatchObject(
        issue('MAX_CAPTURE_AMOUNT_EXCEEDED'),
      );
      const [, , capture] = await ask(`POST ${AUTHORIZATION}/capture`, part('3.00'), 'c');
      expect([await status(), states()]).toEqual(['CAPTURED', ['applied 6', 'applied 3']]);
      await ask(`POST /v2/payments/captures/${valueAtDottedName(capture, 'id')}/refund`);
      expect(states()).toEqual(['applied 6', 'reverted 3']);
    });

    it('so that the same capture under a new key is a second effect', async () => {
      const { ask } = await afterCapture(part('3.00'));
      await ask(`POST ${AUTHORIZATION}/capture`, part('3.00'), 'b');
      expect(ask.ledger.resources.filter(({ isDuplicate }) => isDuplicate)).toMatchObject([
        { state: 'applied', taken: 3 },
      ]);
    });
  });

  it('completes an order whose capture is pending', async () => {
    const ask = mock({}, { preset: 'paypal' });
    await ask('POST /v2/checkout/orders', order('CAPTURE'));
    const told = { status: 'COMPLETED', purchase_units: [{ payments: { captures: [{ status: 'PENDING' }] } }] };
    expect(await ask(`POST ${ORDER}/capture`, '', 'a', 'pending')).toMatchObject([201, '', told]);
  });

  it('captures a part of an authorization, and refunds no more than that', async () => {
    const ask = mock({}, { preset: 'paypal' });
    const [authorization, refund] = ['/v2/payments/authorizations/NAUTH1', 'POST /v2/payments/captures/NCAPT1/refund'];
    await ask('POST /v2/checkout/orders', order('AUTHORIZE'));
    expect(await ask(`POST ${ORDER}/authorize`)).toMatchObject([201, 'held', {}]);
    expect(
      await ask(`POST ${authorization}/capture`, { final_capture: true, amount: { value: '7.10' } }),
    ).toMatchObject([201, 'stands', {}]);
    expect(await ask(`POST ${authorization}/void`)).toMatchObject(issue('PREVIOUSLY_CAPTURED'));
    expect(await ask(refund, { amount: { value: '9.00' } })).toMatchObject(issue('REFUND_AMOUNT_EXCEEDED'));
    expect(await ask('POST /v2/payments/captures/NORDER1/refund')).toMatchObject([404, '', {}]);
    expect(await ask(refund)).toMatchObject([201, 'gone', { status: 'COMPLETED', amount: { value: '7.10' } }]);
  });

  it('answers a known key with the latest state', async () => {
    const ask = mock({}, { preset: 'paypal' }, undefined, true);
    const shown = (status: string) => ({ purchase_units: [{ payments: { captures: [{ status }] } }] });
    const refund = (key: string) => ask('POST /v2/payments/captures/NCAPT1/refund', { amount: { value: 1 } }, key);
    await ask('POST /v2/checkout/orders', order('CAPTURE'));
    expect(await ask(`POST ${ORDER}/capture`, '', 'k', 'pending')).toMatchObject([201, '', shown('PENDING')]);
    expect(await ask(`POST ${ORDER}/capture`, '', 'k')).toMatchObject([200, '', shown('COMPLETED')]);
    const [, , first] = await refund('a');
    await refund('b');
    expect(await refund('a')).toEqual([201, '', first]);
  });

  it.each([
    ['AUTHORIZE', 'capture'],
    ['CAPTURE', 'authorize'],
  ])('refuses for the intent %s to %s', async (intent, action) => {
    const ask = mock({}, { preset: 'paypal' });
    await ask('POST /v2/checkout/orders', order(intent));
    expect(await ask(`POST ${ORDER}/${action}`)).toMatchObject(issue('ACTION_DOES_NOT_MATCH_INTENT'));
  });

  it('has the errors of an authorization, and voids it with no body', async () => {
    const ask = mock({}, { preset: 'paypal' }, undefined, true);
    const capture = 'POST /v2/payments/authorizations/NAUTH1/capture';
    await ask('POST /v2/checkout/orders', order('AUTHORIZE'));
    expect(await ask(`POST ${ORDER}/authorize`, '', 'a', 'refused')).toMatchObject(issue('TRANSACTION_REFUSED'));
    await ask(`POST ${ORDER}/authorize`, '', 'b', 'pending-fails');
    expect(await ask(capture)).toMatchObject(issue('AUTHORIZATION_DENIED'));
    await ask(`POST ${ORDER}/authorize`);
    expect(await ask(capture, '', 'c', 'refused')).toMatchObject(issue('TRANSACTION_REFUSED'));
    expect(await ask(capture, { amount: { currency_code: 'USD', value: '1.00' } })).toMatchObject(
      issue('AUTH_CAPTURE_CURRENCY_MISMATCH'),
    );
    expect(await ask('POST /v2/payments/authorizations/NAUTH1/void')).toEqual([204, 'gone', 'application/json ']);
  });

  it('tells of a refund with its own invoice and a link to its capture, and not with its order', async () => {
    const told: unknown[] = [];
    const tell = (news: LedgerEvent) =>
      told.push(...PRESETS.paypal.webhooks.events(news, String).map(({ json }) => json));
    const ask = mock({}, { preset: 'paypal' }, tell);
    await ask('POST /v2/checkout/orders', order('CAPTURE'));
    await ask(`POST ${ORDER}/capture`);
    await ask('POST /v2/payments/captures/NCAPT1/refund', { invoice_id: 'r7' });
    const links = [{ rel: 'up', href: expect.stringMatching(/\/captures\/NCAPT1$/) }];
    expect(told).toMatchObject([
      { resource_type: 'checkout-order' },
      { resource_type: 'capture', resource: { supplementary_data: { related_ids: { order_id: 'NORDER1' } } } },
      { resource_type: 'refund', resource: { invoice_id: 'r7', links } },
    ]);
    expect(JSON.stringify(told[2])).not.toContain('NORDER1');
  });

  it('names the buyer of an order that is approved', async () => {
    const ask = mock({}, { preset: 'paypal' });
    expect((await ask('POST /v2/checkout/orders', order('CAPTURE')))[2]).not.toHaveProperty('payer');
    const buyer = { email_address: 'customer@example.test', name: { given_name: 'A' } };
    expect((await ask(`POST ${ORDER}/capture`))[2]).toMatchObject({ payer: buyer, payment_source: { paypal: buyer } });
  });

  it.each([
    [undefined, []],
    [
      ['CHECKOUT.ORDER.APPROVED'],
      [{ resource_type: 'checkout-order', resource: { id: 'NORDER1', status: 'APPROVED' } }],
    ],
  ])('tells of an approval only if the file lists that event: %j', async (events, expected) => {
    const told: unknown[] = [];
    const service = { name: 'it', preset: 'paypal', effects: [], webhook: { to: 'POST /hook', events } } as const;
    const tell = (news: LedgerEvent) => told.push(...webhookEventsOf(service, news, String).map(({ json }) => json));
    await mock({}, { preset: 'paypal' }, tell)('POST /v2/checkout/orders', order('CAPTURE'));
    expect(told).toMatchObject(expected);
  });

  it('verifies only the event that it has signed', async () => {
    const { headers } = PRESETS.paypal.webhooks.scheme.sign({ id: 1 }, 'hook', 0, {});
    const [transmission_time, transmission_sig] = [
      headers['paypal-transmission-time'],
      headers['paypal-transmission-sig'],
    ];
    const verified = async (id: number) =>
      (
        await mock({}, { preset: 'paypal' })('POST /v1/notifications/verify-webhook-signature', {
          webhook_id: 'hook',
          transmission_time,
          transmission_sig,
          webhook_event: { id },
        })
      )[2];
    expect([await verified(1), await verified(2)]).toEqual([
      { verification_status: 'SUCCESS' },
      { verification_status: 'FAILURE' },
    ]);
  });
});

describe('Adyen', () => {
  const payment = { amount: { currency: 'EUR', value: 900 }, reference: '7', additionalData: { manualCapture: true } };

  it('declines with a 200, and replays a key whatever the payload', async () => {
    const ask = mock({}, { preset: 'adyen' });
    expect(await ask('POST /v72/payments', payment, 'k', 'refused')).toMatchObject([
      200,
      '',
      { resultCode: 'Refused' },
    ]);
    expect(await ask('POST /v72/payments', {}, 'k')).toMatchObject([200, '', { resultCode: 'Refused' }]);
  });

  const itemsIn = (told: unknown[]) => (news: LedgerEvent) =>
    told.push(
      valueAtDottedName(
        PRESETS.adyen.webhooks.events(news, String)[0]?.json,
        'notificationItems.0.NotificationRequestItem',
      ),
    );

  it('names the method of a payment, and holds that of a session if the account captures manually', async () => {
    const told: unknown[] = [];
    const ask = mock({ prepare: 'POST /:version/payments' }, { preset: 'adyen' }, itemsIn(told), true);
    const paymentMethod = { type: 'scheme', brand: 'mc' };
    expect(await ask('POST /v72/payments', { paymentMethod })).toMatchObject([200, 'held', { paymentMethod }]);
    await ask('POST /v72/sessions');
    expect(await ask('POST /v72/payments/psp_n_2/captures')).toMatchObject([201, 'stands', {}]);
    expect(told).toMatchObject(['mc', 'visa', 'visa'].map((brand) => ({ paymentMethod: brand })));
  });

  it('does not cancel a payment that it has refused', async () => {
    const told: unknown[] = [];
    const ask = mock({}, { preset: 'adyen' }, itemsIn(told));
    await ask('POST /v72/payments', payment, 'k', 'refused');
    await ask('POST /v72/payments/psp_n_1/cancels');
    expect(told).toMatchObject(['AUTHORISATION', 'CANCELLATION'].map((eventCode) => ({ eventCode, success: 'false' })));
  });

  it('names in an event the session, the metadata, and what a reversal has done', async () => {
    const told: unknown[] = [];
    const ask = mock({}, { preset: 'adyen' }, itemsIn(told), true);
    await ask('POST /v72/sessions', { ...payment, metadata: { cart: '3' } });
    await ask('POST /v72/payments/psp_n_1/reversals');
    expect(told).toMatchObject([
      { additionalData: { checkoutSessionId: 'cs_n_1', 'metadata.cart': '3' } },
      { additionalData: { 'modification.action': 'cancel' } },
    ]);
  });

  it('receives every modification, and tells by a webhook how it ended', async () => {
    const told: unknown[] = [];
    const tell = (news: LedgerEvent) =>
      told.push(...PRESETS.adyen.webhooks.events(news, String).map(({ json }) => json));
    const ask = mock({}, { preset: 'adyen' }, tell);
    expect(await ask('POST /v71/payments', payment)).toMatchObject([200, 'held', { resultCode: 'Authorised' }]);
    const received = (moved: string) => [201, moved, { status: 'received', paymentPspReference: 'psp_n_1' }];
    expect(await ask('POST /v71/payments/psp_n_1/refunds', payment)).toMatchObject(received(''));
    expect(await ask('POST /v71/payments/psp_n_1/captures', { amount: { value: 700 } })).toMatchObject(
      received('stands'),
    );
    expect(await ask('POST /v71/payments/psp_n_1/reversals')).toMatchObject(received('gone'));
    expect(await ask('POST /v71/payments/other/cancels')).toMatchObject([422, '', { errorCode: '167' }]);
    const event = (eventCode: string, value: number, success = 'true') => ({
      notificationItems: [
        { NotificationRequestItem: { eventCode, success, amount: { value }, merchantReference: '7' } },
      ],
    });
    expect(told).toMatchObject([
      event('AUTHORISATION', 900),
      event('REFUND', 900, 'false'),
      event('CAPTURE', 700),
      event('CANCEL_OR_REFUND', 700),
    ]);
  });
});

it('a route of PayPal implies no preset', async () => {
  const ask = mock({ do: 'POST /v2/checkout/orders' });
  expect(await ask('POST /v2/checkout/orders')).toMatchObject([200, 'stands', { status: 'done' }]);
});

it('live hosts are told from those of sandboxes', () => {
  const live = ['api-m.paypal.com', 'API.paypal.com.:443', '1-shop-checkout-live.adyenpayments.com'];
  expect([...live, 'api-m.sandbox.paypal.com', 'checkout-test.adyen.com'].filter(isLiveHost)).toEqual(live);
});
