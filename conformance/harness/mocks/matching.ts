/**
 * Finds the resources that a request is about. Unless a route says where the id of the resource is (`:id` or `by`), the
 * mock has to guess. The effects file may name one field as `same`, such as `metadata.order`: requests with equal values in that field
 * are for the same order.
 */
import { asText, leavesOf, valueAtDottedName } from '../../io/values.ts';
import { isCreating } from '../effects-file/spec.ts';
import type { MockCall } from './request.ts';
import { isHeldOrApplied, type Resource } from './resource.ts';

/** Returns the request's value of the field `same`. A query may shorten the name: `?order=A` for `metadata.order`. */
export function orderFieldOfCall({
  effect: { same },
  fields,
}: Pick<MockCall, 'effect' | 'fields'>): string | undefined {
  return same === undefined
    ? undefined
    : asText(valueAtDottedName(fields, same) ?? valueAtDottedName(fields, same.replace(/.*\./, '')));
}

/** Returns the resource's value of the field `same`. */
export const orderFieldOfResource = ({ effect }: MockCall, { fields }: Resource): string | undefined =>
  orderFieldOfCall({ effect, fields });

/** Returns all values of nested fields as strings. */
export const leafValuesIn = (fields: unknown): readonly string[] => leavesOf(fields).map(([, value]) => String(value));

/**
 * Returns the resource that a request is about. The first rule that applies decides:
 * 1. `POST /payments/pay_1/capture` has the id where its route says, here in the path.
 * 2. `POST /refunds { "payment": "pay_1" }` has the id in some field.
 * 3. `POST /refunds { "order": "A" }` has no id, and means the latest resource of that order, preferably a live one.
 */
export function targetAmong(resources: readonly Resource[], call: MockCall): Resource | undefined {
  if (call.id !== undefined) return resources.find(({ id }) => id === call.id);

  const values = leafValuesIn(call.fields);
  const named = resources.find(({ id }) => values.includes(id));
  if (named !== undefined) return named;

  // A request that lacks the field `same` may have the order in any other field.
  const same = orderFieldOfCall(call);
  const possibleOrders = same === undefined ? values : [same];
  const candidates = resources
    .filter(
      (resource) =>
        call.effect.same === undefined || possibleOrders.includes(orderFieldOfResource(call, resource) ?? ''),
    )
    .filter((resource) => isCreating(call.route.verb) || !hasForeignId(call, resource));
  return (
    candidates.findLast(isHeldOrApplied) ??
    candidates.findLast(({ state }) => state !== 'reverted') ??
    candidates.at(-1)
  );
}

/** Whether a list shows the resource: each field of the query that the resource has too must have the same value. */
export function matchesQuery(call: MockCall, resource: Resource): boolean {
  const same = orderFieldOfCall(call);
  if (same !== undefined && orderFieldOfResource(call, resource) !== same) return false;
  return leavesOf(call.fields).every(
    ([name, value]) => (asText(valueAtDottedName(resource.fields, name)) ?? String(value)) === String(value),
  );
}

const normalized = (name: string): string => name.toLowerCase().replace(/[^a-z\d]/g, '');

/**
 * Whether the request has an id that cannot be this resource's. After `POST /payments`, the request
 * `{ "order": "A", "payment_id": "typo" }` must get `not_found`, although its order fits.
 */
function hasForeignId({ effect, fields }: MockCall, resource: Resource): boolean {
  // The file's `answer` adds fields to each response. If one is computed from the request, the program may use it as an id.
  const mayHaveComputedId = leafValuesIn(effect.answer).some((value) => /\{(order|request\.)/.test(value));
  if (mayHaveComputedId) return false;

  // For the effect `pay` at `/v1/payments`, the id fields are `pay_id` and `payment_id`, in any spelling.
  const nounOfPath = resource.call.route.path.replace(/.*\/|s$/g, '');
  const idFields = [effect.name, nounOfPath].map((noun) => `${normalized(noun)}id`);
  // A field that the creating request had too is the caller's own, and may be new in each request.
  const isIdField = (name: string) =>
    idFields.includes(normalized(name)) && valueAtDottedName(resource.fields, name) === undefined;
  // The caller may identify the resource by anything that it has sent, such as its idempotency key in a header.
  const known = [...leafValuesIn([resource.fields, effect.answer]), ...leafValuesIn(resource.call.request.raw.headers)];
  const isKnown = (value: string) => known.includes(value) || value.includes(resource.id);
  return leavesOf(fields).some(([name, value]) => isIdField(name) && value !== '' && !isKnown(String(value)));
}
