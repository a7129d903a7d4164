/**
 * Reads a `sum`: an invariant that adds up the results of several queries (its *terms*), and must end as it began, such as the balances of all
 * accounts. Each term is read for each customer, but queries that are the same for two customers count once. Amounts are decimal numbers as text.
 *
 * `lookups.miss` reports a term that could not be read, unless some run calls `lookups.find` for it. If its last argument is true, the test cannot
 * pass.
 */

import { itemsOfOrder, lookUpNames } from '../../../conformance/harness/effects-file/items.ts';
import { nearestNameSuffix, placeInFileText } from '../../../conformance/harness/effects-file/lookups.ts';
import {
  databasesOf,
  type Invariant,
  ownServiceAt,
  routeText,
  type Spec,
  type Term,
} from '../../../conformance/harness/effects-file/spec.ts';
import { CLIENT, callsIn } from '../../../conformance/harness/events/events.ts';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import { asText, leavesOf, valueAtJsonPointer, withPlaceholdersFilled } from '../../../conformance/io/values.ts';
import { excerpt } from '../../../model/excerpt.ts';
import type { InvariantReading, TermReading } from '../history/history.ts';
import { isDecimal, sumOf, totalOf } from '../history/sums.ts';
import { pathOf } from './client.ts';
import { newClientOrder } from './client-order.ts';
import type { Customer } from './customer.ts';
import { runQuery } from './queries.ts';
import { requiredRoute } from './request-builder.ts';
import type { ClientSession } from './session.ts';

export async function readSum(
  session: ClientSession,
  { name, terms = [] }: Invariant,
  customers: readonly Customer[],
): Promise<InvariantReading> {
  const readings: TermReading[] = [];
  for (const term of terms) {
    const values = await valuesOf(session, term, term.once ? customers.slice(0, 1) : customers);
    const source = sourceOf(term, session.context.spec);
    /** Before the first action, one customer's id may be known and another's not. */
    const known = values.filter((value) => value !== undefined);
    readings.push(known.length < values.length ? source : { ...source, value: totalOf(known) });
  }
  return { name, value: sumOf(readings), terms: readings };
}

/** Returns the term's value for each distinct query. A value is undefined if the customer lacks something that the query needs. */
async function valuesOf(session: ClientSession, term: Term, customers: readonly Customer[]) {
  const { lookups } = session.context;
  const { place = [] } = term;
  const byQuery = new Map<string, string | undefined>();
  for (const customer of customers) {
    const order = newClientOrder(customer, term);
    const canSend = session.requests.canSend(order);
    if (!canSend && wasOnlyRefused(customer, session)) continue;
    if (!canSend) {
      lookups.noteMissed(
        place,
        `this term of ${term.name} was never read: it needs a value that no response had`,
        true,
      );
      byQuery.set(customer.name, undefined);
      continue;
    }
    lookups.noteFound(place);
    const message = session.requests.message(order, 'list');
    const { route, values, payload, headers } = message;
    const query = JSON.stringify([
      pathOf(message),
      withPlaceholdersFilled([route.run, route.sql, route.where], values),
      payload,
      route.call === undefined ? undefined : headers,
    ]);
    if (byQuery.has(query)) continue;
    const answer = await runQuery(session, order);
    if (answer.status !== 404) lookups.noteFound([...place, 'call']);
    else
      lookups.noteMissed(
        [...place, 'call'],
        `this term of ${term.name} got only 404: correct its path, or its "at"`,
        true,
      );
    const all = itemsOfOrder({ ...route, where: {} }, answer, values);
    lookUpNames(place, route, all, lookups);
    const items = itemsOfOrder({ where: {}, ...route }, answer, values);
    if (items.length > 0) lookups.noteFound([...place, 'value']);
    else lookups.noteMissed([...place, 'value'], `this term of ${term.name} never had an item`, false);
    byQuery.set(query, totalOf(items.map((item) => amountOf(item, term, session.context.spec))));
  }
  return [...byQuery.values()];
}

/** Whether each request that could have given the customer a further value was refused. What that value would name then does not exist. */
function wasOnlyRefused({ name }: Customer, { context: { events, spec } }: ClientSession): boolean {
  const keeping = spec.actions.filter(({ routes }) => routes.some(({ keep }) => keep !== undefined));
  const requests = callsIn(events).filter(
    ({ from, subject, effect }) => from === CLIENT && subject === name && keeping.some((each) => each.name === effect),
  );
  return requests.length > 0 && requests.every(({ outcome }) => outcome === 'refused');
}

/** The `sum` of SQL is null if it has no rows. */
function amountOf(item: unknown, { value: pointer, place = [] }: Term, spec: Spec): string {
  if (typeof pointer === 'number') return String(pointer);
  const value = valueAtJsonPointer(item, pointer);
  const text = value === null ? '0' : asText(value)?.trim();
  if (text !== undefined && isDecimal(text)) return text;
  const fields = leavesOf(item).map(([name]) => `/${name.replaceAll('.', '/')}`);
  const found =
    value === undefined
      ? `nothing at "${pointer}"${nearestNameSuffix(pointer, fields)}`
      : `no number at "${pointer}", but ${excerpt(JSON.stringify(value))}`;
  throw new CouldNotRun('adapter', `${placeInFileText(spec, [...place, 'value'])}: an item of this term has ${found}`);
}

function sourceOf(term: Term, spec: Spec): TermReading {
  const route = requiredRoute(term, 'list');
  const at = route.sql === undefined ? ownServiceAt(route.at, spec).name : (route.at ?? databasesOf(spec)[0]?.name);
  if (route.sql !== undefined) return { text: `"${excerpt(route.sql)}" at ${at}`, at };
  const query = route.run === undefined ? routeText(route) : `the command of term ${Number(term.place?.at(-1)) + 1}`;
  return { text: `${query} at ${at}`, at };
}
