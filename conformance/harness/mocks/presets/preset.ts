/** What the harness knows of a provider by its name. */
import type { Quirk } from '../../../harness/search/faults.ts';
import type { Effect, Route } from '../../effects-file/spec.ts';
import type { Dialect } from '../dialect.ts';
import type { LedgerEvent } from '../ledger.ts';
import type { RawRequest } from '../request.ts';
import type { Scheme } from '../signatures.ts';

export interface Preset {
  /** Where its requests have their idempotency key. */
  readonly key?: string;
  readonly dialect: Dialect;
  /** The faults of `../quirks.ts` that this provider has by default. */
  readonly quirks: readonly Quirk[];
  /**
   * The routes of each kind of effect. An effect whose creating request goes to the `path` of a kind gets its routes, and one
   * that names no such request is of the first kind. The command `finality learn` gives an effect the `name` of the first kind.
   */
  readonly kinds: readonly [Kind, ...Kind[]];
  readonly webhooks: Webhooks;
  /** The status values in its 2xx responses that mean no success, by their JSON pointer. */
  readonly words: Readonly<Record<'failed' | 'pending', Readonly<Record<string, string[]>>>>;
  /** A request that has such a key moves real money, and is never forwarded. */
  readonly liveKey?: RegExp;
  /** Where the form of a key does not tell: the hosts that take only live keys. */
  readonly liveHost?: RegExp;
  /** Routes without an effect, and the JSON for a request's fields. */
  readonly replies?: Readonly<Record<string, (fields: Readonly<Record<string, unknown>>, raw: RawRequest) => unknown>>;
  /** The requests by which the harness can test the provider itself as a sink. Their `list` may lag, so a known id is looked up by `read`. */
  readonly hooks?: { readonly routes: readonly Route[] };
}

export interface WebhookEvent {
  readonly type: string;
  readonly json: unknown;
}

export interface Webhooks {
  /** Where programs usually have their secret. */
  readonly variable: string;
  readonly types: readonly string[];
  /** Those of the types that are sent only if the file lists them, because a handler that gets them may move money. */
  readonly onlyIfListed?: readonly string[];
  events(event: LedgerEvent, newId: () => string): readonly WebhookEvent[];
  readonly scheme: Scheme;
}

export interface Kind {
  readonly name: string;
  readonly path: string;
  readonly routes: readonly Route[];
  /** Routes that the effect gets only if the file gives them no other meaning. */
  readonly optionalRoutes?: readonly Route[];
  /** Defaults for its effect. */
  readonly defaults?: Pick<Effect, 'amount' | 'currency'>;
}
