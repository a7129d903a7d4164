/**
 * `expires_at` passes during a run (AMB-36), for each party at another moment. Only the log looks at it: it records no
 * COMMIT afterwards. A COMMIT that it has recorded is carried out, however late.
 */
import { always, defineSystem, eventually, messages, sometimes } from 'composite-finality';
import { assign, setup } from 'xstate';

type Value = 'COMMIT' | 'ABORT';
type Events = {
  log: { type: 'CAS'; value: Value } | { type: 'EXPIRE' };
  coordinator: { type: 'PREPARED'; from: string } | { type: 'HOLDS'; value: Value };
  sink: { type: 'HOLDS'; value: Value } | { type: 'EXPIRE' };
};
const { send, reply } = messages<Events>();

const log = setup({ types: {} as { events: Events['log'] } }).createMachine({
  initial: 'empty',
  states: {
    empty: {
      on: {
        CAS: [{ guard: ({ event }) => event.value === 'COMMIT', target: 'committed' }, { target: 'aborted' }],
        EXPIRE: 'expired',
      },
    },
    expired: { on: { CAS: 'aborted' } },
    committed: { entry: reply('HOLDS', { value: 'COMMIT' }), on: { CAS: { target: 'committed', reenter: true } } },
    aborted: { entry: reply('HOLDS', { value: 'ABORT' }), on: { CAS: { target: 'aborted', reenter: true } } },
  },
});

const coordinator = setup({
  types: {} as { context: { votes: ReadonlySet<string> }; events: Events['coordinator'] },
}).createMachine({
  context: { votes: new Set() },
  initial: 'collecting',
  states: {
    collecting: {
      on: { PREPARED: { actions: assign({ votes: ({ context, event }) => new Set([...context.votes, event.from]) }) } },
      always: { guard: ({ context }) => context.votes.size === 2, target: 'committing' },
    },
    committing: { entry: send('log', 'CAS', { value: 'COMMIT' }), on: { HOLDS: 'done' } },
    done: {},
  },
});

const sink = setup({
  types: {} as { input: boolean; context: { checksExpiry: boolean; isExpired: boolean }; events: Events['sink'] },
}).createMachine({
  context: ({ input }) => ({ checksExpiry: input, isExpired: false }),
  initial: 'prepared',
  states: {
    prepared: {
      entry: send('coordinator', 'PREPARED'),
      after: { 1000: { actions: send('log', 'CAS', { value: 'ABORT' }) } },
      on: {
        EXPIRE: { actions: assign({ isExpired: true }) },
        HOLDS: [
          { guard: ({ context }) => context.checksExpiry && context.isExpired, target: 'released' },
          { guard: ({ event }) => event.value === 'COMMIT', target: 'posted' },
          { target: 'released' },
        ],
      },
    },
    posted: {},
    released: {},
  },
});

/** `sinksCheck`: whether a sink also refuses to post an act that has expired by its own clock. */
export const expiry = (sinksCheck: boolean) =>
  defineSystem({
    roles: {
      log: { machine: log, faults: [{ type: 'EXPIRE' }] },
      coordinator: { machine: coordinator },
      sink: { machine: sink, count: 2, input: () => sinksCheck, faults: [{ type: 'EXPIRE' }] },
    },
    network: { repeats: true },
    /** One branch is only for sinks that check. */
    unreachable: sinksCheck ? {} : { sink: ['HOLDS'] },
    properties: {
      agree: always(
        ({ sink }) => !(sink.some((s) => s.matches('posted')) && sink.some((s) => s.matches('released'))),
        'no sink posts if another one releases',
      ),
      ends: eventually(({ sink }) => sink.every((s) => !s.matches('prepared')), 'every sink posts or releases'),
      postsLate: sometimes(
        ({ sink }) => sink.some((s) => s.matches('posted') && s.context.isExpired),
        'the price of this reading: a sink may post after expires_at',
      ),
    },
  });

export default expiry(false);
