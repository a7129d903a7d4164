/**
 * Simulates the real providers that an effects file describes, such as Stripe by its preset, or any API by its routes. It presents the mocks
 * of `finality test effects` as `SimulatedProvider`. For example, a post whose capture is to stay pending leads to these calls, in this order:
 *
 * | Caller | Call | Result |
 * | --- | --- | --- |
 * | `provider-server.ts`, before it injects a provider's fault | `canHave(capture, 'pending')` | true. Nothing changes. |
 * | `provider-server.ts`, for each request | `carryOut(capture, false, 'pending')` | the reply "pending". No payment exists yet. |
 * | the driver, between two calls of the hooks | `decidePending()` | The payment is made, and its webhook is queued. |
 * | the checks, at any time | `entries` | The entry of the hold is now a payment. |
 * | some cases | `passDay()` | See `mock-backends.ts`. |
 */
import { type EffectSpec, type RouteSpec, routeOf, type Service, type Spec } from '../../harness/effects-file/spec.ts';
import { BLANK_CALL, type CallEvent } from '../../harness/events/events.ts';
import type { Backend } from '../../harness/mocks/backend.ts';
import { LastingFaults } from '../../harness/mocks/lasting-faults.ts';
import { PaymentPages } from '../../harness/mocks/pages.ts';
import { providerFaultsAt } from '../../harness/mocks/provider-faults.ts';
import {
  httpReply,
  jsonReply,
  type MockCall,
  type MockRequest,
  matchToRoute,
  type RawReply,
} from '../../harness/mocks/request.ts';
import type { ProviderFault } from '../../harness/search/faults.ts';
import { wallTime } from '../../io/clock.ts';
import type { ProviderEntry, SimulatedProvider } from '../record/provider-books.ts';
import {
  backendsAfterDay,
  backendsOfFirstDay,
  emptyLedger,
  type MockBackends,
  type MockedProviders,
} from './mock-backends.ts';
import type { Webhooks } from './webhooks.ts';

/**
 * `LastingFaults` passes a call to its backend, and remembers what that call has left pending. It wants a run of `test effects` to record into.
 * This suite keeps a history of its own, so that run records nothing.
 */
function newLastingFaults(spec: Spec): LastingFaults {
  const run = { spec, events: [], phase: undefined, record: () => {}, disturbed: () => {}, now: wallTime };
  return new LastingFaults(run, new PaymentPages(run));
}

/** Describes a call as `LastingFaults` wants it: its fault, its provider, its idempotency key and its effect. The other fields stay blank. */
function eventOf(backend: Backend, call: MockCall, fault: ProviderFault | 'refused' | null): CallEvent {
  const blank = { ...BLANK_CALL, from: 'hooks', incarnation: 0, label: '' };
  return { ...blank, fault, to: backend.service.name, key: backend.keyOf(call), effect: call.effect.name };
}

/** Most providers can leave a payment pending, so that is assumed unless a preset knows better. */
export const defaultProviderFaultsOf = ({ preset }: Service): readonly ProviderFault[] =>
  preset === undefined ? ['pending', 'pending-fails'] : [];

/** A `reply` of the file without the state looks the same for a pending payment, so no hooks could tell. */
const showsState = ({ reply }: RouteSpec): boolean => reply === undefined || JSON.stringify(reply).includes('{status}');

export class Mocks implements SimulatedProvider {
  readonly hasHolds: boolean;
  readonly compared: readonly string[];
  private readonly effect: EffectSpec;
  private readonly providers: MockedProviders;
  private readonly lastingFaults: LastingFaults;
  /** Only `passDay` replaces them. */
  private backends: MockBackends;

  /** `effect` is the one whose holds and payments are counted. `nonce` makes the ids unique to the run. */
  constructor(spec: Spec, effect: EffectSpec, nonce: string, webhooks: Webhooks) {
    const isPreset = spec.services.some(({ name, preset }) => name === effect.at && preset !== undefined);
    const areProvidersCalledDirectly = spec.effects.every(({ at }) => at !== undefined);
    this.effect = effect;
    this.hasHolds = routeOf(effect, 'prepare') !== undefined;
    /**
     * Only a preset (the built-in description of a real provider) is known to take the amount and the currency as the act has them. A program before the preset
     * might convert them.
     */
    this.compared = isPreset && areProvidersCalledDirectly ? ['amount', 'currency'] : [];
    this.providers = { spec, isPreset, ledger: emptyLedger(nonce, (change) => webhooks.queueEventsOf(change)) };
    this.backends = backendsOfFirstDay(this.providers, nonce);
    this.lastingFaults = newLastingFaults(spec);
  }

  get entries(): readonly ProviderEntry[] {
    return this.providers.ledger.of({ effect: this.effect });
  }

  /** True if this request can meet the fault, which is one that only some providers have. */
  canHave(request: MockRequest, providerFault: ProviderFault): boolean {
    return this.backends.main.some((backend) => {
      const call = matchToRoute(backend.service, request);
      if (call === undefined) return false;
      const further = showsState(call.route) ? defaultProviderFaultsOf(backend.service) : [];
      return providerFaultsAt(call, backend, this.providers.spec, further).includes(providerFault);
    });
  }

  /**
   * A *backend* is the mock server of one provider. The first backend that knows the route responds. With `declines`, it refuses a new hold or payment, and
   * then ignores `providerFault`.
   */
  async carryOut(request: MockRequest, declines: boolean, providerFault?: ProviderFault): Promise<RawReply> {
    const backends = request.path.endsWith('/search') ? this.backends.search : this.backends.main;
    for (const backend of backends) {
      /** A request is a *call* if its route belongs to an effect of the file, as a capture does. */
      const call = matchToRoute(backend.service, request);
      if (call !== undefined) {
        const fault = declines && backend.canDecline(call) ? 'refused' : (providerFault ?? null);
        const { reply } = await this.lastingFaults.handle(backend, call, eventOf(backend, call, fault));
        return httpReply(reply);
      }
      /** The file may give a fixed reply for a route without an effect, such as a login. */
      const fixed = backend.fixedReply(request);
      if (fixed !== undefined) return httpReply(fixed.reply());
    }
    return jsonReply(501, { error: { message: 'the effects file does not name this route' } });
  }

  decidePending(): void {
    this.lastingFaults.passTime();
  }

  passDay(): void {
    this.backends = backendsAfterDay(this.providers, this.backends);
  }
}
