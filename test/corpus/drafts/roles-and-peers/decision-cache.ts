// Written by a language model for a blind trial.
// Change: reads of the log go through a shared cache, which keeps only final values and may evict them.
import { defineDraft, messages } from 'composite-finality';
import { assign, setup } from 'xstate';

type Value = 'EMPTY' | 'COMMIT' | 'ABORT';
type Events =
  | { type: 'READ' | 'GET' | 'LOOKUP' | 'MISS' | 'EVICT' }
  | { type: 'CAS' | 'PUT' | 'STORED' | 'HIT' | 'FILL' | 'ANSWER'; value: Value };
const { send, reply } = messages<Events>();
const carried = ({ event }: any) => ({ value: event.value as Value });
const kept = ({ context }: any) => ({ value: context.value as Value });
const keeper = setup({ types: { context: {} as { value: Value }, events: {} as Events } });

const register = keeper.createMachine({
  context: { value: 'EMPTY' },
  on: {
    GET: { actions: reply('STORED', kept) },
    PUT: [
      { guard: ({ context }) => context.value === 'EMPTY', actions: [assign(carried), reply('STORED', carried)] },
      { actions: reply('STORED', kept) },
    ],
  },
});

const cache = keeper.createMachine({
  context: { value: 'EMPTY' },
  on: {
    LOOKUP: [{ guard: ({ context }) => context.value === 'EMPTY', actions: reply('MISS') }, { actions: reply('HIT', kept) }],
    FILL: { actions: assign(carried) },
    EVICT: { guard: ({ context }) => context.value !== 'EMPTY', actions: assign({ value: 'EMPTY' }) },
  },
});

const logClient = setup({ types: { events: {} as Events } }).createMachine({
  on: {
    READ: { actions: send('cache', 'LOOKUP') },
    CAS: { actions: send('register', 'PUT', carried) },
    MISS: { actions: send('register', 'GET') },
    HIT: { actions: send('caller', 'ANSWER', carried) },
    STORED: [
      { guard: ({ event }) => event.value === 'EMPTY', actions: send('caller', 'ANSWER', carried) },
      { actions: [send('cache', 'FILL', carried), send('caller', 'ANSWER', carried)] },
    ],
  },
});

export default defineDraft({
  extends: 'reference',
  roles: {
    register: { machine: register, durable: true, atomic: true },
    cache: { machine: cache, faults: [{ type: 'EVICT' }] },
    logClient: { machine: logClient },
  },
  network: { calls: ['register', 'cache'] },
});
