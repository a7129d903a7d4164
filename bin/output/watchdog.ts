/**
 * Makes sure that a signal ends the process even if the main thread is busy. Once a process listens to a signal, the signal does not end it,
 * and the listener runs only when the event loop turns. A user's model or module may block that loop for ever. So a second thread listens too,
 * and then pings the main thread. If the pings get no reply, that thread first interrupts the main thread, and then sends SIGKILL.
 */
import { closeSync } from 'node:fs';
import { constants } from 'node:os';
import { Worker } from 'node:worker_threads';
import { EXIT } from '../../runs/exit.ts';
import { printToStderr } from './terminal.ts';

export const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** `everyMs` is the interval of the pings. `dyingMs` is the time from the interruption of the main thread to SIGKILL. */
const WATCH = { everyMs: 250, dyingMs: 2_000 } as const;
/** How long the main thread may be busy after a signal. A queue's worker or a server first ends the work that it has begun. */
let patienceMs = 9_000;
let isWorkOver = false;
/** The watchdog's thread makes the busy main thread emit this event, whose listener ends the process. */
const STUCK = 'finality:stuck';

/**
 * Node.js gives a thread signals only through its inner binding. The inspector runs code in a thread that is busy, so that
 * the listeners of `exit` still remove processes and folders. A person who presses Ctrl-C once waits for the result.
 */
const THREAD = `
const { parentPort, workerData: { everyMs, patienceMs, dyingMs, signals } } = require('node:worker_threads');
const { Signal } = require('internal/test/binding').internalBinding('signal_wrap');
const interruptAt = Math.ceil(patienceMs / everyMs), killAt = interruptAt + dyingMs / everyMs;
let heard = 0, unanswered = 0, asking;
parentPort.on('message', () => (unanswered = 0));
function ask() {
  parentPort.postMessage('are you there');
  if (++unanswered === killAt) process.kill(process.pid, 'SIGKILL');
  if (unanswered !== interruptAt || !process.features.inspector) return;
  const session = new (require('node:inspector').Session)();
  session.connectToMainThread();
  session.post('Runtime.evaluate', { expression: 'process.emit("${STUCK}")' });
  session.disconnect();
}
for (const [name, number] of signals) {
  const signal = new Signal();
  signal.onsignal = () => {
    if (++heard > 1 || name !== 'SIGINT') asking ??= setInterval(ask, everyMs);
  };
  signal.start(number);
}`;

/** Sets the time that the main thread may be busy. Call it before adding a signal listener, since the thread reads the time at its start. */
export function setWatchdogTimeout(ms: number): void {
  patienceMs = ms;
}

/** From now on the command only prints its result and clears up. */
export function markWorkAsFinished(): void {
  isWorkOver = true;
}

export function exitWithoutResult(): never {
  if (!isWorkOver) printToStderr('interrupted: the work did not stop in time, so there is no result');
  /** Node.js would say that it waits for a debugger. */
  process.once('exit', () => closeSync(2));
  process.exit(EXIT.interrupted);
}

function startThread(): void {
  const { signals } = constants;
  const thread = new Worker(THREAD, {
    eval: true,
    env: {},
    execArgv: ['--expose-internals', '--no-warnings'],
    resourceLimits: { codeRangeSizeMb: 4 },
    workerData: { ...WATCH, patienceMs, signals: SIGNALS.map((name) => [name, signals[name]]) },
  });
  thread.on('message', () => thread.postMessage('yes'));
  /** Without the thread, a signal still takes effect between two pieces of work. */
  thread.on('error', () => {}).unref();
}

/** Call it once, before any command. */
export function installSignalWatchdog(): void {
  let isWatching = false;
  const isSignal = (event: string | symbol): boolean => SIGNALS.some((name) => name === event);
  process.on('newListener', (event: string | symbol) => {
    if (isWatching || !isSignal(event)) return;
    isWatching = true;
    try {
      startThread();
    } catch {
      /** Node.js may forbid a thread, or its options. */
      return;
    }
    /** The thread keeps every signal from ending the process, also one that nobody else listens to any more. */
    for (const name of SIGNALS)
      process.prependListener(name, () => process.listenerCount(name) === 1 && process.exit(EXIT.interrupted));
  });
  process.on(STUCK, exitWithoutResult);
}
