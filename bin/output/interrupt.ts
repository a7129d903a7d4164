/** Lets a command stop in good order on Ctrl-C (SIGINT), SIGTERM or SIGHUP. `watchdog.ts` handles a main thread that is too busy to react. */
import { EXIT } from '../../runs/exit-code.ts';
import { interruptedBy } from '../../runs/interrupt.ts';
import { exitWithoutResult, markWorkAsFinished, SIGNALS, setWatchdogTimeout } from './watchdog.ts';

/** The time that the work gets to stop after SIGTERM or SIGHUP. Docker kills after 10 s. Ctrl-C has no limit, since a person can press it again. */
const GRACE_MS = 5_000;
/** How long the main thread may stay unresponsive after a signal, before the watchdog ends the process. */
const BUSY_MS = 3_000;

/**
 * Calls `first` at the first signal. Only a second Ctrl-C ends the process at once, since `timeout` sends its SIGTERM twice: to its child and to its group.
 * Returns a function to call when the work has ended.
 */
export function onInterrupt(first: () => void): () => void {
  setWatchdogTimeout(BUSY_MS);
  const received: NodeJS.Signals[] = [];
  let grace: NodeJS.Timeout | undefined;
  const onSignal = (signal: NodeJS.Signals) => {
    interruptedBy(signal);
    if (signal === 'SIGINT' && received.includes(signal)) process.exit(EXIT.interrupted);
    if (signal !== 'SIGINT') grace ??= setTimeout(exitWithoutResult, GRACE_MS).unref();
    if (received.push(signal) === 1) first();
  };
  for (const signal of SIGNALS) process.on(signal, onSignal);
  return () => {
    /** After a signal the listeners stay, so that its repeat does not cut the report short. */
    if (received.length > 0) markWorkAsFinished();
    else for (const signal of SIGNALS) process.removeListener(signal, onSignal);
    /** A result that has come at the last moment still gets the time to be printed. */
    grace?.refresh();
  };
}
