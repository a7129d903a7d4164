/** What the settings of real servers come to, for roles that see all of them and roles that do not. */
import { execFileSync, spawn } from 'node:child_process';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { freePort } from '../../../../../test/free-port.ts';
import { fullRows, fullTest, IS_FULL } from '../../../../../test/level.ts';
import { broken, examined, judged, wrongAt } from './judged.ts';
import { PASSWORD, portOf, Servers } from './servers.ts';

const servers = new Servers();
afterAll(() => servers.end());

const SETTINGS = ['settings-keep-promises'];
const eventually = (url: string, ...wrong: readonly RegExp[]) =>
  vi.waitFor(async () => expect(await wrongAt(url)).toEqual(wrong.map((each) => expect.stringMatching(each))), {
    timeout: 60_000,
  });

test('PostgreSQL: a standby is never taken for synchronous unless the role sees that it is', async () => {
  const primary = await servers.running(await servers.postgres());
  await eventually(primary.url);
  const standby = await servers.running(await servers.standbyOf(primary));
  const port = portOf(primary);
  const sql = (...commands: readonly string[]) =>
    execFileSync('psql', [primary.url.replace('postgres:', ''), ...commands.flatMap((each) => ['-c', each])]);
  /** The standby comes first, and takes no writes. */
  const app = `postgresql://app@127.0.0.1:${portOf(standby)},127.0.0.1:${port}/postgres`;
  await eventually(app, /^asynchronous standbys: 1: one that is promoted/);

  sql("ALTER SYSTEM SET synchronous_standby_names = '*'", 'SELECT pg_reload_conf()');
  await eventually(app, /^asynchronous standbys: not known/);
  expect(broken(await judged({ url: app }, SETTINGS))).toEqual([
    expect.stringMatching(/not be read.*pg_read_all_stats/),
  ]);
  sql('GRANT pg_read_all_stats TO app');
  await eventually(app);
  await eventually(`${app}?options=-c%20synchronous_commit%3Dlocal`, /^synchronous_commit: local/);

  /** The query names the server, and the proxy still lies in between. */
  for (const query of [`host=${primary.data}&port=${port}`, `port=${port}`]) {
    const result = await judged({ url: `postgres://app@127.0.0.1:1/postgres?${query}` }, ['connections-are-cut']);
    expect(result.cases.map(({ verdict }) => verdict)).toEqual([{ verdict: 'passed' }]);
  }
  await Promise.all([primary.stop(), standby.stop()]);
});

test('PostgreSQL: a reader of changes is no standby, unless a commit may wait for it in place of one', async () => {
  const primary = await servers.running(await servers.postgres('wal_level=logical'));
  await eventually(primary.url);
  const url = primary.url.replace('postgres:', '');
  const sql = (command: string) => execFileSync('psql', [url, '-Atc', command], { encoding: 'utf8' }).trim();
  const reader = spawn('pg_recvlogical', ['-d', url, ...'-S changes --create-slot --start -f -'.split(' ')], {
    stdio: 'ignore',
  });
  onTestFinished(() => void reader.kill('SIGKILL'));
  await vi.waitFor(() => expect(sql('SELECT state FROM pg_stat_replication')).toBe('streaming'), 60_000);
  const app = `postgresql://app@127.0.0.1:${portOf(primary)}/postgres`;
  expect([await wrongAt(primary.url), await wrongAt(app)]).toEqual([[], []]);

  const standby = await servers.running(await servers.standbyOf(primary));
  sql("ALTER SYSTEM SET synchronous_standby_names = 'ANY 1 (*)'");
  sql('SELECT pg_reload_conf()');
  await vi.waitFor(
    () => expect(sql("SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'quorum'")).toBe('2'),
    60_000,
  );
  await eventually(primary.url, /^asynchronous standbys: 1/);
  reader.kill('SIGKILL');
  await Promise.all([primary.stop(), standby.stop()]);
});

test('Redis: a user without CONFIG and INFO can be tested, and durability is not judged', async () => {
  const user = `--user app on '>secret' '~*' +@all -@dangerous`;
  const settings = '--appendonly yes --appendfsync always --no-appendfsync-on-rewrite yes';
  const socket = servers.folderFor('socket');
  const { url, stop } = await servers.running(await servers.redis(settings, user, `--unixsocket ${socket}`));
  await eventually(`redis+unix://${socket}?db=2`, /^no-appendfsync-on-rewrite: yes/);
  const result = await judged({ url: url.replace('//', '//app:secret@') }, ['first-write-decides', ...SETTINGS]);
  expect([result.profile, result.sink?.version, ...broken(result)]).toEqual([
    null,
    expect.stringMatching(/^\d+\.\d+/),
    expect.stringMatching(/^settings-keep-promises: appendonly, .*replicas could not be read \(NOPERM/),
  ]);
  await stop();
});

if (IS_FULL)
  test('Redis: a node of a cluster that has few slots is tested in one of them, and keeps no key', async () => {
    const cluster = `--cluster-enabled yes --cluster-port ${await freePort()} --appendonly yes --appendfsync always`;
    const node = await servers.running(await servers.redis(cluster, '--cluster-require-full-coverage no'));
    const cli = (...words: readonly string[]) => String(execFileSync('redis-cli', ['-p', `${portOf(node)}`, ...words]));
    cli('cluster', 'addslotsrange', '0', '2000');
    await eventually(node.url);
    expect(broken(await judged({ url: node.url }, ['registers-are-told-apart']))).toEqual([]);
    expect(cli('dbsize')).toBe('0\n');
    await node.stop();
  });

test('Redis: allkeys-lru is wrong only with a maxmemory', async () => {
  const node = await servers.running(
    await servers.redis('--appendonly yes --appendfsync always --maxmemory-policy allkeys-lru'),
  );
  await eventually(node.url);
  execFileSync('redis-cli', ['-p', `${portOf(node)}`, 'config', 'set', 'maxmemory', '100mb']);
  await eventually(node.url, /^maxmemory-policy: allkeys-lru/);
  await node.stop();
});

test('etcd: --unsafe-no-fsync is seen', async () => {
  const { url, stop } = await servers.running(await servers.etcd('--unsafe-no-fsync'));
  await eventually(url, /^fsync: off/);
  await stop();
});

test('a standby that cannot be reached, or a command that fails, leaves its case not judged', async () => {
  const { url, stop } = await servers.running(await servers.redis());
  const standby = `127.0.0.1:${portOf({ url })}`;
  const only = ['cut-off-node-says-no-empty', 'failover-keeps-decisions'];
  expect(broken(await judged({ url, standby, cut: 'true', failover: 'exit 3' }, only))).toEqual([
    expect.stringContaining('failover-keeps-decisions: --failover-cmd exited with code 3'),
  ]);
  expect(broken(await judged({ url, standby }, only))).toEqual([
    expect.stringContaining('without --cut-cmd'),
    expect.stringContaining('without --failover-cmd'),
  ]);
  if (IS_FULL) {
    const absent = { url, standby: `127.0.0.1:${await freePort()}`, cut: 'true' };
    expect(broken(await judged(absent, only))).toEqual([expect.stringContaining('even before it is cut off')]);
  }
  await stop();
});

if (IS_FULL)
  test.each(['mariadb', 'mysql'] as const)('%s: the binary log, doublewrite and replicas are read', async (flavor) => {
    const wrong = ['--log-bin', '--server-id=1', '--sync-binlog=0', '--innodb-doublewrite=OFF'];
    const admin = `CREATE USER IF NOT EXISTS admin IDENTIFIED BY '${PASSWORD}';\nGRANT ALL ON *.* TO admin;`;
    const source = await servers.running(await servers.mysql(flavor, wrong, admin));
    const known = [/^innodb_doublewrite: OFF/, /^sync_binlog: 0/];
    /** The first login of MySQL's default kind needs the server's key if there is no TLS. */
    await eventually(`${source.url}?ssl-mode=DISABLED`, ...known);
    const asAdmin = source.url.replace('app:', 'admin:');
    await eventually(`${asAdmin}?socket=${source.socket}`, ...known);
    expect((await examined(source.url)).connection).toMatch(flavor === 'mysql' ? /^TLS/ : /not encrypted/);

    const [word, replica] = flavor === 'mysql' ? ['SOURCE', 'REPLICATION SOURCE'] : ['MASTER', 'MASTER'];
    const from = `${word}_HOST='127.0.0.1', ${word}_PORT=${portOf(source)}, ${word}_USER='admin', ${word}_PASSWORD='${PASSWORD}'`;
    const follower = await servers.running(await servers.mysql(flavor, ['--server-id=2'], admin));
    await examined(follower.url);
    const { createConnection } = await import('mysql2/promise');
    const session = await createConnection({ socketPath: follower.socket, user: 'admin', password: PASSWORD });
    await session.query(`CHANGE ${replica} TO ${from}`);
    await session.query('START REPLICA IO_THREAD');
    await session.end();
    await eventually(asAdmin, ...known, /^asynchronous replicas: 1/);
    await eventually(source.url, ...known, flavor === 'mysql' ? /replicas: not known.*PROCESS/ : /replicas: 1/);
    await Promise.all([source.stop(), follower.stop()]);
  });

test.each(
  fullRows([
    ['mariadb', '--innodb-flush-method=nosync', /^innodb_flush_method: nosync/],
    ['mariadb', '--innodb-flush-method=littlesync', /^innodb_flush_method: littlesync/],
    ['mariadb', '--debug-no-sync', /^debug_no_sync: ON/],
    ['mariadb', '--skip-sync-frm', /^sync_frm: OFF/],
    ['mysql', '--innodb-flush-method=O_DIRECT_NO_FSYNC', /^innodb_flush_method: O_DIRECT_NO_FSYNC/],
  ] as const),
)('%s: %s is seen', async (flavor, option, said) => {
  const { url, stop } = await servers.running(await servers.mysql(flavor, [option]));
  await eventually(url, said);
  await stop();
});

fullTest('mysql: a disabled redo log is seen', async () => {
  const { url, stop } = await servers.running(
    await servers.mysql('mysql', [], 'ALTER INSTANCE DISABLE INNODB REDO_LOG;'),
  );
  await eventually(url, /^Innodb_redo_log_enabled: OFF/);
  await stop();
});
