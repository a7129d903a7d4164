/** After two actions in turn, or after a refused commit, the client goes on. */
import { expect, test } from 'vitest';
import { tester } from '../tested.ts';

const { tested } = tester();

/** A shop with one item. `REFUSES` says when it wrongly refuses a cancel or a refund. */
const SERVER = `const orders = {}, sold = {};
require('node:http').createServer(async ({ url }, response) => {
  const [, action, id, item] = url.split('/'), order = (orders[id] ??= { state: 'new' });
  const bank = (path) => fetch(process.env.BANK_URL + path, { method: 'POST', headers: { key: id + path }, body: JSON.stringify({ id }) }).then((each) => each.json());
  const step = async (from, to, path) => {
    if (order.state === from) Object.assign(order, { hold: (await bank(path)).id, state: to });
    return order.state === to;
  };
  const refuses = (when) => process.env.REFUSES === when && order[when];
  const actions = {
    pay: async () => (await step('new', 'held', '/holds'), true),
    change: () => (order.changed = true),
    complete: () => (order.soldOut = (sold[item] ??= id) !== id) ? false : step('held', 'paid', '/holds/' + order.hold + '/capture'),
    cancel: () => !refuses('soldOut') && step('held', 'void', '/holds/' + order.hold + '/void'),
    refund: () => !refuses('changed') && step('paid', 'refunded', '/holds/' + order.hold + '/refund'),
  };
  response.writeHead((await actions[action]?.()) ? 200 : 400).end();
}).listen(process.env.PORT)`;

const action = (name: string, fields: object) => ({ [name]: { call: `POST /${name}/{order}/{schedule}`, ...fields } });
const CANCEL = action('cancel', { undoes: 'payment', after: 'pay' });
const CHANGE_AND_REFUND = {
  ...CANCEL,
  ...action('change', { leaves: 'payment', after: 'pay' }),
  ...action('refund', { undoes: 'payment', after: 'complete' }),
};

const shop = (REFUSES: string, actions: object) => ({
  format: 'composite-finality/effects',
  version: 3,
  services: {
    shop: { run: 'node -e "$SERVER"', port: 'env:PORT', env: { SERVER, REFUSES } },
    bank: { env: 'BANK_URL', key: 'header:key' },
  },
  effects: {
    payment: {
      at: 'bank',
      prepare: 'POST /holds',
      commit: 'POST /holds/:id/capture',
      abort: 'POST /holds/:id/void',
      undo: 'POST /holds/:id/refund',
    },
  },
  actions: {
    ...action('pay', { holds: 'payment' }),
    ...action('complete', { makes: 'payment', after: 'pay', atMost: 1 }),
    ...actions,
  },
});

test.each([
  ['a cancel that is refused after the commit was', shop('soldOut', CANCEL), ['doubtful-violation:SAGA-LEAK.payment']],
  [
    'a refund that is refused after a change',
    shop('changed', CHANGE_AND_REFUND),
    ['refused-after-other-action:refund'],
  ],
  ['a shop that refuses neither', shop('', CHANGE_AND_REFUND), []],
])('%s', async (_, file, ids) => {
  const { exitCode, result, text } = await tested(file, { only: 'followed', jobs: 1 });
  /** The second customer cannot buy the one item, and so never asks for a refund. */
  const remarks = new Set(result.remarks?.map(({ id }) => id).filter((id) => id !== 'request-not-sent'));
  expect([exitCode, [...remarks]], text).toEqual([0, ids]);
});
