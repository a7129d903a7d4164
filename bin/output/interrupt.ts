/** Ctrl-C, and what else asks a command to end. */
import { EXIT } from '../../runs/exit-code.ts';
import { interruptedBy } from '../../runs/interrupt.ts';
import { allowBusyFor, endUnfinished, noteEndOfWork, SIGNALS } from './watchdog.ts';

/** For ending in good order, unless a person waits for that. Docker kills after 10 s. */
const GRACE_MS = 5_000;
const BUSY_MS = 3_000;

/** `first`: called once, to end in good order. A second signal ends the process at once. Returns a function that stops listening. */
export function onInterrupt(first: () => void): () => void {
  allowBusyFor(BUSY_MS);
  let isAsked = false;
  let grace: NodeJS.Timeout | undefined;
  const hear = (signal: NodeJS.Signals) => {
    interruptedBy(signal);
    if (isAsked) process.exit(EXIT.interrupted);
    isAsked = true;
    if (signal !== 'SIGINT') grace = setTimeout(endUnfinished, GRACE_MS).unref();
    first();
  };
  for (const signal of SIGNALS) process.on(signal, hear);
  return () => {
    if (isAsked) noteEndOfWork();
    /** A result that has come at the last moment still gets the time to be printed. */
    grace?.refresh();
    for (const signal of SIGNALS) process.removeListener(signal, hear);
  };
}
