/** The exports that 170d170e added: `withParameters`, and `composite-finality/fake-timers`. */
import { expect, it } from 'vitest';
import {
  type FakeTimersHost,
  type FakeTimersOptions,
  type FakeTimersParty,
  type ProgramTimer,
  withFakeTimers,
} from '../../../extras/own-models/party/conformance/fake-timers/index.ts';
import { defineSystem, testParty, verify, withParameters } from '../../../index.ts';
import payment from '../54ba82cd/stored/documents/payment.ts';

it('sets a parameter of a system', async () => {
  const { shop, bank } = payment.roles;
  const system = withParameters({ shops: 1 }, ({ shops }) =>
    defineSystem({ ...payment, roles: { shop: { ...shop, count: shops }, bank } }),
  );
  expect((await verify(system)).exitCode).toBe(0);
  expect((await verify(system, { set: { shops: 2 } })).exitCode).toBe(1);
});

function createShop({ send }: FakeTimersHost): FakeTimersParty {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const pay = () => {
    send('bank', { type: 'PAY', amount: 5 });
    timer = setTimeout(pay, 1_000);
  };
  const takeReceipt = () => {
    clearTimeout(timer);
    timer = undefined;
  };
  return { start: pay, message: takeReceipt, state: () => ({ value: timer === undefined ? 'paid' : 'paying' }) };
}

it('tests a party that sets its own timers', async () => {
  const options: FakeTimersOptions = { lengthInModel: ({ ms }: ProgramTimer) => ms };
  const { exitCode, text } = await testParty(withFakeTimers(createShop, options), {
    system: payment,
    as: 'shop',
    runs: 2,
  });
  expect(exitCode, text).toBe(0);
});
