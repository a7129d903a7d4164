import type { IncomingMessage } from 'node:http';
import { setImmediate as nextTurn } from 'node:timers/promises';

/**
 * Whether the caller of a request has closed its connection. After a stall, the server finds a request and the end of its connection together, but Node.js
 * reads that end one turn of the event loop later. So this waits two turns. `server.ts` uses it to drop abandoned requests.
 */
export async function hasCallerGone({ socket }: IncomingMessage): Promise<boolean> {
  await nextTurn();
  await nextTurn();
  return socket.destroyed || socket.readableEnded;
}
