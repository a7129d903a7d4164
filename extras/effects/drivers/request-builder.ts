/**
 * Builds the client's requests to the program: the route, the idempotency key, the headers and the payload, with the placeholders filled. *Kept*
 * values are those that a customer has saved from earlier responses by `keep`. A route's `at` names the service that gets it, and an effect's `at`
 * names a provider.
 */

import { KEY_FORMS, type KeyForm } from '../../../conformance/harness/effects-file/answer-schema.ts';
import {
  type EffectSpec,
  keptNamesOf,
  ownServiceAt,
  type RouteSpec,
  routeOf,
  serverAt,
  type WritingVerb,
} from '../../../conformance/harness/effects-file/spec.ts';
import { type PlaceholderLookup, placeholdersIn, textWithPlaceholdersFilled } from '../../../conformance/io/values.ts';
import { type ClientRequestData, payloadOf, sentPathOf } from './client.ts';
import type { ClientOrder, RequestVariation } from './client-order.ts';
import { keyInForm } from './keys.ts';
import type { RunContext } from './run-context.ts';

const NOT_ALLOWED_IN_HEADER = /[^\t -~\x80-\xff]/gu;

export function requiredRoute(effect: EffectSpec, verb: WritingVerb | 'list'): RouteSpec {
  const route = routeOf(effect, verb);
  if (route === undefined) throw new RangeError(`${effect.name} has no ${verb}`);
  return route;
}

export class RequestBuilder {
  private readonly context: RunContext;
  private keyForm: KeyForm;

  constructor(context: RunContext) {
    /** The run without faults has tried the forms in turn, and lists the one that the server took among its `answers`. */
    const acceptedForm = KEY_FORMS.findLast((form) => context.root?.answers.includes(form));
    this.context = context;
    this.keyForm = context.spec.keyForm ?? acceptedForm ?? 'plain';
  }

  /**
   * After the server has rejected a key, goes on to the next form, such as a UUID. False if there is none, or the file has
   * chosen the form.
   */
  tryNextKeyForm(): boolean {
    const next = KEY_FORMS[KEY_FORMS.indexOf(this.keyForm) + 1];
    if (this.context.spec.keyForm !== undefined || next === undefined) return false;
    this.keyForm = next;
    return true;
  }

  /** Builds the request for one verb of an order. A `variation` replaces its key or its payload. */
  message(order: ClientOrder, verb: WritingVerb | 'list', variation: RequestVariation = {}): ClientRequestData {
    const { spec, deployment } = this.context;
    const route = requiredRoute(order.effect, verb);
    const usualKey = spec.key === undefined || verb === 'list' ? null : `${order.name}-${order.keyName ?? verb}`;
    const plainKey = variation.key ?? usualKey;
    const key = plainKey && keyInForm(this.keyForm, plainKey);
    const values = this.valuesFor(order, key);
    const payload = variation.payload ?? payloadOf(route, values);
    /** The payload and the kept values may contain secrets, which reports must hide. */
    const kept = keptNamesOf(spec).map((name) => ({ [name]: values(name) }));
    deployment.credentials.addFields([payload, kept]);
    return { route, values, key, headers: this.headersFor(order, route, values), payload };
  }

  /** The placeholders in a part of the file that some response should have given this customer, and has not. */
  missingValuesIn(part: unknown, { customer }: ClientOrder): readonly string[] {
    const kept = keptNamesOf(this.context.spec);
    return placeholdersIn(JSON.stringify(part)).filter(
      (name) => kept.includes(name) && customer?.value(name) === undefined,
    );
  }

  /** Whether its request has all its values. Headers do not count, since one that lacks a value is left out. */
  canSend(order: ClientOrder): boolean {
    return order.effect.routes.every(
      ({ call, run, sql, body, form, with: input, where }) =>
        this.missingValuesIn([call, run, sql, body, form, input, where], order).length === 0,
    );
  }

  /** What the customer has kept comes first, then the order's own values, then those of the run. */
  private valuesFor({ name, ids, customer }: ClientOrder, key: string | null): PlaceholderLookup {
    const own: Readonly<Record<string, unknown>> = {
      order: name,
      'order.uuid': keyInForm('uuid', name),
      id: ids[0],
      key,
    };
    return (placeholder) =>
      customer?.value(placeholder) ??
      (Object.hasOwn(own, placeholder) ? own[placeholder] : this.context.values(placeholder));
  }

  private headersFor(order: ClientOrder, route: RouteSpec, values: PlaceholderLookup): Record<string, string> {
    const { customer, effect } = order;
    const service = ownServiceAt(route.at, this.context.spec).name;
    const server = serverAt(route.at, this.context.spec);
    /** A step of `given` that goes to a provider gets neither the customer's cookies nor the server's headers. */
    const isOfCustomer = customer !== undefined && effect.at === undefined;
    const common = isOfCustomer
      ? { cookie: customer.cookieAt(service, sentPathOf(server, { route, values })), ...server.headers }
      : {};
    const headers: Record<string, string> = {};
    for (const [name, text] of Object.entries<string | undefined>({ ...common, ...route.headers }))
      if (text !== undefined && this.missingValuesIn(text, order).length === 0)
        headers[name] = textWithPlaceholdersFilled(text, values).replace(NOT_ALLOWED_IN_HEADER, encodeURIComponent);
    return headers;
  }
}
