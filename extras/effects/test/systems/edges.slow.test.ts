/** Calls between two services get faults, and a kill hits one of them. */
import { expect, test } from 'vitest';
import { fullTest } from '../../../../test/level.ts';
import { CAN_CONTAIN, failedIn, only, tester } from '../tested.ts';
import { repaired, shopAndWallet, withFiles } from './systems.ts';

const { tested } = tester();

const faultsIn = async (file: object, options = {}) => {
  const { result } = await tested(file, { jobs: 1, ...options });
  return result.cases.flatMap(({ id, finding }) => (finding ? `${id}: ${finding.faults}` : []));
};

async function expectPass(file: object, options = {}) {
  const { result } = await tested(file, { jobs: 1, ...options });
  expect(result.cases.filter(({ verdict }) => ['failed', 'could not run'].includes(verdict.verdict))).toEqual([]);
  return result;
}

test.runIf(CAN_CONTAIN)('a call gets faults under its fixed name and port, and each service has a lane', async () => {
  const { result } = await tested({ ...shopAndWallet('cancel-without-mark'), ...only('late') }, { jobs: 1 });
  expect(failedIn(result)).toEqual(['EFFECT-INVARIANT.money']);
  const { finding, timeline } = result.cases.find((each) => each.finding) ?? {};
  expect(finding).toMatchObject({
    harm: 'the sum money began as 0, and ended as -10',
    faults: 'late at pay/shop>wallet POST /debit/{order}#1',
    cause: expect.stringContaining(
      'GET /revenue/{order} at shop stayed 0; GET /balance/{order} at wallet went from 0 to -10',
    ),
  });
  const lanes = timeline?.parties.map(({ name }) => name);
  expect(lanes).toEqual(expect.arrayContaining(['client', 'shop', 'wallet', 'shop-db', 'wallet-db']));
});

test('services that share a host find each other by placeholders, and their points have the same names', async () => {
  const file = { ...withFiles({ BUG: 'ignores' }), ...only('request-lost') };
  expect(await faultsIn(file, { contain: false })).toEqual([
    'EFFECT-ACK.debit: request-lost at pay/shop>wallet POST /debit/{order}#1',
  ]);
});

fullTest('a service that ignores a failed call fails, and its twin passes', async () => {
  const file = withFiles({ BUG: 'ignores' });
  expect(await faultsIn(file)).toEqual([expect.stringMatching(/^EFFECT-ACK.debit: \S+ at pay\/shop>wallet POST/)]);
  await expectPass(repaired(file));
  await expectPass(repaired(file), { contain: false });
});

fullTest('a service that deduplicates in its memory fails when it is restarted', async () => {
  const file = withFiles({ BUG: 'memory' });
  expect(await faultsIn({ ...file, ...only('restart') })).toEqual([
    expect.stringMatching(/^SAGA-DOUBLE.debit: restart/),
  ]);
});

fullTest('a gateway is never killed, and its own calls get only restarts', async () => {
  const { services, ...file } = withFiles({ BUG: 'ignores' });
  const withGateway = { ...file, services: { ...services, shop: { ...services.shop, faults: false } } };
  await expectPass(withGateway);
  const { result } = await tested({ ...withGateway, books: undefined });
  expect(result.search?.edges).toMatchObject([{ from: 'shop', to: 'wallet', schedules: 1 }]);
});

fullTest('a service that speaks no HTTP gets faults at the messages with the id of the order', async () => {
  const book = { at: 'wallet', run: 'cat {dir}/{order} 2> /dev/null || true', count: 'debit' };
  const file = withFiles({ BUG: 'ignores', BY: 'tcp' }, {}, { books: { debit: book } });
  expect(await faultsIn(file)).toEqual([
    expect.stringMatching(/request-lost at pay\/shop>wallet port\(\d+, order\)#1/),
  ]);
  const { unseen } = await expectPass(repaired(file));
  expect(unseen.join()).toContain('faults at most messages to wallet, which are not HTTP/1');
});

fullTest('a script is a first service without a port, and its calls to the others get faults', async () => {
  const { services, env } = withFiles();
  const file = (flags: string) => ({
    ...withFiles({}, {}, { actions: undefined, books: undefined }),
    env,
    services: { job: { run: `curl -sf -X POST $WALLET_URL/debit/{order} ${flags}` }, wallet: services.wallet },
    effects: { debit: { list: { run: 'cat {wallet.dir}/{order} 2> /dev/null || true', count: 'debit' } } },
  });
  expect(await faultsIn(file('|| true'))).toEqual([expect.stringMatching(/at job>wallet POST \/debit\/\{order\}#1$/)]);
  await expectPass(file('|| exit 75'));
});
