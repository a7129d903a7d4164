/** An implementation in this process: an object that answers methods. A crash forgets the object and keeps its disk. */

import { sleep, within } from '../../../io/clock.ts';
import { cloned } from '../../../io/cloned.ts';
import { isPromise } from '../../../io/realms.ts';
import { thrownOf } from '../../../io/thrown.ts';
import { ERROR_CODES, Refusal, type RpcError } from '../../../kit/contract/errors.ts';
import type { TargetHost } from '../../../kit/contract/target-host.ts';
import type { Wire, WireListener } from '../wire/wire.ts';
import type { Exception, Incarnation, Target } from './target.ts';

export { Refusal, type TargetHost };

export interface TargetObject {
  /** May throw {@link Refusal}. */
  handle(method: string, params: unknown): Promise<object>;
  /** Called at a kill and at the end of a case. It must end its timers, servers and connections, and may be async. */
  close?(): void;
}

export type CreateTarget = (host: TargetHost) => TargetObject | Promise<TargetObject>;

/** `close` may wait for a call that the kill has left without a response. */
const CLOSE_MS = 250;

/**
 * Most calls are answered at once, so an endless loop of them would keep every timeout from firing, until the memory is full.
 * After very many calls, an object is therefore served no faster than a process would be.
 */
const PACING = { afterCalls: 50_000, callsPerPause: 1_000, pauseMs: 100 } as const;

const NO_HANDLE =
  "the factory returns no object with a method handle. If it returns hooks, test it in the role 'hooks'";

/** `isForeign`: it may use files, and call over HTTP; a sink of ours only calls its host. */
export function inProcessTarget(name: string, create: CreateTarget, isUserCode = false): Target {
  const disks = new Map<string, Map<string, unknown>>();
  const incarnations = new Set<ObjectIncarnation>();
  /** The error would end a process of its own. Lives beside each other share this one, and which of them threw is not known. */
  function threw(error: unknown): boolean {
    for (const incarnation of incarnations) incarnation.fail(error);
    return true;
  }
  return {
    name,
    cannotCrash: null,
    runsInHarness: true,
    reachesUrls: isUserCode,
    needsFolder: isUserCode,
    severalAtOnce: true,
    start: async (dataDir) => {
      const disk = disks.get(dataDir) ?? new Map<string, unknown>();
      disks.set(dataDir, disk);
      const incarnation = new ObjectIncarnation(create, dataDir, disk, () => incarnations.delete(incarnation));
      incarnations.add(incarnation);
      return incarnation;
    },
    diskOf: (dataDir) => disks.get(dataDir),
    forget: (dataDir) => void disks.delete(dataDir),
    ...(isUserCode && { threw }),
  };
}

export class ObjectIncarnation implements Incarnation {
  exception: Exception | undefined;
  /** One of its calls has failed, and an exception is a right way to pass that on. */
  private hasReceivedError = false;
  private readonly create: CreateTarget;
  private readonly dataDir: string;
  private readonly disk: Map<string, unknown>;
  private isAlive = true;
  private listener: WireListener | undefined;
  private creation: Promise<TargetObject> | undefined;
  private instance: TargetObject | undefined;
  private readonly openCalls = new Map<number, { resolve(value: unknown): void; reject(error: Error): void }>();
  private lastId = 0;
  private pause: Promise<void> | undefined;
  private readonly onKill: () => void;

  constructor(create: CreateTarget, dataDir: string, disk: Map<string, unknown>, onKill: () => void = () => {}) {
    this.onKill = onKill;
    this.create = create;
    this.dataDir = dataDir;
    this.disk = disk;
  }

  connect(listener: WireListener): Wire {
    this.listener = listener;
    const host: TargetHost = {
      dataDir: this.dataDir,
      disk: new GuardedDisk(this.disk, () => this.isAlive),
      call: (method, params) => this.call(method, params),
      notify: (method, params) => this.sendToHarness({ jsonrpc: '2.0', method, params: cloned(params) }),
    };
    this.creation = new Promise((resolve) => resolve(this.create(host)));
    /** The first call reports it. */
    this.creation.catch(() => {});
    return { send: (message) => this.receive(message), close: () => {} };
  }

  async kill(): Promise<void> {
    this.isAlive = false;
    this.onKill();
    this.openCalls.clear();
    const closing: unknown = (this.instance ?? (await this.creation?.catch(() => undefined)))?.close?.();
    if (isPromise(closing))
      await within(
        closing.catch(() => {}),
        CLOSE_MS,
      );
  }

  fail(error: unknown): void {
    const said = error instanceof Error ? (error.stack ?? error.message).split('\n', 2).join(' ') : String(error);
    this.listener?.onError({ kind: 'closed', what: `it threw outside of a call, which ends a process: ${said}` });
  }

  /** An object has nothing to exit from: it has ended once it has nothing open. */
  ended(): Promise<string | undefined> {
    return Promise.resolve(this.isAlive ? 'it is an object in this process' : 'it was killed');
  }

  log(): string {
    return '';
  }

  private sendToHarness(message: object): void {
    if (this.isAlive) this.listener?.onMessage(message);
  }

  private call(method: string, params: object): Promise<unknown> {
    const id = ++this.lastId;
    const response = new Promise((resolve, reject) => {
      this.openCalls.set(id, { resolve, reject });
      this.sendToHarness({ jsonrpc: '2.0', id, method, params: cloned(params) });
    });
    if (id < PACING.afterCalls) return response;
    if (id % PACING.callsPerPause === 0) this.pause = sleep(PACING.pauseMs);
    return response.finally(() => this.pause);
  }

  private receive(message: object): void {
    const { id, method, params, result, error } = message as Readonly<Record<string, unknown>>;
    if (!this.isAlive) return;
    if (typeof method !== 'string') {
      const waiting = this.openCalls.get(id as number);
      this.openCalls.delete(id as number);
      this.hasReceivedError ||= error !== undefined;
      if (error === undefined) waiting?.resolve(cloned(result));
      else waiting?.reject(new Refusal(cloned(error as RpcError)));
      return;
    }
    void this.respond(id, method, cloned(params));
  }

  private async respond(id: unknown, method: string, params: unknown): Promise<void> {
    try {
      this.instance ??= await this.creation;
      if (typeof this.instance?.handle !== 'function') throw new Error(NO_HANDLE);
      const result = cloned(await this.instance.handle(method, params));
      if (this.exception?.method === method) this.exception = undefined;
      this.sendToHarness({ jsonrpc: '2.0', id, result });
    } catch (thrown) {
      if (!this.hasReceivedError && !isOfContract(thrown)) this.exception ??= { method, ...thrownOf(thrown) };
      this.sendToHarness({ jsonrpc: '2.0', id, error: cloned(errorOf(thrown)) });
    }
  }
}

function isOfContract(thrown: unknown): boolean {
  const { code, data, reasonCode, definite, kind } = Object(thrown);
  return typeof code === 'number' || (data ?? reasonCode ?? definite ?? kind) !== undefined;
}

/**
 * What an error would be on a wire. A numeric `code` is that of JSON-RPC; the codes of Node's own errors are texts. An
 * error without `data` may have `reasonCode`, and `kind` or `definite`, as members of its own.
 */
function errorOf(thrown: unknown): object {
  const { code, message, data, reasonCode, definite, kind } = Object(thrown) as Readonly<Record<string, unknown>>;
  const own = { reasonCode, kind: typeof definite === 'boolean' ? (definite ? 'definite' : 'indefinite') : kind };
  const said = data !== undefined ? { data } : (own.reasonCode ?? own.kind) === undefined ? {} : { data: own };
  if (typeof code !== 'number') return { code: ERROR_CODES.indefinite, message: String(thrown), ...said };
  return { code, message: String(message), ...said };
}

/** The disk as one life sees it. Writes of a killed implementation are ignored. */
class GuardedDisk extends Map<string, unknown> {
  private readonly disk: Map<string, unknown>;
  private readonly isAlive: () => boolean;

  constructor(disk: Map<string, unknown>, isAlive: () => boolean) {
    super();
    this.disk = disk;
    this.isAlive = isAlive;
    for (const [key, value] of disk) super.set(key, value);
  }

  override set(key: string, value: unknown): this {
    if (!this.isAlive()) return this;
    this.disk.set(key, value);
    return super.set(key, value);
  }

  override delete(key: string): boolean {
    if (!this.isAlive()) return false;
    this.disk.delete(key);
    return super.delete(key);
  }

  override clear(): void {
    if (!this.isAlive()) return;
    this.disk.clear();
    super.clear();
  }
}
