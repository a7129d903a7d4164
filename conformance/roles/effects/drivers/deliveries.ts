/**
 * The outbox of a server's providers. A change in the ledger becomes an event, whose fault is chosen at once. Without a
 * fault it is delivered after the client's answer; one that is not acknowledged is sent again when the flow is over.
 */

import { preciseTime } from '../../../../io/clock.ts';
import { CouldNotRun } from '../../../../io/could-not-run.ts';
import { excerpt } from '../../../../model/excerpt.ts';
import { DELIVERY_FAULT_NAMES, type DeliveryFaultName } from '../../../search/faults.ts';
import type { Wait } from '../clock/time.ts';
import { DAY } from '../file/lengths.ts';
import { allowed, type Service } from '../file/spec.ts';
import { type CallEvent, NO_REPLY, outcomeOfStatus, PROGRAM } from '../history/events.ts';
import type { News } from '../provider/ledger.ts';
import type { WebhookEvent } from '../provider/presets/preset.ts';
import type { Outbox } from '../provider/provider.ts';
import { eventsOf, signed, signingOf } from '../provider/webhooks.ts';
import { HttpPort } from './client.ts';
import { awaitQuiet } from './quiet.ts';
import type { RunContext } from './run-context.ts';

/** One event of a provider, until the program has acknowledged it. */
interface Webhook extends WebhookEvent {
  readonly service: Service;
  readonly subject: string;
  /** Until it has been injected. */
  fault: DeliveryFaultName | undefined;
  /** It waits for the end of the flow. */
  isHeldBack: boolean;
  last?: CallEvent;
  /** Time passes before its delivery, or before a second one. */
  wait: Wait | undefined;
}

/** For so long providers try to deliver an event. */
const REDELIVERY_MS = 3 * DAY;
const RETRY_MS = [0, 20, 100, 300, 800];
/** How long a provider holds an answer for a webhook to overtake it. A handler may be waiting for that very request. */
const OVERTAKE_MS = 500;
/** A handler whose every delivery causes another event is judged as it is after so many. */
const MAX_DELIVERIES = 200;

export class Deliveries implements Outbox {
  private readonly context: RunContext;
  /** Starts the server if it is not running. */
  private readonly up: () => Promise<void>;
  /** The webhooks that are still to be delivered. */
  private readonly waiting = new Set<Webhook>();
  /** The deliveries that run beside a request. */
  private readonly underway = new Set<Promise<unknown>>();
  /** Set while two requests are to meet: what the first of their calls to a provider waits for. */
  private meeting: { release?: () => void } | undefined;
  private events = 0;
  /** The event whose one delivery waits for its answer. */
  private open: Webhook | undefined;
  /** The events that are to meet a later request, until they are sent. */
  private readonly withheld = new Set<Webhook>();
  private isWithholding = false;
  /** The events from before the tested action that may come twice. */
  private readonly earlier: Webhook[] = [];

  constructor(context: RunContext, up: () => Promise<void>) {
    this.context = context;
    this.up = up;
  }

  post(news: News, isInCall: boolean): void {
    const { context } = this;
    const { call, subject } = news.thing;
    const service = context.spec.services.find(({ name }) => name === call.effect.at);
    if (service === undefined || this.events > MAX_DELIVERIES) return;
    const faults = allowed(DELIVERY_FAULT_NAMES, context.spec, call.effect).filter(
      (name) => isInCall || name !== 'webhook-early',
    );
    for (const event of eventsOf(service, news, () => `evt_${context.nonce}_${++this.events}`)) {
      const wait = context.time?.at(`${service.name} ${event.type}`, ['a slow delivery', 'a late repeat'], call.effect);
      const fault = context.faultAt(`${service.name} ${event.type}`, faults);
      const isHeldBack = this.isWithholding || fault === 'webhook-late' || fault === 'webhook-with-request';
      const webhook = { ...event, service, subject, fault, isHeldBack, wait };
      this.waiting.add(webhook);
      if (!context.isTrying && faults.includes('webhook-twice')) this.earlier.push(webhook);
      if (this.isWithholding) this.withheld.add(webhook);
      if (isHeldBack) context.log.note(service.name, `holds back ${event.type}`);
    }
  }

  async beforeAnswer(): Promise<void> {
    const { context, meeting } = this;
    const early = this.takeWithFault('webhook-early');
    if (early !== undefined)
      await Promise.race([this.inBackground(early, this.prepare(early)), context.pause(OVERTAKE_MS)]);
    else if (meeting?.release !== undefined) meeting.release();
    else if (meeting !== undefined)
      await Promise.race([
        new Promise<void>((release) => Object.assign(meeting, { release })),
        context.pause(OVERTAKE_MS),
      ]);
  }

  /** Connects; the function that is returned sends what is to go together with the client's request. */
  async prepareAlong(): Promise<() => void> {
    const webhook = this.takeWithFault('webhook-with-request');
    if (webhook === undefined) return () => {};
    const send = await this.prepare(webhook);
    return () => {
      this.meeting = {};
      void this.inBackground(webhook, Promise.resolve(send));
    };
  }

  get isOpen(): boolean {
    return this.open !== undefined;
  }

  /** Sends the event that is being handled once more. */
  repeatOpen(): Promise<unknown> | undefined {
    return this.open && this.inBackground(this.open, this.prepare(this.open));
  }

  /** An event that was acknowledged before the tested action may come again after it, as "paid" does after a cancel. */
  repeatEarlier(): void {
    const { context } = this;
    if ((context.time?.jumpMs ?? 0) > REDELIVERY_MS) return;
    for (const webhook of this.earlier.filter(({ last }) => last?.outcome === 'ok')) {
      const { service, type } = webhook;
      if (context.faultAt(`${service.name} earlier ${type}`, ['webhook-twice']) === undefined) continue;
      context.log.noteInjection('webhook-twice', `it sends the earlier ${type} again`, service.name);
      this.waiting.add(webhook);
    }
  }

  /** The events that the work causes wait for `deliverWithheld`, or for the end of the flow. */
  async withhold(work: () => Promise<void>): Promise<void> {
    this.isWithholding = true;
    try {
      await work();
    } finally {
      this.isWithholding = false;
    }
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
    await this.arrived();
    /** The client has its answer, so a customer can pay. */
    this.context.provider.endOutages();
    for (const webhook of this.waiting) if (!webhook.isHeldBack) await this.deliver(webhook);
  }

  /** Awaited after each step of the clock, in which the program may crash, or cause an event. */
  readonly tend = async (): Promise<void> => {
    await this.up();
    if ([...this.waiting].some(({ isHeldBack }) => !isHeldBack)) await this.flush();
  };

  async drain(): Promise<void> {
    const { context, waiting } = this;
    const before = context.events.length;
    await this.flush();
    for (const ms of RETRY_MS) {
      if (waiting.size > 0) await context.pause(ms);
      for (const webhook of waiting) await this.deliver(webhook);
    }
    const [refused] = waiting;
    waiting.clear();
    if (refused !== undefined && context.isFaultless) {
      const how =
        'check "to" and "secret" of the webhook, and list under its "events" only those that the program takes';
      throw new CouldNotRun(
        'adapter',
        `the webhook ${refused.type} got no 2xx in any try, the last: ${refused.last?.reply}; ${how}`,
      );
    }
    if (context.events.length === before) return;
    await this.up();
    await awaitQuiet(context);
    if (waiting.size > 0) await this.drain();
  }

  private takeWithFault(fault: DeliveryFaultName): Webhook | undefined {
    const webhook = [...this.waiting].find((each) => each.fault === fault);
    if (webhook !== undefined) this.waiting.delete(webhook);
    return webhook;
  }

  private async arrived(): Promise<void> {
    while (this.underway.size > 0) await this.context.until(Promise.all(this.underway));
    this.meeting = undefined;
  }

  private inBackground(webhook: Webhook, prepared: Promise<() => Promise<boolean>>): Promise<unknown> {
    const sent = prepared
      .then((send) => send())
      .then((isAcknowledged) => isAcknowledged || this.waiting.add(Object.assign(webhook, { isHeldBack: true })))
      .catch(() => {})
      .finally(() => this.underway.delete(sent));
    this.underway.add(sent);
    return sent;
  }

  private async deliver(webhook: Webhook): Promise<void> {
    const { context } = this;
    const { fault, wait } = webhook;
    webhook.wait = wait === 'a late repeat' ? 'a slow delivery' : undefined;
    if (wait === 'a slow delivery') await context.time?.jump(`holds the webhook ${webhook.type}`, REDELIVERY_MS);
    const sends = [await this.prepare(webhook)];
    if (fault === 'webhook-overlap') {
      sends.push(await this.prepare(webhook));
      this.meeting = {};
    } else this.open = webhook;
    const isAcknowledged = (await context.until(Promise.all(sends.map((send) => send())))).includes(true);
    this.open = undefined;
    if (fault === 'kill-after-ack' || fault === 'kill-before-ack') await context.killCaller(undefined);
    this.meeting = undefined;
    context.provider.endOutages();
    webhook.isHeldBack = true;
    if (isAcknowledged && webhook.wait === undefined && fault !== 'webhook-twice' && fault !== 'kill-before-ack')
      this.waiting.delete(webhook);
  }

  /** Connects; the function that is returned sends the event once, and tells whether it was acknowledged. */
  private async prepare(webhook: Webhook): Promise<() => Promise<boolean>> {
    const { context } = this;
    const { service, type, subject, fault = null } = webhook;
    webhook.fault = undefined;
    this.withheld.delete(webhook);
    await this.up();
    await context.tracer?.step();
    const [method = '', path = ''] = service.webhook?.to.split(' ') ?? [];
    const { json, headers } = signed(context.spec, signingOf(service), webhook.json, context.now());
    const send = await new HttpPort(context, { ...context.spec.server, headers: {} }).prepare(
      method,
      path,
      headers,
      json,
    );
    return async () => {
      const about = {
        from: service.name,
        to: PROGRAM,
        effect: null,
        verb: null,
        subject,
        key: null,
        incarnation: context.incarnation,
      };
      const label = `webhook ${type}`;
      const event: CallEvent = {
        type: 'call',
        ...about,
        label,
        eventType: type,
        fault,
        changes: [],
        isReplay: false,
        outcome: 'unknown',
        reply: NO_REPLY,
      };
      webhook.last = event;
      context.record(event);
      context.watchdog.watch(`the ${label}`);
      const { status, text } = await context.hurrying(context.races.track(send().answer));
      event.endedAt = preciseTime();
      if (status === null) return false;
      event.outcome = outcomeOfStatus(status);
      event.briefReply = `answered ${status}`;
      event.reply =
        `${event.briefReply}${event.outcome === 'ok' ? '' : ` ${excerpt(text.replace(/\s+/g, ' '))}`}`.trimEnd();
      await context.tracer?.step();
      return event.outcome === 'ok';
    };
  }
}
