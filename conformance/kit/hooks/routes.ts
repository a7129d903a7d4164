/**
 * The routes of an existing API as hooks. A status alone proves little, so every answer is read from the state that the
 * API shows afterwards.
 */
import { type Answered, itemsIn, stateIn, UnreadableList } from '../../io/listing.ts';
import { asText, fieldOf, jsonIn, pointedAt } from '../../io/values.ts';
import type { HookCall, HookName } from '../sink/hooks.ts';
import { keyOf } from '../sink/provider-key.ts';
import { type Binding, type BoundRoute, evaluate, requestOf, type Sources, sourcesOf, Unfit } from './binding.ts';
import { fetchText, type Heard, responseText, type Transport } from './wire.ts';

type Reply = Answered & { readonly status: number };

const SEE_OTHER = 303;
const isNamed = (state: string): boolean => ['held', 'stands', 'gone'].includes(state);
const isGone = (state: string): boolean => state === 'gone';
const unclear = (states: readonly string[], before = ''): Heard => ({
  outcome: 'unknown',
  why: `${before}"list" shows ${states.join(', ') || 'nothing'}`,
});
const hasIdInPath = ({ path }: BoundRoute): boolean => path.flatMap(sourcesOf).some(({ from }) => from === 'id');

/** The kit keeps `acceptedAs` in its journal. It is kept here too, and at once, since the kit may stop waiting for the answer. */
export function byRoutes(binding: Binding, base: () => Promise<string>): Transport {
  const accepted = new Map<string, string | undefined>();
  return async (hook, given, signal) => {
    const key = keyOf(given);
    const call = { ...given, acceptedAs: accepted.get(key) ?? given.acceptedAs };
    const routes = new Routes(binding, await base(), call, signal);
    routes.onAccepted = (id) => accepted.set(key, id);
    const heard = await routes.answer(hook).catch((error: Error): Heard => {
      /** Its message quotes the answer, which may have acts and secrets. */
      if (error instanceof UnreadableList)
        return { outcome: 'unknown', why: 'the answer to "list" has no JSON at "each"' };
      if (routes.acceptedAs === undefined) throw error;
      return { outcome: 'unknown', why: error.message };
    });
    const { acceptedAs } = routes;
    if (heard.outcome !== 'unknown') accepted.delete(key);
    return heard.outcome !== 'unknown' || acceptedAs === undefined ? heard : { ...heard, acceptedAs };
  };
}

/** One call of a hook. */
export class Routes {
  /** Once the API has answered the first request with a 2xx or 303: its id, which may be empty. */
  acceptedAs: string | undefined;
  onAccepted: (id: string) => void = () => {};
  private readonly binding: Binding;
  private readonly base: string;
  private readonly call: HookCall;
  private readonly signal: AbortSignal;
  private readonly first: BoundRoute;
  private id: string;
  /** Of the items that were seen last. */
  private ids: readonly (string | undefined)[] = [];

  constructor(binding: Binding, base: string, call: HookCall, signal: AbortSignal) {
    this.binding = binding;
    this.base = base.replace(/\/$/, '');
    this.call = call;
    this.signal = signal;
    [this.first] = binding.routes;
    this.id = hasIdInPath(this.first) ? keyOf(call) : call.reservationReference || (call.acceptedAs ?? '');
  }

  async answer(hook: HookName): Promise<Heard> {
    this.acceptedAs = this.call.reservationReference || this.call.acceptedAs;
    if (hook === 'release') return this.release();
    if (hook === 'lookUp') return this.lookUp();
    const isCommit = hook === 'post' && this.first.verb === 'prepare';
    const why = isCommit ? undefined : this.misfit();
    if (why !== undefined) return { outcome: 'refused', why };
    if (isCommit && this.id === '') await this.states();
    const { status, text } = await (isCommit ? this.request('commit') : this.begin());
    const states = await this.states();
    const isDone = hook === 'post' ? states.includes('stands') : states.includes('held') && status < 300;
    if (isDone) return { outcome: 'done', reference: this.id };
    const [isDeclined, isOver] = [this.isRefusal(status, isCommit), states.every(isGone)];
    const isRefused = isCommit ? isDeclined || (isOver && states.length > 0) : isDeclined && isOver;
    if (!isRefused) return unclear(states, `HTTP ${status}, and `);
    return { outcome: 'refused', response: responseText(status, this.withoutVariables(text)) };
  }

  /** After `absent` a `do` is sent again. One that the API has accepted must be seen to have failed first. */
  private async lookUp(): Promise<Heard> {
    const states = await this.states();
    if (states.includes('stands')) return { outcome: 'done', reference: this.id };
    const { acceptedAs, first } = this;
    const isListed = this.ids.some((id) => id === acceptedAs || !id || !acceptedAs || hasIdInPath(first));
    const mayCome = first.verb === 'do' && (states.includes('held') || (acceptedAs !== undefined && !isListed));
    return states.every(isNamed) && !mayCome ? { outcome: 'absent' } : unclear(states);
  }

  /** A reserve that has left no clear trace may be on its way. It is repeated here, so that the late one changes nothing. */
  private async release(): Promise<Heard> {
    const isUnfit = this.misfit() !== undefined;
    let states: readonly string[] = await this.states().catch((error: unknown) => {
      if (error instanceof Unfit && isUnfit && this.acceptedAs === undefined) return [];
      throw error;
    });
    if (isUnfit && states.length === 0) return this.releaseUnlisted();
    if (states.length === 0 || !states.every(isNamed)) {
      const isRefused = this.isRefusal((await this.begin()).status);
      states = await this.states();
      if (isRefused && states.length === 0) return this.releaseUnlisted();
    }
    if (states.includes('held')) {
      await this.request('abort');
      states = await this.states();
    }
    return states.length > 0 && states.every(isGone) ? { outcome: 'done' } : unclear(states);
  }

  /** A hold that the API has accepted may only have left the page, so it is ended by its id. */
  private async releaseUnlisted(): Promise<Heard> {
    if (this.acceptedAs === undefined) return { outcome: 'absent' };
    const { status } = await this.request('abort');
    const isOver = status < 300 || status === 409 || status === 410 || this.isRefusal(status);
    return isOver ? { outcome: 'absent' } : unclear([], `HTTP ${status} at "abort", and `);
  }

  /** Nothing but its own word for it refuses a commit: that gives up a payment which the others count on. */
  private isRefusal(status: number, isCommit = false): boolean {
    return status === this.binding.refusal || (!isCommit && (status === 400 || status === 422));
  }

  /** Why one of the requests could not carry the act. All are tried before the first is sent. */
  private misfit(): string | undefined {
    const { routes, where = [] } = this.binding;
    const sourcesFor = (verb: string): Sources => ({ ...this.sources(verb), id: this.id || 'id' });
    try {
      for (const route of routes) requestOf(route, sourcesFor(route.verb));
      for (const [, term] of where) evaluate(term, sourcesFor('list'));
      return undefined;
    } catch (error) {
      if (error instanceof Unfit) return error.message;
      throw error;
    }
  }

  /** An API may echo a request, whose variables may be secrets. */
  private withoutVariables(text: string): string {
    const terms = this.binding.routes.flatMap(({ path, headers, body = '' }) => [
      ...path,
      ...headers.map(([, term]) => term),
      body,
    ]);
    const secrets = terms
      .flatMap(sourcesOf)
      .flatMap((term) => (term.from === 'constant' && term.variable && term.value ? String(term.value) : []));
    return secrets.reduce((hidden, secret) => hidden.replaceAll(secret, '***'), text);
  }

  private async begin(): Promise<Reply> {
    const reply = await this.request(this.first.verb);
    const { status, json } = reply;
    if (status >= 300 && status !== SEE_OTHER) return reply;
    /** A `do` that is sent again may make another payment than the one that has failed. */
    const isKept = this.id !== '' && (this.first.verb !== 'do' || hasIdInPath(this.first));
    if (!isKept) this.id = asText(pointedAt(json, this.binding.idAt)) ?? '';
    this.acceptedAs = this.id;
    this.onAccepted(this.id);
    return reply;
  }

  /** Of all that the API has for this key. It learns the id of a hold on the way. */
  async states(): Promise<readonly string[]> {
    const { listing, idAt } = this.binding;
    const items = await this.items();
    this.ids = items.map((item) => asText(fieldOf(item, idAt.split('/').at(-1) ?? '')));
    return items.map((item, index) => {
      const state = stateIn(listing, item) ?? `"${pointedAt(item, listing.state ?? '')}", which the file does not name`;
      if (state !== 'gone') this.id = this.ids[index] ?? this.id;
      return state;
    });
  }

  async items(): Promise<readonly unknown[]> {
    const { routes, listing, where, notFound } = this.binding;
    const verb = this.id !== '' && routes.some((each) => each.verb === 'read') ? 'read' : 'list';
    const { path, body = '' } = this.route(verb);
    const needed = [...path, body, ...(where ?? []).map(([, term]) => term)].flatMap(sourcesOf);
    if (this.id === '' && needed.some(({ from }) => from === 'id')) return [];
    const reply = await this.request(verb);
    if (reply.status === 404 && verb === 'list' && this.acceptedAs === undefined) {
      if (notFound === 'absent') return [];
      throw new Error('HTTP 404 at "list"; if the API itself answers so for an unknown order, add "absent": 404 there');
    }
    if (reply.status !== 200) throw new Error(`HTTP ${reply.status} at "${verb}"`);
    if (verb === 'read') return [reply.json];
    const sources = this.sources(verb);
    const { order, id, act } = sources;
    return itemsIn(listing, reply, (name) => fieldOf({ ...act, order, id }, name)).filter(
      (item) =>
        where?.every(([pointer, term]) => asText(pointedAt(item, pointer)) === asText(evaluate(term, sources))) ??
        JSON.stringify(item).includes(order),
    );
  }

  private route(verb: BoundRoute['verb']): BoundRoute {
    return this.binding.routes.find((each) => each.verb === verb) as BoundRoute;
  }

  private sources(verb: string): Sources {
    const order = keyOf(this.call);
    return { act: this.call.act, order, key: `${order}-${verb}`, id: this.id };
  }

  /** Sends one route, and draws no conclusion. Throws {@link Unfit} if the route needs what is not known. */
  async request(verb: BoundRoute['verb']): Promise<Reply> {
    const route = this.route(verb);
    const { path, headers, body } = requestOf(route, this.sources(verb));
    const options = { method: route.method, headers, signal: this.signal };
    const { status, text } = await fetchText(`${this.base}${path}`, options, body);
    return { status, text, json: jsonIn(text) };
  }
}
