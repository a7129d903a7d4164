/**
 * The base of the fence in JavaScript. The user's code may share a process with the harness and the test runner, and only the user's code must be fenced. So
 * that code runs in the async context of a `FenceGuard` (`behindFence`), and `wrap` intercepts a method only for calls from such a context. The guard also
 * remembers which files, sockets and threads the fenced code has opened.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import { fstatSync, readdirSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import { undefinedIfThrows } from '../../../io/launch/tree.ts';
import { realProcess } from '../../../io/real-process.ts';
import { setImmediate, setTimeout } from '../../../io/timers.ts';
import type { FenceJournal } from '../journal.ts';

export type Method = (...values: unknown[]) => unknown;

/** How long a guard goes on fencing after it is closed. */
const LAST_JOBS_MS = 1_000;

/** Null marks the fence's own work, which is behind no fence. */
const current = new AsyncLocalStorage<FenceGuard | null>();
let guardOfProcess: FenceGuard | undefined;
const openGuards = new Set<FenceGuard>();

type NativeModule = Readonly<Record<string, unknown>>;
const nativeModules = new Map<string, NativeModule>();

export const openDescriptors = (): readonly number[] =>
  (undefinedIfThrows(() => readdirSync('/dev/fd')) ?? []).map(Number);

export class FenceGuard {
  readonly journal: FenceJournal;
  /** When the fence was created, by the clock of the file system. */
  readonly beganAt: number;
  /** The inodes of the files that this process had open before the guard began. */
  readonly earlierFiles = new Set(openDescriptors().map((each) => undefinedIfThrows(() => fstatSync(each).ino)));
  /** The files that any code has opened for writing through Node since then. An addon has opened all others. */
  readonly filesOfNode = new Set<string>();

  /** The inodes of the sockets that Node has made, or that lead to the test. */
  readonly harmlessSockets = new Set<number>();
  /** The ids of the worker threads that fence themselves. */
  readonly threads = new Set<number>();
  /** The native sockets and pipes that were connected behind this guard, to a server or to a child process. */
  readonly connections = new WeakSet<object>();
  /** The names of the servers from which the program was kept. */
  readonly refusedServers = new Set<string>();

  /** Returns the path of the supervisor for a child process, if that can run. */
  readonly findSupervisor: () => string | undefined;

  constructor(journal: FenceJournal, findSupervisor: FenceGuard['findSupervisor'] = () => undefined) {
    this.journal = journal;
    this.beganAt = undefinedIfThrows(() => statSync(journal.folder).birthtimeMs) ?? 0;
    this.findSupervisor = findSupervisor;
    openGuards.add(this);
  }

  /** Runs work of the fence itself, which the fence must not stop. */
  run<Result>(work: (guard: FenceGuard) => Result): Result {
    return current.run(null, work, this);
  }

  noteUse(what: string): void {
    this.journal.add('used', `${basename(realProcess.title)}\t${what}`);
  }

  /**
   * Call this when the program is about to use something that nothing can fence. Returns true if the fence is raised, and the use must fail.
   * Otherwise the fence will not be raised.
   */
  mustRefuseUnfenceable(what: string): boolean {
    const { isRaised } = this.journal;
    this.journal.add(isRaised ? 'refused' : 'unfenced', what);
    return isRaised;
  }

  /** A job that is under way may have read the clock already, so the guard stays for a moment. That begins when the event loop next turns. */
  close(): void {
    setImmediate(() => setTimeout(() => openGuards.delete(this), LAST_JOBS_MS).unref()).unref();
  }
}

export const behindFence = <Result>(guard: FenceGuard, work: () => Result): Result => current.run(guard, work);

/** From now on, all code of this process is behind the fence. */
export function guardWholeProcess(guard: FenceGuard): void {
  guardOfProcess = guard;
}

/** The guard behind which the running code has begun, even if its case has ended. */
function guardOfOrigin(): FenceGuard | undefined {
  const stored = current.getStore();
  return stored === null ? undefined : (stored ?? guardOfProcess);
}

export function currentGuard(): FenceGuard | undefined {
  const guard = guardOfOrigin();
  return guard !== undefined && openGuards.has(guard) ? guard : undefined;
}

export function noteFileOfNode(path: string): void {
  for (const { filesOfNode } of openGuards) filesOfNode.add(path);
}

/** One call of a wrapped method. `proceed` calls the real method, by default with the same values. */
export interface InterceptedCall {
  readonly guard: FenceGuard;
  readonly self: object;
  readonly values: readonly unknown[];
  proceed(values?: readonly unknown[]): unknown;
  /** Runs work that leads back to the user's code, which must stay behind the fence. */
  within(work: () => unknown): unknown;
}

/**
 * Lets `handler` decide each call of a method or a constructor that comes from behind a fence. The wrapper stays for the life of the process,
 * and passes all other calls on. Returns false if there is no such method, or if it cannot be replaced.
 */
export function wrapIfPossible(
  owner: object,
  name: string,
  handler: (call: InterceptedCall) => unknown,
  findGuard = currentGuard,
): boolean {
  const real: unknown = undefinedIfThrows(() => Reflect.get(owner, name));
  if (typeof real !== 'function') return false;
  const decide = (self: object, values: readonly unknown[], call: (values: readonly unknown[]) => unknown): unknown => {
    const guard = findGuard();
    if (guard === undefined) return call(values);
    const within = (work: () => unknown): unknown => behindFence(guard, work);
    const proceed = (changed = values): unknown => within(() => call(changed));
    return guard.run(() => handler({ guard, self, values, proceed, within }));
  };
  const wrapper: object = new Proxy(real, {
    apply: (_, self, values) => decide(self, values, (each) => Reflect.apply(real, self, each)),
    construct: (_, values, made) =>
      decide(real, values, (each) => Reflect.construct(real, each, made === wrapper ? real : made)) as object,
  });
  return Reflect.set(owner, name, wrapper) && Reflect.get(owner, name) === wrapper;
}

/** Like `wrapIfPossible`, for a method without which the fence would have a hole. */
export function wrap(owner: object, name: string, handler: (call: InterceptedCall) => unknown): void {
  if (!wrapIfPossible(owner, name, handler)) throw new Error(`${name} is missing or fixed`);
}

/** Lets `handler` decide the calls of code that has begun behind a fence, and is still running long after its case. */
export function wrapAfterCase(owner: object, name: string, handler: (call: InterceptedCall) => unknown): void {
  wrapIfPossible(owner, name, handler, () => (currentGuard() === undefined ? guardOfOrigin() : undefined));
}

/** Throws unless `use`, which must change nothing, makes Node call that function of a native module. Node may have got another object. */
export function expectCalledByNode(module: string, name: string, use: () => unknown): void {
  const native = nativeModule(module);
  const real = native[name];
  let isCalled = false;
  Reflect.set(native, name, () => {
    isCalled = true;
  });
  undefinedIfThrows(use);
  Reflect.set(native, name, real);
  if (!isCalled) throw new Error(`Node does not call ${name} of ${module}`);
}

/**
 * A native module of Node, such as `fs`. Node's own JavaScript looks its functions up at each call. So a wrapper there also stops code that
 * has kept a function of `node:fs` since its import, as graceful-fs does.
 */
export const nativeModule = (name: string): NativeModule => nativeModules.getOrInsertComputed(name, loadNativeModule);

function loadNativeModule(name: string): NativeModule {
  const { noDeprecation } = realProcess;
  Reflect.set(realProcess, 'noDeprecation', true);
  try {
    return Reflect.get(realProcess, 'binding')(name);
  } finally {
    Reflect.set(realProcess, 'noDeprecation', noDeprecation);
  }
}

export const nativePrototypeOf = (module: string, name: string): object =>
  Reflect.get(nativeModule(module)[name] as object, 'prototype');

/** Makes an error with a `code`, like that of a failed system call. */
export const fenceError = (code: string, what: string): Error =>
  Object.assign(new Error(`${code}: the clock of the test is ahead, so the test keeps the program from ${what}`), {
    code,
  });
