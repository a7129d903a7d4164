/**
 * Lets the relay send several requests on one connection to the vendor's service, since a new connection costs both sides more than a small
 * request does. A kept connection must never disturb the service, so all of these must hold:
 *
 * - The hooks keep their own connection too, and their request has arrived as a whole.
 * - The service says how long it keeps an idle connection, as by `Keep-Alive: timeout=5`. A service that says nothing may serve only one
 *   connection at a time, or close a connection just when the next request is sent.
 * - No kept connection has broken so far.
 */
import { Agent, type ClientRequest, type IncomingMessage } from 'node:http';

/** The relay closes a connection that was idle for so long, which is well before the service does. */
const IDLE_MS = 500;
const SHORTEST_TIMEOUT_SECONDS = 2;

const keepsOwnConnection = ({ httpVersion, headers }: IncomingMessage): boolean =>
  httpVersion === '1.1' && !/\bclose\b/i.test(headers.connection ?? '');

function promisesToKeep({ headers }: IncomingMessage): boolean {
  const [, seconds] = /\btimeout=(\d+)/i.exec(String(headers['keep-alive'])) ?? [];
  return Number(seconds) >= SHORTEST_TIMEOUT_SECONDS;
}

export class KeptConnections {
  /** The timeout ends only an idle connection. */
  private readonly agent = new Agent({ keepAlive: true, timeout: IDLE_MS });
  private isGivenUp = false;

  /** `end` closes all connections. */
  constructor(end: AbortSignal) {
    end.addEventListener('abort', () => this.agent.destroy());
  }

  /** Returns the agent for this request of the hooks, or false if the request needs a connection of its own. */
  agentFor(request: IncomingMessage): Agent | false {
    return !this.isGivenUp && request.readableEnded && keepsOwnConnection(request) && this.agent;
  }

  /** Call this with each request that has got the agent, once the header of its reply has arrived. */
  noteReply(outgoing: ClientRequest, reply: IncomingMessage): void {
    if (!promisesToKeep(reply)) this.stopReusing();
    if (this.isGivenUp) outgoing.shouldKeepAlive = false;
  }

  /** From now on, each request gets a connection of its own. */
  stopReusing(): void {
    this.isGivenUp = true;
    for (const socket of Object.values(this.agent.freeSockets).flat()) socket?.destroy();
  }
}
