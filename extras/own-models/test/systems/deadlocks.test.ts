/** The end states in which a party still waits. `naive/agreement.full.test.ts` compares them with a naive search. */
import { expect, test } from 'vitest';
import { assign, createMachine } from 'xstate';
import ordered from '../../../../examples/systems/philosophers.ts';
import leftFirst from '../../../../examples/systems/philosophers-left-first.ts';
import { twoPhase } from '../../../../examples/systems/two-phase.ts';
import { replay, verify } from '../../../../package/index.ts';
import { always } from '../../../../runs/authoring.ts';
import { send, verified } from '../../../../test/sims/generic/fixture.ts';

const properties = { anything: always(() => true) };
const checked = (definition: object) => verified({ properties, ...definition }, { deadlock: 'fails' }).result;
const waitingIn = (definition: object) => checked(definition).deadlock?.waiting;

const clientWith = (asking: object = {}) =>
  createMachine({
    initial: 'asking',
    states: { asking: { entry: send('server', 'ASK'), on: { ANSWER: 'served' }, ...asking }, served: {} },
  });
const server = createMachine({ on: { ASK: { actions: send('client', 'ANSWER') } } });
const roles = { client: { machine: clientWith() }, server: { machine: server } };

test('a deadlock is a warning with a shortest schedule, and breaks no property', async () => {
  const { exitCode, result, text } = await verify(leftFirst, { set: { seats: 2 }, runs: 0 });
  expect([exitCode, result.properties.map(({ property }) => property)]).toEqual([2, ['exclusive']]);
  expect(result.deadlock?.waiting).toEqual(['fork in held', 'philosopher in holdingOne']);
  /** Each philosopher starts, has its request granted, and hears of that. */
  expect(result.deadlock?.schedule).toHaveLength(2 * 3 + 1);
  expect(result.deadlock?.schedule.at(-1)).toContain('fork 1 waits in held, and never takes TAKE from philosopher 2');
  expect(text).toMatch(/Deadlock +1\. philosopher 1 starts[\s\S]*inconclusive: .*deadlock/);
});

test('with `deadlock` it is a failure, which replays until the system is repaired', async () => {
  const { exitCode, failures } = await verify(leftFirst, { set: { seats: 2 }, deadlock: true, runs: 0 });
  expect([exitCode, failures.map(({ property }) => property)]).toEqual([1, ['NO-DEADLOCK']]);
  const verdictUnder = async (draft: object) => (await replay(failures[0] as object, { draft })).result.verdict;
  expect([await verdictUnder(leftFirst), await verdictUnder(ordered)]).toEqual(['STILL FAILS', 'FIXED']);
});

test('a server that is back in its initial state does not wait, and neither does a party that has decided', () => {
  for (const system of [ordered, twoPhase(2)])
    expect(checked(system).properties.at(-1)).toMatchObject({ property: 'NO-DEADLOCK', verdict: 'held' });
});

test('a lost message leaves a party waiting, unless it asks again', () => {
  const network = { loses: true };
  expect(waitingIn({ roles })).toBeUndefined();
  expect(checked({ roles, network }).deadlock?.schedule).toEqual([
    'client starts: sends ASK to server',
    'client has sent ASK to server, and the network LOSES it',
    'Nothing more happens: client waits in asking',
  ]);
  const retrying = clientWith({ after: { 100: { target: 'asking', reenter: true } } });
  expect(waitingIn({ roles: { ...roles, client: { machine: retrying } }, network })).toBeUndefined();
});

test('a party that has stopped does not wait, but its client does', () => {
  expect(waitingIn({ roles, faults: { stop: { server: 1 } } })).toEqual(['client in asking']);
  expect(waitingIn({ roles, faults: { stop: { client: 1 } } })).toBeUndefined();
});

test('idle servers wait if no party has finished, as in a ring that has lost its token', () => {
  const nodeBefore = (next: string, initial: string) =>
    createMachine({
      initial,
      states: {
        idle: { on: { TOKEN: 'holding' } },
        holding: { on: { PASS: { target: 'idle', actions: send(next, 'TOKEN') } } },
      },
    });
  const spontaneous = [{ type: 'PASS' }];
  const ring = {
    a: { machine: nodeBefore('b', 'idle'), spontaneous },
    b: { machine: nodeBefore('a', 'idle'), spontaneous },
  };
  expect(waitingIn({ roles: ring })).toEqual(['a in idle', 'b in idle']);
});

test('a duplicate is a fault, so a party that needs one to go on is in a deadlock', () => {
  const sender = createMachine({ entry: send('receiver', 'PING') });
  const receiver = createMachine({
    initial: 'none',
    states: { none: { on: { PING: 'one' } }, one: { on: { PING: 'two' } }, two: {} },
  });
  const system = {
    roles: { sender: { machine: sender }, receiver: { machine: receiver } },
    network: { repeats: true },
  };
  expect(waitingIn(system)).toEqual(['receiver in one']);
});

test('a state at the edge of `within` is no end state', () => {
  const within = ({ client }: { client: { matches(state: string): boolean }[] }) => !client[0]?.matches('served');
  expect(waitingIn({ roles, within })).toBeUndefined();
});

test('`ends` lists the proper ends of a role, and refuses an unknown state', () => {
  const withEnds = (ends: readonly string[]) => ({
    roles: { ...roles, client: { ...roles.client, ends } },
    network: { loses: true },
  });
  expect(waitingIn(withEnds(['asking', 'served']))).toBeUndefined();
  expect(waitingIn(withEnds(['asking']))).toEqual(['client in served']);
  expect(() => checked(withEnds(['asknig']))).toThrow(/`ends` names the state "asknig".*"asking"/);
});

test('a party with parallel states is at one of its `ends` only if each region is', () => {
  const machine = createMachine({
    type: 'parallel',
    states: {
      order: {
        initial: 'asking',
        states: { asking: { entry: send('server', 'ASK'), on: { ANSWER: 'served' } }, served: {} },
      },
      payment: { initial: 'paid', states: { paid: {} } },
      audit: { initial: 'over', states: { over: { type: 'final' } } },
    },
  });
  const parallel = { ...roles, client: { machine, ends: ['order.served', 'payment.paid'] } };
  expect(waitingIn({ roles: parallel })).toBeUndefined();
  expect(waitingIn({ roles: parallel, network: { loses: true } })).toEqual([expect.stringContaining('order.asking')]);
});

test('a machine without states needs a condition in `ends`', () => {
  const counter = createMachine({
    context: { count: 0 },
    on: {
      ADD: {
        guard: ({ context }) => context.count < 2,
        actions: assign({ count: ({ context }) => context.count + 1 }),
      },
    },
  });
  const verdictWith = (more: object) =>
    checked({ roles: { counter: { machine: counter, spontaneous: [{ type: 'ADD' }], ...more } } }).properties.at(-1)
      ?.verdict;
  const endsAt = (count: number) => ({
    ends: ({ context }: { context: { count: number } }) => context.count === count,
  });
  expect([{}, endsAt(2), endsAt(3)].map(verdictWith)).toEqual(['not exercised', 'held', 'violated']);
});
