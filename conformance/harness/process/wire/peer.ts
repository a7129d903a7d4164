/**
 * JSON-RPC 2.0 in both directions over a wire: requests with ids of our own, responses in any order, calls that nest.
 * Nothing here knows a method, and the callers validate. A request never rejects: its reply says how it ended.
 */

import { fieldsOf } from '../../../io/fields.ts';
import { ERROR_CODES, type RpcError } from '../../../kit/contract/errors.ts';
import { DeadlineTimer } from './deadline-timer.ts';
import type { LineFaults, Wire, WireError, WireListener } from './wire.ts';

export type PeerReply =
  | ArrivedResponse
  /** The wire was closed, or the other end could not be reached, before a response came. */
  | { readonly kind: 'gone'; readonly why: string }
  /** The other end responded with something that is no message. */
  | { readonly kind: 'no message'; readonly why: string }
  /** The request has timed out. `soFar` describes the part of a response that has arrived. */
  | { readonly kind: 'silence'; readonly soFar: string | undefined };

/** A response that the other end has sent. */
export type ArrivedResponse =
  { readonly kind: 'result'; readonly result: unknown } | { readonly kind: 'error'; readonly error: RpcError };

/** The response to a call of the other end. With `silence`, none is ever sent. `after` is called right after the result is sent. */
export type ServedResponse =
  | { readonly kind: 'result'; readonly result: object; readonly after?: () => void }
  | { readonly kind: 'error'; readonly error: RpcError }
  | { readonly kind: 'silence' };

export interface PeerListener {
  /** Returns a promise only if the response takes time: most calls are served at once. */
  serve(method: string, params: unknown): ServedResponse | Promise<ServedResponse>;
  onNotification(method: string, params: unknown): void;
  /** The other end has sent something that has no place in the contract, such as a response to no request. */
  onAnomaly(what: string): void;
}

/** The wire is closed if the other end floods it with more open calls or more invalid lines than this. */
const MAX_OPEN_CALLS = 1000;
const MAX_INVALID_LINES = 1000;

interface OpenRequest {
  readonly resolve: (reply: PeerReply) => void;
  readonly arrived: ((reply: ArrivedResponse) => void) | undefined;
  /** A deadline of the `DeadlineTimer`. */
  readonly deadline: number;
}

export class Peer {
  private readonly listener: PeerListener;
  private readonly wire: Wire;
  /** Our requests without a response, by id. One that has timed out stays, so that its late response is no anomaly. */
  private readonly open = new Map<number, OpenRequest | 'timed out'>();
  private readonly timer = new DeadlineTimer(() => this.expireRequests());
  private lastId = 0;
  /** How many calls of the other end are being served. */
  private openCalls = 0;
  private invalidLinesReceived = 0;
  /** The other end may respond to each invalid line that a case has sent with one error without an id. */
  private allowedErrorsWithoutId = 0;
  /** Undefined while the wire is open. */
  private closeReason: string | undefined;

  constructor(connect: (listener: WireListener) => Wire, listener: PeerListener) {
    this.listener = listener;
    this.wire = connect({
      message: (message) => this.receive(message),
      trouble: (error) => this.handleWireError(error),
    });
  }

  get whyClosed(): string | undefined {
    return this.closeReason;
  }

  /** Undefined if the wire does not consist of lines. */
  get lines(): LineFaults | undefined {
    const { lines } = this.wire;
    if (lines === undefined) return undefined;
    return {
      arriveInPieces: () => lines.arriveInPieces(),
      sayNoMessage: (line) => {
        this.allowedErrorsWithoutId++;
        lines.sayNoMessage(line);
      },
    };
  }

  /**
   * `arrived` is called in the moment in which the response's line is read, before the next line is. The promise resolves
   * a little later, when other lines may have been read already.
   */
  request(
    method: string,
    params: object,
    responseTimeoutMs: number,
    arrived?: (reply: ArrivedResponse) => void,
  ): Promise<PeerReply> {
    if (this.closeReason !== undefined) return Promise.resolve({ kind: 'gone', why: this.closeReason });
    const id = ++this.lastId;
    return new Promise((resolve) => {
      this.open.set(id, { resolve, arrived, deadline: this.timer.deadlineIn(responseTimeoutMs) });
      this.wire.send({ jsonrpc: '2.0', id, method, params });
    });
  }

  /** Ends the requests whose deadline has passed, and keeps the timer running for the others. */
  private expireRequests(): void {
    let nextDeadline = Number.POSITIVE_INFINITY;
    for (const [id, request] of this.open) {
      if (request === 'timed out') continue;
      if (this.timer.hasPassed(request.deadline)) {
        this.open.set(id, 'timed out');
        request.resolve({ kind: 'silence', soFar: this.wire.soFar?.(id) });
      } else nextDeadline = Math.min(nextDeadline, request.deadline);
    }
    if (nextDeadline < Number.POSITIVE_INFINITY) this.timer.continueUntil(nextDeadline);
  }

  /** Ends all open requests. Later messages are ignored. */
  close(why: string): void {
    if (this.isClosed) return;
    this.closeReason = why;
    this.wire.close();
    this.timer.stop();
    for (const request of this.open.values()) if (request !== 'timed out') request.resolve({ kind: 'gone', why });
    this.open.clear();
  }

  private get isClosed(): boolean {
    return this.closeReason !== undefined;
  }

  private handleWireError(error: WireError): void {
    if (this.isClosed) return;
    if (error.kind === 'no answer') {
      // `isThere` is true if the other end did respond, but not with a message.
      const { id, isThere, why } = error;
      this.resolve(id, { kind: isThere ? 'no message' : 'gone', why });
      return;
    }
    if (error.kind === 'not a message') {
      if (++this.invalidLinesReceived > MAX_INVALID_LINES) {
        this.close('it prints what is no message');
        return;
      }
      this.listener.onAnomaly(`line ${error.line} of its output is no message (${error.why}): ${error.quoted}`);
      return;
    }
    this.close(error.what);
  }

  private receive(message: unknown): void {
    if (this.isClosed) return;
    if (typeof message !== 'object' || message === null || Array.isArray(message)) {
      this.listener.onAnomaly('a message that is no JSON object (batches are not part of the contract)');
      return;
    }
    const { id, method, params, result, error } = message as Readonly<Record<string, unknown>>;
    if (typeof method === 'string') {
      if (id === undefined) this.listener.onNotification(method, params);
      else void this.serveCall(id, method, params);
      return;
    }
    if (typeof id !== 'number') {
      if (id === null && error !== undefined && this.allowedErrorsWithoutId > 0) {
        this.allowedErrorsWithoutId--;
        return;
      }
      const details = error === undefined ? '' : `: error ${errorIn(error).code} ${errorIn(error).message}`;
      this.listener.onAnomaly(`a message with neither a method nor the id of a request${details}`);
      return;
    }
    const isOpen = this.resolve(
      id,
      error === undefined ? { kind: 'result', result } : { kind: 'error', error: errorIn(error) },
    );
    if (!isOpen) this.listener.onAnomaly(`an answer to request ${id}, which is not open`);
  }

  /** Ends a request. Returns false if no such request was made, or if it has had a response before. */
  private resolve(id: unknown, reply: PeerReply): boolean {
    const request = this.open.get(id as number);
    if (request !== undefined && request !== 'timed out') {
      if (reply.kind === 'result' || reply.kind === 'error') request.arrived?.(reply);
      request.resolve(reply);
    }
    return this.open.delete(id as number);
  }

  private async serveCall(id: unknown, method: string, params: unknown): Promise<void> {
    if (this.openCalls >= MAX_OPEN_CALLS) {
      this.close(`it had ${MAX_OPEN_CALLS} calls open at once`);
      return;
    }
    this.openCalls++;
    const served = await this.listener.serve(method, params);
    this.openCalls--;
    if (this.isClosed || served.kind === 'silence') return;
    this.wire.send(
      served.kind === 'result'
        ? { jsonrpc: '2.0', id, result: served.result }
        : { jsonrpc: '2.0', id, error: served.error },
    );
    if (served.kind === 'result') served.after?.();
  }
}

function errorIn(error: unknown): RpcError {
  const { code, message, data } = fieldsOf(error);
  const { kind, reasonCode } = fieldsOf(data);
  return {
    code: typeof code === 'number' ? code : ERROR_CODES.indefinite,
    message: typeof message === 'string' ? message : '',
    data: {
      ...(kind === 'definite' || kind === 'indefinite' ? { kind } : {}),
      ...(typeof reasonCode === 'string' ? { reasonCode } : {}),
    },
  };
}
