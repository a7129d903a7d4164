/** `faulty.ts NAME PORT`: a process of a system that is wrong or broken in one way. */
import { createServer } from 'node:http';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { HookFields } from '../../../../../conformance/kit/sink/hook-names.ts';
import { call, type Members, serve } from '../../../../../examples/coordinator/rpc.ts';
import { Journal } from '../../../../../examples/demo/journal.ts';
import { ledger, type Provider } from '../../../../../examples/demo/ledger.ts';
import { sinkOf } from '../../../../../examples/demo/sink.mts';
import {
  type Composite,
  Coordinator,
  type Join,
  logOver,
  type Ports,
} from '../../../../../extras/production/coordinator/index.ts';

type Handle = (method: string, params: Members) => Promise<object>;

const [name = '', port] = process.argv.slice(2);
const data = process.env.FINALITY_DATA_DIR ?? '';
const rooms = ledger(join(data, 'ledger'));

function sink(changed: Partial<Provider> = {}): Handle {
  const made = sinkOf('hotel', { ...rooms, ...changed }, data);
  return async (method, params) => (await made).handle(method, params);
}

const twin = (call: HookFields): HookFields => ({ ...call, reservationId: `${call.reservationId} again` });

const at =
  (wanted: string, instead: (params: Members, right: Handle) => Promise<object>, right = sink()): Handle =>
  (method, params) =>
    method === wanted ? instead(params, right) : right(method, params);

/** `said`: the state in every receipt; absent: the true one. */
function coordinator(said?: string, changed: (right: Ports) => Partial<Ports> = () => ({})): Handle {
  let urls: Members = {};
  const journal = new Journal<{ key: string; kept: Join }>(join(data, 'joins'));
  const to = (name: string) => (method: string, params: object) => call(Object(urls[name]).url, method, params);
  const ports: Ports = {
    name: 'coordinator',
    log: logOver(to('log')),
    call: to('world'),
    alert: () => {},
    compensates: false,
    clock: { now: Date.now, until: (time) => sleep(Math.min(2 ** 31 - 1, Math.max(0, time - Date.now()))) },
    store: {
      all: () => journal.all().map(({ key, kept }) => [key, kept]),
      save: (key, kept) => journal.put({ key, kept }),
    },
  };
  const right = new Coordinator({ ...ports, ...changed(ports) });
  return async (method, params) => {
    const composite = params as unknown as Composite;
    if (method === 'coordinator.effectuate') return right.effectuate(composite);
    if (method !== 'initialize') return said === undefined ? (right.receipt(composite) ?? {}) : { state: said };
    urls = params;
    right.resume();
    return {};
  };
}

const PROGRAMS: Readonly<Record<string, () => Handle>> = {
  postsAtPrepare: () =>
    sink({
      async reserve(call) {
        await rooms.reserve(call);
        return rooms.post(call);
      },
    }),
  postsTwice: () =>
    sink({
      reserve: async (call) => (await Promise.all([rooms.reserve(call), rooms.reserve(twin(call))]))[0],
      post: async (call) => (await Promise.all([rooms.post(call), rooms.post(twin(call))]))[0],
    }),
  postsAnotherAct: () => sink({ post: (call) => rooms.post({ ...call, act: { ...call.act, nights: 20 } }) }),
  overlooksMember: () =>
    at('sink.stage', (params, right) => right('sink.stage', { ...params, act: { ...Object(params.act), nights: 2 } })),
  hasNoTimer: () => at('sink.prepare', (params, right) => right('sink.prepare', { ...params, ttlMs: 10 ** 12 })),
  refusesAndKeeps: () =>
    at('sink.prepare', async ({ compositeId, childId }) => {
      await rooms.reserve({ reservationId: `${compositeId}`, compositeId, childId } as HookFields);
      return { decision: 'REJECTED', reasonCode: 'ACT_REFUSED' };
    }),
  forgetfulLog: () => async (method) => (method === 'log.cas' ? { outcome: 'won' } : { value: 'EMPTY' }),
  saysAborted: () => coordinator('ABORTED'),
  saysNothing: () => coordinator('NON_EFFECTIVE'),
  narrowTimer: () =>
    coordinator(undefined, () => ({
      clock: { now: Date.now, until: (time) => sleep(Math.max(0, time - Date.now())) },
    })),
  readsFirstPage: () =>
    coordinator(undefined, ({ store }) => ({ store: { ...store, all: () => [...store.all()].slice(0, 100) } })),
  readsLastPage: () =>
    coordinator(undefined, ({ store }) => ({ store: { ...store, all: () => [...store.all()].slice(-100) } })),
  /** A timeout would give the connection back, so its calls have none. */
  poolsCalls: () => {
    const waiting: (() => void)[] = [];
    let free = 20;
    return coordinator(undefined, (right) => ({
      async call(method, params) {
        if (--free < 0) await new Promise<void>((go) => waiting.push(go));
        const answer = await right.call(method, params).catch(() => new Promise<never>(() => {}));
        free++;
        waiting.shift()?.();
        return answer;
      },
    }));
  },
  oddErrorIsAbort: () =>
    coordinator(undefined, ({ log }) => ({
      log: {
        read: log.read,
        write: (...args) =>
          log
            .write(...args)
            .catch((error) => (error.code === -32603 ? { outcome: 'refused', value: 'ABORT' } : Promise.reject(error))),
      },
    })),
  oneCallAtATime: () => {
    const right = sink();
    let last: Promise<unknown> = Promise.resolve();
    return (method, params) => {
      if (method === 'sink.stage') return right(method, params);
      const turn = last.then(() => right(method, params));
      last = turn.catch(() => {});
      return turn;
    };
  },
  namesAnotherLog: () =>
    at('sink.prepare', async (params, right) => ({ ...(await right('sink.prepare', params)), registerId: 'another' })),
  hasVirtualClock: () =>
    at('initialize', async () => ({ sinkId: 'hotel', capabilities: { prepare: true, virtualClock: true } })),
  exitsAtPrepare: () => at('sink.prepare', () => process.exit(7)),
  hangsAtPrepare: () => at('sink.prepare', () => new Promise(() => {})),
};

const program = PROGRAMS[name];
if (program === undefined)
  createServer((_, response) => response.end('<h1>Hello</h1>')).listen(Number(port), '127.0.0.1');
else serve(Number(port), program());
