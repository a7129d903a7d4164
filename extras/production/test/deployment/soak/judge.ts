/** Checks a soak from outside: by the providers' books, and by the alerts and lists of the parties. */
import type { Alert, Listed } from '../../../../../extras/production/coordinator/ports.ts';
import type { Members } from '../party.ts';
import type { Booking } from '../site.ts';
import { refundIdOf, SINKS } from './orders.ts';
import type { Rig } from './rig.ts';
import { type Account, violationsOf } from './rules.ts';

/** No fault of the soak gives a cause for these. */
const FALSE_ALARMS = ['ANOTHER_LOG', 'ANOTHER_JOURNAL', 'DECISION_CONTRADICTED', 'COMPENSATION_FAILED', 'STALLED'];
/** The states in which a sidecar lists a child that only an operator can end. */
const LEFT_TO_OPERATOR = ['JOURNAL_LOSS', 'CANNOT_POST'];

function byComposite<Item extends { readonly compositeId?: unknown }>(
  items: readonly Item[],
): (id: string) => readonly Item[] {
  const groups = new Map<unknown, Item[]>();
  for (const item of items) groups.set(item.compositeId, [...(groups.get(item.compositeId) ?? []), item]);
  return (id) => groups.get(id) ?? [];
}

function keysIn(
  bookings: readonly Booking[],
): Readonly<Record<'held' | 'paid' | 'refunded' | 'open', readonly string[]>> {
  const keysOf = (what: string) => bookings.filter((booking) => booking.what === what).map(({ key }) => key);
  const [held, paid, released] = [keysOf('held'), keysOf('paid'), keysOf('released')];
  const open = held.filter((key) => !paid.includes(key) && !released.includes(key));
  return { held, paid, refunded: keysOf('refunded'), open };
}

/** A dead sidecar tells nobody, so both an alert and the list of the coordinator must name each of its holds. */
function holdsNamedByCoordinator(
  rig: Rig,
  sink: string,
  listed: readonly Listed[],
): (order: string, keys: readonly string[]) => boolean {
  const alerts = rig.party('coordinator').alerts as unknown as readonly Alert[];
  const sources = [alerts, listed].map((told) => byComposite<Alert | Listed>(told));
  const names = (told: readonly (Alert | Listed)[], key: string) =>
    told.some(({ children = [] }) => children.some((child) => child.childId === sink && child.key === key));
  return (order, keys) => keys.length > 0 && keys.every((key) => sources.every((about) => names(about(order), key)));
}

async function accountsAt(rig: Rig, sink: string, listed: readonly Listed[]): Promise<(order: string) => Account> {
  const sidecar = rig.party(sink);
  const { isRunning } = sidecar;
  const children: readonly Members[] = isRunning ? Object(await sidecar.call('sink.list')).children : [];
  const [listedOf, alertsOf] = [byComposite(children), byComposite(sidecar.alerts)];
  const bookingsOf = byComposite(rig.site.books(sink));
  const areHoldsNamed = isRunning ? () => false : holdsNamedByCoordinator(rig, sink, listed);

  /** By an alert and by the list. That of a dead sidecar cannot be read. */
  function isTold(code: string, id: string): boolean {
    const isAlerted = alertsOf(id).some(({ childId, reasonCode }) => childId === sink && reasonCode === code);
    const isListed = listedOf(id).some(({ childId, state }) => childId === sink && state === code);
    return isAlerted && (isListed || !isRunning);
  }

  return (order) => {
    const { held, paid, refunded, open } = keysIn(bookingsOf(order));
    const ids = [order, refundIdOf(order)];
    return {
      sink,
      holds: held.length,
      payments: paid.length,
      refunds: refunded.length,
      openHolds: open.length,
      forgottenHolds: open.filter((key) => rig.forgottenHolds.get(sink)?.has(key)).length,
      isUnderWay: ids.flatMap(listedOf).some(({ state }) => !LEFT_TO_OPERATOR.includes(String(state))),
      isRefusalTold: isTold('CANNOT_POST', order),
      isExcused: ids.some((id) => isTold('JOURNAL_LOSS', id)) || areHoldsNamed(order, open),
    };
  };
}

function falseAlarms({ site }: Rig): readonly string[] {
  return [...site.parties.values()].flatMap(({ name, alerts }) =>
    alerts
      .filter(({ reasonCode }) => FALSE_ALARMS.includes(String(reasonCode)))
      .map((alert) => `${name} has raised ${JSON.stringify(alert)}`),
  );
}

/**
 * All that is not yet as it must be in the end. A restored sink may report a loss where there was none, so allow no excuses if no
 * record was lost and no sidecar is dead.
 */
export async function complaints(rig: Rig, { allowsExcuses = true } = {}): Promise<readonly string[]> {
  const listed = await rig.openOrders();
  const open = new Set(listed.map(({ compositeId }) => compositeId));
  const sinks = await Promise.all(SINKS.map((sink) => accountsAt(rig, sink, listed)));
  const violations = rig.orders.flatMap((order) => {
    const accounts = sinks.map((accountOf) => accountOf(order.id));
    const counted = allowsExcuses ? accounts : accounts.map((account) => ({ ...account, isExcused: false }));
    return violationsOf(order, counted, open.has(order.id));
  });
  return [...falseAlarms(rig), ...violations];
}
