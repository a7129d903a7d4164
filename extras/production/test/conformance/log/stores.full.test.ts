/** Real servers, right and wrong: what each store in a configuration comes to was worked out before the first run. */
import { execSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { afterAll, describe, expect, test, vi } from 'vitest';
import { freePort } from '../../../../../test/free-port.ts';
import { broken, examined, FORGETS, judged, judgedIn, wrongAt } from './judged.ts';
import { isRoot, portOf, Servers } from './servers.ts';

const servers = new Servers();
afterAll(() => servers.end());

describe('PostgreSQL', () => {
  test('as Debian configures it may be called strict', async () => {
    const result = await judged(await servers.postgres());
    expect([result.profile, ...broken(result)]).toEqual(['strict']);
    expect(judgedIn(result)).toHaveLength(12);
  });

  test('refuses the loser of a race without a value if it inserts and reads in one statement', async () => {
    const { url, start } = await servers.postgres();
    const result = await judged({ url: url.replace('postgres:', 'postgres+one-statement:'), start }, ['many-writers']);
    expect([result.profile, ...broken(result)]).toEqual(['mitigation', 'many-writers: CEF-LOG-03']);
  });

  test('is not strict with settings that forget after a power failure', async () => {
    const result = await judged(await servers.postgres('fsync=off', 'synchronous_commit=off'), [
      'settings-keep-promises',
    ]);
    expect(broken(result)).toEqual(['settings-keep-promises: CONTRACT-DURABLE']);
  });
});

describe('PostgreSQL with an asynchronous standby', () => {
  test('is not strict for an ordinary role, also while the standby looks for its primary after a crash', async () => {
    const primary = await servers.running(await servers.postgres());
    await wrongAt(primary.url);
    await servers.running(await servers.standbyOf(primary));
    const url = primary.url.replace('finality:', 'app:');
    await vi.waitUntil(async () => (await wrongAt(url)).length > 0, { timeout: 60_000 });
    const kill = `kill -9 -$(head -1 ${primary.data}/postmaster.pid)`;
    try {
      const result = await judged({ url, start: primary.start, kill }, [
        'crash-keeps-decisions',
        'settings-keep-promises',
      ]);
      expect([result.profile, ...broken(result)]).toEqual(['mitigation', 'settings-keep-promises: CONTRACT-DURABLE']);
    } finally {
      execSync(kill);
    }
  });

  test('forgets decisions if the standby is promoted', async () => {
    const { up, end, ...postgres } = await servers.replicatedPostgres();
    try {
      execSync(up, { stdio: 'ignore' });
      const only = ['settings-keep-promises', 'failover-keeps-decisions'];
      expect(broken(await judged(postgres, only))).toEqual([
        'settings-keep-promises: CONTRACT-DURABLE',
        `failover-keeps-decisions: ${FORGETS}`,
      ]);
    } finally {
      execSync(end, { stdio: 'ignore' });
    }
  });
});

describe('Redis', () => {
  test('that writes every command to disk may be called strict, on one node', async () => {
    const result = await judged(await servers.redis('--appendonly yes', '--appendfsync always'));
    expect([result.profile, ...broken(result)]).toEqual(['strict']);
  });

  test('is not strict if a failover that was asked for did not happen', async () => {
    const redis = await servers.redis('--appendonly yes', '--appendfsync always');
    const result = await judged({ ...redis, standby: `127.0.0.1:${portOf(redis)}`, failover: 'false' });
    expect([result.profile, ...broken(result)]).toEqual([null, expect.stringContaining('--failover-cmd exited')]);
  });

  test('as Debian configures it forgets decisions in a crash, and a second writer wins', async () => {
    const result = await judged(await servers.redis(), ['crash-keeps-decisions', 'settings-keep-promises']);
    expect([result.profile, ...broken(result)]).toEqual([
      'mitigation',
      `crash-keeps-decisions: ${FORGETS}`,
      'settings-keep-promises: CONTRACT-DURABLE',
    ]);
  });
});

describe('Redis with a replica', () => {
  test('forgets decisions in a failover, and its replica says EMPTY after a decision', async () => {
    const { end, ...redis } = await servers.replicatedRedis();
    try {
      /** The first two take the time in which the replica finds its primary. */
      const first = ['reply-is-lost', 'network-stands-still'];
      const only = [...first, 'cut-off-node-says-no-empty', 'settings-keep-promises', 'failover-keeps-decisions'];
      expect(broken(await judged(redis, only))).toEqual([
        'settings-keep-promises: CONTRACT-DURABLE',
        'cut-off-node-says-no-empty: CEF-LOG-01',
        `failover-keeps-decisions: ${FORGETS}`,
      ]);
    } finally {
      execSync(end);
    }
  });
});

describe('etcd', () => {
  test('as Debian configures it may be called strict', async () => {
    const result = await judged(await servers.etcd());
    expect([result.profile, ...broken(result)]).toEqual(['strict']);
  });

  test('lets two writers win if one reads the key before it puts it', async () => {
    const { url, start } = await servers.etcd();
    const result = await judged({ url: url.replace('etcd:', 'etcd+get-then-put:'), start }, ['many-writers']);
    expect(broken(result)).toEqual(['many-writers: CEF-THM-A1 CEF-THM-A2 CEF-THM-A3']);
  });
});

const whyNot = isRoot() ? '' : ' (skipped: network namespaces need root)';
describe.skipIf(!isRoot())(`an etcd node that is cut off from the others${whyNot}`, () => {
  test('says nothing if it is asked for what the nodes agree on, and EMPTY after a decision if it is asked for what it has', async () => {
    const { up, end, ...etcd } = servers.etcdCluster();
    try {
      execSync(up, { stdio: 'ignore', timeout: 120_000 });
      const only = ['cut-off-node-says-no-empty'];
      expect(broken(await judged(etcd, only))).toEqual([]);
      const serializable = { ...etcd, url: etcd.url.replace('etcd:', 'etcd+serializable:') };
      expect(broken(await judged(serializable, only))).toEqual(['cut-off-node-says-no-empty: CEF-LOG-01']);
    } finally {
      execSync(end);
    }
  });
});

describe('MariaDB', () => {
  test('as Debian configures it may be called strict', async () => {
    const result = await judged(await servers.mysql('mariadb'));
    expect([result.profile, ...broken(result)]).toEqual(['strict']);
  });

  test('refuses the loser without a value if its transaction has read before', async () => {
    const { url, start } = await servers.mysql('mariadb', ['--innodb-flush-log-at-trx-commit=0']);
    const only = ['many-writers', 'settings-keep-promises'];
    const result = await judged({ url: url.replace('mysql:', 'mysql+snapshot:'), start }, only);
    expect(broken(result)).toEqual(['many-writers: CEF-LOG-03', 'settings-keep-promises: CONTRACT-DURABLE']);
  });
});

describe('NATS JetStream', () => {
  test('keeps its promises in a crash, and not after a power failure', async () => {
    const result = await judged(await servers.nats());
    expect([result.profile, ...broken(result)]).toEqual(['mitigation', 'settings-keep-promises: CONTRACT-DURABLE']);
  });

  test('forgets the decision if its bucket has a ttl', async () => {
    const { url, start } = await servers.nats();
    const result = await judged({ url: url.replace('nats:', 'nats+ttl:'), start }, ['decisions-do-not-expire']);
    expect(broken(result)).toEqual(['decisions-do-not-expire: CEF-THM-A1 CEF-THM-A2 CEF-THM-A3 CONTRACT-RETENTION']);
  });
});

describe('NATS JetStream in a cluster', () => {
  test('keeps its bucket on three nodes, and takes a token', async () => {
    const routes = [await freePort(), await freePort(), await freePort()].map((port) => `nats://127.0.0.1:${port}`);
    const nodes = await Promise.all(
      routes.map(async (route, index) => {
        const cluster = `--name n${index} --cluster_name c --cluster ${route} --routes ${routes.join()}`;
        return servers.running(await servers.nats('--auth the-token', cluster));
      }),
    );
    const url = `nats://the-token@${nodes.map((node) => `127.0.0.1:${portOf(node)}`).join()}`;
    await vi.waitUntil(async () => (await examined(url)).replicas === '3', { timeout: 120_000 });
    expect(broken(await judged({ url }, ['readers-beside-a-writer']))).toEqual([]);
    await Promise.all(nodes.map(({ stop }) => stop()));
  });
});

describe('SQLite', () => {
  test('may be called strict, for parties on one machine', async () => {
    const file = servers.folderFor('decisions.db');
    const result = await judged({ url: `sqlite:${file}` });
    expect([result.profile, ...broken(result), existsSync(file)]).toEqual(['strict', false]);
  });

  test('lets two writers win if one reads the row before it writes it', async () => {
    const url = `sqlite+read-then-write:${servers.folderFor('decisions.db')}`;
    const result = await judged({ url }, ['many-writers']);
    expect(broken(result)).toEqual(['many-writers: CEF-THM-A1 CEF-THM-A2 CEF-THM-A3']);
  });
});
