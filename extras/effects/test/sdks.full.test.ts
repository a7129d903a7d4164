/** The presets, and providers that a file describes, through the official SDKs. Those with a fixed host run only contained. */
import { spawnSync } from 'node:child_process';
import { readFileSync, symlinkSync } from 'node:fs';
import { resolve } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { installed } from '../../../test/installed.ts';
import { CAN_CONTAIN, failedIn, HEAD, only, PROGRAMS, tester } from './tested.ts';

const PACKAGES = [
  'stripe@23.4.0',
  '@paypal/paypal-server-sdk@2.5.0',
  '@adyen/api-library@32.3.0',
  'braintree@3.40.0',
  '@aws-sdk/client-ses@3.1179.0',
];

const { tested, written, folder } = tester();
let SDKS = '';
beforeAll(() => {
  SDKS = installed(`sdks-${PACKAGES.map((each) => each.replace(/.*@/, '')).join('-')}`, PACKAGES);
});

const PRESETS = [
  ['stripe', 'stripe.test', ['payment_intent.succeeded', 'charge.refunded']],
  ['paypal', 'api-m.sandbox.paypal.com', undefined],
  ['adyen', 'checkout-test.adyen.com', undefined],
] as const;

describe.each(PRESETS.filter(([, host]) => CAN_CONTAIN || host.endsWith('.test')))(
  'a shop on %s',
  (preset, host, events) => {
    const shop = (MUTANT: string) => ({
      ...HEAD,
      cwd: PROGRAMS,
      serve: { run: 'node sdk-shop.mjs', port: 'env:PORT', env: { PROVIDER: preset, MUTANT, SDKS } },
      services: { psp: { preset, host, webhook: { to: 'POST /hook', secret: 'env:SECRET', events } } },
      effects: {
        order: { do: 'POST /pay/{order}', undo: 'POST /refund/{order}', list: 'GET /orders' },
        pay: { at: 'psp' },
      },
      ...only('webhook-twice', ...(MUTANT === 'right' ? (['refused'] as const) : [])),
    });

    it('holds when it is right', async () => {
      const { exitCode, text } = await tested(shop('right'), { contain: CAN_CONTAIN });
      expect(exitCode, text).toBe(0);
    });

    it('books an event twice when it is not', async () => {
      const { result, text } = await tested(shop('neverChecks'), { contain: CAN_CONTAIN, failFast: true, jobs: 1 });
      expect(failedIn(result), text).toEqual(['SAGA-DOUBLE.order']);
    });
  },
);

it("Stripe's answers have the types that its SDK declares", async () => {
  const OUT = `${folder}/answers.mts`;
  const services = { stripe: { preset: 'stripe', env: 'STRIPE_URL' } };
  await tested({
    ...HEAD,
    cwd: PROGRAMS,
    run: 'node sdk-types.mjs',
    env: { SDKS, OUT },
    services,
    effects: { pay: { at: 'stripe' } },
    ...only(),
  });
  symlinkSync(`${SDKS}/node_modules`, `${folder}/node_modules`);
  const compiler = [
    resolve('node_modules/typescript/bin/tsc'),
    '--noEmit',
    '--strict',
    '--skipLibCheck',
    '--module',
    'nodenext',
  ];
  const errorsIn = (file: string) =>
    spawnSync(process.execPath, [...compiler, file], { cwd: folder, encoding: 'utf8' }).stdout;
  expect(errorsIn(OUT)).toBe('');
  const untyped = readFileSync(OUT, 'utf8').replace('"enabled":true', '"enabled":"true"');
  expect(errorsIn(written(untyped, 'untyped.mts'))).toContain('boolean');
});

const sale = (status: string) =>
  `<transaction><id>{id}</id><status>${status}</status><order-id>{request.transaction.order_id}</order-id></transaction>`;

const DESCRIBED = {
  braintree: {
    same: 'transaction.order_id',
    do: { call: 'POST /merchants/shop/transactions', reply: { status: 201, text: sale('authorized') } },
    refusal: {
      status: 422,
      text: `<api-error-response><errors><errors type="array"/></errors><message>Declined</message>${sale('processor_declined')}</api-error-response>`,
    },
  },
  ses: {
    same: 'Message.Subject.Data',
    do: {
      call: 'POST /',
      reply: {
        text: '<SendEmailResponse><SendEmailResult><MessageId>{id}</MessageId></SendEmailResult></SendEmailResponse>',
      },
    },
    refusal: { status: 400, text: '<ErrorResponse><Error><Code>MessageRejected</Code></Error></ErrorResponse>' },
  },
};

describe.each(Object.entries(DESCRIBED))('a program on %s, which the file describes', (PROVIDER, effect) => {
  it.each([
    ['right', []],
    ['repeats', ['SAGA-DOUBLE.sent']],
  ])('%s', async (MUTANT, fails) => {
    const { result, exitCode, text } = await tested({
      ...HEAD,
      cwd: PROGRAMS,
      run: 'node sdk-xml.mjs {order}',
      env: { PROVIDER, MUTANT, SDKS },
      outcome: { done: [0], failed: [1], escalated: [3] },
      services: { it: { env: 'BASE_URL' } },
      effects: { sent: { at: 'it', ...effect } },
      ...only('refused', 'error-after'),
    });
    expect([failedIn(result), exitCode], text).toEqual([fails, fails.length]);
  });
});
