/** The programs of test/corpus/effects/timeouts, each under the one schedule that catches it. */

import { expect, it } from 'vitest';
import { msOf } from '../../../../conformance/roles/effects/file/lengths.ts';
import { inCorpus } from '../../../corpus.ts';
import { failedIn, flat, tester } from '../tested.ts';
import { fileAt } from './files.ts';

const { tested, written } = tester();

function replayed(name: string, TWIN: string, rule: string, at: string, length: string) {
  const file = fileAt(inCorpus(`effects/timeouts/${name}.effects.yaml`));
  const steps = at === '' ? [] : [{ at: `${at}#1`, fault: 'time-passes', ms: msOf(length) }];
  const failure = { format: 'composite-finality/effects-failure', version: 1, target: name, breaks: [rule], steps };
  return tested({ ...file, passEnv: [], env: { ...file.env, TWIN } }, { schedule: written(failure) });
}

it.each([
  ['01/first', 'EFFECT-BOOKS.money', 'paid/request and a pause', '481h'],
  ['02/first', 'SAGA-DOUBLE.transfer', 'delivered/transfer.do and a slow request', '61s'],
  ['03/first', 'SAGA-DOUBLE.event', 'publish/event.do and a slow reply', '11s'],
  ['04/first', 'EFFECT-INVARIANT.one-booking-a-seat', 'paid/request and paid of another customer', '16m'],
  ['05/first', 'EFFECT-INVARIANT.nothing-stays-reserved', '', ''],
  ['07/second', 'SAGA-SUCCESS.return', 'deposit/request and a pause', '6m'],
  ['08/first', 'EFFECT-OVERSOLD.withdraw', 'withdraw/payment.do and withdraw of another customer', '121s'],
  ['09/first', 'SAGA-DOUBLE.message', 'send/message.do and a slow reply', '6s'],
])('%s breaks %s, and its twin does not', async (name, rule, at, length) => {
  const faulty = await replayed(name, 'faulty', rule, at, length);
  expect(failedIn(faulty.result), faulty.text).toContain(rule);
  const repaired = await replayed(name, 'repaired', rule, at, length);
  expect(repaired.exitCode, repaired.text).toBe(0);
});

it('warns of a request that stays pending after a pause, unless its effect follows', async () => {
  const textOf = async (twin: string) =>
    flat((await replayed('07/first', twin, 'SAGA-SUCCESS.return', 'deposit/request and a pause', '6m')).text);
  expect(await textOf('faulty')).toContain('deposit stayed pending, and no call for return came');
  expect(await textOf('repaired')).not.toContain('stayed pending');
});
