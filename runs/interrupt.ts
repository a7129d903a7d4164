/** Which signal first asked this process to end, as the command reports it. */
let heard: NodeJS.Signals | undefined;

export function interruptedBy(signal: NodeJS.Signals): void {
  heard ??= signal;
}

/** True after Ctrl-C. Another signal may be the timeout of a CI job, and then the target may be what hangs. */
export const isStoppedByHand = (): boolean => heard === 'SIGINT';

/** After any signal but Ctrl-C, the process has only seconds left. */
export const isBeingTerminated = (): boolean => heard !== undefined && !isStoppedByHand();
