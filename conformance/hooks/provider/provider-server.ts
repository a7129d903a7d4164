/** The provider on a loopback port. It finds the call that a request belongs to, and gives it the fault that is due. */
import type { IncomingMessage } from 'node:http';
import { cut, send } from '../../../effects/provider/http-exchange.ts';
import { httpRequest, jsonReply } from '../../../effects/provider/request.ts';
import { type Answered, OutlivingServer } from '../../../harness/process/wire/outliving-server.ts';
import { execute } from '../../../harness/search/executor.ts';
import { NO_FAULT } from '../../../harness/search/faults.ts';
import { sleep, within } from '../../../io/clock.ts';
import { keyOf } from '../../../kit/sink/provider-key.ts';
import type { TimelineEvent } from '../../../properties/results/timeline.ts';
import type { Called, Fault, History, Order, Sent } from '../trial/history.ts';
import type { Books, Entry } from './books.ts';

/** Long enough for calls that began together to meet. */
const SLOW_MS = 150;
/** Less than the kit waits, so that a hook without a timeout of its own still ends within its call. */
const SILENT_MS = 8_000;
const CHANGED = { draft: '', held: 'a hold is MADE', stands: 'it TAKES EFFECT', gone: 'a hold ends' } as const;

export class ProviderServer extends OutlivingServer {
  readonly books: Books;
  /** Several orders were open, and a request named none of them. */
  isAmbiguous = false;
  private history: History = { orders: [], calls: [], events: [] };
  private killHooks: () => Promise<void> = async () => {};
  private readonly owners = new Map<Entry | string, Order>();
  private readonly late: (() => Promise<unknown>)[] = [];

  constructor(books: Books) {
    super();
    this.books = books;
  }

  /** A trial begins, whose history gets the requests. */
  serve(history: History, killHooks: () => Promise<void>): void {
    this.history = history;
    this.killHooks = killHooks;
  }

  get url(): string {
    return this.base;
  }

  entriesOf(order: Order, state: Entry['state']): readonly Entry[] {
    return this.books.entries.filter((entry) => entry.state === state && this.owners.get(entry) === order);
  }

  /** Without those that were made where no reserve has asked, such as the mark of a release under a wrong id. */
  endedHoldsOf(order: Order): readonly Entry[] {
    const calls = this.history.calls.filter((each) => each.order === order);
    const paths = calls.flatMap(({ hook, sent }) => (hook === 'reserve' ? sent.map(({ path }) => path) : []));
    const changes = calls
      .flatMap(({ sent }) => sent)
      .flatMap((each) => (paths.includes(each.path) ? each.changes : []));
    return this.entriesOf(order, 'gone').filter((gone) => changes.some(({ entry }) => entry === gone));
  }

  async deliverLate(): Promise<void> {
    for (const deliver of this.late.splice(0)) await deliver();
  }

  protected async answer({ method = '', url = '', headers }: IncomingMessage, body = ''): Promise<Answered> {
    const request = httpRequest({ method, url, headers, body: Buffer.from(body) });
    const called = this.callerOf(method, `${url} ${JSON.stringify(headers)} ${body}`);
    if (called === undefined) {
      const reply = await this.books.carryOut(request, false);
      return (response) => send(response, reply);
    }
    const { order } = called;
    const name = `${method} ${url} ${headers['idempotency-key'] ?? ''}`;
    const isNamed = method !== 'POST' || 'idempotency-key' in headers;
    const owner = this.owners.get(name) ?? order;
    const isShared = isNamed && owner !== order && (method !== 'GET' || order.parent === undefined);
    if (!this.owners.has(name)) this.owners.set(name, order);
    const fault = called.outcome === undefined ? called.plan?.(called.sent.length, method !== 'GET') : undefined;
    const sent: Sent = { path: request.path, fault, isWrite: method !== 'GET', changes: [], isShared };
    called.sent.push(sent);
    const record = (kind: TimelineEvent['kind'], text: string) =>
      this.history.events.push({ type: 'request', called, kind, text });
    const carryOut = async (verb: string, ending?: string) => {
      const before = this.books.entries.map(({ state }) => state);
      const reply = await this.books.carryOut(request, order.isDeclined === true);
      for (const [index, entry] of this.books.entries.entries()) {
        if (!this.owners.has(entry)) this.owners.set(entry, order);
        const isOwn = this.owners.get(entry.reverses ?? entry) === ((entry.reverses && order.parent) ?? order);
        if (entry.state !== (before[index] ?? 'draft')) sent.changes.push({ entry, to: entry.state, isOwn });
      }
      const change = sent.changes.findLast(({ isOwn }) => !isOwn) ?? sent.changes.at(-1);
      const did =
        change &&
        `${CHANGED[change.to]}${change.isOwn ? '' : ` for ${this.owners.get(change.entry.reverses ?? change.entry)?.name}`}; `;
      const text = `${verb} ${method} ${url}: ${did ?? ''}${ending ?? `answered ${reply.status}`}`;
      record(change === undefined ? 'message' : 'effect', text);
      return reply;
    };
    let truth = jsonReply(200, {});
    const due = fault ?? NO_FAULT;
    await execute<Fault>(due, {
      wait: () => sleep(SLOW_MS),
      carryOut: async ({ effect, text }) => {
        if (effect === 'late') this.late.push(() => carryOut('had sent', 'it arrives only now'));
        else truth = await carryOut('sends', text || undefined);
      },
      kill: () => this.killHooks(),
      answer: ({ effect, reply, text }) => {
        if (effect !== 'now') record('fault', `sends ${method} ${url}: ${text}`);
        return reply === 'silence' && within(called.ended, SILENT_MS);
      },
    });
    const { reply } = due;
    if (typeof reply === 'number') truth = jsonReply(reply, { error: { type: 'api_error' } });
    return reply === 'none' || reply === 'silence'
      ? null
      : (response) => (reply === 'cut' ? cut : send)(response, truth);
  }

  /** Work in the background belongs to an unclear post of the order that it names, or else to the last call. */
  private callerOf(method: string, text: string): Called | undefined {
    const words = text.split(/\W+/);
    const namedIn = (calls: readonly Called[]): Called | undefined =>
      calls.find(({ order }) => text.includes(keyOf(order.call))) ??
      calls.find(({ order }) => this.books.compared.length > 0 && words.includes(String(order.call.act.amount)));
    const open = this.history.calls.filter(({ outcome }) => outcome === undefined);
    const unclear = this.history.calls.filter(({ hook, order }) => hook === 'post' && order.phase === 'posting');
    const named = namedIn(open) ?? (method === 'POST' ? namedIn(unclear) : undefined);
    const last = open.at(-1) ?? this.history.calls.at(-1);
    this.isAmbiguous ||= named === undefined && open.some(({ order }) => order !== last?.order);
    return open.length > 1 && open.every(({ order }) => order === named?.order) ? last : (named ?? last);
  }
}
