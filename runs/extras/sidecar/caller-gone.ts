import type { IncomingMessage } from 'node:http';
import { setImmediate as nextTurn } from 'node:timers/promises';

/**
 * Whether the caller of a request has hung up. A server that has stood still finds each request and the end of its
 * connection together, but Node.js reads that end one turn of its event loop later.
 */
export async function hasCallerGone({ socket }: IncomingMessage): Promise<boolean> {
  await nextTurn();
  await nextTurn();
  return socket.destroyed || socket.readableEnded;
}
