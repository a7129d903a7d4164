/** For servers that nobody closes, since later suites of this process use them again. */
import { realProcess } from '../real-process.ts';
import type { Process } from './process.ts';

/** All servers share one listener, since Node prints a warning at the eleventh. */
const stopSignals = new Map<Process, NodeJS.Signals>();

function stopAll(): void {
  for (const [server, signal] of stopSignals) if (server.exit === undefined) server.signal(signal);
}

/** From now on the server does not keep this process alive, and gets the signal when this process exits. */
export function stopAtExit(server: Process, signal: NodeJS.Signals): void {
  server.detach();
  if (stopSignals.size === 0) realProcess.once('exit', stopAll);
  stopSignals.set(server, signal);
}
