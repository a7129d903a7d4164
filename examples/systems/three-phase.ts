/**
 * Three-phase commit with its termination protocol, after D. Skeen, "Nonblocking Commit Protocols" (SIGMOD 1981). A participant
 * that times out asks its peers. It needs timers that are never early, and no partition: see three-phase-partitioned.ts.
 */
import { always, defineSystem, eventually, messages } from 'composite-finality';
import { assign, setup } from 'xstate';

type Events = {
  coordinator: { type: 'YES' | 'NO' | 'ACK' };
  participant: { type: 'VOTE' | 'REFUSE' | 'PRECOMMIT' | 'COMMIT' | 'ABORT' | 'ASK' };
};
const { send, reply } = messages<Events>();
const PARTICIPANTS = 3;

const coordinator = setup({
  types: {} as { context: { answers: number }; events: Events['coordinator'] },
  actions: { count: assign({ answers: ({ context }) => context.answers + 1 }), reset: assign({ answers: 0 }) },
  guards: { hasAll: ({ context }) => context.answers === PARTICIPANTS },
}).createMachine({
  context: { answers: 0 },
  initial: 'voting',
  states: {
    voting: {
      on: { YES: { actions: 'count' }, NO: 'aborted' },
      always: { guard: 'hasAll', target: 'precommitting' },
      after: { 1000: 'aborted' },
    },
    precommitting: {
      entry: ['reset', send('participant', 'PRECOMMIT')],
      on: { ACK: { actions: 'count' } },
      always: { guard: 'hasAll', target: 'committed' },
      after: { 1000: 'committed' },
    },
    committed: { entry: send('participant', 'COMMIT') },
    aborted: { entry: send('participant', 'ABORT') },
  },
});

const participant = setup({ types: {} as { events: Events['participant'] } }).createMachine({
  initial: 'working',
  states: {
    working: {
      on: {
        VOTE: { target: 'uncertain', actions: send('coordinator', 'YES') },
        REFUSE: { target: 'aborted', actions: send('coordinator', 'NO') },
      },
    },
    uncertain: {
      initial: 'waiting',
      on: {
        PRECOMMIT: { target: 'precommitted', actions: send('coordinator', 'ACK') },
        COMMIT: 'committed',
        ABORT: 'aborted',
      },
      states: {
        waiting: { after: { 2000: 'asking' } },
        /** Silence means that no peer is further on. */
        asking: { entry: send('participant', 'ASK'), after: { 1000: '#aborted' } },
      },
    },
    precommitted: { on: { COMMIT: 'committed', ASK: { actions: reply('PRECOMMIT') } }, after: { 2000: 'committed' } },
    committed: { tags: 'decided', on: { ASK: { actions: reply('COMMIT') } } },
    aborted: { id: 'aborted', tags: 'decided', on: { ASK: { actions: reply('ABORT') } } },
  },
});

export default defineSystem({
  roles: {
    coordinator: { machine: coordinator },
    participant: {
      machine: participant,
      count: PARTICIPANTS,
      symmetric: true,
      spontaneous: [{ type: 'VOTE' }],
      faults: [{ type: 'REFUSE' }],
    },
  },
  network: { timely: true },
  faults: { stop: { coordinator: 1 } },
  /** PRECOMMIT reaches all participants or none, so one that has it is never asked. */
  unreachable: { participant: ['ASK'] },
  properties: {
    agree: always(
      ({ participant }) =>
        !(participant.some((p) => p.matches('committed')) && participant.some((p) => p.matches('aborted'))),
      'no participant commits if another one has aborted',
    ),
    ends: eventually(
      ({ participant }) => participant.every((p) => p.hasTag('decided')),
      'every participant decides, also without the coordinator',
    ),
  },
});
