/** What the parties refuse with their default settings. */
import { execFileSync, spawnSync } from 'node:child_process';
import { chmodSync, readdirSync, statSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { openJournal } from '../../../../extras/production/sink/index.ts';
import { COMMAND } from '../../../../test/command.ts';
import { post, TOKENS } from '../sidecar/sidecars.ts';
import { PATIENCE_MS, postgres, site } from './fixtures.ts';
import type { Party } from './party.ts';
import { bankHooks } from './site.ts';

const alertOf = (party: Party, message: RegExp) =>
  vi.waitFor(
    () =>
      expect(party.alerts).toMatchObject([{ reasonCode: 'UNSAFE_SETTING', message: expect.stringMatching(message) }]),
    PATIENCE_MS,
  );
const UNSAFE = { error: { data: { kind: 'definite', reasonCode: 'UNSAFE_SETTING' } } };

test('the coordinator obeys only its service, and files with handles are private, also older ones', async () => {
  const here = site();
  const { url } = await here.logServer();
  const bank = await here.sidecar('bank', url);
  const coordinator = await here.coordinator(url);
  const { composite } = await here.order('trip', { bank: {} });
  for (const token of [undefined, TOKENS.coordinator])
    expect((await post(coordinator.url, { method: 'coordinator.effectuate', params: composite }, token)).status).toBe(
      401,
    );
  const joins = () => readdirSync(here.path('joins')).filter((name) => name.endsWith('.join'));
  expect(joins()).toEqual([]);
  await coordinator.call('coordinator.effectuate', composite);
  await vi.waitFor(
    async () => expect(await coordinator.call('coordinator.list')).toEqual({ composites: [] }),
    PATIENCE_MS,
  );
  expect(here.count('bank', 'paid')).toBe(1);

  const files = [`joins/${joins()[0]}`, 'bank.sqlite'].map((name) => here.path(name));
  const modes = () => files.map((file) => statSync(file).mode & 0o777);
  expect(modes()).toEqual([0o600, 0o600]);
  await Promise.all([bank.stop('SIGTERM'), coordinator.stop('SIGKILL')]);
  for (const file of files) chmodSync(file, 0o644);
  await Promise.all([bank.start(), coordinator.start()]);
  expect(modes()).toEqual([0o600, 0o600]);
});

test('a second coordinator on a folder does not start while the first one lives', async () => {
  const here = site();
  const first = await here.coordinator((await here.logServer()).url);
  const second = spawnSync(process.execPath, [...first.args, '--port', '0'], {
    cwd: here.folder,
    encoding: 'utf8',
    timeout: PATIENCE_MS,
  });
  expect([second.status, second.stderr]).toEqual([3, expect.stringContaining('another coordinator runs')]);
  await first.stop('SIGKILL').then(() => first.start());
  expect(await first.call('coordinator.list')).toEqual({ composites: [] });
});

test('a sidecar without --journal does not start, and names the journal in its folder', async () => {
  const here = site();
  const { url } = await here.logServer();
  await (await here.sidecar('bank', url)).stop('SIGTERM');
  const options = `--sink-id bank --log ${url} --keys keys.json --callers callers.json --port 0`.split(' ');
  const { status, stderr } = spawnSync(process.execPath, [...COMMAND, 'sidecar', bankHooks('bank'), ...options], {
    cwd: here.folder,
    env: { ...process.env, FINALITY_DATA_DIR: '' },
    encoding: 'utf8',
  });
  expect([status, stderr]).toEqual([64, expect.stringMatching(/--journal\s+sqlite:\S+\/bank\.sqlite\./)]);
  expect(stderr).not.toContain('log.sqlite');
});

test('under fsync = off the parties alert, settle what is open, and promise nothing until it is accepted', async () => {
  const [here, database] = [site(), await postgres()];
  const log = await here.logServer(database.url);
  const bank = await here.sidecar('bank', log.url);
  const open = await here.order('open', { bank: { ttlMs: 600_000 } });
  expect(await bank.call('sink.prepare', open.messages[0])).toMatchObject({ decision: 'PREPARED' });

  await database.sql('ALTER SYSTEM SET fsync = off');
  await database.sql('SELECT pg_reload_conf()');
  await vi.waitFor(async () => expect(await database.sql('SHOW fsync')).toEqual([{ fsync: 'off' }]), PATIENCE_MS);
  bank.setClock(10_000);
  const next = await here.order('next', { bank: {} });
  expect(await bank.call('sink.prepare', next.messages[0])).toMatchObject(UNSAFE);
  await alertOf(bank, /^the log .* fsync is off .* --accept-setting 'fsync'/);
  expect(await bank.call('sink.prepare', open.messages[0])).toMatchObject({ decision: 'PREPARED' });
  await log.call('log.cas', { ...open.register, value: 'COMMIT', writer: 'one' });
  expect(await bank.call('sink.commit', open.messages[0])).toMatchObject({ decision: 'EFFECTUATED' });

  const coordinator = await here.coordinator(database.url);
  await alertOf(coordinator, /fsync is off/);
  expect(await coordinator.call('coordinator.effectuate', next.composite)).toEqual({
    accepted: false,
    reasonCode: 'UNSAFE_SETTING',
  });
  expect(here.count('bank', 'held')).toBe(1);

  for (const party of [bank, coordinator])
    await party.stop('SIGKILL').then(() => party.start(['--accept-setting', 'fsync']));
  await coordinator.call('coordinator.effectuate', (await here.order('last', { bank: {} })).composite);
  await vi.waitFor(() => expect(here.count('bank', 'paid')).toBe(2), PATIENCE_MS);

  const hotel = await here.sidecar('hotel', (await here.logServer(undefined, 'safe')).url, ['--journal', database.url]);
  await alertOf(hotel, /^the journal .* fsync is off/);
  expect(await hotel.call('sink.prepare', (await here.order('stay', { hotel: {} })).messages[0])).toMatchObject(UNSAFE);
});

test('a journal from pg_dump is suspect at each start until it is opened as restored', async () => {
  const database = await postgres();
  await database.sql('CREATE ROLE bank LOGIN; GRANT CREATE ON SCHEMA public TO bank');
  async function signOf(restored = false) {
    const journal = await openJournal(database.urlOf('bank'), { restored });
    await journal.close?.();
    return journal.signOfLoss?.slice(0, 12);
  }
  expect([await signOf(), await signOf()]).toEqual([undefined, undefined]);
  const input = execFileSync('pg_dump', ['--clean', '--table', 'finality_sink_journal', database.url]);
  execFileSync('psql', ['-v', 'ON_ERROR_STOP=1', database.url], { input });
  const signs = [await signOf(), await signOf(), await signOf(true), await signOf()];
  expect(signs).toEqual(['it is a copy', 'it is a copy', 'it was resto', undefined]);
});
