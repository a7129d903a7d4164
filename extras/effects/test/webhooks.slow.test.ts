/** Each fault of a delivery catches a faulty handler, and spares its right twin. */
import { describe, expect, it } from 'vitest';
import { DELIVERY_FAULT_NAMES, type FaultName } from '../../../conformance/harness/search/faults.ts';
import { byLevel, IS_FULL } from '../../../test/level.ts';
import { failedIn, flat, HEAD, only, PROGRAMS, reasonIn, tester } from './tested.ts';

const { tested } = tester();

const shop = (MUTANT: string, faults: readonly FaultName[], secret = 'env:SECRET') => ({
  ...HEAD,
  cwd: PROGRAMS,
  serve: {
    run: 'node hooked.mjs',
    port: 'env:PORT',
    env: { MUTANT, ...(secret === 'other' ? { SECRET: 'own' } : {}) },
  },
  services: { psp: { env: 'PSP_URL', key: 'header:Idempotency-Key', webhook: { to: 'POST /hook', secret } } },
  effects: {
    order: {
      prepare: 'POST /checkout/{order}',
      commit: { call: 'POST /back/{order}' },
      list: 'GET /orders',
    },
    payment: { at: 'psp', same: 'cart', do: 'POST /payments', read: 'GET /payments/:id' },
  },
  answers: { done: { status: [200, 202] } },
  ...only(...faults),
});

const MUTANTS: readonly (readonly [mutant: string, fault: FaultName, rule: string, reason: string])[] = [
  ['neverChecks', 'webhook-twice', 'SAGA-DOUBLE.order', 'webhook/twice'],
  ['dropsUnknown', 'webhook-early', 'EFFECT-ACK.order', 'seen/overlap'],
  ['impatient', 'webhook-late', 'SAGA-LEAK.payment', 'seen/sequence'],
  ['checksFirst', 'webhook-overlap', 'SAGA-DOUBLE.order', 'met/copy'],
  ['checksFirst', 'webhook-with-request', 'SAGA-DOUBLE.order', 'seen/overlap'],
  ['remembersInMemory', 'kill-before-ack', 'SAGA-DOUBLE.order', 'webhook/twice'],
  ['acksFirst', 'kill-after-ack', 'EFFECT-ACK.order', 'job/vanished'],
];

describe('a shop that waits for a webhook', () => {
  it('has a mutant for every fault of a delivery', () => {
    expect(MUTANTS.map(([, fault]) => fault).sort()).toEqual([...DELIVERY_FAULT_NAMES].sort());
  });

  it.each(byLevel({ run: MUTANTS.slice(0, 1), full: MUTANTS }))(
    'with %s is caught by %s',
    async (mutant, fault, rule, reason) => {
      const { result, text } = await tested(shop(mutant, [fault]));
      expect([failedIn(result), reasonIn(result, rule)], text).toEqual([[rule], reason]);
    },
  );

  it.each(byLevel({ run: ['checksFirst'], full: ['checksFirst', 'right'] }))(
    'with actions and %s meets its own event at each call',
    async (mutant) => {
      const { effects, ...file } = shop(mutant, ['rival']);
      const { result, text } = await tested({
        ...file,
        version: 2,
        limits: { settleMs: 50 },
        effects: { payment: effects.payment },
        actions: { checkout: { call: 'POST /checkout/{order}' } },
        books: { order: { call: 'GET /orders' } },
      });
      expect(failedIn(result), text).toEqual(mutant === 'right' ? [] : ['SAGA-DOUBLE.order']);
      if (mutant !== 'right') expect(flat(text)).toMatch(/while webhook#1 \S+ waited at GET \S+ webhook#2/);
    },
  );

  it('holds when it is right', async () => {
    const faults = byLevel<readonly FaultName[]>({
      run: ['webhook-early'],
      full: [...DELIVERY_FAULT_NAMES, 'kill-before', 'down', 'reply-lost'],
    });
    const { exitCode, text } = await tested(shop('right', faults));
    expect(exitCode, text).toBe(0);
  });

  if (IS_FULL)
    it('is not judged if it refuses the signature', async () => {
      const { exitCode, text } = await tested(shop('right', [], 'other'));
      expect([exitCode, flat(text)]).toEqual([2, expect.stringContaining('payment.done got no 2xx in any try')]);
    });
});

if (IS_FULL)
  it.each([
    ['lastWins', ['EFFECT-ACK.order']],
    ['right', []],
  ])('a handler by itself, which gets a failure after the success: %s', async (MUTANT, fails) => {
    const event = (state: string) => ({ call: 'POST /hook', event: true, body: { order: '{order}', state } });
    const list = { call: 'GET /', state: '/state', held: ['open'], stands: ['paid'], gone: ['failed'] };
    const { result, exitCode, text } = await tested({
      ...HEAD,
      cwd: PROGRAMS,
      serve: {
        run: 'node handler.mjs',
        port: 'env:PORT',
        env: { MUTANT },
        sign: { signature: 'standard', secret: 'env:SECRET' },
      },
      effects: { order: { prepare: event('open'), commit: event('paid'), abort: event('failed'), list } },
      ...only('opposite', 'repeat'),
    });
    expect([failedIn(result), exitCode], text).toEqual([fails, fails.length]);
  });

if (IS_FULL)
  describe('an application whose customer pays on a page', () => {
    const application = (MUTANT: string, faults: readonly FaultName[]) => {
      const { effects, answers: _, ...file } = shop(MUTANT, faults);
      return {
        ...file,
        version: 2,
        effects: { payment: { ...effects.payment, customer: true } },
        actions: { checkout: { call: 'POST /checkout/{order}', makes: 'payment' } },
        books: { payment: { call: 'GET /orders' } },
      };
    };

    it('holds when it is right', async () => {
      const { exitCode, text } = await tested(application('right', ['kill-after', 'webhook-late', 'webhook-twice']));
      expect(exitCode, text).toBe(0);
    });

    it('has lost the payment from its books after a kill, if it acknowledges first', async () => {
      const { result, text } = await tested(application('acksFirst', ['kill-after-ack']));
      const [id = ''] = failedIn(result);
      expect([id, reasonIn(result, id)], text).toEqual([expect.stringContaining('.payment'), 'seen/sequence']);
    });
  });
