/** Model-written ports of two registers as Stateright's examples configure them: ABD and single-decree Paxos. Each client puts once, then gets. */
import { createMachine, enqueueActions } from 'xstate';
import type { GlobalStateView } from '../../../../model/system/model.ts';
import { always, sometimes } from '../../../../runs/authoring.ts';
import { send } from '../fixture.ts';

/** A value with its ballot or sequence number: ten times a round, plus the server. */
type Stamped = readonly [stamp: number, value: number];
interface Message {
  readonly kind: string;
  readonly by: number;
  readonly client: number;
  readonly request: number;
  readonly stamp: number;
  readonly value: number;
  readonly accepted: Stamped;
}
type Out = (to: number | 'server' | 'clients', message: Partial<Message>) => void;
/** `take` changes a copy of the state. */
interface Handler<State> {
  readonly first: (me: number) => State;
  readonly start?: (out: Out) => void;
  readonly take: (state: State, message: Message, out: Out, quorum: number) => unknown;
}

const NOTHING: Stamped = [0, 0];
/** In the answer to a put. */
const NO_VALUE = -1;
const next = (stamp: number, me: number) => stamp - (stamp % 10) + 10 + me;
const newest = (all: Record<number, Stamped>) => Object.values(all).reduce((a, b) => (b[0] > a[0] ? b : a));
const size = (all: object) => Object.keys(all).length;

interface Phase extends Pick<Message, 'client' | 'request' | 'value'> {
  readonly awaits: string;
  readonly answers: Record<number, Stamped>;
}

export const ABD: Handler<{ me: number; held: Stamped; phase: Phase | null }> = {
  first: (me) => ({ me, held: [me, 0], phase: null }),
  take(state, { kind, by, client, request, value, accepted }, out, quorum) {
    const { me, held, phase } = state;
    if (kind === 'query') return out(by, { kind: 'queried', request, accepted: held });
    if (kind === 'record') {
      state.held = newest([held, accepted]);
      return out(by, { kind: 'recorded', request, accepted: NOTHING });
    }
    if ((kind === 'put' || kind === 'get') && phase === null) {
      state.phase = { awaits: 'queried', client, request, value: value ?? NO_VALUE, answers: { [me]: held } };
      return out('server', { kind: 'query', request });
    }
    if (phase?.awaits !== kind || phase.request !== request) return;
    phase.answers[by] = accepted;
    if (size(phase.answers) < quorum) return;
    state.phase = null;
    if (kind === 'recorded') return out('clients', { client: phase.client, value: phase.value });
    const [read, isGet] = [newest(phase.answers), phase.value === NO_VALUE];
    const chosen: Stamped = isGet ? read : [next(read[0], me), phase.value];
    state.held = newest([held, chosen]);
    state.phase = { ...phase, awaits: 'recorded', value: isGet ? read[1] : NO_VALUE, answers: { [me]: NOTHING } };
    return out('server', { kind: 'record', request, accepted: chosen });
  },
};

interface Acceptor {
  me: number;
  ballot: number;
  proposal: number;
  promises: Record<number, Stamped>;
  accepts: Record<number, true>;
  accepted: Stamped;
  isDecided: boolean;
}

export const PAXOS: Handler<Acceptor> = {
  first: (me) => ({ me, ballot: 0, proposal: 0, promises: {}, accepts: {}, accepted: NOTHING, isDecided: false }),
  take(state, { kind, by, client, stamp, value, accepted }, out, quorum) {
    const { me, ballot } = state;
    if (state.isDecided) {
      if (kind === 'get') out('clients', { client, value: state.accepted[1] });
    } else if (kind === 'put' && state.proposal === 0) {
      Object.assign(state, { proposal: value, ballot: next(ballot, me), promises: { [me]: state.accepted } });
      out('server', { kind: 'prepare', stamp: state.ballot });
    } else if (kind === 'prepare' && ballot < stamp) {
      state.ballot = stamp;
      out(by, { kind: 'promise', stamp, accepted: state.accepted });
    } else if (kind === 'promise' && ballot === stamp) {
      state.promises[by] = accepted;
      if (size(state.promises) !== quorum) return;
      state.proposal = newest(state.promises)[1] || state.proposal;
      state.accepted = [ballot, state.proposal];
      state.accepts[me] = true;
      out('server', { kind: 'accept', stamp, value: state.proposal });
    } else if (kind === 'accept' && ballot <= stamp) {
      Object.assign(state, { ballot: stamp, accepted: [stamp, value] });
      out(by, { kind: 'accepted', stamp });
    } else if (kind === 'accepted' && ballot === stamp) {
      state.accepts[by] = true;
      if (size(state.accepts) !== quorum) return;
      state.isDecided = true;
      out('server', { kind: 'decided', stamp, value: state.proposal });
      out('clients', { client: state.proposal - 1, value: NO_VALUE });
    } else if (kind === 'decided') Object.assign(state, { ballot: stamp, accepted: [stamp, value], isDecided: true });
  },
};

/** Of one client: how many of its calls have returned, how many of each client's had when its get began, and what it read. */
type Calls = { returned: number; before: readonly number[]; read: number };

/** `done`: how many calls of each client are in the order so far. Client n puts n + 1. */
const isLinearizable = (history: readonly Calls[], done = history.map(() => 0), held = 0): boolean =>
  history.every(({ returned }, client) => Number(done[client]) >= returned) ||
  history.some(({ returned, before, read }, client) => {
    if (done[client] === 0) return isLinearizable(history, done.with(client, 1), client + 1);
    const isNext = done[client] === 1 && returned === 2 && before.every((count, other) => Number(done[other]) >= count);
    return isNext && read === held && isLinearizable(history, done.with(client, 2), held);
  });

export function register<State extends object>(server: Handler<State>, servers: number, count = 2) {
  const machineOf = <Own extends object>({ first, start, take }: Handler<Own>) => {
    const outOf =
      (enqueue: (action: never) => void, by = 0): Out =>
      (to, message) =>
        enqueue(send(typeof to === 'number' ? `server ${to + 1}` : to, 'M', { ...message, by }));
    return createMachine({
      context: ({ input }) => first(Number(input)) as object,
      entry: enqueueActions(({ enqueue }) => start?.(outOf(enqueue))),
      on: {
        M: {
          actions: enqueueActions(({ context, event, enqueue }) => {
            const state = JSON.parse(JSON.stringify(context));
            take(state, { ...event } as never, outOf(enqueue, state.me), (servers >> 1) + 1);
            enqueue.assign(state);
          }),
        },
      },
    });
  };
  /** All clients are one party, since only a party can keep the order of calls and returns. */
  const clients = machineOf<{ history: Calls[] }>({
    first: () => ({ history: Array(count).fill({ returned: 0, before: [], read: NO_VALUE }) }),
    start(out) {
      for (let client = 0; client < count; client++)
        out(client % servers, { kind: 'put', client, request: client, value: client + 1 });
    },
    take({ history }, { client, value }, out) {
      const own = history[client] as Calls;
      if (own.returned !== (value === NO_VALUE ? 0 : 1)) return;
      own.read = value;
      if (++own.returned === 2) return;
      own.before = history.map(({ returned }) => returned);
      out((client + 1) % servers, { kind: 'get', client, request: client + count });
    },
  });
  const historyOf = (world: GlobalStateView) => world.clients?.[0]?.context.history as readonly Calls[];
  return {
    roles: {
      server: { machine: machineOf(server), count: servers, input: (index: number) => index, unhandled: 'wait' },
      clients: { machine: clients, unhandled: 'wait' },
    },
    properties: {
      linearizable: always((world: GlobalStateView) => isLinearizable(historyOf(world))),
      chosen: sometimes((world: GlobalStateView) => historyOf(world).some(({ read }) => read > 0)),
    },
  };
}
