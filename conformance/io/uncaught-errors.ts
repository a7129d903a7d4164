/**
 * A target that runs in this process can do three things that would end a process of its own: throw where nothing catches the error,
 * leave a rejection unhandled, and call `process.exit`. After a fault, a right program may do so. Then only the target must end, and
 * not the test runner.
 *
 * A *run* is one attempt at a test of a target. Each run opens an `UncaughtErrorWatch`, and the asynchronous context tells from which run's work an event
 * comes. Before a fault, the harness calls `expectUncaughtErrors`. The first row that fits decides:
 *
 * | Event                                                  | A death is expected          | Otherwise                                |
 * | ------------------------------------------------------ | ---------------------------- | ---------------------------------------- |
 * | a `CouldNotRun` or `NotApplicable`, from any context   | is dropped                   | is dropped                               |
 * | anything else outside a run's work, as of another test | goes its usual way           | goes its usual way                       |
 * | a failed assertion of the user                         | `onUnexpected`               | `onUnexpected`                           |
 * | any other error or rejection                           | kills the expecting instance | `onUnexpected`                           |
 * | `process.exit` with a code other than 0                | kills the expecting instance | ends the process                         |
 * | `process.exit(0)`                                      | ends the process             | ends the process                         |
 *
 * The harness throws `CouldNotRun` and `NotApplicable` to end a case without a verdict. An error that no `onUnexpected` deals with goes its usual way, to the
 * test runner.
 */

import { AsyncLocalStorage } from 'node:async_hooks';
import { CouldNotRun, NotApplicable } from './could-not-run.ts';
import { fieldsOf } from './fields.ts';
import { realProcess } from './real-process.ts';

type Kill = (error: unknown) => void;
type Method = (...values: unknown[]) => unknown;

const context = new AsyncLocalStorage<UncaughtErrorWatch | undefined>();
const openWatches = new Set<UncaughtErrorWatch>();
/** While any watch is open, three global functions are wrapped. These put them back. */
let restorers: readonly (() => void)[] = [];

/** Takes the uncaught errors of one run of a target, until `close` is called. */
export class UncaughtErrorWatch {
  /** Gets the errors that no fault explains, and returns whether it has dealt with the error. */
  onUnexpected: ((error: unknown) => boolean) | undefined;
  /** One for each instance that expects to die. An error does not tell from which instance it comes, so it kills them all. */
  readonly kills = new Set<Kill>();
  /** The function, object or name that the user has given. */
  readonly target: unknown;

  constructor(target: unknown) {
    this.target = target;
    if (openWatches.size === 0) restorers = [interceptErrors(), interceptExits()];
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
 * Call this before a fault of which a right program may die, such as a cut connection. Until the returned function is called, the uncaught errors and failing
 * exits of the present run go to `kill`.
 */
export function expectUncaughtErrors(kill: Kill): () => void {
  const watch = context.getStore();
  watch?.kills.add(kill);
  return () => void watch?.kills.delete(kill);
}

/**
 * The watch of the present run, and then those of the other runs of the same target. A connection pool or a timer keeps the context of
 * the run that has created it, so its error may well be due to a fault in another run that shares it.
 */
function responsibleWatches(): readonly UncaughtErrorWatch[] {
  const present = context.getStore();
  if (present === undefined) return [];
  const ofTarget = [...openWatches].filter(({ target }) => target === present.target);
  return ofTarget.toSorted((one, other) => Number(other === present) - Number(one === present));
}

/** Kills the instances of the first responsible run that expects a death. Returns whether there is such a run. */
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
function handleUncaughtError(error: unknown): boolean {
  /** The harness throws these into work that goes on after its case has ended. */
  if (error instanceof CouldNotRun || error instanceof NotApplicable) return true;
  if (!isFailedAssertion(error) && killAfterFault(error)) return true;
  return responsibleWatches().some((watch) => watch.onUnexpected?.(error) === true);
}

/**
 * Wraps `process.emit`, so that an error that is dealt with reaches no listener, not even the test runner's. Node's own means for this,
 * `setUncaughtExceptionCaptureCallback`, throws once a package such as Sentry 7 has loaded `node:domain`.
 */
function interceptErrors(): () => void {
  return wrapMethod(realProcess, 'emit', (emit, [event, error]) => {
    const isUncaughtError = event === 'uncaughtException' || event === 'unhandledRejection';
    if (isUncaughtError && handleUncaughtError(error)) return true;
    /** The listeners of the process are no part of a target. If one exits, as after Ctrl-C, the process must end. */
    return context.getStore() === undefined ? emit() : context.run(undefined, emit);
  });
}

/**
 * Turns an expected exit into a kill, since many programs exit when a connection breaks. `process.exit` then returns, so the code after
 * the call runs on, in an instance that counts as dead. This wraps `process` and not `realProcess`, since a target under Jest calls the copy.
 */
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
