/**
 * Delivers the providers' webhooks to the server under test.
 *
 * The provider calls `post` and `beforeAnswer`, and the client calls the rest. When something changes at a provider, `post` queues a webhook, and asks the
 * schedule for its fault at once. `flush` delivers the queue after the client has its response. A webhook that is *held back* stays in the queue until
 * `drain`, after the order's last request: one that is to come late or twice, or that was not acknowledged. A *withheld* webhook is held back too, but is
 * meant to be sent as a concurrent request, by `deliverWithheld`.
 */

import { DAY } from '../../../conformance/harness/effects-file/lengths.ts';
import { faultsNotExcluded, type Service } from '../../../conformance/harness/effects-file/spec.ts';
import { BLANK_CALL, type CallEvent, NO_REPLY, PROGRAM } from '../../../conformance/harness/events/events.ts';
import type { LedgerEvent } from '../../../conformance/harness/mocks/ledger.ts';
import type { WebhookEvent } from '../../../conformance/harness/mocks/presets/preset.ts';
import { signingOf, signWebhook, webhookEventsOf } from '../../../conformance/harness/mocks/webhooks.ts';
import { DELIVERY_FAULT_NAMES, type DeliveryFaultName } from '../../../conformance/harness/search/faults.ts';
import { preciseTime } from '../../../conformance/io/clock.ts';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import { excerpt } from '../../../model/excerpt.ts';
import type { DelayKind } from '../clock/time.ts';
import { outcomeOfStatus } from '../history/calls.ts';
import type { WebhookOutbox } from '../provider/provider.ts';
import type { Instance } from '../sandbox/instance.ts';
import { HttpPort } from './client.ts';
import type { RunContext } from './run-context.ts';
import { holdForRival, pauseClient, waitUntilOnlyPolling } from './short-waits.ts';

/** One event of a provider, until the program has acknowledged it. */
interface Webhook extends WebhookEvent {
  readonly service: Service;
  /** The name of the order that the event is about. */
  readonly subject: string;
  /** The effect that the event reports, and whether it reports a reservation. The history stores this as `news`. */
  readonly news: NonNullable<CallEvent['news']>;
  /** The webhook's fault. It is cleared at the first delivery, so that no later one gets it. */
  fault: DeliveryFaultName | undefined;
  /** If true, `flush` leaves the webhook in the queue. */
  isHeldBack: boolean;
  receiver?: Instance;
  lastDelivery?: CallEvent;
  /** The fault `time-passes`: time passes before its delivery (`a slow delivery`), or before a second one (`a late repeat`). */
  wait: DelayKind | undefined;
}

/** For so long providers try to deliver an event. */
const REDELIVERY_MS = 3 * DAY;
/** `drain` pauses for these times before its rounds of deliveries. */
const RETRY_MS = [0, 20, 100, 300, 800];
/** The name under which the duration of all deliveries is noted in `context.requestMs`. No action can have this name. */
export const WEBHOOK_REQUEST_NAME = 'a webhook';
/** If each delivery causes another event, the run would never end. So no more events than this are queued. */
const MAX_DELIVERIES = 200;

export class WebhookDeliveries implements WebhookOutbox {
  private readonly context: RunContext;
  private readonly ensureServerRunning: () => Promise<void>;
  /** The webhooks that are still to be delivered. */
  private readonly waiting = new Set<Webhook>();
  /** The deliveries that run beside a request. */
  private readonly underway = new Set<Promise<unknown>>();
  /**
   * Set while a webhook is to overlap with a request or with its own copy. Their first call to a provider is held until a
   * second comes.
   */
  private overlap: { readonly request?: string; releaseFirstCall?: () => void } | undefined;
  private eventCount = 0;
  /** The webhook that the program is handling, if it was sent alone. */
  private open: Webhook | undefined;
  private readonly withheld = new Set<Webhook>();
  private isWithholding = false;
  /** The webhooks from before the tested action, which `repeatEarlierWebhooksIfDue` may send again. */
  private readonly earlier: Webhook[] = [];

  constructor(context: RunContext, ensureServerRunning: () => Promise<void>) {
    this.context = context;
    this.ensureServerRunning = ensureServerRunning;
  }

  /**
   * Queues the webhooks for a change at a provider. `isInCall` says that the call which has caused the change has no response yet. Only then can a
   * webhook come early.
   */
  post(news: LedgerEvent, isInCall: boolean): void {
    const { context } = this;
    const { call, subject, effect } = news.resource;
    const service = context.spec.services.find(({ name }) => name === call.effect.at);
    if (service === undefined || this.eventCount > MAX_DELIVERIES) return;
    const faults = faultsNotExcluded(DELIVERY_FAULT_NAMES, context.spec, call.effect).filter(
      (name) => isInCall || name !== 'webhook-early',
    );
    const resourceFacts = { effect, isOfHold: news.kind === 'held' };
    for (const event of webhookEventsOf(service, news, () => `evt_${context.nonce}_${++this.eventCount}`)) {
      const place = `${service.name} ${event.type}`;
      const wait = context.time?.offerDelay(place, ['a slow delivery', 'a late repeat'], call.effect);
      const fault = context.faultAt(place, faults);
      const isHeldBack = this.isWithholding || fault === 'webhook-late' || fault === 'webhook-with-request';
      const webhook = { ...event, service, subject, news: resourceFacts, fault, isHeldBack, wait };
      this.waiting.add(webhook);
      if (!context.isTrying && faults.includes('webhook-twice')) this.earlier.push(webhook);
      if (this.isWithholding) this.withheld.add(webhook);
      if (isHeldBack) context.log.note(service.name, `holds back ${event.type}`);
    }
  }

  /** A provider awaits this before it responds to a call. An early webhook is sent now, or the call is held for an overlap. */
  async beforeAnswer(): Promise<void> {
    const { context, overlap } = this;
    const early = this.takeWithFault('webhook-early');
    if (early !== undefined) {
      await holdForRival(context, this.inBackground(early, this.prepare(early)), WEBHOOK_REQUEST_NAME);
    } else if (overlap?.releaseFirstCall !== undefined) {
      overlap.releaseFirstCall();
    } else if (overlap !== undefined) {
      const secondCall = new Promise<void>((resolve) => {
        overlap.releaseFirstCall = resolve;
      });
      await holdForRival(context, secondCall, WEBHOOK_REQUEST_NAME, overlap.request);
    }
  }

  /** For the fault `webhook-with-request`: connects, and returns a function that the client calls as it sends its next request. */
  async prepareWebhookWithRequest(request: string): Promise<() => void> {
    const webhook = this.takeWithFault('webhook-with-request');
    if (webhook === undefined) return () => {};
    const send = await this.prepare(webhook);
    return () => {
      this.overlap = { request };
      void this.inBackground(webhook, Promise.resolve(send));
    };
  }

  get isWebhookInProgress(): boolean {
    return this.open !== undefined;
  }

  /** Sends the event that is being handled once more. */
  duplicateWebhookInProgress(): Promise<unknown> | undefined {
    return this.open && this.inBackground(this.open, this.prepare(this.open));
  }

  /** An event that was acknowledged before the tested action may come again after it, as "paid" does after a cancel. */
  repeatEarlierWebhooksIfDue(): void {
    const { context } = this;
    const hasProviderGivenUp = (context.time?.jumpMs ?? 0) > REDELIVERY_MS;
    if (hasProviderGivenUp) return;
    for (const webhook of this.earlier.filter(({ lastDelivery }) => lastDelivery?.outcome === 'ok')) {
      const { service, type } = webhook;
      if (context.faultAt(`${service.name} earlier ${type}`, ['webhook-twice']) === undefined) continue;
      context.log.noteInjection('webhook-twice', `it sends the earlier ${type} again`, service.name);
      this.waiting.add(webhook);
    }
  }

  /** Runs the work. The webhooks that it causes wait for `deliverWithheld`, or for `drain`. */
  async withhold(work: () => Promise<void>): Promise<void> {
    this.isWithholding = true;
    try {
      await work();
    } finally {
      this.isWithholding = false;
    }
  }

  get hasDue(): boolean {
    return [...this.waiting].some(({ isHeldBack }) => !isHeldBack);
  }

  get hasHeldBack(): boolean {
    return [...this.waiting].some(({ isHeldBack }) => isHeldBack);
  }

  get hasWithheld(): boolean {
    return this.withheld.size > 0;
  }

  async deliverWithheld(): Promise<void> {
    for (const webhook of this.withheld) {
      this.waiting.delete(webhook);
      await this.inBackground(webhook, this.prepare(webhook));
    }
  }

  /** Delivers what is due, in the order in which it happened. */
  async flush(): Promise<void> {
    if (this.context.spec.services.every(({ webhook }) => webhook === undefined)) return;
    await this.awaitUnderway();
    /** The client has its response by now. This call also lets customers pay on their payment pages, which may queue webhooks. */
    this.context.provider.endOutages();
    for (const webhook of this.waiting) if (!webhook.isHeldBack) await this.deliver(webhook);
  }

  /**
   * Awaited after each step of the clock and each wait for the worker. Restarts the server if it has ended, and delivers what
   * is due.
   */
  readonly ensureRunningAndDeliver = async (): Promise<void> => {
    await this.ensureServerRunning();
    if (this.hasDue) await this.flush();
  };

  /**
   * Delivers all that is left, with retries, and waits for the work that follows. Without faults, every webhook must be
   * acknowledged.
   */
  async drain(): Promise<void> {
    const { context, waiting } = this;
    const eventsBefore = context.events.length;
    await this.flush();
    for (const ms of RETRY_MS) {
      if (waiting.size > 0) await pauseClient(context, ms);
      for (const webhook of waiting) await this.deliver(webhook);
    }
    const [refused] = waiting;
    waiting.clear();
    if (refused !== undefined && context.isFaultless) throw neverAcknowledged(refused);
    if (context.events.length === eventsBefore) return;
    await this.ensureServerRunning();
    await waitUntilOnlyPolling(context);
    if (waiting.size > 0) await this.drain();
  }

  private takeWithFault(fault: DeliveryFaultName): Webhook | undefined {
    const webhook = [...this.waiting].find((each) => each.fault === fault);
    if (webhook !== undefined) this.waiting.delete(webhook);
    return webhook;
  }

  private async awaitUnderway(): Promise<void> {
    while (this.underway.size > 0) await this.context.until(Promise.all(this.underway));
    this.overlap = undefined;
  }

  /** Sends the webhook without waiting for its response. If it is not acknowledged, it goes back into the queue. */
  private inBackground(webhook: Webhook, prepared: Promise<() => Promise<boolean>>): Promise<unknown> {
    const queueAgain = () => {
      webhook.isHeldBack = true;
      this.waiting.add(webhook);
    };
    const sent = prepared
      .then((send) => send())
      .then((isAcknowledged) => isAcknowledged || queueAgain())
      .catch(() => {})
      .finally(() => this.underway.delete(sent));
    this.underway.add(sent);
    return sent;
  }

  /** Delivers the webhook with its fault, and takes it out of the queue unless it is to come again. */
  private async deliver(webhook: Webhook): Promise<void> {
    const { context } = this;
    const { fault, wait } = webhook;
    /** A late repeat is a prompt delivery now, and then a slow one. */
    webhook.wait = wait === 'a late repeat' ? 'a slow delivery' : undefined;
    if (wait === 'a slow delivery') await context.time?.jump(`holds the webhook ${webhook.type}`, REDELIVERY_MS);
    const sends = [await this.prepare(webhook)];
    if (fault === 'webhook-overlap') {
      sends.push(await this.prepare(webhook));
      this.overlap = {};
    } else this.open = webhook;
    const isAcknowledged = (await context.until(Promise.all(sends.map((send) => send())))).includes(true);
    this.open = undefined;
    if (fault === 'kill-after-ack' || fault === 'kill-before-ack') await context.killCaller(webhook.receiver);
    this.overlap = undefined;
    context.provider.endOutages();
    webhook.isHeldBack = true;
    const mustComeAgain = webhook.wait !== undefined || fault === 'webhook-twice' || fault === 'kill-before-ack';
    if (isAcknowledged && !mustComeAgain) this.waiting.delete(webhook);
  }

  /** Connects; the function that is returned sends the event once, and tells whether it was acknowledged. */
  private async prepare(webhook: Webhook): Promise<() => Promise<boolean>> {
    const { context } = this;
    const { service, fault = null } = webhook;
    webhook.fault = undefined;
    this.withheld.delete(webhook);
    await this.ensureServerRunning();
    await context.tracer?.readRecordIfSafe();
    const [method = '', path = ''] = service.webhook?.to.split(' ') ?? [];
    const { json, headers } = signWebhook(context.spec, signingOf(service), webhook.json, context.now());
    /** The file's headers for the server are the client's, and a provider does not send them. */
    const receiver = context.supervisor.replicaOf(service.webhook?.at);
    webhook.receiver = receiver;
    const port = new HttpPort(context, { ...context.spec.server, headers: {} }, receiver);
    const send = await port.prepare(method, path, headers, json);
    return async () => {
      const event = eventOf(webhook, fault, receiver.incarnation);
      event.receiver = receiver.name;
      webhook.lastDelivery = event;
      context.record(event);
      context.watchdog.startTimeLimit(`the ${event.label}`);
      const { status, text } = await context.awaiting(
        context.races.trackOpenRequest(send().answer, WEBHOOK_REQUEST_NAME),
        WEBHOOK_REQUEST_NAME,
      );
      event.endedAt = preciseTime();
      if (status === null) return false;
      event.outcome = outcomeOfStatus(status);
      event.briefReply = `answered ${status}`;
      const errorText = event.outcome === 'ok' ? '' : excerpt(text.replace(/\s+/g, ' '));
      event.reply = `${event.briefReply} ${errorText}`.trimEnd();
      await context.tracer?.readRecordIfSafe();
      return event.outcome === 'ok';
    };
  }
}

/** The event of one delivery, before its response. */
function eventOf(webhook: Webhook, fault: DeliveryFaultName | null, incarnation: number): CallEvent {
  const { service, type, subject, news } = webhook;
  return {
    ...BLANK_CALL,
    from: service.name,
    to: PROGRAM,
    subject,
    incarnation,
    label: `webhook ${type}`,
    eventType: type,
    news,
    fault,
    reply: NO_REPLY,
  };
}

function neverAcknowledged({ type, lastDelivery }: Webhook): CouldNotRun {
  const advice =
    'check "to" and "secret" of the webhook, and list under its "events" only those that the program takes';
  return new CouldNotRun(
    'adapter',
    `the webhook ${type} got no 2xx in any try, the last: ${lastDelivery?.reply}; ${advice}`,
  );
}
