/** Judges a soak from outside: by the providers' books, by alerts and lists, and by the counters of the log's servers. */
import { sleep } from '../../../../io/clock.ts';
import { type Rig, SINKS } from './rig.ts';

/** For one order at one provider. A prepare is repeated every second, so an outage without a bound exceeds it. */
const MOST_HOLDS = 5;
/** Of PostgreSQL's 100 connections: a sixth for writes that wait, and 17 for each of three parties. */
const MOST_SESSIONS = { waiting: 16, all: 70 };
/** Of an etcd node: 64 connections of each of three parties, and its own files and peers. */
const MOST_DESCRIPTORS = 300;

type Members = Readonly<Record<string, unknown>>;

/** What one provider's books say of one order. */
function accountOf(books: ReturnType<Rig['site']['books']>, order: string) {
  const keysOf = (what: string) =>
    books.filter((line) => line.compositeId === order && line.what === what).map(({ key }) => key);
  const [held, paid, released] = [keysOf('held'), keysOf('paid'), keysOf('released')];
  return { held, paid, standing: held.filter((key) => !paid.includes(key) && !released.includes(key)) };
}

/** Says whether an alert and a list both name this child. Only a dead sidecar and a lost record excuse an open order. */
async function excuses(rig: Rig, sink: string): Promise<(order: string, standing: readonly string[]) => boolean> {
  const [sidecar, coordinator] = [rig.party(sink), rig.party('coordinator')];
  const namesLoss = (told: readonly Members[], order: string) =>
    told.some(
      ({ compositeId, childId, reasonCode, state }) =>
        compositeId === order && childId === sink && (reasonCode ?? state) === 'JOURNAL_LOSS',
    );
  const { alerts } = sidecar;
  if (sidecar.isRunning) {
    const listed = Object(await sidecar.call('sink.list')).children;
    return (order) => namesLoss(alerts, order) && namesLoss(listed, order);
  }
  const ofCoordinator = [coordinator.alerts, Object(await coordinator.call('coordinator.list')).composites];
  const namesHold = (told: readonly Members[], order: string, key: string) =>
    told.some(
      ({ compositeId, children }) =>
        compositeId === order && (children as Members[]).some((child) => child.childId === sink && child.key === key),
    );
  return (order, standing) =>
    namesLoss(alerts, order) ||
    (standing.length > 0 && standing.every((key) => ofCoordinator.every((told) => namesHold(told, order, key))));
}

/** What is not yet as it must be in the end: each order is paid once everywhere or nowhere, and nothing else is held. */
export async function complaints(rig: Rig): Promise<readonly string[]> {
  const sinks = await Promise.all(
    SINKS.map(async (name) => ({ name, isExcused: await excuses(rig, name), books: rig.site.books(name) })),
  );
  return rig.orders.flatMap((order) => {
    const accounts = sinks.map((sink) => ({ ...sink, ...accountOf(sink.books, order) }));
    const isPaidSomewhere = accounts.some(({ paid }) => paid.length > 0);
    return accounts.flatMap(({ name, held, paid, standing, isExcused }) => {
      /** The alert about the whole journal stands for a hold of which the restored journal has no trace. */
      const remembered = standing.filter((key) => !rig.forgottenHolds.get(name)?.has(key));
      const isUnpaid = isPaidSomewhere && paid.length === 0;
      const isSilent = !isExcused(order, standing);
      const found = [
        paid.length > 1 && `is paid ${paid.length} times`,
        held.length > MOST_HOLDS && `had ${held.length} holds`,
        isUnpaid && standing.length === 0 && 'is released, and paid elsewhere',
        isUnpaid && isSilent && 'is not paid, but paid elsewhere, and nobody is told',
        remembered.length > 0 && isSilent && 'has a hold of which nobody is told',
      ];
      return found.filter(Boolean).map((what) => `${order} at ${name} ${what}`);
    });
  });
}

/** Reads the counters of the log's servers until the result is called, which gives those that went beyond their bounds. */
export function watchCounters({ log: { database, cluster } }: Rig): () => Promise<readonly string[]> {
  const excess = new Map<string, string>();
  let isOver = false;
  const note = (what: string, count: number, most: number) => count > most && excess.set(what, `${count} ${what}`);
  async function watch(): Promise<void> {
    for (; !isOver; await sleep(500)) {
      const sessions = await database
        ?.sessions()
        .catch((error) => void excess.set('admin', `the administrator: ${error}`));
      note('sessions that wait', sessions?.waiting ?? 0, MOST_SESSIONS.waiting);
      note('sessions', sessions?.all ?? 0, MOST_SESSIONS.all);
      note('descriptors', (await cluster?.descriptors()) ?? 0, MOST_DESCRIPTORS);
    }
  }
  const watching = watch();
  return async () => {
    isOver = true;
    await watching;
    return [...excess.values()];
  };
}
