/**
 * The outbox of a server's providers. A change in the ledger becomes an event, whose fault is chosen at once. Without a
 * fault it is delivered after the client's answer; one that is not acknowledged is sent again when the flow is over.
 */

import { preciseTime } from '../../../../io/clock.ts';
import { CouldNotRun } from '../../../../io/could-not-run.ts';
import { excerpt } from '../../../../model/excerpt.ts';
import { DELIVERY_FAULT_NAMES, type DeliveryFaultName } from '../../../search/faults.ts';
import { DAY } from '../clock/lengths.ts';
import type { Wait } from '../clock/time.ts';
import { allowed, type Service } from '../file/spec.ts';
import type { WebhookEvent } from '../presets/preset.ts';
import type { News } from '../provider/ledger.ts';
import type { Outbox } from '../provider/provider.ts';
import { eventsOf, signed, signingOf } from '../provider/webhooks.ts';
import { type CallEvent, heardFrom, NO_REPLY, PROGRAM } from '../verdict/events.ts';
import { HttpPort } from './client.ts';
import type { Stage } from './stage.ts';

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
  private readonly stage: Stage;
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

  constructor(stage: Stage, up: () => Promise<void>) {
    this.stage = stage;
    this.up = up;
  }

  post(news: News, isInCall: boolean): void {
    const { stage } = this;
    const { call, subject } = news.thing;
    const service = stage.spec.services.find(({ name }) => name === call.effect.at);
    if (service === undefined || this.events > MAX_DELIVERIES) return;
    const faults = allowed(DELIVERY_FAULT_NAMES, stage.spec, call.effect).filter(
      (name) => isInCall || name !== 'webhook-early',
    );
    for (const event of eventsOf(service, news, () => `evt_${stage.nonce}_${++this.events}`)) {
      const wait = stage.time?.at(`${service.name} ${event.type}`, ['a slow delivery', 'a late repeat'], call.effect);
      const fault = stage.faultAt(`${service.name} ${event.type}`, faults);
      const isHeldBack = this.isWithholding || fault === 'webhook-late' || fault === 'webhook-with-request';
      const letter = { ...event, service, subject, fault, isHeldBack, wait };
      this.letters.add(letter);
      if (!stage.isTrying && faults.includes('webhook-twice')) this.earlier.push(letter);
      if (this.isWithholding) this.withheld.add(letter);
      if (isHeldBack) stage.note('other', `holds back ${event.type}`, service.name);
    }
  }

  async beforeAnswer(): Promise<void> {
    const { stage, meeting } = this;
    const early = this.struckBy('webhook-early');
    if (early !== undefined)
      await Promise.race([this.inBackground(early, this.prepare(early)), stage.pause(OVERTAKE_MS)]);
    else if (meeting?.release !== undefined) meeting.release();
    else if (meeting !== undefined)
      await Promise.race([
        new Promise<void>((release) => Object.assign(meeting, { release })),
        stage.pause(OVERTAKE_MS),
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
    const { stage } = this;
    if ((stage.time?.jumpMs ?? 0) > REDELIVERY_MS) return;
    for (const letter of this.earlier.filter(({ last }) => last?.heard === 'ok')) {
      const { service, type } = letter;
      if (stage.faultAt(`${service.name} earlier ${type}`, ['webhook-twice']) === undefined) continue;
      stage.note('other', `injects webhook-twice: it sends the earlier ${type} again`, service.name);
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
    if (this.stage.spec.services.every(({ webhook }) => webhook === undefined)) return;
    await this.arrived();
    /** The client has its answer, so a customer can pay. */
    this.stage.provider.endOutages();
    for (const letter of this.letters) if (!letter.isHeldBack) await this.deliver(letter);
  }

  /** Awaited after each step of the clock, in which the program may crash, or cause an event. */
  readonly tend = async (): Promise<void> => {
    await this.up();
    if ([...this.letters].some(({ isHeldBack }) => !isHeldBack)) await this.flush();
  };

  async drain(): Promise<void> {
    const { stage, letters } = this;
    const before = stage.events.length;
    await this.flush();
    for (const ms of RETRY_MS) {
      if (letters.size > 0) await stage.pause(ms);
      for (const letter of letters) await this.deliver(letter);
    }
    const [refused] = letters;
    letters.clear();
    if (refused !== undefined && stage.isFaultless) {
      const how =
        'check "to" and "secret" of the webhook, and list under its "events" only those that the program takes';
      throw new CouldNotRun(
        'adapter',
        `the webhook ${refused.type} got no 2xx in any try, the last: ${refused.last?.reply}; ${how}`,
      );
    }
    if (stage.events.length === before) return;
    await this.up();
    await stage.quiet();
    if (letters.size > 0) await this.drain();
  }

  private struckBy(fault: DeliveryFaultName): Letter | undefined {
    const letter = [...this.letters].find((each) => each.fault === fault);
    if (letter !== undefined) this.letters.delete(letter);
    return letter;
  }

  private async arrived(): Promise<void> {
    while (this.underway.size > 0) await this.stage.until(Promise.all(this.underway));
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
    const { stage } = this;
    const { fault, wait } = letter;
    letter.wait = wait === 'a late repeat' ? 'a slow delivery' : undefined;
    if (wait === 'a slow delivery') await stage.time?.jump(`holds the webhook ${letter.type}`, REDELIVERY_MS);
    const sends = [await this.prepare(letter)];
    if (fault === 'webhook-overlap') {
      sends.push(await this.prepare(letter));
      this.meeting = {};
    } else this.open = letter;
    const isAcknowledged = (await stage.until(Promise.all(sends.map((send) => send())))).includes(true);
    this.open = undefined;
    if (fault === 'kill-after-ack' || fault === 'kill-before-ack') await stage.kill();
    this.meeting = undefined;
    stage.provider.endOutages();
    letter.isHeldBack = true;
    if (isAcknowledged && letter.wait === undefined && fault !== 'webhook-twice' && fault !== 'kill-before-ack')
      this.letters.delete(letter);
  }

  /** Connects; the function that is returned sends the event once, and tells whether it was acknowledged. */
  private async prepare(letter: Letter): Promise<() => Promise<boolean>> {
    const { stage } = this;
    const { service, type, subject, fault = null } = letter;
    letter.fault = undefined;
    this.withheld.delete(letter);
    await this.up();
    await stage.tracer?.step();
    const [method = '', path = ''] = service.webhook?.to.split(' ') ?? [];
    const { json, headers } = signed(stage.spec, signingOf(service), letter.json, stage.now());
    const send = await new HttpPort(stage, { ...stage.spec.server, headers: {} }).prepare(method, path, headers, json);
    return async () => {
      const about = { from: service.name, to: PROGRAM, effect: null, verb: null, subject, key: null, life: stage.life };
      const label = `webhook ${type}`;
      const event: CallEvent = {
        type: 'call',
        ...about,
        label,
        fault,
        changes: [],
        isReplay: false,
        heard: 'unknown',
        reply: NO_REPLY,
      };
      letter.last = event;
      stage.record(event);
      stage.watch(`the ${label}`);
      const { status, text } = await stage.hurrying(send().answer);
      event.endedAt = preciseTime();
      if (status === null) return false;
      event.heard = heardFrom(status);
      event.reply =
        `answered ${status}${event.heard === 'ok' ? '' : ` ${excerpt(text.replace(/\s+/g, ' '))}`}`.trimEnd();
      await stage.tracer?.step();
      return event.heard === 'ok';
    };
  }
}
