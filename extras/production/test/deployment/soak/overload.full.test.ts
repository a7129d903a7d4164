/**
 * A party is paused under a backlog of orders, and all of them must drain although syncs are slow. No power is cut here, so the
 * parties write to real disks: on simulated ones, each write would wait for the test's own process.
 */
import { expect, test, vi } from 'vitest';
import { sleep } from '../../../../../conformance/io/clock.ts';
import { seedFor } from '../../../../../test/conformance/seed-for.ts';
import { sampleOf, sizeOf } from '../../../../../test/search.ts';
import { PATIENCE_MS } from '../fixtures.ts';
import { watchCounters } from './counters.ts';
import { complaints } from './judge.ts';
import { STORE_NAMES } from './log.ts';
import { type Order, refuserOf, SINKS, type Terms, USUAL_TIMES } from './orders.ts';
import { picker } from './picker.ts';
import { Rig } from './rig.ts';

const SEED = seedFor('overload');
const BACKLOG = sizeOf({ sample: 20, whole: 1_000 });
/** Longer than the timeout of a call. */
const PAUSE_MS = sizeOf({ sample: 2_500, whole: 10_000 });
/** The coordinator syncs up to ten times for each order, and shares no sync between two. */
const SYNC_MS = { coordinator: 5, others: 30 };
/** Every second order outlasts the overload, so it must be committed. The others may abort. */
const PATIENT_TIMES: Terms = { ttlMs: 3_600_000, deadlineMs: 3_600_000 };
const CUSTOMERS = 100;
const POLLING = { timeout: PATIENCE_MS, interval: 1_000 };
/** Only for what hangs. */
const TIMEOUT_MS = 1_200_000;

const ROWS = [...SINKS, 'coordinator', 'log'].map((paused) => ({
  paused,
  store: sizeOf({ sample: 'SQLite' as const, whole: picker(`${SEED} ${paused}`)(STORE_NAMES) }),
}));

/** The bank comes back as restored, which costs it a record and an alert for each abort of a child that it never saw. */
async function restartWithSlowSyncs({ site, log }: Rig): Promise<void> {
  await log.database?.delaySyncs(SYNC_MS.others);
  const restarts = [...site.parties.values()].map(async (party) => {
    await party.stop('SIGTERM');
    party.delaySyncs(party.name === 'coordinator' ? SYNC_MS.coordinator : SYNC_MS.others);
    await party.start(party.name === 'bank' ? ['--restored'] : []);
  });
  await Promise.all(restarts);
}

async function byCustomers<Item>(items: readonly Item[], work: (item: Item) => Promise<unknown>): Promise<void> {
  for (let first = 0; first < items.length; first += CUSTOMERS)
    await Promise.all(items.slice(first, first + CUSTOMERS).map(work));
}

async function stageBacklog(rig: Rig): Promise<readonly Order[]> {
  const numbers = Array.from({ length: BACKLOG }, (_, number) => number);
  const backlog: Order[] = [];
  await byCustomers(numbers, async (number) => {
    const terms = { ...(number % 2 === 0 ? PATIENT_TIMES : USUAL_TIMES), refusedBy: refuserOf(number) };
    backlog.push(await vi.waitUntil(() => rig.stage(terms), POLLING));
  });
  return backlog;
}

async function whilePaused(rig: Rig, name: string, work: () => Promise<void>): Promise<void> {
  const setPaused = (isPaused: boolean): void =>
    name === 'log' ? rig.log.setPaused(isPaused) : rig.party(name).signal(isPaused ? 'SIGSTOP' : 'SIGCONT');
  setPaused(true);
  await work().finally(() => setPaused(false));
}

const countOpen = async (rig: Rig): Promise<number> => (await rig.openOrders()).length;

async function pauseUnder(backlog: readonly Order[], rig: Rig, paused: string): Promise<void> {
  async function submitAll(): Promise<void> {
    await byCustomers(backlog, (order) => rig.submit(order));
    await vi.waitFor(async () => expect(await countOpen(rig)).toBeGreaterThanOrEqual(BACKLOG), POLLING);
  }
  if (paused !== 'coordinator') return whilePaused(rig, paused, () => submitAll().then(() => sleep(PAUSE_MS)));
  /** A paused coordinator accepts nothing, so its backlog builds up behind the bank first. */
  await whilePaused(rig, 'bank', submitAll);
  await whilePaused(rig, paused, () => sleep(PAUSE_MS));
}

/** A busy machine may take long for all orders, so each quarter of them gets the whole patience. */
async function untilDrained(rig: Rig): Promise<void> {
  for (const share of [0.75, 0.5, 0.25, 0])
    await vi.waitFor(
      async () => expect(await countOpen(rig), 'open orders').toBeLessThanOrEqual(share * BACKLOG),
      POLLING,
    );
}

test.for(sampleOf(ROWS, ROWS.length))(
  'after a pause of the $paused, with a log in $store, all open orders drain',
  { timeout: TIMEOUT_MS },
  async ({ paused, store }, { annotate }) => {
    const rig = await Rig.start(store, { hasDisks: false });
    const excessOfCounters = watchCounters(rig);
    await restartWithSlowSyncs(rig);
    const backlog = await stageBacklog(rig);
    await pauseUnder(backlog, rig, paused);

    const resumedAt = performance.now();
    await untilDrained(rig);
    const seconds = Math.round((performance.now() - resumedAt) / 1000);
    await vi.waitFor(async () => expect(await complaints(rig, { allowsExcuses: false })).toEqual([]), POLLING);
    const payments = rig.site.books('bank').filter(({ what }) => what === 'paid');
    const committed = new Set(payments.map(({ compositeId }) => compositeId));
    const patient = backlog.filter(({ deadlineMs }) => deadlineMs === PATIENT_TIMES.deadlineMs);
    expect(patient.filter(({ id }) => !committed.has(id))).toEqual([]);
    expect(await excessOfCounters()).toEqual([]);
    await annotate(`${BACKLOG} orders drained in ${seconds} s, with ${rig.site.count('bank', 'refunded')} refunds`);
  },
);
