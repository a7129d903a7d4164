/**
 * A process that listens to a signal is not ended by it, and its listener runs only between two pieces of work. A user's
 * machine or module may take any time for one. So once anything listens, a second thread listens too, and ends the process
 * if the main thread does not come round.
 */
import { closeSync } from 'node:fs';
import { constants } from 'node:os';
import { Worker } from 'node:worker_threads';
import { EXIT } from '../../runs/exit.ts';
import { note } from './terminal.ts';

export const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** The main thread is asked so often, and killed if it is still there so long after it was interrupted. */
const WATCH = { everyMs: 250, dyingMs: 2_000 } as const;
/** How long it may be busy after a signal. A queue's worker or a server first ends the work that it has begun. */
let patienceMs = 9_000;
let isWorkOver = false;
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

/** For a command that can drop its work. Call it before listening. */
export function allowBusyFor(ms: number): void {
  patienceMs = ms;
}

/** From now on the command only prints its result and clears up. */
export function noteEndOfWork(): void {
  isWorkOver = true;
}

export function endUnfinished(): never {
  if (!isWorkOver) note('interrupted: the work did not stop in time, so there is no result');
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
export function watchSignals(): void {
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
  process.on(STUCK, endUnfinished);
}
