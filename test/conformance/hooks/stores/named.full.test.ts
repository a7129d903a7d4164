/** The option `database` with several stores by name. */
import { Redis } from 'ioredis';
import { expect, test } from 'vitest';
import { type CreateHooks, type Ledger, runConformance } from '../../../../index.ts';
import { KNOWN } from '../../../known.ts';
import { blamedIn, PROGRAMS, testModule } from '../run.ts';

const WALLET = `${PROGRAMS}/../one-verdict/wallet`;
const { hooksOf, ledgerOf } = await import(`${WALLET}/hooks.mjs`);
const { setup } = await import(`${WALLET}/books/postgres.mjs`);

/** The wallet on Redis, with a second Redis as a cache. */
const withCache =
  (design: 'right' | 'lookup trusts the cache' | 'short TTL'): CreateHooks =>
  async ({ databaseUrls = {} }) => {
    const wallet = await hooksOf('redis', 'atomic')({ databaseUrl: databaseUrls.books });
    const cache = new Redis(databaseUrls.cache ?? '', { maxRetriesPerRequest: 3 }).on('error', () => {});
    return {
      ...wallet,
      reserve: (order) =>
        cache
          .set(`held ${order.key}`, 1, 'EX', design === 'short TTL' ? 900 : 864_000)
          .then(() => wallet.reserve(order)),
      async post(order) {
        if (design === 'short TTL' && !(await cache.exists(`held ${order.key}`))) return 'refused';
        const outcome = await wallet.post(order);
        if (outcome === 'done') await cache.set(order.key, 1);
        return outcome;
      },
      async lookup(order) {
        if (await cache.exists(order.key)) return 'done';
        return design === 'lookup trusts the cache' ? 'absent' : wallet.lookup(order);
      },
      close: () => Promise.all([cache.disconnect(), wallet.close()]),
    };
  };

/** Lookup remembers an absent payment, and post removes that entry. After an error, the hooks do without the cache for two seconds. */
const withMemoryOfAbsence =
  (design: 'post ignores the error' | 'post passes the error on'): CreateHooks =>
  async ({ databaseUrls = {} }) => {
    const wallet = await hooksOf('redis', 'atomic')({ databaseUrl: databaseUrls.books });
    const withoutRetries = { autoResendUnfulfilledCommands: false, commandTimeout: 500 };
    const cache = new Redis(databaseUrls.cache ?? '', withoutRetries).on('error', () => {});
    let isDownUntil = 0;
    async function ifCacheIsUp(command: () => Promise<unknown>) {
      if (Date.now() < isDownUntil) return undefined;
      return command().catch(() => {
        isDownUntil = Date.now() + 2_000;
      });
    }
    return {
      ...wallet,
      async post(order) {
        const markAsPosting = () => cache.set(order.key, 'posting');
        await (design === 'post ignores the error' ? ifCacheIsUp(markAsPosting) : markAsPosting());
        return wallet.post(order);
      },
      async lookup(order) {
        if ((await ifCacheIsUp(() => cache.get(order.key))) === 'absent') return 'absent';
        const outcome = await wallet.lookup(order);
        if (outcome === 'absent') await ifCacheIsUp(() => cache.set(order.key, 'absent', 'NX'));
        return outcome;
      },
      close: () => Promise.all([cache.disconnect(), wallet.close()]),
    };
  };

async function tested(createHooks: CreateHooks, ...cases: string[]) {
  const { ledger, close } = ledgerOf('redis', 'atomic');
  const database = { books: { kind: 'redis' }, cache: { kind: 'redis' } } as const;
  return runConformance('hooks', createHooks, { ledger, database, cases }).finally(close);
}

test('a flag in a second store, which lookup trusts, fails', KNOWN, async () => {
  const { result, text } = await tested(withCache('lookup trusts the cache'), 'hooks-post-statements');
  expect(blamedIn(result), text).toEqual(['lookUp hooks/look-up-lags']);
});

test('a stale entry fails although the hooks bypass their cache for a while after its fault', KNOWN, async () => {
  const { result, text } = await tested(withMemoryOfAbsence('post ignores the error'), 'hooks-post-statements');
  expect(blamedIn(result), text).toEqual([expect.stringMatching(/^lookUp /)]);
});

test('the same cache passes if post does not go on after the error', async () => {
  const { exitCode, text } = await tested(withMemoryOfAbsence('post passes the error on'), 'hooks-post-statements');
  expect(exitCode, text).toBe(0);
});

test('the clock of the second store moves too', async () => {
  const { result, text } = await tested(withCache('short TTL'), 'hooks-time');
  expect(blamedIn(result), text).toEqual(['post hooks/hold-not-posted']);
});

test('right hooks pass, and the plan names each store', async () => {
  const { text, record } = await tested(withCache('right'), 'hooks-post-statements', 'hooks-time');
  expect(text).toContain('held: 2 passed');
  expect(Object(record?.header.plan).effort.with).toEqual(
    expect.arrayContaining(['the store books', 'the store cache']),
  );
});

test('two databases of one server are apart, and a module gets a variable for each', async () => {
  const { ledger: onFirst, close } = ledgerOf('postgres', 'atomic');
  const ledger: Ledger = {
    open: (setting) => onFirst.open({ ...setting, databaseUrl: setting.databaseUrls?.money }),
    balance: (setting) => onFirst.balance({ ...setting, databaseUrl: setting.databaseUrls?.money }),
  };
  const module = `import { hooksOf } from '${WALLET}/hooks.mjs';
    const { DATABASE_URL, AUDIT_URL, MONEY_URL } = process.env;
    if (DATABASE_URL !== AUDIT_URL || AUDIT_URL === MONEY_URL) throw new Error('the variables are wrong');
    export const createHooks = () => hooksOf('postgres', 'atomic')({ databaseUrl: MONEY_URL });`;
  const database = { audit: { kind: 'postgres', setup }, money: { kind: 'postgres', setup } } as const;
  const { exitCode, text } = await testModule(module, { ledger, database, cases: ['hooks-plain'] }).finally(close);
  expect(exitCode, text).toBe(0);
});
