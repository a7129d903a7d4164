/**
 * A takeover with epochs, with a log made of roles. A coordinator draws a new epoch before it writes COMMIT, and the register
 * refuses that write if another coordinator has drawn one since. Anybody may write ABORT. Try it with `--allow second-coordinator`.
 */
import { defineDraft, messages } from 'composite-finality';
import { assign, setup } from 'xstate';

type Of<Type> = { type: Type; value: string };
type Epoch<Type> = { type: Type; epoch: number };
type Events = {
  register: Of<'OFFER'> | Epoch<'COMMIT'> | { type: 'TAKE_OVER' };
  client: Of<'CAS' | 'HOLDS'> | Epoch<'EPOCH'> | { type: 'READ' | 'WRITE' };
  caller: Of<'ANSWER'>;
};
const { send, reply } = messages<Events>();

/** A search needs a bound. Later takeovers share the last epoch. */
const LAST_EPOCH = 2;
const firstOf = (held: string, offered: string) => ({ value: held === 'EMPTY' ? offered : held });

const register = setup({
  types: {} as { context: { value: string; epoch: number }; events: Events['register'] },
}).createMachine({
  context: { value: 'EMPTY', epoch: 0 },
  on: {
    TAKE_OVER: {
      actions: [
        assign({ epoch: ({ context }) => Math.min(context.epoch + 1, LAST_EPOCH) }),
        reply('EPOCH', ({ context: { epoch } }) => ({ epoch })),
      ],
    },
    COMMIT: [
      {
        guard: ({ context, event }) => event.epoch < context.epoch,
        actions: reply('HOLDS', () => ({ value: 'unknown' })),
      },
      {
        actions: [
          assign(({ context }) => firstOf(context.value, 'COMMIT')),
          reply('HOLDS', ({ context: { value } }) => ({ value })),
        ],
      },
    ],
    OFFER: {
      actions: [
        assign(({ context, event }) => firstOf(context.value, event.value)),
        reply('HOLDS', ({ context: { value } }) => ({ value })),
      ],
    },
  },
});

/** `WRITE` is a step of its own, so a takeover can come between the epoch and the write. */
const client = setup({ types: {} as { context: { epoch: number }; events: Events['client'] } }).createMachine({
  context: { epoch: 0 },
  on: {
    READ: { actions: send('register', 'OFFER', () => ({ value: 'EMPTY' })) },
    CAS: [
      { guard: ({ event }) => event.value === 'COMMIT', actions: send('register', 'TAKE_OVER') },
      { actions: send('register', 'OFFER', () => ({ value: 'ABORT' })) },
    ],
    EPOCH: { actions: assign({ epoch: ({ event }) => event.epoch }) },
    WRITE: {
      guard: ({ context }) => context.epoch > 0,
      actions: [send('register', 'COMMIT', ({ context }) => context), assign({ epoch: 0 })],
    },
    HOLDS: { actions: send('caller', 'ANSWER', ({ event }) => ({ value: event.value })) },
  },
});

export default defineDraft({
  extends: 'reference+restart_policy=resume',
  /** The register cannot check EH_C together with the write. */
  switches: { ehc_check: 'before_cas' },
  roles: {
    register: { machine: register, durable: true },
    logClient: { machine: client, spontaneous: [{ type: 'WRITE' }] },
  },
  network: { calls: ['register'] },
});
