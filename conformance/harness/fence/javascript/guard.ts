/**
 * The base of the fence in JavaScript. The user's code may share a process with the harness and the test runner, and only the user's code must be fenced. So
 * that code runs in the async context of a `FenceGuard` (`behindFence`), and `wrap` intercepts a method only for calls from such a context. The guard also
 * remembers which files, sockets and threads the fenced code has opened.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import { fstatSync, readdirSync, type Stats, statSync } from 'node:fs';
import { basename } from 'node:path';
import { undefinedIfThrows } from '../../../io/launch/tree.ts';
import { realProcess } from '../../../io/real-process.ts';
import type { FenceJournal } from '../journal.ts';

export type Method = (...values: unknown[]) => unknown;

/** Returns the guard that some code is behind at this moment. */
type FindGuard = () => FenceGuard | undefined;

/** Null marks code that is behind no fence, such as the fence's own work. */
const current = new AsyncLocalStorage<FindGuard | null>();
let guardOfProcess: FenceGuard | undefined;
const openGuards = new Set<FenceGuard>();

/** The guard that stays until this process ends. `../lasting.ts` makes it. */
export const lasting: { guard?: FenceGuard } = {};

interface GuardSetting {
  /** Returns the path of the supervisor for a child process, if that can run. */
  readonly findSupervisor?: () => string | undefined;
  /** The guarded code is that of hooks which are a function. */
  readonly isOfFunction?: boolean;
  /** Whether the code stays behind the lasting guard while this one is not open. */
  readonly hasSeenFuture?: () => boolean;
}

type NativeModule = Readonly<Record<string, unknown>>;
const nativeModules = new Map<string, NativeModule>();

const STDERR = 2;

export interface OpenDescriptor {
  readonly descriptor: number;
  readonly file: Stats;
}

/** Returns the files and sockets that this process has open, apart from stdin, stdout and stderr. */
export function openDescriptors(): readonly OpenDescriptor[] {
  const descriptors = (undefinedIfThrows(() => readdirSync('/dev/fd')) ?? []).map(Number);
  return descriptors.flatMap((descriptor) => {
    const file = descriptor > STDERR ? undefinedIfThrows(() => fstatSync(descriptor)) : undefined;
    return file === undefined ? [] : { descriptor, file };
  });
}

export class FenceGuard {
  readonly journal: FenceJournal;
  /** When the fence was created, by the clock of the file system. */
  readonly beganAt: number;
  /** The inodes of the files that this process had open before the guard began. */
  readonly earlierFiles = new Set(openDescriptors().map(({ file }) => file.ino));
  /** The files that any code has opened for writing through Node since then. An addon has opened all others. */
  readonly filesOfNode = new Set<string>();
  /** The open files that are known to belong to the test. A new file may get the inode of a deleted one, so each inode has its time of creation. */
  readonly filesOfTest = new Map<number, number>();
  /** The inodes of the sockets that Node has made, or that lead to the test. */
  readonly harmlessSockets = new Set<number>();
  /** The ids of the worker threads that fence themselves. */
  readonly threads = new Set<number>();
  /** The paths of the private copies that the code has got, each with the path of its original. */
  readonly privateCopies = new Map<string, string>();
  /** The native sockets and pipes that were connected behind this guard, to a server or to a child process. */
  readonly connections = new WeakSet<object>();

  readonly findSupervisor: () => string | undefined;
  readonly isOfFunction: boolean;
  /** Returns the guard of the code that has begun behind this one. */
  readonly find: FindGuard;

  /** The guard stops nothing until it is opened. */
  constructor(
    journal: FenceJournal,
    { findSupervisor = () => undefined, isOfFunction = false, hasSeenFuture }: GuardSetting = {},
  ) {
    this.journal = journal;
    this.beganAt = undefinedIfThrows(() => statSync(journal.folder).birthtimeMs) ?? 0;
    this.findSupervisor = findSupervisor;
    this.isOfFunction = isOfFunction;
    this.find = () => {
      if (openGuards.has(this)) return this;
      return hasSeenFuture?.() === true ? lasting.guard : undefined;
    };
  }

  open(): void {
    openGuards.add(this);
  }

  /** Runs work of the fence itself, which the fence must not stop. */
  run<Result>(work: (guard: FenceGuard) => Result): Result {
    return current.run(null, work, this);
  }

  noteUse(what: string): void {
    this.journal.add('used', `${basename(realProcess.title)}\t${what}`);
  }

  /** Call this when the program uses the data folder or a server of the test. A function has no launcher, so only a whole process says so. */
  noteWork(): void {
    if (this !== guardOfProcess) return;
    const parent = String(realProcess.ppid);
    this.journal.add('works', String(realProcess.pid));
    if (!this.journal.has('harness', parent)) this.journal.add('above', parent);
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

  close(): void {
    openGuards.delete(this);
  }
}

export const behindFence = <Result>(guard: Pick<FenceGuard, 'find'>, work: () => Result): Result =>
  current.run(guard.find, work);

export const outsideFence = <Result>(work: () => Result): Result => current.run(null, work);

/** Puts the rest of the running callback behind a guard, unless that callback has begun behind one or outside the fence. */
export function enterUnlessFenced(find: FindGuard): void {
  if (current.getStore() === undefined) current.enterWith(find);
}

/** From now on, all code of this process is behind the fence. */
export function guardWholeProcess(guard: FenceGuard): void {
  guardOfProcess = guard;
}

/** `otherwise` finds a guard for code that is behind none, and is not the fence's own. */
export function currentGuard(otherwise?: FindGuard): FenceGuard | undefined {
  const find = current.getStore();
  return find === null ? undefined : (find?.() ?? guardOfProcess ?? otherwise?.());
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
 * and passes all other calls on, unless `guardOfCall` has a guard for their values. Returns false if there is no such method, or if it cannot be replaced.
 */
export function wrapIfPossible(
  owner: object,
  name: string,
  handler: (call: InterceptedCall) => unknown,
  guardOfCall?: (values: readonly unknown[]) => FenceGuard | undefined,
): boolean {
  const real: unknown = undefinedIfThrows(() => Reflect.get(owner, name));
  if (typeof real !== 'function') return false;
  const decide = (self: object, values: readonly unknown[], call: (values: readonly unknown[]) => unknown): unknown => {
    const guard = currentGuard(guardOfCall && (() => guardOfCall(values)));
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
export function wrap(...[owner, name, ...rest]: Parameters<typeof wrapIfPossible>): void {
  if (!wrapIfPossible(owner, name, ...rest)) throw new Error(`${name} is missing or fixed`);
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
  Object.assign(new Error(`${code}: the clock has been far ahead, so the test keeps the program from ${what}`), {
    code,
  });
