// Written by a language model for a blind trial.
// Change: the log is a primary that ships its record to a standby in the background. Once it is fenced, clients use the standby.
import { defineDraft, messages } from 'composite-finality';
import { assign, setup } from 'xstate';

type Value = 'EMPTY' | 'COMMIT' | 'ABORT';
// An ACCESS with the value EMPTY is a read.
type Events =
  | { type: 'READ' | 'SHIP' | 'FENCE' }
  | { type: 'CAS' | 'ACCESS' | 'STORED' | 'MOVED' | 'COPY' | 'ANSWER'; value: Value };
const { send, reply } = messages<Events>();
const carried = ({ event }: any) => ({ value: event.value as Value });
const kept = ({ context }: any) => ({ value: context.value as Value });
const isEmpty = ({ context }: any) => context.value === 'EMPTY';

const primary = setup({ types: { context: {} as { value: Value; shipped: boolean }, events: {} as Events } }).createMachine({
  context: { value: 'EMPTY', shipped: false },
  initial: 'serving',
  states: {
    serving: {
      on: {
        ACCESS: [{ guard: isEmpty, actions: [assign(carried), reply('STORED', carried)] }, { actions: reply('STORED', kept) }],
        SHIP: {
          guard: ({ context }) => context.value !== 'EMPTY' && !context.shipped,
          actions: [assign({ shipped: true }), send('standby', 'COPY', kept)],
        },
        FENCE: 'fenced',
      },
    },
    fenced: { on: { ACCESS: { actions: reply('MOVED', carried) } } },
  },
});

const standby = setup({ types: { context: {} as { value: Value }, events: {} as Events } }).createMachine({
  context: { value: 'EMPTY' },
  on: {
    COPY: { guard: isEmpty, actions: assign(carried) },
    ACCESS: [{ guard: isEmpty, actions: [assign(carried), reply('STORED', carried)] }, { actions: reply('STORED', kept) }],
  },
});

const logClient = setup({ types: { events: {} as Events } }).createMachine({
  on: {
    READ: { actions: send('primary', 'ACCESS', { value: 'EMPTY' }) },
    CAS: { actions: send('primary', 'ACCESS', carried) },
    MOVED: { actions: send('standby', 'ACCESS', carried) },
    STORED: { actions: send('caller', 'ANSWER', carried) },
  },
});

export default defineDraft({
  extends: 'reference',
  roles: {
    primary: { machine: primary, durable: true, atomic: true, spontaneous: [{ type: 'SHIP' }], faults: [{ type: 'FENCE' }] },
    standby: { machine: standby, durable: true, atomic: true },
    logClient: { machine: logClient },
  },
  network: { calls: ['primary', 'standby'] },
});
