/**
 * The register of H. Attiya, A. Bar-Noy and D. Dolev, "Sharing Memory Robustly in Message-Passing Systems" (JACM 42(1), 1995), is
 * linearizable. Each of two clients writes at one of two servers, and then reads at the other. Stateright counts the same 544 states.
 */
import { defineSystem, messages, sometimes } from 'composite-finality';
import { assign, setup } from 'xstate';

type Copy = { clock: number; writer: number; value: string };
type Events = {
  /** A call with nothing to write is a read. */
  server:
    | { type: 'CALL'; id: string; write: string; from: string }
    | { type: 'QUERY' | 'STORED'; id: string }
    | { type: 'HELD' | 'STORE'; id: string; copy: Copy };
  client: { type: 'RETURN'; result: string };
};
const { send, reply } = messages<Events>();

const EMPTY: Copy = { clock: 0, writer: 0, value: '' };
const NO_CALL = { id: '', client: '', write: '', result: '', best: EMPTY };
const newer = (a: Copy, b: Copy): Copy => ((a.clock - b.clock || a.writer - b.writer) > 0 ? a : b);

/** `merged`: what a server makes of its own copy and that of the other. With two servers, one response makes the majority. */
const serverWith = (merged: (own: Copy, other: Copy) => Copy) =>
  setup({
    types: {} as { input: number; context: { me: number; copy: Copy } & typeof NO_CALL; events: Events['server'] },
  }).createMachine({
    context: ({ input }) => ({ me: input, copy: { ...EMPTY, writer: input }, ...NO_CALL }),
    initial: 'idle',
    on: {
      QUERY: { actions: reply('HELD', ({ context, event }) => ({ id: event.id, copy: context.copy })) },
      STORE: {
        actions: [
          assign({ copy: ({ context, event }) => merged(context.copy, event.copy) }),
          reply('STORED', ({ event }) => ({ id: event.id })),
        ],
      },
    },
    states: {
      idle: {
        entry: assign(NO_CALL),
        on: {
          CALL: {
            target: 'querying',
            actions: assign(({ context, event: { id, from, write } }) => ({
              id,
              client: from,
              write,
              best: context.copy,
            })),
          },
        },
      },
      querying: {
        entry: send('server', 'QUERY', ({ context }) => ({ id: context.id })),
        on: {
          HELD: {
            target: 'storing',
            actions: assign(({ context: { best, write, me }, event }) => {
              const newest = merged(best, event.copy);
              if (write === '') return { best: newest, result: newest.value };
              return { best: { clock: newest.clock + 1, writer: me, value: write }, result: 'ok' };
            }),
          },
        },
      },
      storing: {
        entry: [
          send('server', 'STORE', ({ context }) => ({ id: context.id, copy: context.best })),
          assign(({ context }) => ({ copy: newer(context.best, context.copy), best: EMPTY })),
        ],
        on: {
          STORED: {
            target: 'idle',
            actions: send(
              ({ context }) => context.client,
              'RETURN',
              ({ context }) => ({ result: context.result }),
            ),
          },
        },
      },
    },
  });

const client = setup({
  types: {} as { input: number; context: { me: number }; events: Events['client'] },
}).createMachine({
  context: ({ input }) => ({ me: input }),
  initial: 'writing',
  states: {
    writing: {
      entry: send(
        ({ context }) => `server ${context.me + 1}`,
        'CALL',
        ({ context }) => ({ id: `write ${context.me + 1}`, write: 'AB'.charAt(context.me) }),
      ),
      on: { RETURN: 'reading' },
    },
    reading: {
      entry: send(
        ({ context }) => `server ${2 - context.me}`,
        'CALL',
        ({ context }) => ({ id: `read ${context.me + 1}`, write: '' }),
      ),
      on: { RETURN: 'done' },
    },
    done: {},
  },
});

/** `after`: the ids of the calls that had returned when it began. `result` is null until it returns. */
type Call = { client: string; write: string; after: readonly string[]; result: string | null };
type History = Readonly<Record<string, Call>>;

/** Whether the calls have an order in which each read gives the last write. A call that has not returned may be left out. */
function canBeOrdered(calls: History, value = ''): boolean {
  if (Object.values(calls).every(({ result }) => result === null)) return true;
  return Object.entries(calls).some(([id, { write, after, result }]) => {
    const { [id]: _, ...rest } = calls;
    const mayBeNext = !after.some((earlier) => earlier in calls) && (write !== '' || result === value);
    return mayBeNext && canBeOrdered(rest, write || value);
  });
}

const linearizable = setup({
  types: {} as {
    context: { calls: History };
    events:
      | { type: 'sent.CALL'; id: string; write: string; from: string }
      | { type: 'got.RETURN'; result: string; to: string };
  },
}).createMachine({
  description: 'the calls of the clients are linearizable',
  context: { calls: {} },
  initial: 'recording',
  states: {
    recording: {
      on: {
        'sent.CALL': {
          actions: assign(({ context: { calls }, event: { id, write, from } }) => {
            const returned = Object.keys(calls).filter((each) => calls[each]?.result !== null);
            return { calls: { ...calls, [id]: { client: from, write, after: returned.sort(), result: null } } };
          }),
        },
        'got.RETURN': {
          actions: assign(({ context: { calls }, event: { to, result } }) => {
            const open = Object.entries(calls).find(([, call]) => call.client === to && call.result === null);
            return { calls: { ...calls, ...(open && { [open[0]]: { ...open[1], result } }) } };
          }),
        },
      },
      always: { guard: ({ context }) => !canBeOrdered(context.calls), target: 'noOrder' },
    },
    noOrder: { tags: 'violated' },
  },
});

export const abdRegister = ({ isLocal = false } = {}) =>
  defineSystem({
    roles: {
      server: {
        machine: serverWith(isLocal ? (own) => own : newer),
        count: 2,
        input: (index) => index,
        unhandled: 'wait',
      },
      client: { machine: client, count: 2, input: (index) => index },
    },
    observers: { linearizable },
    properties: {
      ends: sometimes(({ client }) => client.every((each) => each.matches('done')), 'all calls can return'),
    },
  });

export default abdRegister();
