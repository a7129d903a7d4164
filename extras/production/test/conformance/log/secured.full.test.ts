/** Every store behind TLS, a password and an ordinary role: two cases in `.ci/full`, and all in `.ci/search`. */
import { afterAll, expect, test } from 'vitest';
import { fromCondaForge } from '../../../../../test/installed.ts';
import { IS_SEARCH, sizeOf } from '../../../../../test/search.ts';
import { broken, examined, judged, judgedIn, wrongAt } from './judged.ts';
import { securedEtcd, securedMysql, securedNats, securedPostgres, securedRedis } from './secured.ts';
import { Servers, type StartedBy } from './servers.ts';

const servers = new Servers();
const current = new Servers(fromCondaForge('postgresql=18.6'));
afterAll(() => {
  servers.end();
  current.end();
});

const TWO = ['crash-keeps-decisions', 'reply-is-lost'];
/** All cases but those about a standby, and those about capabilities that no store has. */
const APPLICABLE = 12;

type Row = readonly [title: string, name: string, server: () => Promise<StartedBy>];
const OF_DEBIAN: readonly Row[] = [
  ['PostgreSQL', 'PostgreSQL', () => securedPostgres(servers)],
  ['etcd', 'etcd', () => securedEtcd(servers)],
  ['Redis', 'Redis', () => securedRedis(servers)],
  ['MariaDB', 'MariaDB or MySQL', () => securedMysql(servers, 'mariadb')],
  ['NATS', 'NATS JetStream', () => securedNats(servers)],
];
const OF_CONDA_FORGE: readonly Row[] = [
  ['PostgreSQL 18', 'PostgreSQL', () => securedPostgres(current)],
  ['MySQL 9', 'MariaDB or MySQL', () => securedMysql(servers, 'mysql')],
  ['Valkey 9', 'Valkey', () => securedRedis(servers, `${fromCondaForge('valkey-server=9.1.0')}/valkey-server`)],
];

test.each([...OF_DEBIAN, ...OF_CONDA_FORGE])('%s', async (title, name, make) => {
  const server = await make();
  const result = await judged(server, sizeOf({ sample: TWO, whole: undefined }));
  /** NATS 2.9 syncs every two minutes. */
  const wrong = IS_SEARCH && title === 'NATS' ? ['settings-keep-promises: CONTRACT-DURABLE'] : [];
  expect([result.sink?.name, ...broken(result)]).toEqual([name, ...wrong]);
  expect(judgedIn(result)).toHaveLength(sizeOf({ sample: TWO.length, whole: APPLICABLE }));
  expect(result.profile).toBe(sizeOf({ sample: null, whole: title === 'NATS' ? 'mitigation' : 'strict' }));

  const { url } = server;
  const { stop } = await servers.running(server);
  expect(await wrongAt(url)).toEqual(title === 'NATS' ? [expect.stringMatching(/^sync_interval/)] : []);
  const refusal = async (changed: string) => (await examined(changed)).start;
  const byAddress = url.replaceAll('localhost', '127.0.0.1');
  expect(await refusal(byAddress)).toMatch(/127\.0\.0\.1 is not in the cert's list.*verify-ca/);
  expect(await examined(byAddress.replace('verify-full', 'verify-ca'))).toMatchObject({
    connection: "TLS, with the issuer of the server's certificate checked",
  });
  expect(await refusal(url.replace(/sslrootcert=[^&]*/, `sslrootcert=${servers.certificates.otherCa}`))).toMatch(
    /name the CA of the server/,
  );
  expect(await refusal(url.replace(/&sslcert=.*/, ''))).toMatch(/^BAD/);
  expect(await refusal(url.replace('sesame', 'barley'))).toMatch(/password|denied|authorization/i);
  await stop();
});
