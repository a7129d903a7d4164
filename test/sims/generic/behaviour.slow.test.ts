/** What a system means comes from what its machines do, however they are written. The search and the seeded runs agree on it. */
import { describe, expect, test } from 'vitest';
import { assign, createMachine, enqueueActions, fromPromise, raise } from 'xstate';
import type { GlobalStateView, PartyView, Self } from '../../../model/system/model.ts';
import { always, eventually, leadsTo, sometimes } from '../../../runs/authoring.ts';
import { isIn, send, simulated, verdictsOf, verified } from './fixture.ts';

const first = (world: GlobalStateView, role: string) => world[role]?.[0] as PartyView;
const warningsOf = (definition: object) => verified(definition).result.warnings ?? [];

describe('a crash inside a step', () => {
  const jobs = (actions: readonly unknown[]) => ({
    roles: {
      client: { machine: createMachine({ entry: send('worker', 'JOB') }) },
      worker: {
        machine: createMachine({ context: { busy: false, saved: false }, on: { JOB: { actions: actions as never } } }),
        durable: ['saved'],
        atomic: false,
      },
    },
    faults: { crash: { worker: 1 } },
    properties: { saved: eventually((world: GlobalStateView) => first(world, 'worker').context.saved === true) },
  });

  test.each([
    ['an assignment that is not durable', assign({ busy: true })],
    ['a plain action', () => {}],
  ])('uses up the message after %s', (_, before) => {
    const definition = jobs([before, assign({ saved: true })]);
    expect(verdictsOf(definition)).toEqual({ saved: 'violated' });
    expect(simulated(definition)).toEqual(['saved']);
  });

  test('loses nothing if the first action saves', () => {
    const definition = jobs([assign({ saved: true }), assign({ busy: true })]);
    expect(verdictsOf(definition, { crossCheckRuns: 200 })).toEqual({ saved: 'held' });
  });

  test('may fall into a loop over a Set, in the order in which that was filled', () => {
    const member = createMachine({
      context: { told: false },
      entry: send('leader', 'JOIN'),
      on: { GO: { actions: assign({ told: true }) } },
    });
    const leader = createMachine({
      context: { joined: new Set<string>() },
      initial: 'collecting',
      states: {
        collecting: {
          on: {
            JOIN: { actions: assign(({ context, event }) => ({ joined: new Set([...context.joined, event.from]) })) },
          },
          always: { guard: ({ context }) => context.joined.size === 2, target: 'ready' },
        },
        ready: { on: { DECIDE: 'telling' } },
        telling: {
          entry: enqueueActions(({ context, enqueue }) => {
            for (const id of context.joined) enqueue(send(id, 'GO'));
          }),
        },
      },
    });
    const isTold = (index: number) => (world: GlobalStateView) => world.member?.[index]?.context.told === true;
    const definition = {
      roles: {
        leader: { machine: leader, atomic: false, spontaneous: [{ type: 'DECIDE' }] },
        member: { machine: member, count: 2 },
      },
      faults: { stop: { leader: 1 } },
      properties: { told: leadsTo(isTold(1), isTold(0)) },
    };
    expect(verdictsOf(definition)).toEqual({ told: 'violated' });
  });
});

describe('parties that are symmetric only in part are searched without symmetry', () => {
  const replica = createMachine({
    context: { vote: '', heard: '' },
    initial: 'voting',
    states: {
      voting: { on: { VOTE: { target: 'voted', actions: assign({ vote: ({ event }) => event.vote }) } } },
      voted: {
        on: {
          GO: { guard: ({ context }) => context.heard === '', actions: assign({ heard: ({ event }) => event.word }) },
        },
      },
    },
  });
  const replicas = (world: GlobalStateView) => world.replica?.map(({ context }) => context) ?? [];
  const isSplit = (world: GlobalStateView) => new Set(['', ...replicas(world).map(({ vote }) => vote)]).size === 3;
  const votes = ['yes', 'no'];
  const led = (
    actions: readonly unknown[],
    properties: object,
    more: object,
    events: readonly object[] = [{ type: 'DECIDE' }],
  ) => ({
    roles: {
      leader: {
        machine: createMachine({
          initial: 'waiting',
          states: { waiting: { on: { DECIDE: { target: 'done', actions: actions as never } } }, done: {} },
        }),
        atomic: false,
        spontaneous: events.map((event) => ({ event, when: isSplit })),
      },
      replica: {
        machine: replica,
        count: 2,
        symmetric: true,
        spontaneous: votes.map((vote) => ({ type: 'VOTE', vote })),
      },
    },
    properties,
    ...more,
  });
  const hears = (vote: string, word: string) => (world: GlobalStateView) =>
    replicas(world).some((each) => each.vote === vote && each.heard === word);
  const forEachVote = (property: (vote: string) => unknown) =>
    Object.fromEntries(votes.map((vote) => [vote, property(vote)]));
  const neverHears = forEachVote((vote) => always((world: GlobalStateView) => !hears(vote, 'a')(world)));
  const tell = (index: number, word: string) => send(`replica ${index}`, 'GO', { word });
  const allHear = (world: GlobalStateView) => replicas(world).every(({ heard }) => heard !== '');

  test.each([
    [
      'they are told one after the other, and the sender may stop',
      led(
        [tell(1, 'a'), tell(2, 'a')],
        forEachVote((vote) => leadsTo(hears(vote, 'a'), allHear)),
        { faults: { stop: { leader: 1 } } },
      ),
    ],
    [
      'their FIFO links have different orders',
      led([tell(1, 'a'), tell(1, 'b'), tell(2, 'b'), tell(2, 'a')], neverHears, { network: { order: 'fifo' } }),
    ],
    [
      'an event names only one of them',
      led([send(({ event }: { event: { who: string } }) => event.who, 'GO', { word: 'a' })], neverHears, {}, [
        { type: 'DECIDE', who: 'replica 1' },
      ]),
    ],
  ])('%s', (_, definition) => {
    expect(verdictsOf(definition)).toEqual({ yes: 'violated', no: 'violated' });
    expect(warningsOf(definition).join()).toMatch(/are declared symmetric, but .* without symmetry/);
  });
});

describe('a timer that a function cancels and starts', () => {
  const start = (
    enqueue: { cancel(id: string): void; raise(event: object, options: object): void },
    cancels: boolean,
  ) => {
    if (cancels) enqueue.cancel('lease');
    enqueue.raise({ type: 'EXPIRED' }, { id: 'lease', delay: 1000 });
  };
  const starts = (cancels: boolean) => enqueueActions(({ enqueue }) => start(enqueue as never, cancels));
  const leased = (holder: object, renews: boolean, property: unknown, more: object = {}) => ({
    roles: {
      lock: {
        machine: createMachine({
          initial: 'held',
          states: {
            held: { entry: starts(true), on: { RENEW: { actions: starts(renews) }, EXPIRED: 'free' } },
            free: {},
          },
        }),
      },
      holder: { machine: createMachine(holder) },
    },
    properties: { ends: property },
    ...more,
  });
  const once = { after: { 500: { actions: send('lock', 'RENEW') } } };

  test('counts from its last start', () => {
    const within = (ms: number) =>
      leased(once, true, eventually(isIn('lock', 'free'), { within: ms }), { time: { latency: 10 } });
    expect([1100, 1510].map((ms) => verdictsOf(within(ms), { crossCheckRuns: 100 }).ends)).toEqual([
      'violated',
      'held',
    ]);
  });

  test('need not fire if it is renewed for ever', () => {
    const always = {
      initial: 'on',
      states: { on: { after: { 500: { target: 'on', reenter: true, actions: send('lock', 'RENEW') } } } },
    };
    expect(verdictsOf(leased(always, true, eventually(isIn('lock', 'free'))))).toEqual({ ends: 'violated' });
  });

  test('is refused if it is also started while it runs', () => {
    expect(() => verified(leased(once, false, eventually(isIn('lock', 'free'))))).toThrow(
      /starts the timer "lease" while it runs/,
    );
  });
});

describe('a deadline under `within`', () => {
  const tick = { target: 'on', reenter: true, actions: assign({ beats: ({ context }) => context.beats + 1 }) };
  const heart = createMachine({ context: { beats: 0 }, initial: 'on', states: { on: { after: { 10: tick } } } });
  const paying = (state: object, beats: number) => ({
    roles: {
      heart: { machine: heart },
      shop: { machine: createMachine({ initial: 'paying', states: { paying: state, over: {} } }) },
    },
    time: { latency: 1 },
    within: (world: GlobalStateView) => Number(first(world, 'heart').context.beats) < beats,
    properties: { quick: eventually(isIn('shop', 'over'), { within: 100 }) },
  });
  const promised = { invoke: { src: fromPromise(async () => {}), onDone: 'over', onError: 'over' } };

  test.each([
    ['not judged', 'it is missed only beyond the bound', paying(promised, 3)],
    ['violated', 'the bound leaves time to miss it', paying(promised, 12)],
    ['held', 'it is met beyond the bound too', paying({ ...promised, after: { 90: 'over' } }, 3)],
  ])('is %s if %s', (verdict, _, definition) => {
    expect(verdictsOf(definition)).toEqual({ quick: verdict });
  });
});

describe('on a FIFO link', () => {
  const copied = (network: object) => ({
    roles: {
      writer: {
        machine: createMachine({ entry: [send('store', 'SET', { value: 1 }), send('store', 'SET', { value: 2 })] }),
      },
      store: {
        machine: createMachine({
          context: { value: 0, wentBack: false },
          on: {
            SET: {
              actions: assign(({ context, event }) => ({
                value: event.value,
                wentBack: context.wentBack || event.value < context.value,
              })),
            },
          },
        }),
      },
    },
    network: { order: 'fifo', ...network },
    properties: { forward: always((world: GlobalStateView) => first(world, 'store').context.wentBack === false) },
  });

  test('`repeats` duplicates only the newest message, and the report says so', () => {
    expect(verdictsOf(copied({ repeats: true }), { crossCheckRuns: 200 })).toEqual({ forward: 'held' });
    expect(warningsOf(copied({ repeats: true }))).toEqual([
      expect.stringMatching(/only the newest message.*redelivers/),
    ]);
  });

  test('`redelivers` brings older ones again', () => {
    expect(verdictsOf(copied({ redelivers: true }))).toEqual({ forward: 'violated' });
    expect(simulated(copied({ redelivers: true }))).toEqual(['forward']);
    expect(warningsOf(copied({ redelivers: true }))).toEqual([]);
  });
});

describe('a condition of an event', () => {
  const node = createMachine({
    initial: 'out',
    states: { out: { on: { ENTER: 'in' } }, in: { on: { LEAVE: 'out' } } },
  });
  const inside = (world: GlobalStateView) => world.node?.filter((each) => each.matches('in')) ?? [];
  const taking = (when: unknown, symmetric = false) => ({
    roles: {
      node: {
        machine: node,
        count: 3,
        symmetric,
        spontaneous: [{ event: { type: 'ENTER' }, when }, { type: 'LEAVE' }],
      },
    },
    properties: {
      alone: always((world: GlobalStateView) => inside(world).length < 2),
      enters: sometimes((world: GlobalStateView) => inside(world).length > 0),
    },
  });

  test.each([
    ['id', (_: GlobalStateView, self: Self) => self.id === 'node 2', false],
    ['index', (_: GlobalStateView, { index }: Self) => index === 0, false],
    [
      'peers, also under symmetry',
      (world: GlobalStateView, self: Self) => inside(world).every(({ id }) => id === self.id),
      true,
    ],
  ])('is told the %s of its party', (_, when, symmetric) => {
    expect(verdictsOf(taking(when, symmetric), { crossCheckRuns: 30 })).toEqual({ alone: 'held', enters: 'held' });
  });

  test('that favours one party is no symmetry', () => {
    expect(() => verified(taking((_: GlobalStateView, { index }: Self) => index === 0, true))).toThrow(
      /has another answer/,
    );
  });

  test('that hides its second parameter is refused', () => {
    expect(() => verified(taking((_: GlobalStateView, ...rest: Self[]) => rest[0]?.index === 0))).toThrow(
      /write \(state, self\)/,
    );
  });
});

describe('the seeded runs of a search', () => {
  const bursts = (network: object) => ({
    roles: {
      client: {
        machine: createMachine({
          context: { sent: 0 },
          on: {
            GO: {
              guard: ({ context }) => context.sent < 3,
              actions: [assign({ sent: ({ context }) => context.sent + 1 }), send('server', 'JOB')],
            },
          },
        }),
        spontaneous: [{ type: 'GO' }],
      },
      server: {
        machine: createMachine({
          context: { done: 0 },
          on: { JOB: { actions: assign({ done: ({ context }) => context.done + 1 }) } },
        }),
      },
    },
    network,
    properties: {
      keepsUp: always(
        (world: GlobalStateView) =>
          Number(first(world, 'client').context.sent) - Number(first(world, 'server').context.done) < 2,
      ),
    },
  });

  test('keep to a capacity that the user has chosen', () => {
    expect(simulated(bursts({ capacity: 1 }))).toEqual(['keepsUp']);
    expect(verified(bursts({ capacity: 1 }), { crossCheckRuns: 200 }).result).toMatchObject({
      seededRuns: 200,
      properties: [{ verdict: 'held' }],
    });
  });

  test('decide if the search has missed a violation, and give a failure file', () => {
    const stuck = {
      roles: {
        job: {
          machine: createMachine({
            initial: 'open',
            states: { open: { entry: raise({ type: 'LATER' }, { delay: 5 }), on: { LATER: {} } }, done: {} },
          }),
        },
      },
      properties: { ends: eventually(isIn('job', 'done')) },
    };
    const { result, files } = verified(stuck, { liveness: false, crossCheckRuns: 3 });
    expect(result.properties).toMatchObject([
      { verdict: 'violated', excuse: 'in 3 seeded runs, though not in the search' },
    ]);
    expect(files).toMatchObject([{ id: result.failures[0]?.id, property: 'ends' }]);
  });
});
