/** The type of a preset, which is all that the harness knows of a real provider such as Stripe. `index.ts` lists the presets. */
import type { ProviderFault } from '../../../harness/search/faults.ts';
import type { EffectSpec, RouteSpec } from '../../effects-file/spec.ts';
import type { Dialect } from '../dialect.ts';
import type { LedgerEvent } from '../ledger.ts';
import type { RawRequest } from '../request.ts';
import type { SignatureScheme } from '../signatures.ts';

export interface Preset {
  /** Where its requests have their idempotency key. */
  readonly key?: string;
  readonly dialect: Dialect;
  /** The provider-specific faults (`../provider-faults.ts`) that this provider has by default. */
  readonly providerFaults: readonly ProviderFault[];
  /**
   * The routes of each kind of effect. An effect whose creating request goes to the `path` of a kind gets its routes, and one
   * that names no such request is of the first kind. The command `finality learn` gives an effect the `name` of the first kind.
   */
  readonly kinds: readonly [PresetEffectKind, ...PresetEffectKind[]];
  readonly webhooks: Webhooks;
  /** The status values in its 2xx responses that mean no success, by their JSON pointer. */
  readonly nonSuccessStatuses: Readonly<Record<'failed' | 'pending', Readonly<Record<string, string[]>>>>;
  /** A request that has such a key moves real money, and is never forwarded. */
  readonly liveKey?: RegExp;
  /** Matches the hosts that move real money, for a provider whose live keys look like its test keys. */
  readonly liveHost?: RegExp;
  /** For each route without an effect, a function that makes the JSON of the response from the request's fields. */
  readonly replies?: Readonly<Record<string, (fields: Readonly<Record<string, unknown>>, raw: RawRequest) => unknown>>;
  /** The requests by which the harness can test the provider itself as a sink. Their `list` may lag, so a known id is looked up by `read`. */
  readonly hooks?: { readonly routes: readonly RouteSpec[] };
}

export interface WebhookEvent {
  readonly type: string;
  readonly json: unknown;
}

export interface Webhooks {
  /** The environment variable in which programs usually have their signing secret. */
  readonly variable: string;
  readonly types: readonly string[];
  /** Those of the types that are sent only if the file lists them, because a handler that gets them may move money. */
  readonly onlyIfListed?: readonly string[];
  events(event: LedgerEvent, newId: () => string): readonly WebhookEvent[];
  readonly scheme: SignatureScheme;
}

export interface PresetEffectKind {
  readonly name: string;
  readonly path: string;
  readonly routes: readonly RouteSpec[];
  /** Routes that the effect gets only if the file gives them no other meaning. */
  readonly optionalRoutes?: readonly RouteSpec[];
  /** The default names of the request's fields that hold the amount and the currency. */
  readonly defaults?: Pick<EffectSpec, 'amount' | 'currency'>;
}
