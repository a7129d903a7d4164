/** Each fault of the engine happens if it is declared, and only then: in the search and in simulated runs alike. */

import { describe, expect, test } from 'vitest';
import { assign, cancel, createMachine, raise } from 'xstate';
import { always, eventually, leadsTo, messages, sometimes } from '../../../index.ts';
import { replayGenericWalk } from '../../../sims/generic/replayed-walk.ts';
import type { SavedPath } from '../../../sims/model-checker/explorer/saved-path.ts';
import { simulated, systemOf, verdictsOf, verified } from './fixture.ts';

const { send, reply } = messages<Record<string, { type: string }>>();

type Parties = Record<string, readonly { context: Record<string, unknown>; value: unknown; isUp: boolean }[]>;
const heardBy = (state: Parties): string => String(state.receiver?.[0]?.context.heard);

const receiver = createMachine({
  context: { heard: '' },
  on: {
    '*': {
      guard: ({ context, event }) => context.heard.length < 3 && event.type.length === 1,
      actions: assign({ heard: ({ context, event }) => context.heard + event.type }),
    },
  },
});

function expectViolated(definition: object, violated: readonly string[]): void {
  const found = Object.entries(verdictsOf(definition)).filter(([, verdict]) => verdict !== 'held');
  expect(found).toEqual(violated.map((id) => [id, 'violated']));
  expect(simulated(definition)).toEqual(violated);
}

describe('the network', () => {
  const sender = createMachine({ entry: [send('receiver', 'a'), send('receiver', 'b')] });
  const properties = {
    ordered: always((state: Parties) => !/b.*a/.test(heardBy(state))),
    once: always((state: Parties) => !/(.).*\1/.test(heardBy(state))),
    arrives: eventually((state: Parties) => heardBy(state).length >= 2),
  };

  test.each([
    [{}, ['ordered']],
    [{ order: 'fifo' }, []],
    [{ order: 'fifo', repeats: true }, ['once']],
    [{ order: 'fifo', loses: true }, ['arrives']],
    [{ repeats: true }, ['ordered', 'once']],
    [{ loses: true }, ['ordered', 'arrives']],
    [{ loses: true, repeats: true }, ['ordered', 'once', 'arrives']],
    [{ loses: true, timely: true }, ['ordered', 'arrives']],
  ])('%j violates %j', (network, violated) => {
    expectViolated(
      { roles: { sender: { machine: sender }, receiver: { machine: receiver } }, network, properties },
      violated,
    );
  });
});

describe('timers', () => {
  const server = createMachine({ on: { ASK: { actions: reply('ANSWER') } } });
  const client = (retries: boolean) =>
    createMachine({
      initial: 'asking',
      states: {
        asking: {
          entry: send('server', 'ASK'),
          on: { ANSWER: 'served' },
          after: { 500: retries ? { target: 'asking', reenter: true } : 'failed' },
        },
        served: {},
        failed: {},
      },
    });
  const served = { served: eventually((state: Parties) => state.client?.[0]?.value === 'served') };
  const asking = (retries: boolean, more: object) => ({
    roles: { client: { machine: client(retries) }, server: { machine: server } },
    properties: served,
    ...more,
  });

  test.each([
    ['a timer may be early', false, {}, ['served']],
    ['a timely one is not', false, { network: { timely: true } }, []],
    ['but it fires during a partition', false, { network: { timely: true }, faults: { partition: 1 } }, ['served']],
    ['and during a crash', false, { network: { timely: true }, faults: { crash: { server: 1 } } }, ['served']],
    ['a retry gets over losses', true, { network: { loses: true } }, []],
    [
      'and over repeats, partitions and crashes',
      true,
      { network: { loses: true, repeats: true }, faults: { partition: 1, crash: { server: 1, client: 1 } } },
      [],
    ],
    ['also on a FIFO link', true, { network: { loses: true, order: 'fifo' } }, []],
  ])('%s', (_, retries, more, violated) => expectViolated(asking(retries, more), violated));

  test('a retry at a stopped server goes on for ever, and the schedule replays until the fault is gone', () => {
    const stopped = asking(true, { faults: { stop: { server: 1 } } });
    const { result, files: walks } = verified(stopped);
    const texts = result.failures[0]?.timeline?.events.map(({ text }) => text).join('\n');
    expect(texts).toMatch(
      /CRASHES for good\n.*FOR EVER\ntimer "500 ms of asking" expires.*\nThis never ends, and served is still owed/,
    );
    const verdictUnder = (definition: object) =>
      walks.map((saved) => replayGenericWalk(systemOf(definition), saved as SavedPath).result.verdict);
    expect(verdictUnder(stopped)).toEqual(['STILL FAILS']);
    expect(verdictUnder(asking(true, {}))).toEqual(['FIXED']);
  });

  test.each([
    [[cancel('bell')], []],
    [[], ['silent']],
  ])('a delayed raise is a timer that cancel() stops', (more, violated) => {
    const machine = createMachine({
      initial: 'set',
      entry: [raise({ type: 'RING' }, { delay: 50, id: 'bell' }), ...more],
      states: { set: { on: { RING: 'rung' } }, rung: {} },
    });
    const silent = always((state: Parties) => state.clock?.[0]?.value === 'set');
    expectViolated({ roles: { clock: { machine } }, properties: { silent } }, violated);
  });
});

describe('a crash keeps only what is durable', () => {
  const machine = createMachine({
    context: { a: 0, b: 0 },
    initial: 'first',
    states: {
      first: { on: { GO: { target: 'second', actions: assign({ a: 1, b: 1 }) } } },
      second: { after: { 10: 'third' } },
      third: {},
    },
  });
  const witness = createMachine({ initial: 'early', states: { early: { on: { SEEN: 'late' } }, late: {} } });
  const keeps = (holds: (party: Parties[string][number]) => boolean) =>
    always((state: Parties) => state.witness?.[0]?.value === 'early' || state.worker?.every(holds) === true);

  test.each([
    [undefined, ['a', 'b', 'state']],
    [['a'], ['b', 'state']],
    [['b', '$state'], ['a']],
    [true, []],
  ])('%j', (durable, violated) => {
    const when = (state: Parties) => state.worker?.[0]?.value === 'second';
    const roles = {
      worker: { machine, spontaneous: [{ type: 'GO' }], ...(durable && { durable }) },
      witness: { machine: witness, faults: [{ event: { type: 'SEEN' }, when }] },
    };
    const properties = {
      a: keeps(({ context }) => context.a === 1),
      b: keeps(({ context }) => context.b === 1),
      state: keeps(({ value }) => value !== 'first'),
      timer: eventually((state: Parties) => state.worker?.[0]?.value === 'third'),
    };
    expectViolated({ roles, faults: { crash: { worker: 1 } }, properties }, violated);
  });

  test('a party that restarts gets RESTART', () => {
    const told = createMachine({ initial: 'up', states: { up: { on: { RESTART: 'back' } }, back: {} } });
    const comesBack = leadsTo(
      (state: Parties) => state.it?.[0]?.isUp === false,
      (state: Parties) => state.it?.[0]?.value === 'back',
    );
    expectViolated({ roles: { it: { machine: told } }, faults: { crash: { it: 2 } }, properties: { comesBack } }, []);
    expectViolated({ roles: { it: { machine: told } }, faults: { stop: { it: 1 } }, properties: { comesBack } }, [
      'comesBack',
    ]);
  });
});

describe('fairness', () => {
  const machine = createMachine({
    type: 'parallel',
    states: {
      lamp: { initial: 'off', states: { off: { on: { FLIP: 'on' } }, on: { on: { FLIP: 'off' } } } },
      work: { initial: 'open', states: { open: { on: { FINISH: 'done' } }, done: { tags: 'done' } } },
    },
  });
  type Lamps = { it: readonly { hasTag(tag: string): boolean; matches(state: string): boolean }[] };
  const ends = eventually(({ it }: Lamps) => it.every((each) => each.hasTag('done')));
  const verdict = (role: object) => verdictsOf({ roles: { it: { machine, ...role } }, properties: { ends } }).ends;
  const [flip, finish] = [{ type: 'FLIP' }, { type: 'FINISH' }];

  test('an event that stays possible happens, also beside a cycle', () => {
    expect(verdict({ spontaneous: [flip, finish] })).toBe('held');
  });

  test('one that is possible only now and then need not, nor need a fault', () => {
    const when = ({ it }: Lamps) => it.every((each) => each.matches('lamp.on'));
    expect(verdict({ spontaneous: [flip, { event: finish, when }] })).toBe('violated');
    expect(verdict({ spontaneous: [flip], faults: [finish] })).toBe('violated');
  });

  test('symmetry changes no verdict on a cycle', () => {
    expect(verdict({ count: 2, symmetric: true, spontaneous: [flip, finish] })).toBe('held');
    expect(verdict({ count: 2, symmetric: true, spontaneous: [flip], faults: [finish] })).toBe('violated');
  });

  test('a property that never comes up is no pass', () => {
    const properties = {
      reached: sometimes(() => false),
      owed: leadsTo(
        () => false,
        () => false,
      ),
    };
    const verdicts = verdictsOf({ roles: { it: { machine, spontaneous: [flip, finish] } }, properties });
    expect(verdicts).toEqual({ reached: 'violated', owed: 'not exercised' });
  });
});
