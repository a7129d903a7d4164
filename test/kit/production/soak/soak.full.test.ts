/**
 * Real sidecars, the coordinator and a real log under seeded faults. The seed fixes which faults strike whom,
 * in which order and for how long; what each meets is up to the machine.
 */
import seedrandom from 'seedrandom';
import { expect, onTestFinished, test, vi } from 'vitest';
import { seedFor } from '../../../conformance/seed-for.ts';
import { sampleOf, sizeOf } from '../../../search.ts';
import { PATIENCE_MS } from '../fixtures.ts';
import { type Pick, roundOf } from './faults.ts';
import { complaints, watchCounters } from './judge.ts';
import { Rig, type StoreName } from './rig.ts';

const SEED = seedFor('soak');
const STORES = sampleOf<StoreName>(['SQLite', 'PostgreSQL', 'etcd'], 3);
/** The first round is always played to its end. With the start and the end, the short soak takes a minute. */
const FAULTS_MS = sizeOf({ sample: 45_000, whole: 120_000 });

function picker(seed: string): Pick {
  const random = seedrandom(seed);
  return (items) => items[Math.floor(random() * items.length)] as (typeof items)[number];
}

async function strike(rig: Rig, played: string[]): Promise<void> {
  const end = performance.now() + FAULTS_MS;
  for (let round = 0; performance.now() < end; round++)
    for (const faults of roundOf(rig, picker(`${SEED} ${round}`))) {
      if (round > 0 && performance.now() >= end) return;
      played.push(faults.map(({ name }) => name).join(' with '));
      await Promise.all(faults.map((fault) => fault.strike(rig, picker(`${SEED} ${round} ${fault.name}`))));
    }
}

test.for(STORES)(
  'with a log in %s, each order is paid once everywhere or nowhere, or an alert names it',
  async (store, { annotate }) => {
    const rig = await Rig.start(store);
    const excessOfCounters = watchCounters(rig);
    onTestFinished(async () => {
      rig.close();
      await excessOfCounters();
    });
    const played: string[] = [];
    const story = () => `seed ${SEED}, after ${played.join('; ')}`;
    const comesToRest = () =>
      vi.waitFor(async () => expect(await complaints(rig), story()).toEqual([]), {
        timeout: PATIENCE_MS,
        interval: 500,
      });

    rig.startOrders();
    await strike(rig, played);
    await rig.stopOrders();
    expect(await excessOfCounters(), story()).toEqual([]);
    await comesToRest();
    await rig.payOne();

    played.push('a sidecar that stays dead, and a restart of the coordinator');
    const halfPaid = await rig.payHalf();
    await rig.party('coordinator').stop('SIGKILL');
    await rig.party('coordinator').start();
    await comesToRest();
    expect([rig.has('bank', 'paid', halfPaid), rig.has('hotel', 'paid', halfPaid)]).toEqual([true, false]);
    for (const { name, isRunning } of rig.site.parties.values()) expect(isRunning, name).toBe(name !== 'hotel');
    await annotate(
      `${rig.orders.length} orders, of which the hotel has paid ${rig.site.count('hotel', 'paid')}; ${story()}`,
    );
  },
);
