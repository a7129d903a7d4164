/** A target in this process: an object that handles methods. A crash drops the object and keeps `host.disk`, the map that stands in for files. */

import { sleep, within } from '../../../io/clock.ts';
import { clonedThroughJson } from '../../../io/cloned.ts';
import { fieldsOf } from '../../../io/fields.ts';
import { isPromise } from '../../../io/realms.ts';
import { summarizeThrown } from '../../../io/thrown.ts';
import { ERROR_CODES, Refusal, type RpcError } from '../../../kit/contract/errors.ts';
import type { TargetHost } from '../../../kit/contract/target-host.ts';
import type { Wire, WireListener } from '../wire/wire.ts';
import type { CodeWatch, Exception, Incarnation, Target } from './target.ts';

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

/** Wraps the factory so that it and its object run inside the watch. Their calls of the host run outside, since those are the harness's own work. */
function watched(watch: CodeWatch, create: CreateTarget): CreateTarget {
  return async (host) => {
    const call: TargetHost['call'] = (...request) => watch.outside(() => host.call(...request));
    const notify: TargetHost['notify'] = (...message) => watch.outside(() => host.notify(...message));
    const made = await watch.inside(() => create({ ...host, call, notify }));
    if (typeof made?.handle !== 'function') return made;
    return { handle: (method, params) => watch.inside(() => made.handle(method, params)), close: () => made.close?.() };
  };
}

/** A user's code (`isUserCode`) may use files and call over HTTP. A built-in target only calls its host. */
export function inProcessTarget(name: string, create: CreateTarget, isUserCode = false): Target {
  const disks = new Map<string, Map<string, unknown>>();
  const incarnations = new Set<InProcessIncarnation>();
  /** An uncaught error would end a process. It is unknown which of the running incarnations threw it, so it ends them all. */
  function threw(error: unknown): boolean {
    for (const incarnation of incarnations) incarnation.fail(error);
    return true;
  }
  return {
    name,
    cannotCrash: null,
    runsInHarness: true,
    isBuiltin: !isUserCode,
    reachesUrls: isUserCode,
    needsFolder: isUserCode,
    severalAtOnce: true,
    start: async (dataDir, _isGivenUp, _variables, watch) => {
      const disk = disks.get(dataDir) ?? new Map<string, unknown>();
      disks.set(dataDir, disk);
      const factory = watch === undefined ? create : watched(watch, create);
      const incarnation = new InProcessIncarnation(factory, dataDir, disk, () => incarnations.delete(incarnation));
      incarnations.add(incarnation);
      return incarnation;
    },
    diskOf: (dataDir) => disks.get(dataDir),
    forget: (dataDir) => void disks.delete(dataDir),
    ...(isUserCode && { threw }),
  };
}

export class InProcessIncarnation implements Incarnation {
  /**
   * The exception that a report shows as the likely cause of a failure. It is the first one that `handle` throws, and it is cleared when
   * the same method succeeds. An error of the contract is not recorded, and nor is any exception once `hasReceivedError` is true.
   */
  exception: Exception | undefined;
  /** The harness has responded to a call of this incarnation with an error. An exception is a correct way to pass that on. */
  private hasReceivedError = false;
  private readonly create: CreateTarget;
  private readonly dataDir: string;
  private readonly disk: Map<string, unknown>;
  private isAlive = true;
  private listener: WireListener | undefined;
  private creation: Promise<TargetObject> | undefined;
  private instance: TargetObject | undefined;
  /** The object's calls to the harness that await a response, by id. */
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
      notify: (method, params) => this.sendToHarness({ jsonrpc: '2.0', method, params: clonedThroughJson(params) }),
    };
    this.creation = new Promise((resolve) => resolve(this.create(host)));
    /** If the factory fails, the first request reports that. */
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

  /** Closes the wire, as an uncaught exception would end a process. */
  fail(error: unknown): void {
    const summary = error instanceof Error ? (error.stack ?? error.message).split('\n', 2).join(' ') : String(error);
    this.listener?.trouble({ kind: 'closed', what: `it threw outside of a call, which ends a process: ${summary}` });
  }

  /** An object has no process that could exit, so it always counts as ended. */
  ended(): Promise<string | undefined> {
    return Promise.resolve(this.isAlive ? 'it is an object in this process' : 'it was killed');
  }

  log(): string {
    return '';
  }

  private sendToHarness(message: object): void {
    if (this.isAlive) this.listener?.message(message);
  }

  private call(method: string, params: object): Promise<unknown> {
    const id = ++this.lastId;
    const response = new Promise((resolve, reject) => {
      this.openCalls.set(id, { resolve, reject });
      this.sendToHarness({ jsonrpc: '2.0', id, method, params: clonedThroughJson(params) });
    });
    if (id < PACING.afterCalls) return response;
    if (id % PACING.callsPerPause === 0) this.pause = sleep(PACING.pauseMs);
    return response.finally(() => this.pause);
  }

  /** Takes a message of the harness: a response to a call of the object or, if it has a method, a request. */
  private receive(message: object): void {
    const { id, method, params, result, error } = message as Readonly<Record<string, unknown>>;
    if (!this.isAlive) return;
    if (typeof method !== 'string') {
      const waiting = this.openCalls.get(id as number);
      this.openCalls.delete(id as number);
      this.hasReceivedError ||= error !== undefined;
      if (error === undefined) waiting?.resolve(clonedThroughJson(result));
      else waiting?.reject(new Refusal(clonedThroughJson(error as RpcError)));
      return;
    }
    void this.respond(id, method, clonedThroughJson(params));
  }

  private async respond(id: unknown, method: string, params: unknown): Promise<void> {
    try {
      this.instance ??= await this.creation;
      if (typeof this.instance?.handle !== 'function') throw new Error(NO_HANDLE);
      const result = clonedThroughJson(await this.instance.handle(method, params));
      if (this.exception?.method === method) this.exception = undefined;
      this.sendToHarness({ jsonrpc: '2.0', id, result });
    } catch (thrown) {
      if (!this.hasReceivedError && !isContractError(thrown)) this.exception ??= { method, ...summarizeThrown(thrown) };
      this.sendToHarness({ jsonrpc: '2.0', id, error: clonedThroughJson(rpcErrorOf(thrown)) });
    }
  }
}

/** An error is meant for the harness if it has a numeric `code`, as in JSON-RPC, or one of the fields that `dataOf` reads. */
function isContractError(thrown: unknown): boolean {
  const { code, data, reasonCode, definite, kind } = fieldsOf(thrown);
  return typeof code === 'number' || (data ?? reasonCode ?? definite ?? kind) !== undefined;
}

/** Converts what `handle` has thrown to an error of JSON-RPC. Node's own errors have a string as their `code`, which is not used. */
function rpcErrorOf(thrown: unknown): object {
  const { code, message } = fieldsOf(thrown);
  const data = dataOf(thrown);
  const details = data === undefined ? {} : { data };
  if (typeof code !== 'number') return { code: ERROR_CODES.indefinite, message: String(thrown), ...details };
  return { code, message: String(message), ...details };
}

/**
 * An error may give its details in three forms, of which the first that it has counts:
 *
 *     { data: { reasonCode: 'NO_FUNDS', kind: 'definite' } }
 *     { reasonCode: 'NO_FUNDS', definite: true }
 *     { reasonCode: 'NO_FUNDS', kind: 'definite' }
 */
function dataOf(thrown: unknown): unknown {
  const { data, reasonCode, definite, kind } = fieldsOf(thrown);
  if (data !== undefined) return data;
  if (typeof definite === 'boolean') return { reasonCode, kind: definite ? 'definite' : 'indefinite' };
  return (reasonCode ?? kind) === undefined ? undefined : { reasonCode, kind };
}

/** `host.disk` as one incarnation sees it. Its writes are ignored once it is killed. */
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
