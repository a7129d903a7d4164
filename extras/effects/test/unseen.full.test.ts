/** What a pass must not keep silent about, in real programs. */
import { describe, expect, it } from 'vitest';
import { failedIn, flat, HEAD, only, PROGRAMS, tester } from './tested.ts';

const { tested } = tester();
const served = (program: string, env = {}) => ({
  ...HEAD,
  version: 2,
  cwd: `${PROGRAMS}/unseen`,
  serve: { run: `node ${program}`, port: 'env:PORT', env: { DIR: '{dir}', ...env } },
  limits: { settleMs: 100 },
});
async function warningsOfPass(file: object): Promise<string> {
  const { exitCode, text, result } = await tested(file);
  expect(exitCode, text).toBe(0);
  return result.oddities.join('\n');
}

describe.each([
  ['actions', { actions: { pay: { call: 'POST /{order}' } } }, {}],
  ['effects', {}, { pay: { do: 'POST /{order}' } }],
])('a server that is described by %s', (_, members, effects) => {
  const file = {
    ...served('dies.mjs'),
    services: { bank: { env: 'BANK_URL', key: 'header:Idempotency-Key' } },
    effects: { charge: { at: 'bank', do: 'POST /charges' }, ...effects },
    ...members,
  };
  it('is reported with its exit code and stderr if it dies', async () => {
    expect(await warningsOfPass({ ...file, ...only('request-lost') })).toMatch(/died by itself.*code 1.*fetch failed/);
  });
  it('is not if the harness kills it', async () => {
    expect(await warningsOfPass({ ...file, ...only('kill-after') })).toBe('');
  });
});

it('names the money that stands while every repeat gets an error', async () => {
  const file = {
    ...served('stuck.mjs'),
    services: { paypal: { preset: 'paypal', env: 'PAYPAL_URL' } },
    effects: { charge: { at: 'paypal' } },
    given: [{ call: 'POST /new', keep: { made: '/id' } }],
    actions: { pay: { call: 'POST /{made}/capture' } },
  };
  expect(await warningsOfPass({ ...file, ...only('reply-lost') })).toContain('charge stands at paypal');
});

describe('a shop with a payment page', () => {
  const webhook = { to: 'POST /events', secret: 'made-up', events: ['checkout.session.completed'] };
  const page = { call: 'POST /checkout', body: { order: '{order}' }, keep: { session: '/id' } };
  const checkout = { ...page, makes: 'pay' };
  const confirm = { call: 'POST /confirm', body: { id: '{session}' }, makes: 'pay' };
  const returning = { actions: { checkout, confirm: { ...confirm, after: 'checkout' } } };
  const shop = (MODE: string, service = {}) => ({
    ...served('checkout-page.mjs', { MODE }),
    services: { stripe: { preset: 'stripe', env: 'STRIPE_URL', ...service } },
    effects: { pay: { at: 'stripe' } },
    actions: { checkout },
    books: { pay: 'GET /payments/{order}' },
    ...only('repeat'),
  });

  it('is told of a second page for a paid order, and only then', async () => {
    expect(await warningsOfPass(shop('pays-again', { webhook }))).toContain('second payment page');
    expect(await warningsOfPass(shop('right', { webhook }))).toBe('');
  });

  it('is not judged if it sells a subscription', async () => {
    const { exitCode, text } = await tested(shop('subscription', { webhook }));
    expect([exitCode, flat(text)]).toEqual([
      2,
      expect.stringContaining('does not model a Checkout session for a subscription'),
    ]);
  });

  it('may book on its return page, under every fault but the buyer who never returns', async () => {
    const { exitCode, text } = await tested({ ...shop('right'), ...returning, without: ['never-returns'] });
    expect(exitCode, text).toBe(0);
  });

  it('also gets back a second buyer, whose checkout comes after the first one has returned', async () => {
    const file = shop('mails-later');
    const { exitCode, text, result } = await tested({
      ...file,
      ...returning,
      ...only('rival'),
      services: { ...file.services, mail: { env: 'MAIL_URL' } },
      effects: { ...file.effects, receipt: { at: 'mail', do: 'POST /mails', optional: true } },
      limits: { settleMs: 600 },
    });
    expect(exitCode, text).toBe(0);
    expect(result.search?.levels[1]).toMatchObject({ failed: 0, notReached: 0 });
  });

  it('loses the payment of that buyer, unless it takes webhooks too', async () => {
    const members = { ...returning, ...only('never-returns', 'repeat') };
    const { result, text } = await tested({ ...shop('right'), ...members });
    expect(
      result.cases.flatMap(({ finding }) => finding?.faults ?? []),
      text,
    ).toEqual(['never-returns at checkout/confirm#1']);
    expect(await warningsOfPass({ ...shop('right', { webhook }), ...members })).toBe('');
  });

  it('has the page of a step paid once it asks for it', async () => {
    expect(await warningsOfPass({ ...shop('right'), given: [page], actions: { confirm } })).toContain(
      'never returns is not tried',
    );
  });

  it('is not blamed for the page of a step that stays unpaid', async () => {
    const { exitCode, text } = await tested({
      ...shop('right'),
      given: [page],
      actions: { look: { call: 'GET /payments/{order}' } },
    });
    expect([exitCode, flat(text)]).toEqual([2, expect.stringContaining('stays unpaid')]);
  });
});

describe('a job that overwrites a cancellation', () => {
  const job = (claim: object, FIXED = '') => ({
    ...served('dies.mjs', { FIXED }),
    services: { model: { env: 'MODEL_URL', routes: { 'POST /generate': {} } } },
    actions: {
      perform: { run: 'sh job.sh perform {dir}/{order}', ...claim },
      cancel: { run: 'sh job.sh cancel {dir}/{order}', makes: 'cancellation' },
    },
    books: { cancellation: { run: 'cat {dir}/{order} || true', count: 'cancelled' } },
    ...only('rival'),
  });

  it('passes with its blind spot named if it claims nothing', async () => {
    expect(await warningsOfPass(job({}))).toContain(
      'perform claims nothing, so it is not seen if cancellation is lost',
    );
  });

  it('fails if it must leave the cancellation, and its twin holds', async () => {
    expect(failedIn((await tested(job({ leaves: 'cancellation' }))).result)).toEqual(['EFFECT-ACK.cancellation']);
    expect(await warningsOfPass(job({ leaves: 'cancellation' }, '1'))).not.toContain('claims nothing');
  });
});

it.each([
  ['calls it undone', '', ['SAGA-LEAK.order']],
  ['leaves it open', '1', []],
])('a server that hears "canceled" from an agent and %s', async (_, CAREFUL, fails) => {
  const { result, exitCode, text } = await tested({
    ...served('delegating.mjs', { CAREFUL }),
    services: { supplier: { preset: 'a2a', env: 'AGENT_URL' } },
    effects: { order: { at: 'supplier' } },
    actions: {
      order: { call: 'POST /order/{order}', keep: { task: '/id' } },
      cancel: { call: 'POST /cancel/{task}', after: 'order', undoes: 'order', pending: { status: 202 } },
    },
    ...only('cancel-leaves'),
  });
  expect([failedIn(result), exitCode], text).toEqual([fails, fails.length]);
});
