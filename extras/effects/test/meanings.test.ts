/** Signs of answers, and which differences between two answers are only ids and times. */
import { expect, it } from 'vitest';
import type { Meanings } from '../../../conformance/harness/effects-file/answer-schema.ts';
import type { CallEvent } from '../../../conformance/harness/events/events.ts';
import { meaningOf } from '../../../extras/effects/drivers/response-meanings.ts';
import { doubtfulSuccess, responseSignaturesIn, shapeOf } from '../../../extras/effects/drivers/response-shapes.ts';

const reply = (status: number, json: unknown) => ({ status, json, text: JSON.stringify(json) });

const SAID: Meanings = {
  done: { '/data/pay/order': '{order}' },
  failed: [{ '/errors': '*' }, { status: 409, text: 'sold out' }],
  unknown: { '/errors/0/code': ['TIMEOUT', 7] },
};

it.each([
  [200, { data: { pay: { order: 'o1' } }, errors: [] }, 'done'],
  [200, { data: { pay: { order: 'o2' } } }, undefined],
  [200, { data: { pay: { order: 'o1' } }, errors: [{}] }, 'failed'],
  [200, { errors: [{ code: 7 }] }, 'unknown'],
  [400, { errors: [{}] }, 'failed'],
  [400, { data: { pay: { order: 'o1' } } }, undefined],
  [500, { errors: [{}] }, undefined],
  [409, { errors: [{}] }, undefined],
  [409, 'sold out', 'failed'],
])('%i %j means %s', (status, json, meaning) => {
  expect(meaningOf(reply(status, json), [SAID], (name) => (name === 'order' ? 'o1' : undefined))).toBe(meaning);
});

it.each([
  [{}, 'SOLD_OUT', 'unknown'],
  [{ done: { '/data/id': '*' } }, 'SOLD_OUT', 'unknown'],
  [{ failed: { '/errors/0/code': 'SOLD_OUT' } }, 'SOLD_OUT', 'failed'],
  [{ failed: { '/errors/0/code': 'SOLD_OUT' } }, 'INTERNAL', 'unknown'],
])('under %j the GraphQL error %s means %s', (signs, code, meaning) => {
  const answer = reply(200, { data: { id: 1 }, errors: [{ code }] });
  expect(meaningOf(answer, [{ graphql: 'mutation { pay }', ...signs }], () => undefined)).toBe(meaning);
});

const USUAL = {
  count: 1,
  items: ['seat'],
  note: 'saved to {dir}/o1',
  resultCode: '00',
  id: 'abc',
  charge: 'ch_1',
  state: 'paid',
  code: 0,
  ok: true,
  paidAt: 'noon',
  when: 1_700_000_000,
};

const digestsOf = (status: number, json: unknown) =>
  String(Object.keys(shapeOf(reply(status, json), (text) => text.replace('/tmp/run-AbCdEf', '{dir}'))).sort());

it.each([
  [201, { id: 'xyz', charge: 'ch_22', paidAt: 'night', when: 1_700_000_001 }, true],
  [200, { charge: null }, true],
  [200, { count: 7, items: ['seat', 'seat'], note: 'saved  to /tmp/run-AbCdEf/o2 saved' }, true],
  [200, { count: 0 }, false],
  [200, { note: 'not saved to /tmp/run-AbCdEf/o2' }, false],
  [200, { resultCode: '05' }, false],
  [202, {}, false],
  [200, { state: 'failed' }, false],
  [200, { code: 5 }, false],
  [200, { ok: false }, false],
  [200, { error: 'declined' }, false],
])('%i with %j is the usual answer: %s', (status, change, isUsual) => {
  expect(digestsOf(status, { ...USUAL, ...change }) === digestsOf(200, USUAL)).toBe(isUsual);
});

const request = (json?: unknown): CallEvent => ({
  ...{ type: 'call', from: 'client', to: 'program', label: 'POST /pay', effect: 'pay', verb: 'do', subject: 'o' },
  ...{ key: null, incarnation: 1, fault: null, changes: [], isReplay: false, reply: '', outcome: 'unknown' },
  ...(json !== undefined && { outcome: 'ok', text: JSON.stringify(json), shape: shapeOf(reply(200, json), String) }),
});

it.each([
  [2, { state: 'paid', duplicate: true }, undefined],
  [2, { message: 'already processed' }, undefined],
  [1, { message: 'already booked' }, { '/message': 'already booked' }],
  [2, { message: 'already in progress' }, { '/message': 'already in progress' }],
  [2, { ok: false, duplicate: true }, { '/ok': false }],
  [2, { state: 'open', duplicate: false }, { '/state': 'open' }],
])('at try %i, %j without its effect is asked about by the sign %j', (tries, json, sign) => {
  const events = [request(), request(json)].slice(-tries);
  expect(doubtfulSuccess(events, 'o', responseSignaturesIn([request({ state: 'paid' })]))?.sign).toEqual(sign);
});
