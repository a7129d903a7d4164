/**
 * The decision log as three write-once acceptors. The coordinator offers COMMIT, and a child whose timer has expired offers ABORT.
 * Each acts only on a value that a majority holds, which may be the other one's.
 */
import { always, defineSystem, eventually, messages } from 'composite-finality';
import { assign, setup } from 'xstate';

type Value = 'COMMIT' | 'ABORT';
type Events = { acceptor: { type: 'CAS'; value: Value }; writer: { type: 'HOLDS'; value: Value; from: string } };
const { send, reply } = messages<Events>();

const acceptor = setup({ types: {} as { context: { value: Value | null }; events: Events['acceptor'] } }).createMachine(
  {
    context: { value: null },
    on: {
      CAS: {
        actions: [
          assign({ value: ({ context, event }) => context.value ?? event.value }),
          reply('HOLDS', ({ context, event }) => ({ value: context.value ?? event.value })),
        ],
      },
    },
  },
);

type Writer = { offer: Value; heard: Record<string, Value> };
const writer = setup({
  types: {} as { input: Value; context: Writer; events: Events['writer'] },
  guards: {
    chosen: ({ context }, value: Value) => Object.values(context.heard).filter((each) => each === value).length >= 2,
  },
}).createMachine({
  context: ({ input }) => ({ offer: input, heard: {} }),
  initial: 'writing',
  states: {
    writing: {
      entry: send('acceptor', 'CAS', ({ context }) => ({ value: context.offer })),
      after: { 500: { target: 'writing', reenter: true } },
      on: {
        HOLDS: {
          actions: assign({ heard: ({ context, event }) => ({ ...context.heard, [event.from]: event.value }) }),
        },
      },
      always: [
        { guard: { type: 'chosen', params: 'COMMIT' }, target: 'posted' },
        { guard: { type: 'chosen', params: 'ABORT' }, target: 'released' },
      ],
    },
    posted: {},
    released: {},
  },
});

/** `durable`: what an acceptor writes to disk before it answers. */
export const quorumLog = (durable: readonly 'value'[]) =>
  defineSystem({
    roles: {
      writer: { machine: writer, count: 2, input: (index) => (index === 0 ? 'COMMIT' : 'ABORT') },
      acceptor: { machine: acceptor, count: 3, symmetric: true, durable },
    },
    network: { loses: true, repeats: true },
    faults: { crash: { acceptor: 1 } },
    properties: {
      agree: always(
        ({ writer }) => !(writer.some((w) => w.matches('posted')) && writer.some((w) => w.matches('released'))),
      ),
      ends: eventually(({ writer }) => writer.every((w) => !w.matches('writing'))),
    },
  });

export default quorumLog(['value']);
