/**
 * The client of the server under test, for resources and for actions. It behaves as a careful real client would: it retries a request under the same
 * key until the outcome is *clear*, that is a success or a refusal, and only while a retry is safe. After a `pending` response it waits for the work
 * behind it. Each try becomes an event of the history.
 *
 * Requests belong to an order and a verb (`do`, `prepare`, `commit`, `abort` or `undo`). `context.choosesVariant` asks whether this run makes an
 * alternative choice, and otherwise tells the search to try it in a further run.
 */

import {
  faultsNotExcluded,
  hasWorker,
  isAskedFor,
  isCreating,
  type RouteSpec,
  routeText,
  type ServerSpec,
  type WritingVerb,
} from '../../../conformance/harness/effects-file/spec.ts';
import {
  BLANK_CALL,
  type CallEvent,
  type CallOutcome,
  CLIENT,
  callsIn,
  type Event,
  isFault,
  NO_REPLY,
  PROGRAM,
} from '../../../conformance/harness/events/events.ts';
import { preciseTime } from '../../../conformance/io/clock.ts';
import { mustNeverSucceed, retryDelaysOf } from '../file/queries.ts';
import { hasErrorStoredUnderKey, isToStoreOrOwnService } from '../history/calls.ts';
import { hasFaultAtWorker } from '../history/jobs.ts';
import { hasWorkAfterFault } from '../history/progress.ts';
import type { Instance } from '../sandbox/instance.ts';
import { BackgroundWork } from './background-work.ts';
import {
  type Client,
  type ClientFactory,
  type ClientRequestData,
  httpClient,
  pathOf,
  type SentRequest,
} from './client.ts';
import type { ClientOrder, RequestVariation } from './client-order.ts';
import { WebhookDeliveries } from './deliveries.ts';
import type { DriverRecordAccess } from './readings.ts';
import { RequestBuilder, requiredRoute } from './request-builder.ts';
import { isLoggedOut } from './response-meanings.ts';
import { ResponseReader } from './response-reader.ts';
import type { RunContext } from './run-context.ts';
import { pauseClient, waitUntilOnlyPolling } from './short-waits.ts';

/** The pause before each try. */
const RETRY_MS = [0, 20, 100, 300, 800];

/** What the session needs of its driver. */
export interface SessionObserver extends DriverRecordAccess {
  /** A login may have expired during a long pause. False if there is none. */
  logInAgain?(): Promise<boolean>;
}

export class ClientSession {
  readonly context: RunContext;
  readonly server: ServerSpec;
  readonly client: Client;
  readonly requests: RequestBuilder;
  readonly responses: ResponseReader;
  /** The webhooks that the providers send to the server. */
  readonly deliveries: WebhookDeliveries;
  readonly background: BackgroundWork;
  private readonly driver: SessionObserver;
  /** When each request was first sent, as `passedMs` of the run's time. */
  private readonly firstTriesMs = new Map<ClientOrder, Partial<Record<WritingVerb, number>>>();

  constructor(context: RunContext, clientOf: ClientFactory, driver: SessionObserver) {
    this.context = context;
    this.driver = driver;
    this.server = context.spec.server ?? {};
    this.client = clientOf(context, this.server);
    context.supervisor.connectClient = () => this.client.open();
    this.requests = new RequestBuilder(context);
    this.responses = new ResponseReader(context, this.requests, this.client.isMcp);
    this.deliveries = new WebhookDeliveries(context, () => context.supervisor.ensureRunning());
    context.provider.outbox = this.deliveries;
    this.background = new BackgroundWork(context, {
      ...driver,
      ensureRunningAndDeliver: this.deliveries.ensureRunningAndDeliver,
      isProgramWaitingForHarness: () =>
        context.provider.pages.hasUnpaid || this.deliveries.hasHeldBack || driver.isProgramWaitingForHarness(),
    });
  }

  /** Only the first service can be an MCP server. */
  clientFor({ at, call }: RouteSpec): Client {
    return at !== undefined && call !== undefined ? httpClient(this.context, this.server) : this.client;
  }

  /** A server that was running already is not ours to kill. */
  get canKill(): boolean {
    return this.server.url === undefined;
  }

  /** Whether the tool for this request states `idempotentHint`. */
  hasIdempotentHint({ effect }: ClientOrder, verb: WritingVerb): boolean {
    return this.client.isMcp && this.client.isIdempotent(requiredRoute(effect, verb)) === true;
  }

  /** Whether the file, a key or the server itself promises that a retry does no harm. */
  mayRepeat(order: ClientOrder, verb: WritingVerb): boolean {
    const { time, spec } = this.context;
    const { effect } = order;
    const firstTryMs = this.firstTriesMs.get(order)?.[verb];
    if (firstTryMs !== undefined && time?.isTooLateToRepeat(firstTryMs)) return false;
    return (
      effect.idempotent ?? (spec.key !== undefined || this.client.isIdempotent(requiredRoute(effect, verb)) === true)
    );
  }

  /** Connects, and returns a function that sends the request at once. So several requests can leave at the same moment. */
  async prepare(
    order: ClientOrder,
    verb: WritingVerb,
    variation?: RequestVariation,
  ): Promise<() => SentRequest<CallOutcome>> {
    const { context } = this;
    await context.supervisor.ensureRunning();
    await context.tracer?.readRecordIfSafe();
    const message = this.requests.message(order, verb, variation);
    const receiver = context.supervisor.replicaOf(message.route.at);
    const send = await this.clientFor(message.route).prepare({ ...message, receiver });
    const sendWebhookAlong = await this.deliveries.prepareWebhookWithRequest(order.effect.name);
    return () => {
      const request = this.eventFor(order, verb, message, receiver, variation);
      context.record(request);
      this.firstTriesMs.set(order, { [verb]: context.time?.passedMs ?? 0, ...this.firstTriesMs.get(order) });
      context.watchdog.startTimeLimit(`the request ${routeText(message.route)}`);
      sendWebhookAlong();
      const { answer, hangUp } = send();
      const outcome = context.awaiting(answer, order.effect.name).then((response) => {
        request.endedAt = preciseTime();
        context.provider.endOutages();
        const read = this.responses.read(order, verb, request, response);
        return context.tracer?.readRecordIfSafe().then(() => read) ?? read;
      });
      return { answer: context.races.trackOpenRequest(outcome, order.effect.name), hangUp };
    };
  }

  async sendOnce(order: ClientOrder, verb: WritingVerb, variation?: RequestVariation): Promise<CallOutcome> {
    const send = await this.prepare(order, verb, variation);
    return this.context.until(send().answer);
  }

  /** Sends the request unless its outcome is clear already, and retries while that is safe and the outcome is not clear. */
  async sendUntilClear(order: ClientOrder, verb: WritingVerb): Promise<CallOutcome> {
    for (const pauseMs of RETRY_MS) {
      if (!this.needsTry(order, verb)) break;
      await pauseClient(this.context, pauseMs);
      if (order.outcomes[verb] !== undefined) await this.letWebhooksOvertakeRetry();
      await this.sendOnce(order, verb);
    }
    if (this.wasKeyRejected() && this.requests.tryNextKeyForm()) {
      delete order.outcomes[verb];
      return this.sendUntilClear(order, verb);
    }
    await this.deliveries.flush();
    await this.askAgainLater(order, verb);
    if (order.isPending === true) await this.awaitPendingOutcome(order, verb);
    return order.outcomes[verb] ?? 'unknown';
  }

  /** Sends the first try of the order's next request before the background work of the previous one is done. */
  async sendBeforeBackgroundWork(order: ClientOrder, verb: WritingVerb): Promise<void> {
    const { context } = this;
    await waitUntilOnlyPolling(context);
    const text = `sends ${context.options.followUpAction} before the background work is done`;
    context.record({ type: 'note', kind: 'other', party: CLIENT, text, isInjection: true });
    order.isEarly = true;
    await this.sendOnce(order, verb);
    context.resumeBackgroundWork();
  }

  /** Whether these events of an order have work that its next request could come before. */
  allowsEarlyFollowUp({ effect }: ClientOrder, events: readonly Event[]): boolean {
    return isAskedFor('rival', this.context.spec, effect) && hasWorkAfterFault(events);
  }

  /** Waits until the worker has done what the responses so far have promised. It returns at once if the file has no worker. */
  async awaitWorker(): Promise<void> {
    if (hasWorker(this.context.spec)) await this.background.awaitPromisedEffects();
  }

  private async letWebhooksOvertakeRetry(): Promise<void> {
    const { context, deliveries } = this;
    if (!deliveries.hasDue || !context.choosesVariant('webhooks before the retry')) return;
    await deliveries.flush();
    /** A handler may acknowledge first, and do its work afterwards. */
    await waitUntilOnlyPolling(context);
  }

  private needsTry(order: ClientOrder, verb: WritingVerb): boolean {
    /** The outcome is undefined until the request has been sent. A fault of the client may have sent it already. */
    const known = order.outcomes[verb];
    const isClear = known === 'ok' || known === 'refused';
    const isUnsafeRetry = known !== undefined && !this.mayRepeat(order, verb);
    return !isClear && !isUnsafeRetry && order.isPending !== true;
  }

  /**
   * Retries after long pauses if the run asks for that (`retriesAfterLongPauses`), since a fault may have left a lock behind, or have opened a circuit breaker.
   * No wait helps against an error that is stored under a key. And if two requests have only raced, a 409 is the usual response to the loser.
   */
  private async askAgainLater(order: ClientOrder, verb: WritingVerb): Promise<void> {
    const { events, schedule, options, spec, unansweredRequests: unanswered } = this.context;
    const wasDisturbed = events.some(isFault) || schedule.some(({ fault }) => fault === 'hang-up');
    if (!this.needsTry(order, verb) || !wasDisturbed || hasErrorStoredUnderKey(events)) return;
    for (const delayMs of options.retriesAfterLongPauses ? retryDelaysOf(spec) : []) {
      await this.background.letTimePass(delayMs);
      await this.sendAfterPause(order, verb);
      await this.deliveries.flush();
      if (!this.needsTry(order, verb)) return;
    }
    unanswered.add(order.effect.name);
  }

  /**
   * A key may be known only within its login, so the client first retries without a new one. If it is refused, the pause may have ended the login.
   * It then logs in, and sends the request once more. A refusal for lack of a login says nothing about the earlier tries.
   */
  private async sendAfterPause(order: ClientOrder, verb: WritingVerb): Promise<void> {
    const before = order.outcomes[verb] ?? 'unknown';
    const wasTurnedAway = () =>
      isLoggedOut(callsIn(this.context.events).findLast(({ from }) => from === CLIENT)?.status);
    const isRefused = (await this.sendOnce(order, verb)) === 'refused';
    if ((isRefused || wasTurnedAway()) && (await this.driver.logInAgain?.()) === true) {
      order.outcomes[verb] = before;
      await this.sendOnce(order, verb);
    }
    if (wasTurnedAway() && order.outcomes[verb] === 'refused') order.outcomes[verb] = before;
  }

  /** Whether the server has just refused a request of the run without faults because of the form of its key. */
  private wasKeyRejected(): boolean {
    const { isFaultless, events } = this.context;
    const last = callsIn(events).findLast(({ from }) => from === CLIENT);
    return isFaultless && last?.outcome === 'refused' && last.demands === 'key' && last.key !== null;
  }

  /**
   * Waits for the work behind a `pending` response. Without a fault, the request then counts as a success, and the checker
   * demands its effects. After a fault it stays pending, unless the client repeats it.
   */
  private async awaitPendingOutcome(order: ClientOrder, verb: WritingVerb): Promise<void> {
    const { context } = this;
    if (order.skipsWaitForJob === true) return;
    await this.background.awaitPromisedEffects();
    if (order.hasClientMovedOn === true || context.defersBackgroundWork || mustNeverSucceed(order.effect, context.spec))
      return;
    /** With actions, a concurrent request is a fault too, although no event is marked with it. */
    const mayHaveMetRequest = order.customer !== undefined && context.faults.injectedCount > 0;
    const wasUndisturbed = !mayHaveMetRequest && !context.events.some(isFault);
    if (wasUndisturbed) {
      order.outcomes[verb] = 'ok';
      order.isPending = false;
    } else if (this.mayRepeat(order, verb) && !this.isLeftToWorker(order) && this.repeatsAccepted(order)) {
      await this.sendOnce(order, verb);
      await waitUntilOnlyPolling(context);
    }
  }

  /**
   * Whether the client repeats a pending request. A repeat would queue a lost job anew, so the run is checked without one, and the repeat follows in
   * a run of its own. If two requests have raced, either job may have lost to the other, and only the response to a repeat tells which has won.
   */
  private repeatsAccepted(order: ClientOrder): boolean {
    const { context } = this;
    if (this.hasMetOtherRequest(order)) return true;
    return (
      faultsNotExcluded(['repeat'], context.spec, order.effect).length > 0 &&
      context.choosesVariant('a repeat of the accepted request')
    );
  }

  private hasMetOtherRequest({ name, effect }: ClientOrder): boolean {
    const requests = callsIn(this.context.events).filter(({ from }) => from === CLIENT);
    const isOwn = (request: CallEvent) => request.subject === name && request.effect === effect.name;
    return !requests.slice(requests.findIndex(isOwn)).every(isOwn);
  }

  /**
   * Whether the client must not send a pending request again. A duplicate would queue the job anew, and so hide that the worker has
   * lost it. It is sent only if no fault has hit the worker, and something else may have decided the request.
   */
  private isLeftToWorker(order: ClientOrder): boolean {
    const { spec, events, time } = this.context;
    if (!hasWorker(spec)) return false;
    const hasFaultAtProvider = callsIn(events).some((call) => call.fault !== null && !isToStoreOrOwnService(call));
    const hasTimePassed = time?.jumpMs !== undefined;
    const mayBeDecidedOtherwise = this.hasMetOtherRequest(order) || hasFaultAtProvider || hasTimePassed;
    return hasFaultAtWorker(events) || !mayBeDecidedOtherwise;
  }

  private eventFor(
    order: ClientOrder,
    verb: WritingVerb,
    message: ClientRequestData,
    receiver: Instance,
    variation?: RequestVariation,
  ): CallEvent {
    const route = routeText({ ...message.route, path: pathOf(message) });
    const namesOrder = route.includes(order.name);
    return {
      ...BLANK_CALL,
      from: CLIENT,
      to: PROGRAM,
      receiver: receiver.name,
      label: isCreating(verb) && !namesOrder ? `${route} for ${order.name}` : route,
      effect: order.effect.name,
      verb,
      subject: order.name,
      key: message.key,
      incarnation: receiver.incarnation,
      reply: NO_REPLY,
      variation: variation && (variation.key === undefined ? 'payload' : 'key'),
    };
  }
}
