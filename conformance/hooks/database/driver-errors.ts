/**
 * A driver whose connection breaks may throw where nobody catches it, which ends a process in production. If the harness has caused
 * that for hooks in the test's own process, it counts as a kill of those hooks, and must not reach the test runner.
 */
import { realProcess } from '../../../io/real-process.ts';

type Emit = (event: string, ...values: unknown[]) => boolean;

/** The hooks that have had a fault, each as the function that kills them. */
const expecting = new Set<(error: unknown) => void>();
let restorers: readonly (() => void)[] = [];

/** It has a code, or was made in a package. A failed assertion may be that of a test which runs beside the suite. */
function isOfDriver(error: unknown): boolean {
  const { name, code, stack, matcherResult } = Object(error);
  if (name === 'AssertionError' || matcherResult !== undefined) return false;
  const [firstFrame = ''] = /^\s+at .*/m.exec(String(stack)) ?? [];
  return code !== undefined || firstFrame.includes('node_modules');
}

/** Whether the error is dealt with. */
export function takeDriverError(error: unknown): boolean {
  if (expecting.size === 0 || ![error, Object(error).cause].some(isOfDriver)) return false;
  for (const kill of expecting) kill(error);
  return true;
}

/** A test runner listens for unhandled rejections itself, so they never become uncaught exceptions. */
function interceptRejections(): () => void {
  const emit = realProcess.emit as Emit;
  const intercepting: Emit = (event, ...values) =>
    (event === 'unhandledRejection' && takeDriverError(values[0])) || emit.call(realProcess, event, ...values);
  Object.assign(realProcess, { emit: intercepting });
  return () => {
    if (realProcess.emit === intercepting) Object.assign(realProcess, { emit });
  };
}

/** The frames of a package that emits an event. A signal is emitted by the process. */
const EVENT_OF_PACKAGE = /at (?!process\.)\S+\.emit \(node:.*\n\s+at .*node_modules/;

/** It is common to end the process in the listener for the errors of a pool, so that it is started anew. */
function interceptExits(): () => void {
  const { exit } = process;
  const intercepting = (...values: Parameters<typeof exit>): void => {
    const [code] = values;
    const error = new Error(`a listener has called process.exit(${code})`);
    if (!code || !EVENT_OF_PACKAGE.test(String(error.stack))) exit.apply(process, values);
    else for (const kill of expecting) kill(error);
  };
  Object.assign(process, { exit: intercepting });
  return () => {
    if (process.exit === intercepting) Object.assign(process, { exit });
  };
}

/** Until the returned function is called, such errors go to `kill`. */
export function expectDriverErrors(kill: (error: unknown) => void): () => void {
  if (expecting.size === 0) restorers = [interceptRejections(), interceptExits()];
  expecting.add(kill);
  return () => {
    if (expecting.delete(kill) && expecting.size === 0) for (const restore of restorers) restore();
  };
}
