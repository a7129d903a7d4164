/** Code that a usual call does not run: the mark of an unknown key, an exit after an error, and the wait for a lease. */
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { Redis } from 'ioredis';
import pg from 'pg';
import { expect, onTestFinished, test, vi } from 'vitest';
import { type CreateHooks, type HookFields, runConformance } from '../../../../index.ts';
import { fixAfter } from '../../../sentences.ts';
import { createHooks, flat, ledger, SERVICE } from '../provider/adapter.ts';
import { blamedIn } from '../run.ts';

const DATABASES = {
  redis: { kind: 'redis' },
  postgres: {
    kind: 'postgres',
    async setup({ databaseUrl }: { databaseUrl: string }) {
      const pool = new pg.Pool({ connectionString: databaseUrl });
      await pool.query('CREATE TABLE marks (name text PRIMARY KEY)').finally(() => pool.end());
    },
  },
} as const;

function marksAt(url: string) {
  if (url.startsWith('redis')) {
    const redis = new Redis(url, { maxRetriesPerRequest: 0 }).on('error', () => {});
    const [has, add] = [(name: string) => redis.exists(name), (name: string) => redis.set(name, '')];
    return { has, add, close: () => redis.disconnect() };
  }
  const pool = new pg.Pool({ connectionString: url }).on('error', () => {});
  return {
    has: async (name: string) => (await pool.query('SELECT FROM marks WHERE name = $1', [name])).rowCount,
    add: (name: string) => pool.query('INSERT INTO marks VALUES ($1) ON CONFLICT DO NOTHING', [name]),
    close: () => pool.end(),
  };
}

const marking =
  (trait: string): CreateHooks =>
  ({ databaseUrl = '' }) => {
    const { has, add, close } = marksAt(databaseUrl);
    const unlessReleased = async (key: string, mark: string) =>
      (await has(`released ${key}`)) ? 'refused' : add(`${mark} ${key}`).then(() => 'done' as const);
    let leaseEnd: number | undefined;
    return {
      close,
      reserve: ({ key }) => unlessReleased(key, 'held'),
      post: ({ key }) => unlessReleased(key, 'paid'),
      async release({ key }) {
        const ignoresError = trait === 'ignores an error' && !(await has(`held ${key}`));
        await add(`released ${key}`).catch((error) => ignoresError || Promise.reject(error));
        return 'done';
      },
      async lookup({ key }) {
        if (Date.now() < (leaseEnd ?? 0)) return 'unknown';
        const isPaid = await has(`paid ${key}`).catch((error) => {
          if (trait === 'waits for a lease') leaseEnd ??= Date.now() + 8000;
          return trait === 'exits' ? process.exit(1) : Promise.reject(error);
        });
        return isPaid ? 'done' : 'absent';
      },
    };
  };

const tested = (hooks: CreateHooks, id: string, options: object) =>
  runConformance('hooks', hooks, { cases: [`hooks-${id}`], verbose: true, ...options });

test.each(Object.values(DATABASES))('a release that ignores the error of its mark fails on $kind', async (database) => {
  const run = await tested(marking('ignores an error'), 'release-statements', { database });
  expect(blamedIn(run.result), run.text).toEqual(['release hooks/overtaken']);
  const fix = fixAfter('hooks/overtaken', { after: 'error', response: 'done' }, { interrupted: 'release' });
  expect(flat(run)).toMatch(fix);
});

test.each(['exits', 'waits for a lease'])('a lookup that %s after an error passes', async (trait) => {
  const { ok, text } = await tested(marking(trait), 'lookup-statements', { database: DATABASES.postgres });
  expect(ok, text).toBe(true);
});

const WITH_SERVICE = { provider: { run: SERVICE }, ledger };

test('a lookup that exits after a failed request passes', async () => {
  const exit = vi.fn(() => process.exit(1));
  const exiting: CreateHooks = (setting) => {
    const hooks = createHooks(setting);
    return { ...hooks, lookup: (fields: HookFields) => hooks.lookup(fields).catch(exit) };
  };
  const { ok, text } = await tested(exiting, 'lookup-meets-faults', WITH_SERVICE);
  expect([ok, text.includes('held: 1 passed')], text).toEqual([true, true]);
  expect(exit).toHaveReturned();
});

test('a lookup that trusts its own notes fails once the ledger shows the payment', async () => {
  const notes = new Set<string>();
  const withNotes: CreateHooks = (setting) => {
    const hooks = createHooks(setting);
    const post = (fields: HookFields) =>
      hooks.post(fields).then((outcome: unknown) => notes.add(fields.key) && outcome);
    return { ...hooks, post, lookup: ({ key }: HookFields) => (notes.has(key) ? 'done' : 'absent') };
  };
  const { result, text } = await tested(withNotes, 'lookup-meets-faults', WITH_SERVICE);
  expect(blamedIn(result), text).toEqual(['lookUp hooks/look-up-lags']);
});

async function portOfSilentStore(): Promise<number> {
  const server = createServer((socket) => socket.resume()).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  return Object(server.address()).port;
}

test('no job runs early on a store that the hooks use in the place of `database`', async () => {
  const [port, job] = [await portOfSilentStore(), vi.fn()];
  const bypassing: CreateHooks = (setting) => {
    const timer = setInterval(job, 1_800_000);
    const socket = connect(port, '127.0.0.1');
    socket.write('PING\r\n');
    return { ...createHooks(setting), close: () => [clearInterval(timer), socket.end()] };
  };
  const options = { ...WITH_SERVICE, database: DATABASES.redis };
  expect(flat(await tested(bypassing, 'time', options))).toContain('the hooks do not connect to `databaseUrl`');
  expect(job).not.toHaveBeenCalled();
  const run = await tested(bypassing, 'post-statements', options);
  expect([run.exitCode, flat(run)]).toEqual([2, expect.stringContaining('databaseUrl')]);
});

test('a started service gets the URL of `database`, and not that of the shell', async () => {
  const database = `redis://127.0.0.1:${await portOfSilentStore()}`;
  vi.stubEnv('DATABASE_URL', `${database}/9`);
  onTestFinished(() => void vi.unstubAllEnvs());
  const provider = { run: `test "$DATABASE_URL" = ${database} && ${SERVICE}`, replicas: 1 };
  const { ok, text } = await tested(createHooks, 'plain', { provider, database, ledger });
  expect(ok, text).toBe(true);
});
