/** The providers of an effects file. They are served by the backends, the faults and the events that `test effects` has. */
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
  private readonly isPreset: boolean;
  private readonly ledger: Ledger;
  private readonly aftermath: Aftermath;
  private backends: readonly Backend[];
  /** A preset's search lags, as the real one does. */
  private searched: readonly Backend[];

  /** `effect` is the one that is counted. */
  constructor(spec: Spec, effect: Effect, nonce: string, webhooks: Webhooks) {
    this.spec = spec;
    this.effect = effect;
    this.isPreset = spec.services.some(({ name, preset }) => name === effect.at && preset !== undefined);
    this.hasHolds = routeOf(effect, 'prepare') !== undefined;
    this.compared = this.isPreset && spec.effects.every(({ at }) => at !== undefined) ? ['amount', 'currency'] : [];
    this.ledger = new Ledger(
      nonce,
      () => undefined,
      (news) => webhooks.post(news),
    );
    this.backends = this.backendsOn(this.ledger);
    this.searched = this.isPreset ? this.backendsOn(new Ledger(nonce, () => undefined)) : this.backends;
    /** The suite keeps a history of its own, from the entries. */
    const run = { spec, events: [], phase: undefined, record: () => {}, disturbed: () => {}, now: wallTime };
    this.aftermath = new Aftermath(run, new Pages(run));
  }

  get entries(): readonly Entry[] {
    return this.ledger.of({ effect: this.effect });
  }

  canHave(request: Request, quirk: Quirk): boolean {
    return this.backends.some((backend) => {
      const call = callOf(backend.service, request);
      return call !== undefined && quirksAt(call, backend, this.spec).includes(quirk);
    });
  }

  async carryOut(request: Request, declines: boolean, quirk?: Quirk): Promise<RawReply> {
    for (const backend of request.path.endsWith('/search') ? this.searched : this.backends) {
      const call = callOf(backend.service, request);
      if (call !== undefined) {
        const fault = declines && backend.canDecline(call) ? 'refused' : (quirk ?? null);
        const facts = { fault, to: backend.service.name, key: backend.keyOf(call), effect: call.effect.name } as const;
        return httpReply(
          (
            await this.aftermath.carryOut(backend, call, {
              ...BLANK_CALL,
              from: 'hooks',
              incarnation: 0,
              label: '',
              ...facts,
            })
          ).reply,
        );
      }
      const fixed = backend.fixedReply(request);
      if (fixed !== undefined) return httpReply(fixed.reply());
    }
    return jsonReply(501, { error: { message: 'the effects file does not name this route' } });
  }

  decidePending(): void {
    this.aftermath.passTime();
  }

  passDay(): void {
    if (this.isPreset) this.backends = this.backendsOn(this.ledger);
    this.searched = this.backends;
  }

  private backendsOn(ledger: Ledger): readonly Backend[] {
    return this.spec.services.map((service) => new Backend(service, ledger, AbortSignal.abort()));
  }
}
