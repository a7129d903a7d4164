/**
 * Paxos Commit, after J. Gray and L. Lamport, "Consensus on Transaction Commit" (ACM TODS 31(1), 2006). Acceptors agree on each
 * manager's vote. The leader of ballot 0 learns the votes; that of ballot 1 may take over at any time.
 */
import { always, defineSystem, messages, sometimes } from 'composite-finality';
import { assign, setup } from 'xstate';

/** By manager: whether it has prepared. */
type Votes = Record<string, boolean>;
type Events = {
  manager: { type: 'PREPARE' | 'REFUSE' | 'COMMIT' | 'ABORT' };
  acceptor: { type: 'JOIN'; ballot: number } | { type: 'ACCEPT'; ballot: number; votes: Votes };
  leader: { type: 'TAKE_OVER' } | { type: 'JOINED' | 'ACCEPTED'; votes: Votes; from: string };
};
const { send, reply } = messages<Events>();
const MANAGERS = ['manager 1', 'manager 2'];

const manager = setup({
  types: {} as { input: string; context: { id: string }; events: Events['manager'] },
  actions: {
    vote: send('acceptor', 'ACCEPT', ({ context, event }) => ({
      ballot: 0,
      votes: { [context.id]: event.type === 'PREPARE' },
    })),
  },
}).createMachine({
  context: ({ input }) => ({ id: input }),
  initial: 'working',
  on: { COMMIT: '.committed', ABORT: '.aborted' },
  states: {
    working: {
      on: { PREPARE: { target: 'prepared', actions: 'vote' }, REFUSE: { target: 'aborted', actions: 'vote' } },
    },
    prepared: {},
    committed: { tags: 'decided' },
    aborted: { tags: 'decided' },
  },
});

type Acceptor = { ballot: number; votes: Votes };
const leaderOf = ({ event }: { event: { ballot: number } }) => `leader ${event.ballot + 1}`;
const acceptor = setup({ types: {} as { context: Acceptor; events: Events['acceptor'] } }).createMachine({
  context: { ballot: 0, votes: {} },
  on: {
    JOIN: {
      guard: ({ context, event }) => event.ballot > context.ballot,
      actions: [
        reply('JOINED', ({ context }) => ({ votes: context.votes })),
        assign({ ballot: ({ event }) => event.ballot }),
      ],
    },
    ACCEPT: {
      guard: ({ context, event }) => event.ballot >= context.ballot,
      actions: [
        assign(({ context, event }) => ({ ballot: event.ballot, votes: { ...context.votes, ...event.votes } })),
        send(leaderOf, 'ACCEPTED', ({ event }) => ({ votes: event.votes })),
      ],
    },
  },
});

/** `heard`: by acceptor, what it has reported in this phase. */
type Leader = { ballot: number; quorum: number; heard: Record<string, Votes> };
const count = ({ heard }: Leader, id: string, vote: boolean) =>
  Object.values(heard).filter((v) => v[id] === vote).length;
const leader = setup({
  types: {} as { input: Omit<Leader, 'heard'>; context: Leader; events: Events['leader'] },
  actions: {
    note: assign(({ context: { heard }, event: e }) =>
      'from' in e ? { heard: { ...heard, [e.from]: { ...heard[e.from], ...e.votes } } } : {},
    ),
    propose: send('acceptor', 'ACCEPT', ({ context }) => ({
      ballot: context.ballot,
      votes: Object.fromEntries(MANAGERS.map((id) => [id, count(context, id, true) > 0])),
    })),
  },
  guards: {
    allPrepared: ({ context }) => MANAGERS.every((id) => count(context, id, true) >= context.quorum),
    oneRefused: ({ context }) => MANAGERS.some((id) => count(context, id, false) >= context.quorum),
  },
}).createMachine({
  context: ({ input }) => ({ ...input, heard: {} }),
  initial: 'idle',
  states: {
    idle: { always: { guard: ({ context }) => context.ballot === 0, target: 'learning' }, on: { TAKE_OVER: 'asking' } },
    asking: {
      entry: send('acceptor', 'JOIN', ({ context }) => ({ ballot: context.ballot })),
      on: { JOINED: { actions: 'note' } },
      always: { guard: ({ context }) => Object.keys(context.heard).length >= context.quorum, target: 'learning' },
      exit: ['propose', assign({ heard: {} })],
    },
    learning: {
      on: { ACCEPTED: { actions: 'note' } },
      always: [
        { guard: 'oneRefused', target: 'done', actions: send('manager', 'ABORT') },
        { guard: 'allPrepared', target: 'done', actions: send('manager', 'COMMIT') },
      ],
    },
    done: { entry: assign({ heard: {} }) },
  },
});

const votes = { spontaneous: [{ type: 'PREPARE' }], faults: [{ type: 'REFUSE' }] } as const;
export const paxosCommit = (quorum: number, acceptors = 3) =>
  defineSystem({
    roles: {
      manager: { machine: manager, count: 2, input: (_, id) => id, ...votes },
      acceptor: { machine: acceptor, count: acceptors, symmetric: true },
      leader: {
        machine: leader,
        count: 2,
        input: (ballot) => ({ ballot, quorum }),
        spontaneous: [{ type: 'TAKE_OVER' }],
        // A leader whose ballot is overtaken never learns the outcome.
        ends: ['learning', 'done'],
      },
    },
    network: { repeats: true },
    faults: { stop: { acceptor: 1 } },
    properties: {
      agree: always(({ manager }) => !['committed', 'aborted'].every((end) => manager.some((m) => m.value === end))),
      commits: sometimes(({ manager }) => manager.every((m) => m.matches('committed'))),
    },
  });

export default paxosCommit(2);
