/**
 * Makes a sink of anything that can reserve, post and release (docs/adapter.md). A call is only staged. It is reserved if
 * a handle names exactly that act, which uses the handle up, and posted or released only on the word of the decision log.
 */
import { createHash, createHmac, timingSafeEqual } from 'node:crypto';
import canonicalize from 'canonicalize';
import { call, type Members, RpcError, warn } from '../coordinator/rpc.ts';
import { Journal } from './journal.ts';

/** Each method is durable when it returns, and may be repeated with the same key. */
export interface Resource {
  reserve(key: string, act: Members): Promise<void>;
  post(key: string): Promise<void>;
  release(key: string): Promise<void>;
}

export interface Entry {
  readonly key: string;
  readonly act: Members;
  readonly state: 'STAGED' | 'RESERVING' | 'PREPARED' | 'POSTING' | 'EFFECTUATED' | 'RELEASING' | 'RELEASED';
  /** What the consumed handle has named, which is also the receipt. */
  readonly names?: Members;
  readonly dueAt?: number;
}

const BOUND = ['sinkId', 'compositeId', 'compositeDigest', 'childId'];
const RETRY_MS = 200;
/** A timer of Node that is longer fires at once. */
const MAX_TIMER_MS = 2 ** 31 - 1;

const keyOf = ({ compositeId, childId }: Members): string => JSON.stringify([compositeId, childId]);
const digestOf = (act: Members): string =>
  `sha256:${createHash('sha256')
    .update(`${canonicalize(act)}`)
    .digest('hex')}`;
const rejected = (reasonCode: string) => ({ decision: 'REJECTED', reasonCode });

export class Middleware {
  private readonly sinkId: string;
  private readonly resource: Resource;
  private readonly entries: Journal<Entry>;
  private readonly queues = new Map<string, Promise<unknown>>();
  private logUrl = '';
  private keys: readonly Members[] = [];

  constructor(sinkId: string, resource: Resource, journal: string) {
    this.sinkId = sinkId;
    this.resource = resource;
    this.entries = new Journal(journal);
  }

  async handle(method: string, params: Members): Promise<object> {
    if (method === 'initialize') {
      this.logUrl = Object(params.log).url;
      this.keys = params.keys as Members[];
      for (const entry of this.entries.all()) this.arm(entry.key, entry.dueAt ?? 0);
      const about = { sink: { name: this.sinkId, version: '1' }, capabilities: { prepare: true } };
      return { protocolVersion: '0.1', sinkId: this.sinkId, ...about };
    }
    if (method === 'sink.stage') return this.stage(params, Object(params.act));
    if (method === 'sink.prepare') return this.inTurn(keyOf(params), (entry) => this.prepare(entry, params));
    if (method !== 'sink.commit' && method !== 'sink.abort') throw new RpcError(-32601, `there is no ${method}`);
    return this.inTurn(keyOf(params), async (entry) => {
      if (entry?.names === undefined) return { decision: 'NEVER_PREPARED' };
      if (entry.names.handleId !== Object(params.handle).handleId) return rejected('EF-040');
      /** The message is only a reason to ask the log. */
      return answer(await this.settle(entry, false));
    });
  }

  /** Once a handle is consumed, its act no longer changes. */
  stage(child: Members, act: Members): Promise<object> {
    return this.inTurn(keyOf(child), async (entry) => {
      if (entry?.names === undefined) this.entries.put({ key: keyOf(child), act, state: 'STAGED' });
      return {};
    });
  }

  private async prepare(staged: Entry | undefined, params: Members): Promise<object> {
    const { signature, ...handle }: Members = Object(params.handle);
    const expected: Members = { ...params, sinkId: this.sinkId };
    if (!this.isSigned(handle, Object(signature)) || handle.handleType === 'COMPOSITE') return rejected('EF-040');
    /** The digest is made from what would be posted, so an injected argument changes it. */
    if (staged === undefined || digestOf(staged.act) !== handle.actDigest) return rejected('EF-023');
    if (BOUND.some((name) => handle[name] !== expected[name])) return rejected('EF-040');
    if (staged.names !== undefined && staged.names.handleId !== handle.handleId) return rejected('EF-040');
    if (staged.state === 'PREPARED' || staged.state === 'POSTING') return answer({ ...staged, state: 'PREPARED' });
    if (staged.state !== 'STAGED' && staged.state !== 'RESERVING') return rejected('EF-040');
    if (!(Date.now() < Number(handle.expiresAt)) || handle.generation !== 1) return rejected('EF-041');
    const names = Object.fromEntries([...BOUND, 'handleId', 'actDigest'].map((name) => [name, handle[name]]));
    const dueAt = () => Date.now() + Number(params.ttlMs);
    const entry = this.entries.put({ ...staged, names, state: 'RESERVING', dueAt: dueAt() });
    if (staged.state === 'STAGED') this.arm(entry.key, dueAt());
    await this.resource.reserve(entry.key, entry.act);
    if ((await this.log('log.read', entry)) === 'EMPTY')
      return answer(this.entries.put({ ...entry, state: 'PREPARED', dueAt: dueAt() }));
    await this.release(entry);
    return rejected('LATE_PREPARE');
  }

  /** A timer is no decision: it only allows the sink to propose ABORT. */
  protected expired(entry: Entry): Promise<Entry> {
    return this.settle(entry, true);
  }

  /** Throws while the log does not answer, and so keeps the reservation: that is HOLD. */
  private async settle(entry: Entry, mayAbort: boolean): Promise<Entry> {
    if (entry.state === 'EFFECTUATED' || entry.state === 'RELEASED') return entry;
    if (entry.state === 'RELEASING') return this.release(entry);
    let decision = entry.state === 'POSTING' ? 'COMMIT' : await this.log('log.read', entry);
    if (decision === 'EMPTY' && mayAbort) decision = await this.log('log.cas', entry);
    if (decision === 'EMPTY') return entry;
    if (decision === 'ABORT' || entry.state === 'RESERVING') return this.release(entry);
    this.entries.put({ ...entry, state: 'POSTING' });
    await this.resource.post(entry.key);
    return this.entries.put({ ...entry, state: 'EFFECTUATED' });
  }

  protected async release(entry: Entry): Promise<Entry> {
    this.entries.put({ ...entry, state: 'RELEASING' });
    await this.resource.release(entry.key);
    return this.entries.put({ ...entry, state: 'RELEASED' });
  }

  /** The timer goes on until the child has posted or released. */
  private arm(key: string, at: number): void {
    const fire = async (entry: Entry | undefined): Promise<void> => {
      if (entry?.dueAt === undefined || entry.state === 'EFFECTUATED' || entry.state === 'RELEASED') return;
      if (Date.now() >= entry.dueAt) await this.expired(entry).catch((error) => warn(`${key} is on hold: ${error}`));
      this.arm(key, Date.now() < entry.dueAt ? entry.dueAt : Date.now() + RETRY_MS);
    };
    setTimeout(() => this.inTurn(key, fire), Math.min(MAX_TIMER_MS, Math.max(0, at - Date.now())));
  }

  private async log(method: 'log.read' | 'log.cas', { names = {} }: Entry): Promise<string> {
    const register = { compositeId: names.compositeId, compositeDigest: names.compositeDigest };
    const write = method === 'log.cas' && { value: 'ABORT', writer: this.sinkId };
    const { value, retiredValue } = await call(this.logUrl, method, { ...register, ...write }).catch((error: Error) => {
      throw new Error(`the log does not answer: ${error.message}`);
    });
    const held = value === 'RETIRED' ? retiredValue : value;
    if (held === 'COMMIT' || held === 'ABORT' || value === 'EMPTY') return String(held);
    throw new Error(`the log says ${value}`);
  }

  /** HS256 is the contract's test profile. */
  private isSigned(handle: Members, { alg, kid, value }: Members): boolean {
    const key = this.keys.find((each) => each.kid === kid && each.use === 'ped' && each.alg === 'HS256');
    if (key === undefined || alg !== 'HS256') return false;
    const secret = Buffer.from(Object(key.jwk).k, 'base64url');
    const right = createHmac('sha256', secret)
      .update(`${canonicalize(handle)}`)
      .digest();
    const given = Buffer.from(String(value), 'base64url');
    return given.length === right.length && timingSafeEqual(given, right);
  }

  /** The calls about one child are served one after another. */
  private inTurn<T>(key: string, work: (entry: Entry | undefined) => Promise<T>): Promise<T> {
    const next = () => work(this.entries.get(key));
    const turn = Promise.resolve(this.queues.get(key)).then(next, next);
    this.queues.set(key, turn);
    return turn;
  }
}

function answer({ state, names }: Entry): object {
  const decision = state === 'RESERVING' ? 'NEVER_PREPARED' : state;
  return { decision, receipt: { ...names, decision, at: Date.now() } };
}
