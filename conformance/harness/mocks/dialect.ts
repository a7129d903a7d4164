/**
 * The harness mocks the outside services that a program calls, such as a payment provider. All mocks share one model
 * (`mock.ts`). A `Dialect` holds what differs between providers: their JSON, their errors, and a few rules.
 * `presets/` has the dialects of known providers such as Stripe. Any other service gets `PLAIN_DIALECT`, which is defined here
 * and which the user adapts in the *effects file*, the configuration that describes the service's routes.
 *
 * A `Resource` is one object at the provider, such as a payment. A request's verb moves it from state to state:
 *
 *     created --prepare--> held --commit--> applied --undo--> reverted     (shortcuts: `do` to applied, `abort` to reverted)
 *
 * A *creating request* (`prepare` or `do`) creates a resource. A *key* is an idempotency key. A *sandbox* is a provider's
 * real test server, which the user may put in the place of the mock.
 */

import {
  asText,
  type PlaceholderLookup,
  textWithPlaceholdersFilled,
  valueAtDottedName,
  valueAtJsonPointer,
  withPlaceholdersFilled,
} from '../../io/values.ts';
import type { WrittenReply } from '../effects-file/provider-schema.ts';
import type { ProviderFailure } from '../events/events.ts';
import type { Money } from '../events/money.ts';
import { moneyIn } from '../events/money.ts';
import type { Ledger } from './ledger.ts';
import type { MockCall, MockReply } from './request.ts';
import { fileWordOfState, type Resource } from './resource.ts';

/** What we can read about a resource from a sandbox's response. For a missing field, the caller consults the request. */
export interface SandboxObservation extends Money {
  /** The resource's state. It is `reverted` after a successful undo, and `created` if nothing has taken effect yet. */
  readonly state?: Resource['state'] | undefined;
  /** The ids of other objects that the sandbox has created for the resource, such as the charge of a payment. */
  readonly aliases?: readonly string[];
}

export interface Dialect {
  // How the provider treats repeated and declined requests.
  /** If true, a commit, abort or undo that is already done succeeds again. If false, it fails with `wrong_state`. */
  readonly acceptsRepeats: boolean;
  /** If true, a declined creating request still creates a resource, which the program can read and try again. */
  readonly keepsDeclined: boolean;
  /** If set, a reused key gets its stored response even if the payload differs. Otherwise it gets `key_reused`. */
  readonly ignoresPayload?: true;
  /** If set, a `wrong_state` error is stored under the key, and is replayed even after the state has changed. */
  readonly storesErrors?: true;
  /** If set, a replay shows the resource as it is now. Otherwise it shows the resource as it was in the first response. */
  readonly replaysLatest?: true;

  // How the provider writes ids.
  /** Returns the prefix for the id of a new resource, such as `pi` in `pi_123`. */
  idPrefix(call: MockCall): string;
  /** Rewrites an id that the ledger has generated into the provider's own format. */
  formatId?(id: string): string;

  // What a request means.
  /** Returns the error for a request that breaks a documented limit, such as the length of its `key`. It has no effect, and is not stored. */
  invalid?(call: MockCall, key: string | null): MockReply | undefined;
  /** Names a feature that the request uses and the mock does not model, such as "several purchase units". */
  unsupportedFeature?(call: MockCall): string | undefined;
  /** Only for an agent: starts, polls or cancels the resource's task, before the request moves the resource. Returns false if the request must change nothing else. */
  advanceTask?(call: MockCall, resource: Resource, fault: string | undefined): boolean;
  /** Finds the existing resource that the request refers to. */
  target(call: MockCall, ledger: Ledger): Resource | undefined;
  /** Reads the amount and the currency from the request. */
  money(call: MockCall): Money;
  /** Returns the state into which a creating request with these fields puts its resource. */
  initialState(call: MockCall, fields: Resource['fields']): Resource['state'];
  /** Whether the resource reaches that state only after the customer has visited the provider's payment page. */
  awaitsCustomer(call: MockCall): boolean;
  /** Whether a commit of a part of a hold leaves the rest on hold. By default the rest is released. */
  keepsUncapturedOnHold?(call: MockCall): boolean;
  /** Whether an undo can release this hold, although the service has an abort route for that purpose. */
  isReleasedByUndo?(call: MockCall, resource: Resource): boolean;
  /** Whether the provider is able to decline this creating request or commit. By default it is. */
  mayDecline?(call: MockCall): boolean;
  /** Whether a special rule of this provider forbids this write to the resource. The write then gets `wrong_state`. */
  forbids?(call: MockCall, resource: Resource): boolean;

  // What the responses look like.
  /** Returns the HTTP status of a success, or undefined to use the status of the route. */
  successStatus?(call: MockCall, isReplay: boolean): number | undefined;
  /** Returns the JSON body that represents the resource. */
  object(call: MockCall, resource: Resource): unknown;
  /** Returns the response to a request that lists or searches resources. */
  list(call: MockCall, ledger: Ledger): MockReply;
  /** Returns the error response for this kind of failure. */
  failure(kind: ProviderFailure, call: MockCall, resource?: Resource): MockReply;
  /** Reads a sandbox's response. This is the reverse of `object`. */
  readResponse(call: MockCall, reply: MockReply): SandboxObservation;
}

/** The `status` texts of a response, unless the effects file has its own under `states`. */
const DEFAULT_TEXT_OF_STATE = { created: 'draft', held: 'held', applied: 'done', reverted: 'undone' } as const;
const DEFAULT_TEXT_OF_SUBSTATE = { pending: 'pending', action: 'requires_action', failed: 'failed' } as const;

const HTTP_STATUS_OF_FAILURE: Readonly<Record<ProviderFailure, number>> = {
  declined: 402,
  not_found: 404,
  wrong_state: 409,
  already_exists: 409,
  key_reused: 422,
  key_in_use: 409,
  wrong_amount: 422,
  wrong_balance: 412,
  internal: 500,
};

const REQUEST_PREFIX = 'request.';

/**
 * Returns the values for the placeholders in a response template: `{id}`, `{status}`, `{order}` and `{request.FIELD}`.
 * FIELD is looked up in the current request first, and then in the requests that created the resource.
 */
export function placeholderValuesOf(
  { id, subject, fields }: Pick<Resource, 'id' | 'subject' | 'fields'>,
  status: string,
  currentCall?: MockCall,
): PlaceholderLookup {
  const ofResource = { id, status, order: subject };
  return (placeholder) => {
    if (!placeholder.startsWith(REQUEST_PREFIX)) return valueAtDottedName(ofResource, placeholder);
    const field = placeholder.slice(REQUEST_PREFIX.length);
    return valueAtDottedName(currentCall?.request.fields, field) ?? valueAtDottedName(fields, field);
  };
}

/** Returns the extra JSON fields that the effects file, under `answer`, adds to every response about a resource. */
export const extraFieldsOf = ({ effect }: MockCall, resource: Resource, status: string): object =>
  withPlaceholdersFilled(effect.answer ?? {}, placeholderValuesOf(resource, status)) as object;

/** Returns the `status` text of a resource. A substate such as `pending` takes precedence over the state. */
export function statusTextOf({ effect: { states: customTexts } }: MockCall, resource: Resource): string {
  // A wait on the payment page is shown like any other wait for the customer. An expiry has no text of its own.
  const substate = resource.substate === 'customer' ? 'action' : resource.substate;
  if (substate !== undefined && substate !== 'expired')
    return customTexts?.[substate] ?? DEFAULT_TEXT_OF_SUBSTATE[substate];
  // The effects file cannot rename `created`.
  if (resource.state === 'created') return DEFAULT_TEXT_OF_STATE.created;
  return customTexts?.[fileWordOfState(resource.state)] ?? DEFAULT_TEXT_OF_STATE[resource.state];
}

const escapeXml = (text: string | undefined): string | undefined =>
  text?.replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);

/**
 * Builds a response from a template in the effects file. A bare number is a template that sets only the HTTP status.
 * If the template has no status or no body, that of `defaultReply` is used.
 */
export function replyFromTemplate(
  written: WrittenReply | number | undefined,
  defaultReply: MockReply,
  values: PlaceholderLookup,
): MockReply {
  if (written === undefined) return defaultReply;
  const template = typeof written === 'number' ? ({ status: written } as WrittenReply) : written;
  const { status = defaultReply.status, json, text, type } = template;

  if (text === undefined) {
    const headers = { 'content-type': type ?? 'application/json' };
    return { status, headers, json: json === undefined ? defaultReply.json : withPlaceholdersFilled(json, values) };
  }

  const isXml = text.trimStart().startsWith('<');
  const headers = { 'content-type': type ?? (isXml ? 'application/xml' : 'text/plain') };
  const xmlValues: PlaceholderLookup = (name) => escapeXml(asText(values(name)));
  return { status, headers, json: undefined, text: textWithPlaceholdersFilled(text, isXml ? xmlValues : values) };
}

/** The plain dialect echoes the fields of the requests, and adds an id and a status. */
function plainObject(call: MockCall, resource: Resource): object {
  const status = statusTextOf(call, resource);
  return { ...resource.fields, id: resource.id, status, ...extraFieldsOf(call, resource, status) };
}

/**
 * Reads a resource's state from a sandbox's response. With `states: { at: '/state', stands: 'paid' }` in the effects file,
 * `{ "state": "paid" }` means `applied`, and `{ "state": "queued" }` means `created`. Undefined means that we cannot tell.
 */
function stateInResponse({ effect }: MockCall, json: unknown): SandboxObservation['state'] {
  const { at: pointer, ...customTexts } = effect.states ?? {};
  const text = asText(valueAtJsonPointer(json, pointer ?? '/status'));
  if (text === undefined) return undefined;

  const meaning = Object.entries(customTexts).find(([, customText]) => customText === text)?.[0];
  const state = (['held', 'applied', 'reverted'] as const).find((each) => fileWordOfState(each) === meaning);
  if (state !== undefined) return state;
  // The other known texts are for `pending`, `action` and `failed`, in which nothing has taken effect.
  if (meaning !== undefined) return 'created';
  // An unknown text counts as "no effect" only if the user has confirmed, with `at`, that this field is the state.
  return pointer === undefined ? undefined : 'created';
}

/** The dialect of a service that has no preset. */
export const PLAIN_DIALECT: Dialect = {
  acceptsRepeats: true,
  keepsDeclined: false,
  idPrefix: ({ effect }) => effect.name,
  target: (call, ledger) => ledger.target(call),
  money: ({ fields, effect }) => moneyIn(fields, effect),
  initialState: ({ route }) => (route.verb === 'prepare' ? 'held' : 'applied'),
  awaitsCustomer: ({ effect }) => effect.customer === true,
  object: plainObject,
  list(call, ledger) {
    const items = ledger.matching(call).map((resource) => plainObject(call, resource));
    // `route.each` points to the place of the items. For `/result/items`, the body is `{ result: { items: [...] } }`.
    const path = (call.route.each ?? '/data').split('/').slice(1);
    const body = path.reduceRight<unknown>((inner, name) => ({ [name]: inner }), items);
    return { status: 200, json: body };
  },
  failure: (kind, call, resource) => ({
    status: HTTP_STATUS_OF_FAILURE[kind],
    json: {
      ...(resource === undefined ? {} : plainObject(call, resource)),
      error: { code: kind, message: kind.replaceAll('_', ' ') },
    },
  }),
  readResponse: (call, { json }) => ({ ...moneyIn(json, call.effect), state: stateInResponse(call, json) }),
};
