/**
 * The mocks of real providers that an effects file describes, such as Stripe by its preset, or any API by its routes. This class presents
 * the mocks of `finality test effects` as `Books`. It uses three parts of `conformance/harness/mocks/`:
 *
 * - A `Backend` serves the routes of one provider, and keeps its idempotency keys.
 * - The `Ledger` has the holds and payments of all backends. It is not the vendor's option `ledger`.
 * - `Aftermath` carries a request out, and later decides a payment that it has left pending.
 *
 * For example, `POST /v1/payment_intents/pi_1/capture` goes to the backend with that route, and turns the entry of that hold into a
 * payment.
 */
import { type Effect, routeOf, type Spec } from '../../harness/effects-file/spec.ts';
import { BLANK_CALL } from '../../harness/events/events.ts';
import { Aftermath } from '../../harness/mocks/aftermath.ts';
import { Backend } from '../../harness/mocks/backend.ts';
import { Ledger } from '../../harness/mocks/ledger.ts';
import { Pages } from '../../harness/mocks/pages.ts';
import { quirksAt } from '../../harness/mocks/quirks.ts';
import { callOf, httpReply, jsonReply, type RawReply, type Request } from '../../harness/mocks/request.ts';
import type { Quirk } from '../../harness/search/faults.ts';
import { wallTime } from '../../io/clock.ts';
import type { Books, Entry } from '../record/provider-books.ts';
import type { Webhooks } from './webhooks.ts';

export class Mocks implements Books {
  readonly hasHolds: boolean;
  readonly compared: readonly string[];
  private readonly spec: Spec;
  private readonly effect: Effect;
  /** The provider is a built-in preset, which also forgets its keys after a day, and whose search lags. */
  private readonly isPreset: boolean;
  private readonly ledger: Ledger;
  private readonly aftermath: Aftermath;
  private backends: readonly Backend[];
  /**
   * The backends that serve a path which ends in `/search`. For a preset they have an empty ledger until a day has passed, since the real
   * search lags too.
   */
  private searchBackends: readonly Backend[];

  /** `effect` is the one whose holds and payments are counted. `nonce` makes the ids unique to the run. */
  constructor(spec: Spec, effect: Effect, nonce: string, webhooks: Webhooks) {
    this.spec = spec;
    this.effect = effect;
    this.isPreset = spec.services.some(({ name, preset }) => name === effect.at && preset !== undefined);
    this.hasHolds = routeOf(effect, 'prepare') !== undefined;
    /** Only a preset is known to take the amount and the currency as the act has them, and only if no program stands between. */
    this.compared = this.isPreset && spec.effects.every(({ at }) => at !== undefined) ? ['amount', 'currency'] : [];
    this.ledger = new Ledger(
      nonce,
      () => undefined,
      (news) => webhooks.post(news),
    );
    this.backends = this.backendsOn(this.ledger);
    this.searchBackends = this.isPreset ? this.backendsOn(new Ledger(nonce, () => undefined)) : this.backends;
    /**
     * `Aftermath` wants a run of `test effects` to record into. This suite keeps a history of its own, so it passes one that records
     * nothing.
     */
    const run = { spec, events: [], phase: undefined, record: () => {}, disturbed: () => {}, now: wallTime };
    this.aftermath = new Aftermath(run, new Pages(run));
  }

  get entries(): readonly Entry[] {
    return this.ledger.of({ effect: this.effect });
  }

  /** True if this request can meet the quirk, which is a fault that only some providers have. */
  canHave(request: Request, quirk: Quirk): boolean {
    return this.backends.some((backend) => {
      const call = callOf(backend.service, request);
      return call !== undefined && quirksAt(call, backend, this.spec).includes(quirk);
    });
  }

  async carryOut(request: Request, declines: boolean, quirk?: Quirk): Promise<RawReply> {
    for (const backend of request.path.endsWith('/search') ? this.searchBackends : this.backends) {
      const call = callOf(backend.service, request);
      if (call !== undefined) {
        const fault = declines && backend.canDecline(call) ? 'refused' : (quirk ?? null);
        const facts = { fault, to: backend.service.name, key: backend.keyOf(call), effect: call.effect.name } as const;
        const event = { ...BLANK_CALL, from: 'hooks', incarnation: 0, label: '', ...facts };
        const { reply } = await this.aftermath.carryOut(backend, call, event);
        return httpReply(reply);
      }
      /** The file may give a fixed reply for a route without an effect, such as a login. */
      const fixed = backend.fixedReply(request);
      if (fixed !== undefined) return httpReply(fixed.reply());
    }
    return jsonReply(501, { error: { message: 'the effects file does not name this route' } });
  }

  decidePending(): void {
    this.aftermath.passTime();
  }

  /** A preset gets new backends, which know no idempotency key. The search then sees all entries. */
  passDay(): void {
    if (this.isPreset) this.backends = this.backendsOn(this.ledger);
    this.searchBackends = this.backends;
  }

  private backendsOn(ledger: Ledger): readonly Backend[] {
    return this.spec.services.map((service) => new Backend(service, ledger, AbortSignal.abort()));
  }
}
