/**
 * Real sidecars, the coordinator and a real log under seeded faults. The seed fixes which faults strike whom,
 * in which order and for how long; what each meets is up to the machine.
 */
import { expect, test, vi } from 'vitest';
import { seedFor } from '../../../../../test/conformance/seed-for.ts';
import { sampleOf, sizeOf } from '../../../../../test/search.ts';
import { PATIENCE_MS } from '../fixtures.ts';
import { watchCounters } from './counters.ts';
import { roundOf } from './faults.ts';
import { issueRefund } from './issuer.ts';
import { complaints } from './judge.ts';
import { STORE_NAMES } from './log.ts';
import { picker } from './picker.ts';
import { Rig } from './rig.ts';

const SEED = seedFor('soak');
const STORES = sampleOf(STORE_NAMES, 3);
/** The first round is always played to its end, and the short soak has no other. */
const FAULTS_MS = sizeOf({ sample: 0, whole: 120_000 });

async function strike(rig: Rig, played: string[]): Promise<void> {
  const end = performance.now() + FAULTS_MS;
  for (let round = 0; round === 0 || performance.now() < end; round++)
    for (const faults of roundOf(rig, picker(`${SEED} ${round}`))) {
      if (round > 0 && performance.now() >= end) return;
      played.push(faults.map(({ name }) => name).join(' with '));
      await Promise.all(faults.map((fault) => fault.strike(rig, picker(`${SEED} ${round} ${fault.name}`))));
    }
}

/** As an operator might by mistake. A provider would refund again under the new key, so the sink must not ask it. */
async function askForSecondRefunds(rig: Rig): Promise<void> {
  for (const { compositeId } of rig.site.books('bank').filter(({ what }) => what === 'refunded')) {
    const second = await vi.waitFor(() => issueRefund(rig.site, compositeId, 'bank', 2), PATIENCE_MS);
    await vi.waitFor(() => rig.party('bank').call('sink.compensate', second), PATIENCE_MS);
  }
}

test.for(STORES)(
  'with a log in %s, each order is paid once everywhere or nowhere, or is refunded once, or an alert names it',
  async (store, { annotate }) => {
    const rig = await Rig.start(store, { hasDisks: true });
    const excessOfCounters = watchCounters(rig);
    const played: string[] = [];
    const story = () => `seed ${SEED}, after ${played.join('; ')}`;
    const isAtRest = async () => expect(await complaints(rig), `${story()}\n${rig.stateOfParties()}`).toEqual([]);
    const comesToRest = () => vi.waitFor(isAtRest, { timeout: PATIENCE_MS, interval: 500 });

    rig.startOrders();
    await strike(rig, played);
    await rig.stopOrders();
    expect(await excessOfCounters(), story()).toEqual([]);
    await comesToRest();
    await rig.payOne();
    await rig.refundOne();
    await askForSecondRefunds(rig);

    played.push('a sidecar that stays dead, and a restart of the coordinator');
    const halfPaid = await rig.payHalf();
    await rig.party('coordinator').stop('SIGKILL');
    await rig.party('coordinator').start();
    await comesToRest();
    expect([rig.has('bank', 'paid', halfPaid), rig.has('hotel', 'paid', halfPaid)]).toEqual([true, false]);
    for (const { name, isRunning } of rig.site.parties.values()) expect(isRunning, name).toBe(name !== 'hotel');
    const [paid, refunded] = [rig.site.count('hotel', 'paid'), rig.site.count('bank', 'refunded')];
    const outcomes = `${rig.orders.length} orders, of which ${paid} were paid and ${refunded} refunded`;
    await annotate(`${outcomes}; ${story()}`);
  },
);
