/**
 * A target that runs in this process can do three things that would end a process of its own: throw where nothing catches the error,
 * leave a rejection unhandled, and call `process.exit`. These must end only the target, and not the test runner.
 *
 * Other tests share the process. The asynchronous context tells whose error it is, and every error that does not come from the work
 * of a run goes its usual way. While a suite runs, `process.emit` and `process.exit` are wrapped. This also works if a package such as
 * Sentry 7 has loaded `node:domain`.
 */

import { AsyncLocalStorage } from 'node:async_hooks';
import { CouldNotRun, NotApplicable } from './could-not-run.ts';
import { fieldsOf } from './fields.ts';
import { realProcess } from './real-process.ts';

type Kill = (error: unknown) => void;
type Method = (...values: unknown[]) => unknown;

const context = new AsyncLocalStorage<StrayErrorWatch | undefined>();
const openWatches = new Set<StrayErrorWatch>();
let restorers: readonly (() => void)[] = [];

/** Takes the stray errors of one run of a target, until `close` is called. */
export class StrayErrorWatch {
  /** Gets the errors that no fault explains, and returns whether it has dealt with the error. */
  onUnexpected: ((error: unknown) => boolean) | undefined;
  /** One for each instance of the target that has met a fault. */
  readonly kills = new Set<Kill>();
  /** The function, object or name that the user has given. */
  readonly target: unknown;

  constructor(target: unknown) {
    this.target = target;
    if (openWatches.size === 0) restorers = [interceptErrors(), interceptMicrotasks(), interceptExits()];
    openWatches.add(this);
  }

  /** The work belongs to this run, with all the timers, sockets and promises that the work starts. */
  inside<Result>(work: () => Result): Result {
    return context.run(this, work);
  }

  close(): void {
    if (!openWatches.delete(this) || openWatches.size > 0) return;
    for (const restore of restorers) restore();
    context.disable();
  }
}

/**
 * Call this before a fault of which a right program may die, such as a cut connection. Until the returned function is called, the
 * stray errors and failing exits of the present run go to `kill`.
 */
export function expectStrayErrors(kill: Kill): () => void {
  const watch = context.getStore();
  watch?.kills.add(kill);
  return () => void watch?.kills.delete(kill);
}

/** The present run comes first. Other runs of the same target follow, since a pool or a timer may serve several runs. */
function responsibleWatches(): readonly StrayErrorWatch[] {
  const present = context.getStore();
  if (present === undefined) return [];
  const ofTarget = [...openWatches].filter(({ target }) => target === present.target);
  return ofTarget.toSorted((one, other) => Number(other === present) - Number(one === present));
}

/** Returns whether any instance has expected to die. */
function killAfterFault(error: unknown): boolean {
  const kills = responsibleWatches().find((watch) => watch.kills.size > 0)?.kills;
  for (const kill of kills ?? []) kill(error);
  return kills !== undefined;
}

/** A fault never excuses an assertion of the user, whether of `node:assert`, of vitest or of Jest. */
function isFailedAssertion(error: unknown): boolean {
  const { name, matcherResult } = fieldsOf(error);
  return name === 'AssertionError' || matcherResult !== undefined;
}

/** Returns whether the error is dealt with. */
function take(error: unknown): boolean {
  /** The harness throws these into work that goes on after its case has ended. */
  if (error instanceof CouldNotRun || error instanceof NotApplicable) return true;
  if (!isFailedAssertion(error) && killAfterFault(error)) return true;
  return responsibleWatches().some((watch) => watch.onUnexpected?.(error) === true);
}

/** A listener could not hide an error from the test runner, and Node refuses a capture callback once `node:domain` is loaded. */
function interceptErrors(): () => void {
  return wrapMethod(realProcess, 'emit', (emit, [event, error]) => {
    const isStrayError = event === 'uncaughtException' || event === 'unhandledRejection';
    if (isStrayError && take(error)) return true;
    /** The listeners of the process are no part of a target. If one exits, as after Ctrl-C, the process must end. */
    return context.getStore() === undefined ? emit() : context.run(undefined, emit);
  });
}

/** Node 20 has left the asynchronous context by the time that it reports the error of a microtask. */
function interceptMicrotasks(): () => void {
  return wrapMethod(globalThis, 'queueMicrotask', (queue, [task]) => {
    if (context.getStore() === undefined || typeof task !== 'function') return queue();
    return queue([
      () => {
        try {
          task();
        } catch (error) {
          if (!take(error)) throw error;
        }
      },
    ]);
  });
}

/** Many programs exit when a connection breaks, so that they are started anew. Under Jest, they call the sandbox's copy of `process`. */
function interceptExits(): () => void {
  const codeOfRunner = process.exitCode;
  return wrapMethod(process, 'exit', (exit, [code = process.exitCode]) => {
    const isFailure = Number(code ?? 0) !== 0;
    const isKill = isFailure && killAfterFault(new Error(`process.exit(${code}) was called`));
    if (!isKill) return exit();
    process.exitCode = codeOfRunner;
    return undefined;
  });
}

/** Returns a function that puts the method back, unless another package has wrapped the method since. */
function wrapMethod(
  owner: object,
  name: string,
  around: (proceed: (instead?: readonly unknown[]) => unknown, values: readonly unknown[]) => unknown,
): () => void {
  const original: Method = Reflect.get(owner, name);
  const wasInherited = !Object.hasOwn(owner, name);
  const wrapper: Method = (...values) => around((instead = values) => Reflect.apply(original, owner, instead), values);
  Reflect.set(owner, name, wrapper);
  return () => {
    if (Reflect.get(owner, name) !== wrapper) return;
    if (wasInherited) Reflect.deleteProperty(owner, name);
    else Reflect.set(owner, name, original);
  };
}
