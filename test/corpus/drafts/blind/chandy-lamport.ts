/** The snapshot of Chandy and Lamport. Each of three processes has a token, and may give one away once. */
import { always, defineSystem, eventually, messages, sometimes } from 'composite-finality';
import { assign, setup } from 'xstate';

type Events = {
  process:
    | { type: 'GIVE'; to: string }
    | { type: 'BEGIN' }
    | { type: 'TOKEN'; from: string }
    | { type: 'MARKER'; from: string };
};
const { send } = messages<Events>();
const ids = ['process 1', 'process 2', 'process 3'];

type Context = { id: string; tokens: number; gave: boolean; recorded: number; inChannels: number; closed: Set<string> };
const close = (closed: Set<string>, from: string) => new Set([...closed, from]);

const machine = setup({ types: {} as { input: string; context: Context; events: Events['process'] } }).createMachine({
  context: ({ input }) => ({ id: input, tokens: 1, gave: false, recorded: 0, inChannels: 0, closed: new Set() }),
  initial: 'running',
  on: {
    GIVE: {
      guard: ({ context, event }) => !context.gave && event.to !== context.id,
      actions: [
        assign({ gave: true, tokens: ({ context }) => context.tokens - 1 }),
        send(({ event }) => event.to, 'TOKEN'),
      ],
    },
  },
  states: {
    running: {
      on: {
        TOKEN: { actions: assign({ tokens: ({ context }) => context.tokens + 1 }) },
        BEGIN: { guard: ({ context }) => context.id === ids[0], target: 'recording' },
        MARKER: {
          target: 'recording',
          actions: assign({ closed: ({ context, event }) => close(context.closed, event.from) }),
        },
      },
    },
    recording: {
      entry: [assign({ recorded: ({ context }) => context.tokens }), send('process', 'MARKER')],
      on: {
        TOKEN: {
          actions: assign(({ context, event }) => ({
            tokens: context.tokens + 1,
            inChannels: context.inChannels + (context.closed.has(event.from) ? 0 : 1),
          })),
        },
        MARKER: { actions: assign({ closed: ({ context, event }) => close(context.closed, event.from) }) },
      },
    },
  },
});

const complete = (all: readonly { context: Context }[]) => all.every(({ context }) => context.closed.size === 2);

export default defineSystem({
  roles: {
    process: {
      machine,
      count: 3,
      input: (_, id) => id,
      spontaneous: [{ type: 'BEGIN' }],
      faults: ids.map((to) => ({ type: 'GIVE' as const, to })),
    },
  },
  network: { order: 'fifo' },
  properties: {
    consistent: always(
      ({ process }) =>
        !complete(process) ||
        process.reduce((sum, { context }) => sum + context.recorded + context.inChannels, 0) === 3,
      'a complete snapshot counts every token once',
    ),
    completes: eventually(({ process }) => complete(process), 'the snapshot completes'),
    inFlight: sometimes(
      ({ process }) => process.some(({ context }) => context.inChannels > 0),
      'a token can be recorded in a channel',
    ),
  },
});
