/** Lets a command stop in good order on Ctrl-C (SIGINT), SIGTERM or SIGHUP. `watchdog.ts` handles a main thread that is too busy to react. */
import { EXIT } from '../../runs/exit-code.ts';
import { interruptedBy } from '../../runs/interrupt.ts';
import { exitWithoutResult, markWorkAsFinished, SIGNALS, setWatchdogTimeout } from './watchdog.ts';

/** The time that the work gets to stop after SIGTERM or SIGHUP. Docker kills after 10 s. Ctrl-C has no limit, since a person can press it again. */
const GRACE_MS = 5_000;
/** How long the main thread may stay unresponsive after a signal, before the watchdog ends the process. */
const BUSY_MS = 3_000;

/** Calls `first` at the first signal. A second signal ends the process at once. Returns a function that stops listening. */
export function onInterrupt(first: () => void): () => void {
  setWatchdogTimeout(BUSY_MS);
  let isAsked = false;
  let grace: NodeJS.Timeout | undefined;
  const onSignal = (signal: NodeJS.Signals) => {
    interruptedBy(signal);
    if (isAsked) process.exit(EXIT.interrupted);
    isAsked = true;
    if (signal !== 'SIGINT') grace = setTimeout(exitWithoutResult, GRACE_MS).unref();
    first();
  };
  for (const signal of SIGNALS) process.on(signal, onSignal);
  return () => {
    if (isAsked) markWorkAsFinished();
    /** A result that has come at the last moment still gets the time to be printed. */
    grace?.refresh();
    for (const signal of SIGNALS) process.removeListener(signal, onSignal);
  };
}
