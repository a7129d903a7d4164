/** What `testParty` makes of programs in this process: a mutant for each check, and right programs in unusual forms. */
import { describe, expect, test } from 'vitest';
import { createParty as checkout } from '../../../../../examples/parties/checkout.ts';
import lease from '../../../../../examples/parties/lease.ts';
import order from '../../../../../examples/parties/order.ts';
import payment from '../../../../../examples/parties/payment.ts';
import type { RoleDefinition } from '../../../../../model/system/definition.ts';
import {
  type CreateParty,
  type PartyObject,
  type PartyOptions,
  type PartyReaction,
  testParty,
} from '../../../../../package/index.ts';
import { byLevel } from '../../../../../test/level.ts';
import { xstateParty } from './xstate-party.ts';

type Change = (reaction: Required<PartyReaction>, method: string) => unknown;

const BANK = { options: { system: payment, as: 'bank' }, right: xstateParty(payment.roles.bank as RoleDefinition) };
const lockIn = (system: typeof lease) => ({
  options: { system, as: 'lock' },
  right: xstateParty(lease.roles.lock as RoleDefinition),
});
/** Each test searches its model anew, and the example's bound of three leases makes most of the states. */
const twoLeases: typeof lease = { ...lease, within: ({ lock }) => lock.every(({ context }) => context.lease <= 2) };
const LOCK = lockIn(byLevel({ run: twoLeases, full: lease }));
const CHECKOUT = { options: { system: order, as: 'checkout' }, right: checkout };
type Role = { readonly options: PartyOptions; readonly right: CreateParty };

/** Tests the right program of a role, with each of its responses changed. */
function testChanged({ options, right }: Role, change: Change, more: PartyOptions = {}) {
  const changed: CreateParty = async (host) => {
    const methods = Object.entries(await right(host)).map(([name, react]) => [
      name,
      async (params: unknown) => change(await react(params), name),
    ]);
    return Object.fromEntries(methods);
  };
  return testParty(changed, { ...options, runs: 2, ...more });
}

const withStarts =
  (kind: 'timers' | 'invokes', change: object): Change =>
  (reaction) => ({
    ...reaction,
    [kind]: { ...reaction[kind], start: reaction[kind]?.start?.map((each) => ({ ...each, ...change })) },
  });
const withSends =
  (change: (send: Required<PartyReaction>['sends'][number]) => object): Change =>
  (reaction) => ({
    ...reaction,
    sends: reaction.sends?.flatMap(change),
  });
const without =
  (kind: 'timers' | 'invokes', list: 'start' | 'cancel', at = /./): Change =>
  (reaction, method) =>
    at.test(method) ? { ...reaction, [kind]: { ...reaction[kind], [list]: [] } } : reaction;
const onlyTakenAfterStart: Change = (reaction, method) =>
  method === 'start' ? reaction : { ...reaction, state: { context: { taken: Object(reaction.state.context).taken } } };

describe('a wrong program', () => {
  test.each<readonly [string, Role, Change, string, number]>([
    ['sends nothing', BANK, withSends(() => []), 'PARTY-MESSAGES', 2],
    ['sends twice', BANK, withSends((each) => [each, each]), 'PARTY-MESSAGES', 2],
    ['sends to all', LOCK, withSends((each) => ({ ...each, to: 'client' })), 'PARTY-MESSAGES', 2],
    ['sends more data', BANK, withSends(({ to, event }) => ({ to, event: { ...event, a: 1 } })), 'PARTY-MESSAGES', 2],
    ['drops what must wait', LOCK, (each) => ({ ...each, waits: false }), 'PARTY-MESSAGES', 3],
    ['reports another state', LOCK, (each) => ({ ...each, state: { value: 'free' } }), 'PARTY-STATE', 2],
    ['stops reporting a field', BANK, onlyTakenAfterStart, 'PARTY-STATE', 2],
    ['has a timer that is too short', LOCK, withStarts('timers', { ms: 1000 }), 'PARTY-TIMERS', 2],
    ['cancels no timer', LOCK, without('timers', 'cancel'), 'PARTY-TIMERS', 3],
    ['starts no timer after a crash', LOCK, without('timers', 'start', /restart/), 'PARTY-TIMERS', 3],
    ['calls with another input', CHECKOUT, withStarts('invokes', { input: { key: 'new' } }), 'PARTY-PROMISES', 2],
    ['calls something else', CHECKOUT, withStarts('invokes', { name: 'refund' }), 'PARTY-PROMISES', 2],
    ['gives up no call', CHECKOUT, without('invokes', 'cancel'), 'PARTY-PROMISES', 3],
    ['calls no more after a crash', CHECKOUT, without('invokes', 'start', /restart/), 'PARTY-PROMISES', 3],
    [
      'throws',
      LOCK,
      (each, method) => (method === 'timer' ? Promise.reject(new Error('no')) : each),
      'CONTRACT-ANSWERS',
      3,
    ],
  ])('that %s fails after the fewest events', async (_, role, change, rule, events) => {
    const { exitCode, result, text } = await testChanged(role, change);
    expect(exitCode, text).toBe(1);
    expect(result.cases[0]?.failed.map(({ clause }) => clause)).toEqual([rule]);
    expect(result.cases[0]?.schedule).toHaveLength(events);
  });

  test('that needs a longer history is caught by the seeded paths, and its failure is made short', async () => {
    const tiring: CreateParty = async (host) => {
      const right = await BANK.right(host);
      let messages = 0;
      const message: PartyObject['message'] = async (params) => ({
        ...(await right.message?.(params)),
        ...(++messages === 30 && { sends: [] }),
      });
      return { ...right, message };
    };
    const { result } = await testParty(tiring, BANK.options);
    const [transitions, seeded] = result.cases;
    expect([transitions?.verdict.verdict, seeded?.verdict.verdict]).toEqual(['passed', 'failed']);
    expect(seeded?.schedule).toHaveLength(31);
  });

  test('gets the same result with any number of jobs', async () => {
    const resultWith = async (jobs: number) =>
      (await testChanged(CHECKOUT, without('invokes', 'start', /restart/), { jobs })).result;
    expect(await resultWith(8)).toEqual(await resultWith(1));
  });
});

describe('a right program', () => {
  test.each<readonly [string, Role, Change]>([
    ['is the example', CHECKOUT, (each) => each],
    ['sends to a role', BANK, withSends((each) => ({ ...each, to: 'shop' }))],
    ['names itself as the sender', BANK, withSends(({ to, event }) => ({ to, event: { ...event, from: 'bank' } }))],
    ['calls a promise by its state', CHECKOUT, withStarts('invokes', { name: 'charging' })],
    ['reports nothing that no property reads', LOCK, (each) => ({ ...each, state: null })],
    ['writes null for nothing', BANK, (each) => ({ ...each, timers: null, invokes: { start: null }, waits: null })],
  ])('that %s passes', async (_, role, change) => {
    const { ok, text } = await testChanged(role, change);
    expect(ok, text).toBe(true);
  });

  test('gets a warning for a field that the model does not have', async () => {
    const { ok, result } = await testChanged(LOCK, (each) => ({ ...each, state: { context: { leese: 1 } } }));
    expect([ok, result.oddities]).toEqual([true, ['it reports state.context.leese, which the model does not have']]);
  });
});

describe('a run is no plain pass', () => {
  test('if a field that a property reads is not reported', async () => {
    const { exitCode, text } = await testChanged(BANK, (each) => ({ ...each, state: {} }));
    expect(exitCode).toBe(2);
    expect(text).toMatch(/state\.context\.taken, which the property\s+"once" reads/);
  });

  test('if the target is one object, and the role can crash', async () => {
    const party = await checkout({ disk: new Map() } as never);
    const { exitCode, text } = await testParty(
      {
        ...party,
        start: async (identity) => Object.assign(party, await checkout({ disk: new Map() } as never)).start(identity),
        message: (params) => party.message?.(params) ?? {},
        timer: (params) => party.timer?.(params) ?? {},
        promise: (params) => party.promise?.(params) ?? {},
      },
      CHECKOUT.options,
    );
    expect([exitCode, text]).toEqual([2, expect.stringContaining('cannot be started again')]);
  });

  test('if it is interrupted', async () => {
    const end = new AbortController();
    const interrupting: Change = (each, method) => {
      if (method === 'restart') end.abort();
      return each;
    };
    const { ok, result } = await testChanged(LOCK, interrupting, { signal: end.signal });
    expect([ok, result.cases[0]?.verdict.verdict]).toEqual([false, 'could not run']);
  });

  test('if the model is too large to search', async () => {
    const { text, result } = await testChanged(LOCK, (each) => each, { maxStates: 20 });
    expect(result.party?.search?.isExhaustive).toBe(false);
    expect(text).toMatch(/^held: .* but the model was too large to cover$/m);
  });

  test('if a response does not fit the schema', async () => {
    const { exitCode, text } = await testChanged(LOCK, withStarts('timers', { ms: 'long' }));
    expect([exitCode, text]).toEqual([3, expect.stringContaining('timers.start.0.ms')]);
  });
});

test('a pass says which bounds of the model have left steps out', async () => {
  const unseenOf = async (role: Role) => (await testChanged(role, (each) => each)).result.unseen;
  expect(await unseenOf(lockIn(lease))).toEqual([
    expect.stringContaining('`within`'),
    expect.stringContaining('more than 3 RELEASE'),
    expect.stringContaining('more than 1 crash of lock'),
    expect.stringContaining('another number of parties of client than 2'),
  ]);
  expect(await unseenOf(BANK)).toEqual(['more than 1 crash of bank in one run (faults.crash.bank)']);
});

test.each<readonly [PartyOptions, RegExp]>([
  [{ as: 'bank' }, /give --system FILE/],
  [{ system: payment }, /the roles of .* are shop, bank/],
  [{ system: payment, as: 'bnak' }, /no such role.*bank/],
])('options that name no role are refused', async (options, message) => {
  await expect(testParty(BANK.right, options)).rejects.toThrow(message);
});
