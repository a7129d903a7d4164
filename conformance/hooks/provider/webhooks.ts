/**
 * Delivers the webhooks of a mock to the hooks, as the real provider would: signed, in order, and again until they are acknowledged. For
 * example, a capture that was pending succeeds, and the hooks get `payment_intent.succeeded` before their next call. No webhook gets a
 * fault.
 */
import type { Service, Spec } from '../../harness/effects-file/spec.ts';
import type { LedgerEvent } from '../../harness/mocks/ledger.ts';
import type { WebhookEvent } from '../../harness/mocks/presets/preset.ts';
import { signingOf, signWebhook, webhookEventsOf } from '../../harness/mocks/webhooks.ts';
import { setStallTolerantTimeout, timeoutSignal } from '../../io/clock.ts';
import { stringifyKeepingLongIntegers } from '../../io/exact-json.ts';
import { fetchText } from '../../kit/hooks/wire.ts';
import { HOOK_TIMEOUT_MS } from '../record/retries.ts';

/** An event is usually delivered between two calls. But a hook may wait for its event, and then gets it after so long. */
const DELAY_MS = 100;
/**
 * An event is given up after so many failed deliveries. Only those between calls count, since during a call the handler may fail for that
 * call's fault.
 */
const MOST_REFUSALS = 5;

/** An event that is not acknowledged yet. `service` is its provider in the effects file, whose `webhook.to` has the method and the path of the handler. */
interface Waiting extends WebhookEvent {
  readonly service: Service;
  refusals: number;
}

/** The hooks of the current trial, as the sender of webhooks sees them. */
export interface WebhookReceiver {
  /** Resolves with the base URL of the hooks. It starts them if they were killed. */
  url(): Promise<string>;
  /** Returns the time on the clock of the hooks, in ms since 1970. A signature must have that time. */
  now(): number;
  isInCall(): boolean;
  /** Is called with a sentence about each delivery. */
  delivered(text: string): void;
  neverAcknowledged(text: string): void;
}

export class Webhooks {
  /** It is undefined between two trials, and no event is sent then. */
  receiver: WebhookReceiver | undefined;
  private readonly spec: Spec;
  private readonly nonce: string;
  private readonly waiting = new Set<Waiting>();
  private delivering: Promise<void> = Promise.resolve();
  private count = 0;

  /** `spec` is the parsed effects file, and `nonce` makes the ids of the events unique to the run. */
  constructor(spec: Spec, nonce: string) {
    this.spec = spec;
    this.nonce = nonce;
  }

  /**
   * Queues the events for a change at the mock. `change.resource` is the hold or payment that has changed, and its effect names the provider in
   * `at`.
   */
  queueEventsOf(change: LedgerEvent): void {
    const service = this.spec.services.find(({ name }) => name === change.resource.call.effect.at);
    if (service?.webhook === undefined || this.receiver === undefined) return;
    const stamped = { ...change, at: Math.floor(this.receiver.now() / 1000) };
    for (const event of webhookEventsOf(service, stamped, () => `evt_${this.nonce}_${++this.count}`)) {
      const waiting = { ...event, service, refusals: 0 };
      this.waiting.add(waiting);
      setStallTolerantTimeout(
        DELAY_MS,
        () => this.waiting.has(waiting) && this.receiver?.isInCall() && this.deliverAll(),
        false,
      );
    }
  }

  /** Tries each event that is waiting once. It never rejects. */
  deliverAll(): Promise<void> {
    this.delivering = this.delivering.then(async () => {
      for (const event of [...this.waiting]) if (this.receiver !== undefined) await this.deliver(event, this.receiver);
    });
    return this.delivering;
  }

  private async deliver(event: Waiting, receiver: WebhookReceiver): Promise<void> {
    const isBetweenCalls = !receiver.isInCall();
    const status = await this.send(event, receiver).catch(() => undefined);
    const text = `${event.service.name} sends the webhook ${event.type}: ${status === undefined ? 'no response' : `answered ${status}`}`;
    receiver.delivered(text);
    const isAcknowledged = status !== undefined && status < 300;
    if (!isAcknowledged && isBetweenCalls) event.refusals++;
    if (event.refusals >= MOST_REFUSALS) receiver.neverAcknowledged(`${text}, at each of ${MOST_REFUSALS} tries`);
    if (isAcknowledged || event.refusals >= MOST_REFUSALS) this.waiting.delete(event);
  }

  private async send({ service, json }: Waiting, receiver: WebhookReceiver): Promise<number> {
    const [method = '', path = ''] = service.webhook?.to.split(' ') ?? [];
    const base = (await receiver.url()).replace(/\/$/, '');
    const message = signWebhook(this.spec, signingOf(service), json, receiver.now());
    const headers = { 'content-type': 'application/json', ...message.headers };
    const options = { method, headers, signal: timeoutSignal(HOOK_TIMEOUT_MS) };
    return (await fetchText(`${base}${path}`, options, stringifyKeepingLongIntegers(message.json))).status;
  }
}
