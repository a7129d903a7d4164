/**
 * JSON-RPC 2.0 in both directions over a wire: requests with ids of our own, answers in any order, calls that nest.
 * Nothing here knows a method, and the callers validate. A request never rejects: its reply says how it ended.
 */

import { preciseTime } from '../../../io/clock.ts';
import { clearTimeout, setImmediate, setTimeout } from '../../../io/timers.ts';
import { ERROR_CODES, type RpcError } from '../../../kit/contract/errors.ts';
import type { LineFaults, Wire, WireError, WireListener } from './wire.ts';

export type Reply =
  | Arrived
  /** It was still open when the other end went away, or its answer is not awaited any more. */
  | { readonly kind: 'gone'; readonly why: string }
  /** It was answered with what is no message. */
  | { readonly kind: 'no message'; readonly why: string }
  /** No answer came in the time that it was given; `soFar`: what came of one. */
  | { readonly kind: 'silence'; readonly soFar: string | undefined };

/** An answer that the other end sent. */
export type Arrived =
  | { readonly kind: 'result'; readonly result: unknown }
  | { readonly kind: 'error'; readonly error: RpcError };

/** What a call of the other end gets; `silence`: nothing, ever. `after`: done in the moment in which it was sent. */
export type Served =
  | { readonly kind: 'result'; readonly result: object; readonly after?: () => void }
  | { readonly kind: 'error'; readonly error: RpcError }
  | { readonly kind: 'silence' };

export interface PeerListener {
  /** A promise only if the answer takes time: most calls are served at once. */
  serve(method: string, params: unknown): Served | Promise<Served>;
  onNotification(method: string, params: unknown): void;
  /** What it said that has no place in the contract: an answer to nothing, a message of no kind. */
  onAnomaly(what: string): void;
}

/** More open calls than this are a flood, and so are more lines that are no message. */
const MOST_OPEN = 1000;
const MOST_NOISE = 1000;

/**
 * Patience is spent in stretches of at most so many ms. If this process was busy for longer, it read no answer in that
 * time, and the other end may be in this process too: the rest of such a stretch is not held against it.
 */
const STRETCH_MS = 100;

interface OpenRequest {
  readonly resolve: (reply: Reply) => void;
  readonly arrived: ((reply: Arrived) => void) | undefined;
  /** By the patience that was spent, in ms. */
  readonly until: number;
}

export class Peer {
  private readonly ears: PeerListener;
  private readonly wire: Wire;
  /** Requests that are not awaited any more stay in it, because a late answer is no oddity. */
  private readonly open = new Map<number, OpenRequest | 'given up'>();
  /** One for all that is open: a timer for each request would cost as much as the request. */
  private watch: NodeJS.Timeout | undefined;
  /** In ms, without the stretch that the watch is in. */
  private spent = 0;
  private stretch = { since: 0, ms: 0 };
  private lastId = 0;
  private serving = 0;
  private noise = 0;
  /** Lines that were no message, and may be answered with an error without an id. */
  private unread = 0;
  /** Why it was closed; undefined while it is not. */
  private end: string | undefined;

  constructor(connect: (listener: WireListener) => Wire, ears: PeerListener) {
    this.ears = ears;
    this.wire = connect({
      onMessage: (message) => this.hear(message),
      onError: (trouble) => this.suffer(trouble),
    });
  }

  get whyClosed(): string | undefined {
    return this.end;
  }

  /** Undefined if the wire does not consist of lines. */
  get lines(): LineFaults | undefined {
    const { lines } = this.wire;
    if (lines === undefined) return undefined;
    return {
      arriveInPieces: () => lines.arriveInPieces(),
      sendInvalidLine: (line) => {
        this.unread++;
        lines.sendInvalidLine(line);
      },
    };
  }

  /**
   * `arrived` is called in the moment in which the answer's line is read, before the next line is. The promise resolves
   * a little later, when other lines may have been read already.
   */
  request(
    method: string,
    params: object,
    responseTimeoutMs: number,
    arrived?: (reply: Arrived) => void,
  ): Promise<Reply> {
    if (this.end !== undefined) return Promise.resolve({ kind: 'gone', why: this.end });
    const id = ++this.lastId;
    return new Promise((resolve) => {
      if (this.watch === undefined) this.watchFor(responseTimeoutMs);
      const sinceThen = this.inThisStretch();
      this.open.set(id, { resolve, arrived, until: this.spent + sinceThen + responseTimeoutMs });
      if (sinceThen + responseTimeoutMs < this.stretch.ms) {
        this.spent += sinceThen;
        this.watchFor(responseTimeoutMs);
      }
      this.wire.send({ jsonrpc: '2.0', id, method, params });
    });
  }

  private inThisStretch(): number {
    return Math.min(preciseTime() - this.stretch.since, this.stretch.ms);
  }

  private watchFor(responseTimeoutMs: number): void {
    clearTimeout(this.watch);
    this.stretch = { since: preciseTime(), ms: Math.min(responseTimeoutMs, STRETCH_MS) };
    this.watch = setTimeout(() => {
      this.spent += this.stretch.ms;
      this.stretch = { since: preciseTime(), ms: 0 };
      /** An answer that came while this process was busy is read before this. */
      setImmediate(() => this.giveUp());
    }, this.stretch.ms);
  }

  /** Ends the requests that have waited long enough, and watches on for the others. */
  private giveUp(): void {
    this.watch = undefined;
    let next = Number.POSITIVE_INFINITY;
    for (const [id, request] of this.open) {
      if (request === 'given up') continue;
      if (request.until > this.spent) next = Math.min(next, request.until);
      else {
        this.open.set(id, 'given up');
        request.resolve({ kind: 'silence', soFar: this.wire.soFar?.(id) });
      }
    }
    if (next < Number.POSITIVE_INFINITY) this.watchFor(next - this.spent);
  }

  /** Ends all open requests. Later messages are ignored. */
  close(why: string): void {
    if (this.isClosed) return;
    this.end = why;
    this.wire.close();
    clearTimeout(this.watch);
    for (const request of this.open.values()) if (request !== 'given up') request.resolve({ kind: 'gone', why });
    this.open.clear();
  }

  private get isClosed(): boolean {
    return this.end !== undefined;
  }

  private suffer(trouble: WireError): void {
    if (this.isClosed) return;
    if (trouble.kind === 'no answer') {
      const { id, isThere, why } = trouble;
      this.resolve(id, { kind: isThere ? 'no message' : 'gone', why });
      return;
    }
    if (trouble.kind === 'not a message') {
      if (++this.noise > MOST_NOISE) {
        this.close('it prints what is no message');
        return;
      }
      this.ears.onAnomaly(`line ${trouble.line} of its output is no message (${trouble.why}): ${trouble.quoted}`);
      return;
    }
    this.close(trouble.what);
  }

  private hear(message: unknown): void {
    if (this.isClosed) return;
    if (typeof message !== 'object' || message === null || Array.isArray(message)) {
      this.ears.onAnomaly('a message that is no JSON object (batches are not part of the contract)');
      return;
    }
    const { id, method, params, result, error } = message as Readonly<Record<string, unknown>>;
    if (typeof method === 'string') {
      if (id === undefined) this.ears.onNotification(method, params);
      else void this.answer(id, method, params);
      return;
    }
    if (typeof id !== 'number') {
      /** The answer to a line that was no message. */
      if (id === null && error !== undefined && this.unread > 0) {
        this.unread--;
        return;
      }
      const said = error === undefined ? '' : `: error ${errorIn(error).code} ${errorIn(error).message}`;
      this.ears.onAnomaly(`a message with neither a method nor the id of a request${said}`);
      return;
    }
    const isOpen = this.resolve(
      id,
      error === undefined ? { kind: 'result', result } : { kind: 'error', error: errorIn(error) },
    );
    if (!isOpen) this.ears.onAnomaly(`an answer to request ${id}, which is not open`);
  }

  /** False if no such request was made, or if it was answered before. */
  private resolve(id: unknown, reply: Reply): boolean {
    const request = this.open.get(id as number);
    if (request !== undefined && request !== 'given up') {
      if (reply.kind === 'result' || reply.kind === 'error') request.arrived?.(reply);
      request.resolve(reply);
    }
    return this.open.delete(id as number);
  }

  private async answer(id: unknown, method: string, params: unknown): Promise<void> {
    if (this.serving >= MOST_OPEN) {
      this.close(`it had ${MOST_OPEN} calls open at once`);
      return;
    }
    this.serving++;
    const served = await this.ears.serve(method, params);
    this.serving--;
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
  const { code, message, data } = Object(error) as Readonly<Record<string, unknown>>;
  const { kind, reasonCode } = Object(data) as Readonly<Record<string, unknown>>;
  return {
    code: typeof code === 'number' ? code : ERROR_CODES.indefinite,
    message: typeof message === 'string' ? message : '',
    data: {
      ...(kind === 'definite' || kind === 'indefinite' ? { kind } : {}),
      ...(typeof reasonCode === 'string' ? { reasonCode } : {}),
    },
  };
}
