/** A webhook meets the requests that follow its cause, and the webhook of another customer. */
import { describe, expect, it } from 'vitest';
import { failedIn, flat, HEAD, only, PROGRAMS, reasonIn, tester } from './tested.ts';

const { tested } = tester();

const CHECKOUT = { call: 'POST /checkout/{order}/{schedule}', makes: 'payment', pending: { status: 202 } };
const CANCEL = { call: 'POST /cancel/{order}', undoes: 'payment' };

const booth = (MUTANT: string, cancel: object = { ...CANCEL, after: 'checkout' }) => ({
  ...HEAD,
  version: 2,
  cwd: PROGRAMS,
  serve: { run: 'node booth.mjs', port: 'env:PORT', env: { MUTANT } },
  services: {
    psp: { env: 'PSP_URL', key: 'header:Idempotency-Key', webhook: { to: 'POST /hook', secret: 'env:SECRET' } },
  },
  effects: {
    payment: {
      at: 'psp',
      customer: true,
      do: 'POST /payments',
      read: 'GET /payments/:id',
      undo: 'POST /payments/:id/refund',
    },
  },
  actions: { checkout: CHECKOUT, cancel },
  books: { payment: { call: 'GET /paid/{order}' } },
  always: { 'one-seat': { call: 'GET /oversold/{schedule}' } },
  limits: { settleMs: 20 },
  ...only('rival', 'followed', 'webhook-late'),
});

const SEAT = 'EFFECT-INVARIANT.one-seat';
const MUTANTS = [
  ['cancelReadsFirst', 'SAGA-LEAK.payment', 'rival at cancel/payment.read and the late webhook of checkout#1'],
  ['ignoresCancel', 'SAGA-LEAK.payment', 'followed at cancel/answer and the late webhook of checkout#1'],
  ['readsCartFirst', 'SAGA-LEAK.payment', 'rival at checkout/payment.read and cancel#1'],
  ['readsSeatFirst', SEAT, 'rival at checkout/payment.read and the late webhook of checkout of another customer#1'],
  ['ignoresSeat', SEAT, 'followed at checkout/answer and the late webhook of checkout of another customer#1'],
];

it.each(MUTANTS)('%s breaks %s by %s', async (mutant, rule, schedule) => {
  const { result, text } = await tested(booth(mutant));
  expect(failedIn(result), text).toEqual([rule]);
  expect(flat(text)).toContain(schedule);
});

/** Without `after`, a cancel also meets the checkout before it has shown its page. */
it.each([CANCEL, undefined])('a right booth holds (%#)', async (cancel) => {
  const { exitCode, text } = await tested(booth('right', cancel));
  expect(exitCode, text).toBe(0);
});

it('a booth that pays the slower customer back is told which step undid the payment', async () => {
  const { pending: _, ...checkout } = CHECKOUT;
  const file = booth('right');
  const { result, text } = await tested({ ...file, actions: { ...file.actions, checkout } });
  expect(reasonIn(result, 'SAGA-SUCCESS.payment'), text).toBe('seen/sequence');
  expect(flat(text)).toMatch(/Cause .*\(payment was undone\)/);
});

it('a booth that works in the background may pause for longer than settleMs', async () => {
  const { exitCode, text } = await tested({
    ...booth('right'),
    ...only('webhook-late'),
    env: { PAUSE_MS: '2500' },
    actions: { checkout: CHECKOUT },
    limits: { settleMs: 300 },
  });
  expect(exitCode, text).toBe(0);
});

it('says when a late webhook did not come about, and when a following action could not be sent', async () => {
  const given = [{ before: 'cancel', call: 'GET /paid/{order}', keep: { booked: '/0' } }];
  const cancel = { ...CANCEL, call: 'POST /cancel/{booked}', after: 'checkout' };
  const { text } = await tested({ ...booth('right', cancel), given }, { verbose: true });
  expect(flat(text)).toContain('the late webhook of cancel of another customer never met cancel');
  expect(flat(text)).toMatch(/(?<!of )cancel was never sent/);
});

describe('a booth that cancels only what is not paid', () => {
  const strict = (MUTANT: string, unpaid: boolean, changes = {}) => {
    const file = booth(MUTANT, { ...CANCEL, after: 'checkout', failed: { status: 409 }, unpaid });
    return tested({ ...file, env: { ONLY_UNPAID: 'yes' }, ...changes });
  };

  it('is told of "unpaid", if its cancel is no undo', async () => {
    const cancel = { call: CANCEL.call, after: 'checkout', failed: { status: 409 } };
    const { result, text } = await strict('right', false, { actions: { checkout: CHECKOUT, cancel } });
    expect(reasonIn(result, 'EFFECT-WORKS'), text).toBe('works/paid');
  });

  it('is told that its cancel got no faults, if that works as a rival', async () => {
    const { result, text } = await strict('right', false, only('rival'));
    expect(result.unseen.join(), text).toContain('single faults in cancel: it was refused in a run of its own');
  });

  it('holds with it', async () => {
    const { exitCode, text } = await strict('right', true);
    expect(exitCode, text).toBe(0);
  });

  it.each([
    ['ignoresCancel', 'followed at cancel/answer and the late payment#1'],
    ['cancelReadsFirst', 'rival at cancel/payment.read and the late payment#1'],
  ])('with %s keeps the money after %s', async (mutant, schedule) => {
    const { result, text } = await strict(mutant, true);
    expect([failedIn(result), flat(text)]).toEqual([['SAGA-LEAK.payment'], expect.stringContaining(schedule)]);
  });
});
