/** Lets a command stop in good order on Ctrl-C (SIGINT), SIGTERM or SIGHUP. `watchdog.ts` handles a main thread that is too busy to react. */
import { EXIT } from '../../runs/exit-code.ts';
import { interruptedBy } from '../../runs/interrupt.ts';
import { exitWithoutResult, markWorkAsFinished, SIGNALS, setWatchdogTimeout } from './watchdog.ts';

/** The time that the work gets to stop after SIGTERM or SIGHUP. Docker kills after 10 s. Ctrl-C has no limit, since a person can press it again. */
const GRACE_MS = 5_000;
/** How long the main thread may stay unresponsive after a signal, before the watchdog ends the process. */
const BUSY_MS = 3_000;
/** A wrapper such as `timeout` passes on the Ctrl-C that this process gets from the terminal too. No person presses the key again within so short a time. */
const SAME_KEYPRESS_MS = 100;

let firstCtrlCAt: number | undefined;

/** Only a second Ctrl-C ends the process at once, since `timeout` sends its SIGTERM to its child and to its group. */
export function exitAtSecondCtrlC(signal: NodeJS.Signals): void {
  if (signal !== 'SIGINT') return;
  const now = performance.now();
  firstCtrlCAt ??= now;
  if (now - firstCtrlCAt > SAME_KEYPRESS_MS) process.exit(EXIT.interrupted);
}

/** Calls `first` at the first signal. Returns a function to call when the work has ended. */
export function onInterrupt(first: () => void): () => void {
  setWatchdogTimeout(BUSY_MS);
  let received = 0;
  let grace: NodeJS.Timeout | undefined;
  const onSignal = (signal: NodeJS.Signals) => {
    interruptedBy(signal);
    if (signal !== 'SIGINT') grace ??= setTimeout(exitWithoutResult, GRACE_MS).unref();
    if (++received === 1) first();
    exitAtSecondCtrlC(signal);
  };
  for (const signal of SIGNALS) process.on(signal, onSignal);
  return () => {
    /** After a signal the listeners stay, so that its repeat does not cut the report short. */
    if (received > 0) markWorkAsFinished();
    else for (const signal of SIGNALS) process.removeListener(signal, onSignal);
    /** A result that has come at the last moment still gets the time to be printed. */
    grace?.refresh();
  };
}
