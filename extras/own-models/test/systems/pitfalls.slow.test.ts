/** Small model-written systems, each at a place where a checker might differ from XState or assume too much. */

import { fileURLToPath } from 'node:url';
import { describe, expect, test, vi } from 'vitest';
import { assign, cancel, createMachine, fromCallback, fromPromise, raise } from 'xstate';
import type { GlobalStateView } from '../../../../model/system/model.ts';
import { always, eventually, simulate, sometimes, verify } from '../../../../package/index.ts';
import { taskExample } from '../../../../runs/inputs/examples.ts';
import { replayGenericWalk } from '../../../../sims/generic/replayed-walk.ts';
import type { SavedPath } from '../../../../sims/model-checker/explorer/saved-path.ts';
import { fullTest } from '../../../../test/level.ts';
import { isIn, send, simulated, systemOf, verdictsOf, verified } from '../../../../test/sims/generic/fixture.ts';

const pathOf = (name: string) => fileURLToPath(new URL(`pitfalls/${name}`, import.meta.url));
const pitfall = async (name: string) => (await import(pathOf(`${name}.mjs`))).default;

test.each([
  'timer-restarted',
  'write-then-send',
  'send-then-write',
  'two-delayed-raises',
  'set-order',
  'capacity-hides-takeover',
])('%s is violated, and replays', async (name) => {
  const system = await pitfall(name);
  expect(
    verified(system).files.map((walk) => replayGenericWalk(systemOf(system), walk as SavedPath).result.verdict),
  ).toEqual(['STILL FAILS']);
});

test.each(['write-then-send', 'send-then-write', 'two-delayed-raises', 'set-order'])(
  'seeded runs find %s',
  async (name) => {
    expect(simulated(await pitfall(name))).toHaveLength(1);
  },
);

test.each(['two-afters', 'timely-timer-never-due'])('%s is right', async (name) => {
  const system = await pitfall(name);
  expect([Object.values(verdictsOf(system)), simulated(system)]).toEqual([['held'], []]);
});

test.each([
  ['within-hides-liveness', /`within` cuts every way.*cut by within/s],
  ['timely-starves-timers', /`timely` holds back/],
])('%s is inconclusive', async (name, why) => {
  const { exitCode, text } = await verify(await pitfall(name));
  expect([exitCode, text.replace(/\s+/g, ' ')]).toEqual([2, expect.stringMatching(why)]);
});

test.each([
  ['field-named-from', 'has a field `from`'],
  ['passing-state', 'the state overdrawn of account, which steps only pass through'],
])('%s is refused', async (name, why) => {
  const system = await pitfall(name);
  expect(() => verified(system)).toThrow(why);
});

test('an order that matters only late is kept too', async () => {
  const { roles, ...rest } = await pitfall('set-order');
  const tick = {
    guard: ({ context }: { context: { n: number } }) => context.n < 40,
    actions: assign(({ context }) => ({ n: context.n + 1 })),
  };
  const when = (world: GlobalStateView) => world.clock?.[0]?.context.n === 40;
  const clock = {
    machine: createMachine({ context: { n: 0 }, on: { TICK: tick as never } }),
    spontaneous: [{ type: 'TICK' }],
  };
  const system = {
    ...rest,
    roles: { ...roles, clock, replica: { ...roles.replica, spontaneous: [{ event: { type: 'CLOSE' }, when }] } },
  };
  expect(systemOf(system).compiled.model.remade, 'the first states do not show it').toBeDefined();
  expect(
    verified(system).files.map((walk) => replayGenericWalk(systemOf(system), walk as SavedPath).result.verdict),
  ).toEqual(['STILL FAILS']);
});

test('a plain action is named, and not run', async () => {
  const printed = vi.spyOn(process.stderr, 'write');
  expect(verified(await pitfall('plain-action-runs')).result.warnings).toEqual([
    expect.stringMatching(/not run: save$/),
  ]);
  expect(printed).not.toHaveBeenCalled();
  printed.mockRestore();
});

test('a role that does not say `atomic` keeps its verdict, and is told the step', async () => {
  const { roles, ...rest } = await pitfall('send-then-write');
  const saying = (atomic?: boolean) =>
    verified({ ...rest, roles: { ...roles, shop: { ...roles.shop, atomic } } }).result;
  expect(saying()).toMatchObject({ failures: [], warnings: [expect.stringContaining('ORDER in running')] });
  expect(saying(true)).not.toHaveProperty('warnings');
});

test('a crash may fall between the first entry actions', () => {
  const bank = {
    machine: createMachine({
      initial: 'none',
      states: { none: { on: { PAY: 'once' } }, once: { on: { PAY: 'twice' } }, twice: {} },
    }),
  };
  const doing = (...actions: never[]) => ({
    roles: {
      bank,
      shop: {
        machine: createMachine({
          context: { paid: false },
          always: { guard: ({ context }) => !context.paid, actions },
        }),
        durable: ['paid'],
        atomic: false,
      },
    },
    faults: { crash: { shop: 1 } },
    properties: { once: always((world: never) => !isIn('bank', 'twice')(world)) },
  });
  const [pay, note] = [send('bank', 'PAY'), assign({ paid: true }) as never];
  expect([verdictsOf(doing(pay, note)), verdictsOf(doing(note, pay))]).toEqual([
    { once: 'violated' },
    { once: 'held' },
  ]);
});

test('a timer with an id must be cancelled before it is raised again', () => {
  const machine = createMachine({
    on: { KEY: { actions: raise({ type: 'SAVE' }, { delay: 5, id: 'save' }) }, SAVE: { actions: cancel('save') } },
  });
  expect(() =>
    verified({ roles: { form: { machine, spontaneous: [{ type: 'KEY' }] } }, properties: { any: always(() => true) } }),
  ).toThrow('cancel it first');
});

fullTest('a gate whose retries start its deadline anew never alerts', async () => {
  const { result } = await verify(taskExample('report-upload'), { draft: pathOf('gate-deadline.ts') });
  expect(result.failures.map(({ property }) => property)).toContain('GATE-ALERT');
});

describe('an invoked promise', () => {
  const run = vi.fn();
  const shop = (invokes?: object, logic: unknown = fromPromise(run)) => ({
    roles: {
      shop: {
        invokes,
        machine: createMachine(
          {
            initial: 'charging',
            states: {
              charging: {
                invoke: {
                  src: 'charge',
                  onDone: [{ guard: ({ event }) => event.output === 'ok', target: 'paid' }, 'declined'],
                  onError: 'failed',
                },
                after: { 9000: 'slow' },
              },
              ...Object.fromEntries(
                ['declined', 'failed', 'slow'].map((name) => [name, { after: { 10: 'charging' } }]),
              ),
              paid: {},
            },
          },
          { actors: { charge: logic as never } },
        ),
      },
    },
    properties: {
      fails: sometimes(isIn('shop', 'failed')),
      slow: sometimes(isIn('shop', 'slow')),
      paid: eventually(isIn('shop', 'paid')),
    },
  });

  test('ends with an output, an error or after a timer, and is never run', () => {
    expect(verdictsOf(shop({ charge: { outputs: ['ok'] } }))).toEqual({ fails: 'held', slow: 'held', paid: 'held' });
    expect(run).not.toHaveBeenCalled();
  });

  test('owes no particular output', () => {
    expect(verdictsOf(shop({ charge: { outputs: ['ok', 'no'], errors: [] } }))).toEqual({
      fails: 'violated',
      slow: 'held',
      paid: 'violated',
    });
  });

  test('needs its outputs if they are read, under a name that is known', () => {
    expect(() => verified(shop())).toThrow('the output of a promise is read');
    expect(() => verified(shop({ chrage: {} }))).toThrow('"chrage"');
    expect(() => verified(shop({}, fromCallback(run)))).toThrow('no promise');
  });
});

test('seeded runs refuse a condition on a state in which no step can end', async () => {
  await expect(simulate(await pitfall('passing-state'), { runs: 5 })).rejects.toThrow('only pass through');
});

test('a condition sees no running party before its entry actions', () => {
  const machine = createMachine({
    context: { epoch: 0 },
    entry: [assign({ epoch: 1 }), send('a', 'HI')],
    on: { HI: {} },
  });
  const system = {
    roles: { a: { machine, count: 2, symmetric: true, durable: ['epoch'], atomic: false } },
    faults: { crash: { a: 1 } },
    properties: {
      set: always(({ a = [] }: GlobalStateView) => a.every(({ isUp, context }) => !isUp || context.epoch === 1)),
    },
  };
  expect([verdictsOf(system), simulated(system, 30)]).toEqual([{ set: 'held' }, []]);
});

test('a schedule that was saved with sorted keys replays where their order counts', () => {
  const machine = createMachine({
    initial: 'new',
    states: {
      new: { entry: send('a', 'HI', { data: { z: 1, k: 2 } }), on: { HI: 'told' } },
      told: { on: { BREAK: 'broken' } },
      broken: {},
    },
  });
  const system = {
    roles: { a: { machine, faults: [{ type: 'BREAK' }] } },
    properties: { whole: always((world: GlobalStateView) => !isIn('a', 'broken')(world)) },
  };
  const ordered = systemOf({ ...system, ordered: true });
  expect(verified(system).files.map((walk) => replayGenericWalk(ordered, walk as SavedPath).result.verdict)).toEqual([
    'STILL FAILS',
  ]);
});
