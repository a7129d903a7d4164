/** Public bug reports, each as a model-written program with its repaired twin, under files with actions. */
import { expect, it } from 'vitest';
import { inCorpus } from '../../../test/corpus.ts';
import { KNOWN } from '../../../test/known.ts';
import { failedIn, HEAD, only, reasonIn, tester } from './tested.ts';

const { tested } = tester();
const cwd = inCorpus('effects/reports');
const served = (name: string) => ({ serve: { run: `python3 -B ${name}.py`, port: 'env:PORT' } });

const FILES: Readonly<Record<string, (program: string) => object>> = {
  D06: (program) => ({
    ...served(program),
    services: { psp: { env: 'PSP_URL', routes: { 'GET /verify': { verified: true } } } },
    actions: {
      notify: { call: 'POST /ipn', body: { invoice: '{order}' }, makes: 'move' },
      return: { call: 'GET /return?order={order}', makes: 'move' },
    },
    books: { move: 'GET /moves?order={order}' },
  }),
  D08: (program) => ({
    ...served(program),
    actions: {
      book: { call: 'POST /bookings', body: { guest: '{order}', slot: 'monday-9' }, holds: 'booking' },
      pay: { call: 'POST /bookings/{order}/pay', after: 'book', makes: 'booking', atMost: 1 },
      cancel: { call: 'POST /bookings/{order}/cancel', after: 'book', undoes: 'booking' },
    },
    books: { booking: { call: 'GET /bookings?guest={order}', state: '/status', held: ['unpaid'], stands: ['paid'] } },
  }),
  D12: (program) => ({
    run: `python3 -B ${program}.py {order}`,
    services: { mail: { env: 'MAIL_URL' } },
    effects: { mail: { at: 'mail', do: 'POST /send', atLeastOnce: true } },
  }),
  D13: (program) => ({
    ...served(program),
    actions: {
      reserve: {
        call: 'POST /reservations',
        body: {
          order: '{order}',
          lines: [
            { product: 'cup', qty: 2 },
            { product: 'pot', qty: 3 },
          ],
        },
      },
      release: { call: 'POST /reservations/{order}/release', after: 'reserve' },
    },
    always: { stock: { call: 'GET /stock', unchangedAfter: 'release' } },
  }),
};

const VERDICTS: readonly (readonly [program: string, fails: readonly string[], reason: unknown])[] = [
  ['D06.bad', ['SAGA-DOUBLE.move'], expect.stringMatching(/^met\//)],
  ['D06.half', ['SAGA-DOUBLE.move'], 'seen/overlap'],
  ['D06.good', [], undefined],
  ['D08.bad', ['EFFECT-OVERSOLD.pay'], 'seen/sequence'],
  ['D08.good', [], undefined],
  ['D12.bad', ['SAGA-SUCCESS.mail'], expect.stringMatching(/^missing\//)],
  ['D12.good', [], undefined],
  ['D13.bad', ['EFFECT-INVARIANT.stock'], 'invariant/changed'],
  ['D13.good', [], undefined],
];

for (const [program, fails, reason] of VERDICTS)
  it(`effects/reports/${program} breaks [${fails}]`, fails.length > 0 ? KNOWN : {}, async () => {
    const file = { ...HEAD, version: 2, cwd, env: { DB: '{dir}/app.db' }, ...FILES[program.slice(0, 3)]?.(program) };
    const { result, exitCode, text } = await tested(file);
    expect([failedIn(result), exitCode], text).toEqual([fails, fails.length]);
    expect(reasonIn(result, fails[0] ?? ''), text).toEqual(reason);
  });

it('a handler captures an intent that a step has made at the provider', async () => {
  const intent = { amount: 900, currency: 'usd', capture_method: 'manual', confirm: true, payment_method: 'pm_1' };
  const { result, exitCode, text } = await tested({
    ...HEAD,
    version: 2,
    cwd,
    serve: { run: 'node capture.mjs', port: 'env:PORT' },
    services: { stripe: { env: 'STRIPE_URL', preset: 'stripe' } },
    effects: { pay: { at: 'stripe' } },
    given: [{ at: 'stripe', call: 'POST /v1/payment_intents', form: intent, keep: { intent: '/id' } }],
    actions: { hook: { call: 'POST /webhook', body: { id: 'evt_{order}', intent: '{intent}' } } },
    ...only('rival', 'followed', 'request-lost', 'reply-lost'),
  });
  expect(exitCode, text).toBe(0);
  expect(result.search?.levels[1]).toMatchObject({ ran: 5, notReached: 0 });
});
