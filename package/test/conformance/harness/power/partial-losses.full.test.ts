/** Stores that are known to be right must survive whatever the model leaves. A failure here is most likely one of the model. */
import { tmpdir } from 'node:os';
import { afterAll, expect, test } from 'vitest';
import { SYNC_FAULTS } from '../../../../../conformance/harness/search/faults.ts';
import type { LogCase } from '../../../../../extras/production/conformance/log/cases/context.ts';
import { cutAtSyncs } from '../../../../../extras/production/conformance/log/cases/power-cuts.ts';
import { broken } from '../../../../../extras/production/test/conformance/log/judged.ts';
import { Servers } from '../../../../../extras/production/test/conformance/log/servers.ts';
import { seedOr, sizeOf } from '../../../../../test/search.ts';
import { postgres, type Store, withPowerLoss } from './stores.ts';

const LOSSES = sizeOf({ sample: 12, whole: 200 });
const SEED = seedOr(1);
const servers = new Servers();
afterAll(() => servers.end());

/** Each cut comes amid a sync of a write, and the syncs take turns. */
const partialLosses = (syncsOfAWrite: number): LogCase => ({
  id: 'partial-losses',
  title: `${LOSSES} partial losses of the seed ${SEED}`,
  kills: true,
  clauses: ['CONTRACT-DURABLE'],
  hint: '',
  async run(scene) {
    const fault = SYNC_FAULTS['power-cut-amid-sync'];
    const cutAt = (index: number) => ({ nth: 1 + (index % syncsOfAWrite), fault, seed: `${SEED} ${index}` });
    await cutAtSyncs(
      scene,
      Array.from({ length: LOSSES }, (_, index) => cutAt(index)),
    );
    scene.check('CONTRACT-DURABLE', scene.checkHistory().length === 0, 'decisions were lost');
  },
});

test.for<readonly [string, number, () => Promise<Store>]>([
  ['SQLite', 1, async () => ({ url: `sqlite:${tmpdir()}/` })],
  [
    'SQLite with a rollback journal',
    4,
    async () => ({ url: `stdio:python3 ${new URL('../../../../../starters/log.py', import.meta.url).pathname}` }),
  ],
  ['PostgreSQL', 1, () => postgres(servers)],
  ['etcd', 1, () => servers.etcd()],
])(`%s survives ${LOSSES} partial losses`, { timeout: 1_100_000 }, async ([, syncsOfAWrite, store]) => {
  const result = await withPowerLoss(await store(), [partialLosses(syncsOfAWrite)]);
  expect(broken(result), `seed ${SEED}`).toEqual([]);
  expect(result.cases.at(-1)?.title).toContain(`${LOSSES} at a sync and ${LOSSES} with a partial loss`);
});
