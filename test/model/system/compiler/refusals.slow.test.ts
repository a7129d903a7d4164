/** A system that cannot be judged is refused with its place, and no name in it is dropped in silence. */
import { expect, test } from 'vitest';
import { assign, cancel, createMachine, raise, sendTo, setup } from 'xstate';
import { always, defineSystem, messages } from '../../../../index.ts';
import { verified } from '../../../sims/generic/fixture.ts';

const { send, reply } = messages<Record<string, { type: string }>>();
const GO = [{ type: 'GO' }];
const holds = { holds: always(() => true) };
const idle = createMachine({
  context: { count: 0 },
  initial: 'idle',
  states: { idle: { tags: 'calm', on: { PING: {} } } },
});
const pings = createMachine({ on: { GO: { actions: send('server', 'PING') } } });

const system = (client: object, more: object = {}, server: object = {}) => ({
  roles: { client: { machine: createMachine(client), spontaneous: GO }, server: { machine: idle, ...server } },
  properties: holds,
  ...more,
});
const ping = { on: { GO: { actions: send('server', 'PING') } } };
const going = (transition: object, more: object = {}) => ({
  context: { n: 0 },
  entry: send('server', 'PING'),
  on: { GO: transition },
  ...more,
});
// biome-ignore lint/suspicious/noExplicitAny: these conditions are wrong on purpose
const asks = (condition: (state: any) => unknown) => system(ping, { properties: { p: always(condition as never) } });
let calls = 0;

test.each([
  [
    'an unknown member',
    system(ping, { netwrok: {} }),
    /"netwrok" is no field here: the nearest known name is "network"/,
  ],
  [
    'an unknown role in a send',
    system({ on: { GO: { actions: send('sever', 'PING') } } }),
    /sent to "sever": the nearest known name is "server"/,
  ],
  [
    'a computed address',
    system(going({ actions: send(() => 'server 2', 'PING') })),
    /client in running \{n: 0\}, on GO: .*sent to "server 2"/,
  ],
  [
    'a message without a handler',
    system({ on: { GO: { actions: send('server', 'PINK') } } }),
    /"PINK" is sent to server.*"PING"/,
  ],
  ['a handler without a sender', system({ on: { ...ping.on, G0: {} } }), /nothing sends "G0".*"GO"/],
  [
    'an event without a handler',
    system(ping, {}, { faults: [{ type: 'PONG' }] }),
    /server: no state has a handler for "PONG"/,
  ],
  ['an action that setup lacks', system(going({ actions: 'count' })), /names the action "count"/],
  ['a guard that setup lacks', system(going({ guard: 'room' })), /names the guard "room"/],
  ['a delay that setup lacks', system(going({}, { after: { patience: {} } })), /names the delay "patience"/],
  ['a timer that none starts', system(going({ actions: cancel('retry') })), /cancels the timer "retry"/],
  ['a member of a state', system(going({}, { afer: {} })), /has "afer", which XState ignores: write "after"/],
  ['a member of a transition', system(going({ action: [] })), /has "action": the nearest known name is "actions"/],
  ["XState's sendTo", system(going({ actions: sendTo('server', { type: 'PING' }) })), /uses sendTo\(\): use send\(\)/],
  ['a reply to no message', system(going({ actions: reply('PING') })), /reply\(\) needs a message/],
  [
    'a field of an event',
    system(going({ guard: ({ event }: { event: { size: number } }) => event.size > 0 })),
    /GO has no field "size"/,
  ],
  [
    'a field that is assigned',
    system(going({ actions: assign({ m: 1 }) })),
    /"m" is assigned, and the first context lacks it/,
  ],
  ['a durable field', system(ping, {}, { durable: ['cuont'] }), /durable names "cuont".*"count"/],
  ['a role that crashes', system(ping, { faults: { crash: { serve: 1 } } }), /faults.crash names "serve".*"server"/],
  ['a role in a property', asks((state) => state.servers.length > 0), /property p throws: there is no role "servers"/],
  ['a tag in a property', asks(({ server }) => !server[0].hasTag('clam')), /server has no tag "clam".*"calm"/],
  ['a state in a property', asks(({ server }) => !server[0].matches('idel')), /server has no state "idel".*"idle"/],
  [
    'a field in a property',
    asks(({ server }) => server[0].context.counts !== 1),
    /context of server has no field "counts"/,
  ],
  ['a property without an answer', asks(() => {}), /returns undefined, and not true or false/],
  ['bounds that leave nothing', system(ping, { within: () => false }), /`within` does not hold in the first state/],
  [
    'a machine that throws',
    system(going({ guard: () => JSON.parse('{') })),
    /client in running \{n: 0\}, on GO: it throws/,
  ],
  [
    'one that is not deterministic',
    system(going({ guard: () => calls++ % 3 === 0, actions: assign({ n: 1 }) })),
    /on GO: it does something else each time/,
  ],
  [
    'one that changes its context',
    system(going({ actions: ({ context }: { context: { n: number } }) => context.n++ })),
    /on GO: it throws/,
  ],
  ['one with a Date in its context', system(going({ actions: assign({ n: () => new Date(0) }) })), /holds a Date/],
  [
    'one that loops',
    system(going({}, { always: { actions: assign({ n: ({ context }) => context.n + 1 }) } })),
    /client, on its start: .*Infinite loop/,
  ],
  [
    'one that is not finite',
    system(going({ actions: assign({ n: ({ context }) => context.n + 1 }) })),
    /client in running \{n: 49999\}, on GO: there are more than 50000 states/,
  ],
])('%s', (_, definition, message) => {
  expect(() => verified(definition)).toThrow(message);
});

test('a system that is not finite and violates a property is shown the violation', () => {
  const counts = going({ actions: assign({ n: ({ context }) => context.n + 1 }) });
  const small = always(({ client }: { client: readonly { context: { n: number } }[] }) =>
    client.every(({ context }) => context.n < 3),
  );
  expect(verified(system(counts, { properties: { small } })).result.failures).toMatchObject([
    { property: 'small', steps: 4 },
  ]);
});

test('a declaration of symmetry that is untrue is refused', () => {
  const roles = (machine: object) => ({
    client: { machine, spontaneous: GO },
    server: { machine: idle, count: 3, symmetric: true },
  });
  const favours = createMachine({ on: { GO: { actions: send('server 3', 'PING') } } });
  expect(() => verified({ roles: roles(favours), properties: holds })).toThrow(
    /are declared symmetric, but client .* does something else/,
  );
  const last = always(({ server }: { server: readonly { isUp: boolean }[] }) => server[2]?.isUp === true);
  expect(() => verified({ roles: roles(pings), faults: { stop: { server: 1 } }, properties: { last } })).toThrow(
    /the property last has another answer/,
  );
});

test('a wrong role, message, field, timer, tag or event fails in the editor', () => {
  type Events = { server: { type: 'PING'; size: number }; client: { type: 'GO' } };
  const typed = messages<Events>();
  const client = setup({
    types: {} as { events: Events['client']; context: { n: number }; tags: 'calm' },
    delays: { resend: 5 },
  });
  const machine = client.createMachine({
    context: { n: 0 },
    entry: [
      typed.send('server', 'PING', ({ context }) => ({ size: context.n })),
      // @ts-expect-error: no such role
      typed.send('sever', 'PING', { size: 1 }),
      // @ts-expect-error: not a message of this role
      typed.send('server', 'GO'),
      // @ts-expect-error: its data is missing
      typed.send('server', 'PING'),
    ],
  });
  // @ts-expect-error: no such timer
  client.createMachine({ context: { n: 0 }, entry: raise({ type: 'GO' }, { delay: 'resned' }) });
  const definition = defineSystem({
    // @ts-expect-error: no such event, and no such field
    roles: { client: { machine, spontaneous: [{ type: 'G0' }], durable: ['m'] } },
    // @ts-expect-error: no such role
    faults: { crash: { clint: 1 } },
    properties: {
      // @ts-expect-error: no such tag
      tag: always(({ client }) => client.every((each) => each.hasTag('clam'))),
      // @ts-expect-error: no such role
      role: always(({ clients }) => clients === undefined),
    },
  });
  expect(() => verified(definition)).toThrow(/faults.crash names "clint"/);
});
