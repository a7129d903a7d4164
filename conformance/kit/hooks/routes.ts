/**
 * A client of an existing API, for one order (one reservation and its payment) during one call of a hook. It sends the routes, reads the order's
 * items, and learns the API's id on the way. `route-hooks.ts` creates it, and decides the hook's outcome. A *term* (`binding.ts`) is a value in a
 * request that is filled in from the act, the order's key or the id.
 */
import { itemsInListResponse, type ListResponseBody, stateOfListedItem } from '../../io/listing.ts';
import { asText, parseUntrustedJson, valueAtDottedName, valueAtJsonPointer } from '../../io/values.ts';
import type { HookCall } from '../sink/hooks.ts';
import { providerKeyOf } from '../sink/provider-key.ts';
import {
  type Binding,
  type BoundRoute,
  evaluate,
  leafTermsOf,
  RequestCannotCarryAct,
  requestOf,
  type TermValues,
} from './binding.ts';
import { fetchText } from './wire.ts';

export type RouteResponse = ListResponseBody & { readonly status: number };

const SEE_OTHER = 303;

export class RoutesClient {
  readonly binding: Binding;
  /** The route that begins the effect: `do` or `prepare`. */
  readonly firstRoute: BoundRoute;
  /**
   * The value of `{id}` in the next request, or empty while it is unknown. Once it is known, `items` prefers the route `read` to `list`.
   *
   * | Set by | To |
   * | --- | --- |
   * | the constructor | the order's key if `isIdOurs`, and otherwise the id that an earlier hook has returned |
   * | `sendFirst` | the id in the response, if none was known or the API has chosen a new one for a `do` |
   * | `readStates` | the id of the last item that is not gone |
   */
  id: string;
  /**
   * What is known of the first route. A list never changes it.
   * - undefined: the API is not known to have accepted it.
   * - empty: the API has accepted it, with a 2xx or 303, and has given no id.
   * - otherwise: the id under which the API has accepted it.
   */
  acceptedAs: string | undefined;
  /** Is called when the API accepts the first route, so that the caller keeps the id even if a later request fails. */
  onAccepted: (id: string) => void = () => {};
  private readonly base: string;
  private readonly call: HookCall;
  private readonly signal: AbortSignal;
  /** True for a first route such as `PUT /holds/{id}`. The id is then the order's key, and not chosen by the API. */
  private readonly isIdOurs: boolean;
  /** The ids of the items that `readStates` has read last. */
  private listedIds: readonly (string | undefined)[] = [];

  constructor(binding: Binding, base: string, call: HookCall, signal: AbortSignal, acceptedAs?: string) {
    this.acceptedAs = acceptedAs;
    this.binding = binding;
    this.base = base.replace(/\/$/, '');
    this.call = call;
    this.signal = signal;
    [this.firstRoute] = binding.routes;
    this.isIdOurs = this.firstRoute.path.flatMap(leafTermsOf).some(({ from }) => from === 'id');
    this.id = this.isIdOurs ? providerKeyOf(call) : call.reservationReference || (call.acceptedAs ?? '');
  }

  /** Whether the accepted request was missing in the last `readStates`. An item counts as that request unless their ids differ. */
  isAcceptedButUnlisted(): boolean {
    const { acceptedAs } = this;
    if (acceptedAs === undefined) return false;
    const canCompareIds = acceptedAs !== '' && !this.isIdOurs;
    const mayBeTheAccepted = (id: string | undefined) => !canCompareIds || !id || id === acceptedAs;
    return !this.listedIds.some(mayBeTheAccepted);
  }

  /** Returns why one of the routes could not carry the signed act unchanged, or undefined if all can. It builds each request, and sends none. */
  whyActCannotBeCarried(): string | undefined {
    const { routes, where = [] } = this.binding;
    const sourcesFor = (verb: string): TermValues => ({ ...this.sources(verb), id: this.id || 'id' });
    try {
      for (const route of routes) requestOf(route, sourcesFor(route.verb));
      for (const [, term] of where) evaluate(term, sourcesFor('list'));
      return undefined;
    } catch (error) {
      if (error instanceof RequestCannotCarryAct) return error.message;
      throw error;
    }
  }

  /** Hides the values that came from environment variables. An API may echo a request, and they may be secrets. */
  hideSecrets(text: string): string {
    const terms = this.binding.routes.flatMap(({ path, headers, body = '' }) => [
      ...path,
      ...headers.map(([, term]) => term),
      body,
    ]);
    const secrets = terms
      .flatMap(leafTermsOf)
      .flatMap((term) => (term.from === 'constant' && term.variable && term.value ? String(term.value) : []));
    return secrets.reduce((hidden, secret) => hidden.replaceAll(secret, '***'), text);
  }

  /** Sends the first route, and notes the id if the API accepts it. */
  async sendFirst(): Promise<RouteResponse> {
    const reply = await this.request(this.firstRoute.verb);
    const { status, json } = reply;
    if (status >= 300 && status !== SEE_OTHER) return reply;
    /** A `do` that is sent again may make another payment than the one that has failed. */
    const keepsId = this.id !== '' && (this.firstRoute.verb !== 'do' || this.isIdOurs);
    if (!keepsId) this.id = asText(valueAtJsonPointer(json, this.binding.idAt)) ?? '';
    this.acceptedAs = this.id;
    this.onAccepted(this.id);
    return reply;
  }

  /** Reads the state of each item of the order: `held`, `stands` (paid), `gone` (released or refunded), or a description of an unknown state. */
  async readStates(): Promise<readonly string[]> {
    const { listing, idAt } = this.binding;
    const items = await this.items();
    // `idAt` points into a whole response, as `/payment/id` does. An item is taken to have that field at its top.
    const idField = idAt.split('/').at(-1) ?? '';
    this.listedIds = items.map((item) => asText(valueAtDottedName(item, idField)));
    return items.map((item, index) => {
      const state =
        stateOfListedItem(listing, item) ??
        `"${valueAtJsonPointer(item, listing.state ?? '')}", which the file does not name`;
      if (state !== 'gone') this.id = this.listedIds[index] ?? this.id;
      return state;
    });
  }

  /**
   * Reads the order's items: by the route `read` if there is one and the id is known, and otherwise by `list`. Without
   * the binding's `where`, an item is the order's if it has the order's key anywhere.
   */
  async items(): Promise<readonly unknown[]> {
    const { routes, listing, where, notFound } = this.binding;
    const verb = this.id !== '' && routes.some((each) => each.verb === 'read') ? 'read' : 'list';
    const { path, body = '' } = this.route(verb);
    const needed = [...path, body, ...(where ?? []).map(([, term]) => term)].flatMap(leafTermsOf);
    const lacksId = this.id === '' && needed.some(({ from }) => from === 'id');
    if (lacksId) return [];
    const reply = await this.request(verb);
    if (reply.status === 404 && verb === 'list' && this.acceptedAs === undefined) {
      if (notFound === 'absent') return [];
      throw new Error('HTTP 404 at "list"; if the API itself answers so for an unknown order, add "absent": 404 there');
    }
    if (reply.status !== 200) throw new Error(`HTTP ${reply.status} at "${verb}"`);
    if (verb === 'read') return [reply.json];
    const sources = this.sources(verb);
    const { order, id, act } = sources;
    return itemsInListResponse(listing, reply, (name) => valueAtDottedName({ ...act, order, id }, name)).filter(
      (item) =>
        where?.every(
          ([pointer, term]) => asText(valueAtJsonPointer(item, pointer)) === asText(evaluate(term, sources)),
        ) ?? JSON.stringify(item).includes(order),
    );
  }

  private route(verb: BoundRoute['verb']): BoundRoute {
    return this.binding.routes.find((each) => each.verb === verb) as BoundRoute;
  }

  private sources(verb: string): TermValues {
    const order = providerKeyOf(this.call);
    return { act: this.call.act, order, key: `${order}-${verb}`, id: this.id };
  }

  /** Sends one route, and returns its response. Throws {@link RequestCannotCarryAct} if the route needs a value that is not known. */
  async request(verb: BoundRoute['verb']): Promise<RouteResponse> {
    const route = this.route(verb);
    const { path, headers, body } = requestOf(route, this.sources(verb));
    const options = { method: route.method, headers, signal: this.signal };
    const { status, text } = await fetchText(`${this.base}${path}`, options, body);
    return { status, text, json: parseUntrustedJson(text) };
  }
}
