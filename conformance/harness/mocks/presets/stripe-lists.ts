/**
 * Implements the filters, the search language and the paging of Stripe's lists, for `list` in `stripe.ts`. They work on the objects as the mock renders them.
 */
import { asText, leavesOf, valueAtDottedName } from '../../../io/values.ts';
import type { MockCall } from '../request.ts';
import { CHARGES, INTENTS, REFUNDS, SESSIONS, type StripeObject } from './stripe-objects.ts';

type Test = (object: StripeObject) => boolean;

const COMPARISONS: Readonly<Record<string, (is: number, bound: number) => boolean>> = {
  '>': (is, bound) => is > bound,
  '>=': (is, bound) => is >= bound,
  '<': (is, bound) => is < bound,
  '<=': (is, bound) => is <= bound,
};
const OPERATORS: Readonly<Record<string, string>> = { gt: '>', gte: '>=', lt: '<', lte: '<=' };

const QUOTED = String.raw`"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'`;
const CLAUSE = new RegExp(
  String.raw`\s*(?:(AND|OR)\s+)?(-?)([\w.]+)(?:\[(${QUOTED})\])?(>=|<=|[:~<>=])\s*(${QUOTED}|[^\s"']+)`,
  'giy',
);
const unquoted = (text: string): string => text.replace(/^(["'])(.*)\1$/s, '$2').replace(/\\(.)/g, '$1');

function clauseOf([, , minus, name = '', member, sign = '', written = '']: RegExpMatchArray): Test {
  const wanted = unquoted(written).toLowerCase();
  return (object) => {
    const whole = valueAtDottedName(object, name);
    const value = member === undefined ? whole : leavesOf(whole).find(([key]) => key === unquoted(member))?.[1];
    const is = asText(value)?.toLowerCase();
    const fits =
      written.toLowerCase() === 'null'
        ? is === undefined || is === ''
        : (COMPARISONS[sign]?.(Number(is), Number(wanted)) ??
          (sign === '~' ? is?.includes(wanted) === true : is === wanted));
    return fits !== (minus === '-');
  };
}

/**
 * Compiles a search such as `metadata['order']:'7' AND -status:'canceled'` into a predicate. Returns undefined for a query that Stripe refuses: one with other
 * text, or with both AND and OR.
 */
export function compileSearchQuery(query: string): Test | undefined {
  const clauses = [...query.matchAll(CLAUSE)];
  const joins = new Set(clauses.slice(1).map(([, join = 'and']) => join.toLowerCase()));
  if (clauses.length === 0 || joins.size > 1 || clauses.map(([text]) => text).join('') !== query.trimEnd())
    return undefined;
  const tests = clauses.map(clauseOf);
  return (object) => (joins.has('or') ? tests.some((test) => test(object)) : tests.every((test) => test(object)));
}

const PAGING = /^(limit|starting_after|ending_before|page|expand)\b/;

const FILTERS: Readonly<Record<string, RegExp>> = {
  [INTENTS]: /^(created|customer(_account)?)$/,
  [CHARGES]: /^(created|customer|payment_intent|transfer_group)$/,
  [REFUNDS]: /^(created|charge|payment_intent)$/,
  [SESSIONS]: /^(created|customer(_account|_details)?|payment_intent|payment_link|status|subscription)$/,
};

/** Returns the name of a query parameter that this list does not have, if any. No list filters by metadata: only a search does, and that may lag. */
export const unknownFilterIn = ({ route, fields }: MockCall): string | undefined =>
  Object.keys(fields).find((name) => !PAGING.test(name) && FILTERS[route.path]?.test(name) === false);

/**
 * Makes the predicate for the query parameters of a list. An object that lacks a parameter's field passes that filter. `created[gte]` and its like are bounds.
 */
export const filterOf =
  ({ fields }: MockCall): Test =>
  (object) =>
    leavesOf(fields).every(([name, wanted]) => {
      const compare = COMPARISONS[OPERATORS[name.replace(/^created\./, '')] ?? ''];
      if (compare !== undefined) return compare(Number(object.created), Number(wanted));
      const is = valueAtDottedName(object, name);
      return PAGING.test(name) || is === undefined || asText(is) === asText(wanted);
    });

/** Returns the page that the request asks for. `all` has the newest item first. A search pages by a token, which here is the id of the last item. */
export function pageOf<Item extends { readonly object: StripeObject }>(
  all: readonly Item[],
  { fields }: MockCall,
): readonly [page: readonly Item[], hasMore: boolean] {
  const limit = Math.min(100, Math.max(1, Math.floor(Number(fields.limit)) || 10));
  const indexOf = (id: unknown) => all.findIndex(({ object }) => object.id === id);
  if (fields.ending_before !== undefined) {
    const before = all.slice(0, Math.max(0, indexOf(fields.ending_before)));
    return [before.slice(-limit), before.length > limit];
  }
  const after = all.slice(indexOf(fields.starting_after ?? fields.page) + 1);
  return [after.slice(0, limit), after.length > limit];
}
