/**
 * Makes hooks of the routes of an existing API. A status alone proves little, so each hook sends its request, and then
 * reads the order's items from the API. Each item is `held` (reserved), `stands` (paid), `gone` (failed or released), or
 * in a state that the effects file does not name. Whatever the rules below do not cover is `unknown`.
 *
 * One `RoutesClient` serves one call of a hook. Its `id` is the API's id for the order, or empty while that is unknown, and `sendFirst` and `readStates` update
 * it.
 */
import { UnreadableList } from '../../io/listing.ts';
import type { HookName } from '../sink/hooks.ts';
import { providerKeyOf } from '../sink/provider-key.ts';
import { type Binding, RequestCannotCarryAct } from './binding.ts';
import { type RouteResponse, RoutesClient } from './routes.ts';
import { type HookResponse, responseText, type Transport } from './wire.ts';

const isKnownState = (state: string): boolean => ['held', 'stands', 'gone'].includes(state);
const isGone = (state: string): boolean => state === 'gone';
const areListedAsGone = (states: readonly string[]): boolean => states.length > 0 && states.every(isGone);

/** The response `unknown`, with the listed states as its reason. `prefix` begins that reason. */
const unclear = (states: readonly string[], prefix = ''): HookResponse => ({
  outcome: 'unknown',
  why: `${prefix}"list" shows ${states.join(', ') || 'nothing'}`,
});

const tooLong = (askedMs: number, longestMs: number): HookResponse => ({
  outcome: 'refused',
  why: `the reservation must last ${Math.ceil(askedMs / 1000)} s, and the API keeps one only for ${longestMs / 1000} s: shorten the promise, or the sidecar's --grace`,
});

/** Returns the transport whose hooks are the routes of `binding`, at the API that `baseUrl` gives. */
export function routesTransport(binding: Binding, baseUrl: () => Promise<string>): Transport {
  /**
   * The id under which the API has accepted a request whose outcome is still unknown, by the order's key. The kit's journal keeps that id too, but
   * gets it only with a response, for which the kit may have stopped waiting.
   */
  const accepted = new Map<string, string | undefined>();
  return async (hook, originalCall, signal) => {
    const { longestHoldMs = Infinity } = binding;
    if (hook === 'reserve' && originalCall.holdMs > longestHoldMs) return tooLong(originalCall.holdMs, longestHoldMs);
    const key = providerKeyOf(originalCall);
    const call = { ...originalCall, acceptedAs: accepted.get(key) ?? originalCall.acceptedAs };
    const routes = new RoutesClient(
      binding,
      await baseUrl(),
      call,
      signal,
      call.reservationReference || call.acceptedAs,
    );
    routes.onAccepted = (id) => accepted.set(key, id);
    const response = await callHook(routes, hook).catch((error: Error): HookResponse => {
      /** The message of this error quotes the API's response, which may have acts and secrets. */
      if (error instanceof UnreadableList)
        return { outcome: 'unknown', why: 'the answer to "list" has no JSON at "each"' };
      if (routes.acceptedAs === undefined) throw error;
      return { outcome: 'unknown', why: error.message };
    });
    const { acceptedAs } = routes;
    if (response.outcome !== 'unknown') accepted.delete(key);
    return response.outcome !== 'unknown' || acceptedAs === undefined ? response : { ...response, acceptedAs };
  };
}

function callHook(routes: RoutesClient, hook: HookName): Promise<HookResponse> {
  if (hook === 'release') return release(routes);
  if (hook === 'lookUp') return lookUp(routes);
  return hook === 'post' && routes.firstRoute.verb === 'prepare' ? commit(routes) : begin(routes, hook);
}

/** Whether the status declines a request: it is the one that the file names for that, or it calls the request invalid. */
const isDeclined = ({ binding }: RoutesClient, status: number): boolean =>
  status === binding.refusal || status === 400 || status === 422;

const refusedBy = (routes: RoutesClient, { status, text }: RouteResponse): HookResponse => ({
  outcome: 'refused',
  response: responseText(status, routes.hideSecrets(text)),
});

/**
 * Sends the first route: `prepare` for a reserve, or `do` for a post without a reservation.
 * - done: for a post, an item stands. For a reserve, an item is held and the status is 2xx.
 * - refused: a request could not carry the act, so none is sent. Or the API declines, and lists nothing that is not gone.
 */
async function begin(routes: RoutesClient, hook: 'reserve' | 'post'): Promise<HookResponse> {
  const why = routes.whyActCannotBeCarried();
  if (why !== undefined) return { outcome: 'refused', why };
  const reply = await routes.sendFirst();
  const states = await routes.readStates();
  const isDone = hook === 'post' ? states.includes('stands') : states.includes('held') && reply.status < 300;
  if (isDone) return { outcome: 'done', reference: routes.id };
  const isRefused = isDeclined(routes, reply.status) && states.every(isGone);
  return isRefused ? refusedBy(routes, reply) : unclear(states, `HTTP ${reply.status}, and `);
}

/**
 * Posts a reservation. A refusal gives up a payment that the other sinks count on, so 400 and 422 are not enough here.
 * - done: an item stands.
 * - refused: the status is the one that the file names for a refusal, or the reservation is listed as gone.
 */
async function commit(routes: RoutesClient): Promise<HookResponse> {
  /** If the response to the reserve was lost, only the list can tell the id. */
  if (routes.id === '') await routes.readStates();
  const reply = await routes.request('commit');
  const states = await routes.readStates();
  if (states.includes('stands')) return { outcome: 'done', reference: routes.id };
  const isRefused = reply.status === routes.binding.refusal || areListedAsGone(states);
  return isRefused ? refusedBy(routes, reply) : unclear(states, `HTTP ${reply.status}, and `);
}

/**
 * After `absent` the kit posts again. That is harmless for a commit, but a second `do` may pay twice.
 * - done: an item stands.
 * - absent: all states are known, and no `do` may still pay. One may if it is held, or accepted and not listed yet.
 */
async function lookUp(routes: RoutesClient): Promise<HookResponse> {
  const states = await routes.readStates();
  if (states.includes('stands')) return { outcome: 'done', reference: routes.id };
  const mayStillPay = routes.firstRoute.verb === 'do' && (states.includes('held') || routes.isAcceptedButUnlisted());
  return states.every(isKnownState) && !mayStillPay ? { outcome: 'absent' } : unclear(states);
}

/**
 * 1. If the list shows nothing clear, a reserve may still be on its way. The reserve is sent again under the same key,
 *    so that the late one changes nothing.
 * 2. A reservation that is held is aborted.
 * 3. The release is done once the items are listed as gone.
 *
 * If the list is empty, and the reserve is declined or cannot be sent at all, `releaseUnlisted` decides.
 */
async function release(routes: RoutesClient): Promise<HookResponse> {
  const isUnfit = routes.whyActCannotBeCarried() !== undefined;
  let states: readonly string[] = await routes.readStates().catch((error: unknown) => {
    const wasNeverSent = error instanceof RequestCannotCarryAct && isUnfit && routes.acceptedAs === undefined;
    if (wasNeverSent) return [];
    throw error;
  });
  if (isUnfit && states.length === 0) return releaseUnlisted(routes);
  if (states.length === 0 || !states.every(isKnownState)) {
    const { status } = await routes.sendFirst();
    states = await routes.readStates();
    if (isDeclined(routes, status) && states.length === 0) return releaseUnlisted(routes);
  }
  if (states.includes('held')) {
    await routes.request('abort');
    states = await routes.readStates();
  }
  return areListedAsGone(states) ? { outcome: 'done' } : unclear(states);
}

/** A reservation that the API has accepted may only have dropped off the list's first page, so it is aborted by its id. */
async function releaseUnlisted(routes: RoutesClient): Promise<HookResponse> {
  if (routes.acceptedAs === undefined) return { outcome: 'absent' };
  const { status } = await routes.request('abort');
  const hasEnded = status < 300 || status === 409 || status === 410 || isDeclined(routes, status);
  return hasEnded ? { outcome: 'absent' } : unclear([], `HTTP ${status} at "abort", and `);
}
