/** Runs in which `testParty` must claim no more than it has seen, and must blame no more than the program has done. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { assign, createActor, createMachine, setup } from 'xstate';
import payment from '../../../../../examples/parties/payment.ts';
import { PARTY } from '../../../../../extras/own-models/party/conformance/role.ts';
import type { RoleDefinition } from '../../../../../model/system/definition.ts';
import {
  always,
  type CreateParty,
  defineSystem,
  messages,
  type PartyObject,
  testParty,
} from '../../../../../package/index.ts';
import { folder } from '../../../../../test/bin/folder.ts';
import { testedRole } from './oracle.ts';
import { xstateParty } from './xstate-party.ts';

const { path, remove } = folder();
afterAll(remove);

const properties = { any: always(() => true) };
const BANK = { system: payment, as: 'bank', runs: 2 };
const rightBank = xstateParty(payment.roles.bank as RoleDefinition);

const lamp = createMachine({
  initial: 'off',
  states: { off: { on: { FLIP: 'on' } }, on: {}, broken: { on: { FLIP: 'off' } } },
});
const LAMP = {
  system: defineSystem({ roles: { lamp: { machine: lamp, spontaneous: [{ type: 'FLIP' }] } }, properties }),
  as: 'lamp',
  runs: 2,
};

/** A right lamp, whose `start` does not switch it off. */
function newLamp(): PartyObject {
  const actor = createActor(lamp).start();
  return {
    start: () => ({ state: actor.getSnapshot() }),
    event: ({ event }) => {
      actor.send(event);
      return { state: actor.getSnapshot() };
    },
  };
}

test('an object may report an XState snapshot as its state', async () => {
  const { ok, text } = await testParty(newLamp, LAMP);
  expect(ok, text).toBe(true);
});

test('a pass names the transitions of the machine that the system never reaches', async () => {
  const { result } = await testParty(newLamp, LAMP);
  expect(result.unseen).toContain('transitions of the machine that the system never reaches: broken on FLIP');
});

test('a pass says that a peer of the same role was never stopped inside a step', async () => {
  const unseenWith = async (atomic: boolean) => {
    const system = defineSystem({
      roles: { lamp: { machine: lamp, count: 2, atomic, spontaneous: [{ type: 'FLIP' }] } },
      faults: { stop: { lamp: 1 } },
      properties,
    });
    return (await testParty(newLamp, { ...LAMP, system })).result.unseen?.join();
  };
  expect(await unseenWith(false)).toContain('another lamp crashes or stops inside a step');
  expect(await unseenWith(true)).not.toContain('inside a step');
});

describe('what one test leaves to the next', () => {
  test('is not blamed on one object, which was never told to forget', async () => {
    const { exitCode, text } = await testParty(newLamp(), LAMP);
    expect([exitCode, text]).toEqual([3, expect.stringMatching(/let\s+start\(\)\s+reset\s+it/)]);
  });

  test('is no excuse for one object that is wrong', async () => {
    const stuck = () => ({ state: { value: 'off' } });
    expect((await testParty({ start: stuck, event: stuck }, LAMP)).exitCode).toBe(1);
  });

  test('is named as the cause if each test makes its own party', async () => {
    const shared = newLamp();
    const { exitCode, result } = await testParty(() => shared, { ...LAMP, jobs: 1 });
    expect(exitCode).toBe(1);
    expect(result.cases.find(({ finding }) => finding)?.finding?.cause).toContain('shares data between tests');
  });
});

test('a program that cannot open its own data after a crash fails', async () => {
  const creatingItsTable: CreateParty = (host) => {
    if (host.disk.has('table')) throw new Error('the table exists');
    host.disk.set('table', []);
    return rightBank(host);
  };
  const { exitCode, result } = await testParty(creatingItsTable, BANK);
  expect(exitCode).toBe(1);
  expect(result.cases[0]?.failed).toMatchObject([
    { clause: 'CONTRACT-ANSWERS', saw: expect.stringContaining('the table exists') },
  ]);
  expect(result.cases[0]?.schedule).toHaveLength(2);
});

test('a saved failure is not fixed by hiding the field that has differed', async () => {
  const chargingTwice =
    (isReported: boolean): CreateParty =>
    () => {
      let taken = 0;
      const state = () => (isReported ? { context: { taken } } : {});
      return {
        start: () => ({ state: state() }),
        restart: () => ({ state: state() }),
        message: ({ event }) => {
          taken += Number(event.amount);
          return { sends: [{ to: event.from, event: { type: 'RECEIPT' } }], state: state() };
        },
      };
    };
  const { schedules } = await testParty(chargingTwice(true), BANK);
  const schedule = join(path, 'failure.json');
  writeFileSync(schedule, JSON.stringify(schedules[0]?.schedule));
  const replayed = async (party: CreateParty) => (await testParty(party, { system: payment, schedule })).exitCode;
  expect([
    await replayed(chargingTwice(true)),
    await replayed(chargingTwice(false)),
    await replayed(rightBank),
  ]).toEqual([1, 2, 0]);
});

describe('a receiver that lets five equal messages wait until a sixth opens it', () => {
  type Events = { sender: { type: 'NEXT' }; receiver: { type: 'ITEM' | 'OPEN' } };
  const { send } = messages<Events>();
  const sender = setup({ types: {} as { context: { sent: number }; events: Events['sender'] } }).createMachine({
    context: { sent: 0 },
    initial: 'sending',
    states: {
      sending: {
        on: { NEXT: { actions: [assign({ sent: ({ context }) => context.sent + 1 }), send('receiver', 'ITEM')] } },
        always: { guard: ({ context }) => context.sent === 5, target: 'done' },
      },
      done: { entry: send('receiver', 'OPEN') },
    },
  });
  const receiver = createMachine({
    initial: 'shut',
    states: { shut: { on: { OPEN: 'open' } }, open: { on: { ITEM: {} } } },
  });
  const neverOpening: CreateParty = () => ({ start: () => ({}), message: () => ({ waits: true }) });
  const testUnder = (network: { readonly capacity?: number }) => {
    const system = defineSystem({
      roles: {
        sender: { machine: sender, spontaneous: [{ type: 'NEXT' }] },
        receiver: { machine: receiver, unhandled: 'wait' },
      },
      network,
      properties,
    });
    return testParty(neverOpening, { system, as: 'receiver', runs: 0 });
  };

  test('is tested beyond the default capacity of the network', async () => {
    expect((await testUnder({})).exitCode).toBe(1);
  });

  test('is tested up to a capacity that the user has chosen, and the pass says so', async () => {
    const { ok, result } = await testUnder({ capacity: 2 });
    expect(ok).toBe(true);
    expect(result.unseen).toContainEqual(expect.stringContaining('`network.capacity` above 2'));
  });
});

test('a skeleton begins with the context before the entry actions, since its start runs those', () => {
  const machine = createMachine({
    context: { attempts: 0 },
    entry: assign({ attempts: ({ context }) => context.attempts + 1 }),
  });
  const tested = testedRole({
    system: defineSystem({ roles: { caller: { machine } }, properties }) as never,
    role: 'caller',
  });
  for (const language of Object.values(PARTY.languages))
    expect(PARTY.skeletonOf(tested, language)).toContain('\\"attempts\\":0');
});
