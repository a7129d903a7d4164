/** Remembers which signal first asked this process to end. The command line sets it, and the library asks it how to end a run. */
let firstSignal: NodeJS.Signals | undefined;

export function interruptedBy(signal: NodeJS.Signals): void {
  firstSignal ??= signal;
}

/** True after Ctrl-C. Another signal may be the timeout of a CI job, and then the target may be what hangs. */
export const wasInterruptedByCtrlC = (): boolean => firstSignal === 'SIGINT';

/** After any signal but Ctrl-C, the process has only seconds left. */
export const isBeingTerminated = (): boolean => firstSignal !== undefined && !wasInterruptedByCtrlC();
