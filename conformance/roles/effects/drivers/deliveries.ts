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
import type { RunContext } from './run-context.ts';
import { awaitQuiet } from './settling.ts';

interface Letter extends WebhookEvent {
  readonly service: Service;
  readonly subject: string;
  /** Until it has struck. */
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
  private readonly letters = new Set<Letter>();
  private readonly underway = new Set<Promise<unknown>>();
  /** Set while two requests are to meet: what the first of their calls to a provider waits for. */
  private meeting: { release?: () => void } | undefined;
  private events = 0;
  /** The event whose one delivery waits for its answer. */
  private open: Letter | undefined;
  /** The events that are to meet a later request, until they are sent. */
  private readonly withheld = new Set<Letter>();
  private isWithholding = false;
  /** The events from before the tested action that may come twice. */
  private readonly earlier: Letter[] = [];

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
      const letter = { ...event, service, subject, fault, isHeldBack, wait };
      this.letters.add(letter);
      if (!context.isTrying && faults.includes('webhook-twice')) this.earlier.push(letter);
      if (this.isWithholding) this.withheld.add(letter);
      if (isHeldBack) context.log.note(service.name, `holds back ${event.type}`);
    }
  }

  async beforeAnswer(): Promise<void> {
    const { context, meeting } = this;
    const early = this.struckBy('webhook-early');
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
    const letter = this.struckBy('webhook-with-request');
    if (letter === undefined) return () => {};
    const send = await this.prepare(letter);
    return () => {
      this.meeting = {};
      void this.inBackground(letter, Promise.resolve(send));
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
    for (const letter of this.earlier.filter(({ last }) => last?.outcome === 'ok')) {
      const { service, type } = letter;
      if (context.faultAt(`${service.name} earlier ${type}`, ['webhook-twice']) === undefined) continue;
      context.log.noteInjection('webhook-twice', `it sends the earlier ${type} again`, service.name);
      this.letters.add(letter);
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
    for (const letter of this.withheld) {
      this.letters.delete(letter);
      await this.inBackground(letter, this.prepare(letter));
    }
  }

  /** Delivers what is due, in the order in which it happened. */
  async flush(): Promise<void> {
    if (this.context.spec.services.every(({ webhook }) => webhook === undefined)) return;
    await this.arrived();
    /** The client has its answer, so a customer can pay. */
    this.context.provider.endOutages();
    for (const letter of this.letters) if (!letter.isHeldBack) await this.deliver(letter);
  }

  /** Awaited after each step of the clock, in which the program may crash, or cause an event. */
  readonly tend = async (): Promise<void> => {
    await this.up();
    if ([...this.letters].some(({ isHeldBack }) => !isHeldBack)) await this.flush();
  };

  async drain(): Promise<void> {
    const { context, letters } = this;
    const before = context.events.length;
    await this.flush();
    for (const ms of RETRY_MS) {
      if (letters.size > 0) await context.pause(ms);
      for (const letter of letters) await this.deliver(letter);
    }
    const [refused] = letters;
    letters.clear();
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
    if (letters.size > 0) await this.drain();
  }

  private struckBy(fault: DeliveryFaultName): Letter | undefined {
    const letter = [...this.letters].find((each) => each.fault === fault);
    if (letter !== undefined) this.letters.delete(letter);
    return letter;
  }

  private async arrived(): Promise<void> {
    while (this.underway.size > 0) await this.context.until(Promise.all(this.underway));
    this.meeting = undefined;
  }

  private inBackground(letter: Letter, prepared: Promise<() => Promise<boolean>>): Promise<unknown> {
    const sent = prepared
      .then((send) => send())
      .then((isAcknowledged) => isAcknowledged || this.letters.add(Object.assign(letter, { isHeldBack: true })))
      .catch(() => {})
      .finally(() => this.underway.delete(sent));
    this.underway.add(sent);
    return sent;
  }

  private async deliver(letter: Letter): Promise<void> {
    const { context } = this;
    const { fault, wait } = letter;
    letter.wait = wait === 'a late repeat' ? 'a slow delivery' : undefined;
    if (wait === 'a slow delivery') await context.time?.jump(`holds the webhook ${letter.type}`, REDELIVERY_MS);
    const sends = [await this.prepare(letter)];
    if (fault === 'webhook-overlap') {
      sends.push(await this.prepare(letter));
      this.meeting = {};
    } else this.open = letter;
    const isAcknowledged = (await context.until(Promise.all(sends.map((send) => send())))).includes(true);
    this.open = undefined;
    if (fault === 'kill-after-ack' || fault === 'kill-before-ack') await context.kill();
    this.meeting = undefined;
    context.provider.endOutages();
    letter.isHeldBack = true;
    if (isAcknowledged && letter.wait === undefined && fault !== 'webhook-twice' && fault !== 'kill-before-ack')
      this.letters.delete(letter);
  }

  /** Connects; the function that is returned sends the event once, and tells whether it was acknowledged. */
  private async prepare(letter: Letter): Promise<() => Promise<boolean>> {
    const { context } = this;
    const { service, type, subject, fault = null } = letter;
    letter.fault = undefined;
    this.withheld.delete(letter);
    await this.up();
    await context.tracer?.step();
    const [method = '', path = ''] = service.webhook?.to.split(' ') ?? [];
    const { json, headers } = signed(context.spec, signingOf(service), letter.json, context.now());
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
      letter.last = event;
      context.record(event);
      context.watchdog.watch(`the ${label}`);
      const { status, text } = await context.hurrying(send().answer);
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
