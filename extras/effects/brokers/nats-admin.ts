/** The harness's own connection to NATS. It only asks JetStream's API, which is too little to need a client library. */
import type { Socket } from 'node:net';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import { lineOf, onOperations, publicationOf } from './nats-frames.ts';

export interface Stream {
  /** The window is in nanoseconds. */
  readonly config: { readonly name: string; readonly duplicate_window?: number };
  readonly state: { readonly messages: number };
}

interface Consumer {
  readonly num_ack_pending: number;
}

interface Response {
  readonly error?: { readonly description: string };
  /** The length of a list, of which one response has only a page. */
  readonly total?: number;
  readonly streams?: readonly Stream[] | null;
  readonly consumers?: readonly Consumer[] | null;
}

const INBOX = '_INBOX.finality';

export class NatsAdmin {
  private readonly socket: Socket;
  /** The callbacks of the open requests, by the subject of the response. Each is called with undefined if the connection closes. */
  private readonly waiting = new Map<string, (payload: Buffer | undefined) => void>();
  private requestCount = 0;

  constructor(socket: Socket, token: string) {
    this.socket = socket;
    onOperations(socket, ({ name, words: [subject = ''], payload }) => {
      if (name === 'PING') socket.write(lineOf('PONG'));
      if (name === 'MSG') this.waiting.get(subject)?.(payload);
    });
    socket.on('close', () => {
      for (const respond of this.waiting.values()) respond(undefined);
    });
    socket.setNoDelay(true).resume();
    socket.write(lineOf('CONNECT', JSON.stringify({ verbose: false, auth_token: token })));
    socket.write(lineOf('SUB', `${INBOX}.*`, '1'));
  }

  get isClosed(): boolean {
    return this.socket.destroyed;
  }

  ping(): void {
    this.socket.write(lineOf('PING'));
  }

  streams(): Promise<readonly Stream[]> {
    return this.list('STREAM.LIST', ({ streams }) => streams);
  }

  consumersOf({ config }: Stream): Promise<readonly Consumer[]> {
    return this.list(`CONSUMER.LIST.${config.name}`, ({ consumers }) => consumers);
  }

  /** Removes all messages of a stream. Returns false if the stream forbids that. */
  async purge({ config }: Stream): Promise<boolean> {
    const { error } = await this.ask(`STREAM.PURGE.${config.name}`);
    return error === undefined;
  }

  /** Deletes a stream with its consumers. */
  async delete({ config }: Stream): Promise<void> {
    const { error } = await this.ask(`STREAM.DELETE.${config.name}`);
    if (error) throw new CouldNotRun('harness', `NATS did not delete the stream ${config.name}: ${error.description}`);
  }

  private async list<T>(api: string, pageIn: (response: Response) => readonly T[] | null | undefined): Promise<T[]> {
    const items: T[] = [];
    for (;;) {
      const response = await this.ask(api, JSON.stringify({ offset: items.length }));
      if (response.error) throw new CouldNotRun('harness', `NATS refused ${api}: ${response.error.description}`);
      const page = pageIn(response) ?? [];
      items.push(...page);
      if (page.length === 0 || items.length >= (response.total ?? 0)) return items;
    }
  }

  private async ask(api: string, request = ''): Promise<Response> {
    const replyTo = `${INBOX}.${++this.requestCount}`;
    const payload = await new Promise<Buffer | undefined>((resolve) => {
      if (this.isClosed) return resolve(undefined);
      this.waiting.set(replyTo, resolve);
      this.socket.write(publicationOf([`$JS.API.${api}`, replyTo], request));
    });
    this.waiting.delete(replyTo);
    if (payload === undefined) throw new CouldNotRun('harness', `NATS closed the connection during ${api}`);
    return JSON.parse(payload.toString());
  }
}
