/**
 * Puts the `timeout` of `http.request` on the clock of a function. Node keeps the timers of sockets to itself, so they do not pass the
 * `setTimeout` that the clock replaces.
 */
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { ClientRequest } from 'node:http';
import type { Socket } from 'node:net';
import type { SkippingClock } from '../../harness/clock/skipping-clock.ts';
import { isObject } from '../../io/values.ts';

const REQUEST_SENT = 'http.client.request.start';

export class SocketTimeouts {
  /** The connections on which this process has sent a request. */
  private readonly sockets = new Set<Socket>();

  constructor() {
    subscribe(REQUEST_SENT, this.noteRequest);
  }

  /** Starts a timer on the clock for the timeout of the connection from this port, if there is one. Returns the timer. */
  startTimerOnClock(port: number | undefined, clock: SkippingClock): NodeJS.Timeout | undefined {
    const socket = [...this.sockets].find(({ localPort, destroyed }) => localPort === port && !destroyed);
    if (!socket?.timeout) return undefined;
    return clock.inside(() => setTimeout(() => socket.emit('timeout'), socket.timeout));
  }

  close(): void {
    unsubscribe(REQUEST_SENT, this.noteRequest);
  }

  private readonly noteRequest = (message: unknown): void => {
    const socket = isObject(message) && message.request instanceof ClientRequest ? message.request.socket : null;
    if (socket !== null) this.sockets.add(socket);
  };
}
