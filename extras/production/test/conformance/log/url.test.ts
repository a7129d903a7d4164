/** The spellings of a store's URL, and what they say of TLS. */

import { fc, test as property } from '@fast-check/vitest';
import { describe, expect, test } from 'vitest';
import { addressText } from '../../../../../conformance/io/address.ts';
import { storeTarget } from '../../../../../extras/production/conformance/log/stores/store-target.ts';
import { ETCD } from '../../../../../extras/production/log/etcd.ts';
import { MYSQL } from '../../../../../extras/production/log/mysql.ts';
import { NATS } from '../../../../../extras/production/log/nats.ts';
import { POSTGRES } from '../../../../../extras/production/log/postgres.ts';
import { REDIS } from '../../../../../extras/production/log/redis.ts';
import type { Store } from '../../../../../extras/production/log/store.ts';
import { readTls } from '../../../../../extras/production/log/tls.ts';
import { type Environment, readUrl } from '../../../../../extras/production/log/url.ts';
import type { Parsed } from '../../../../../model/input.ts';
import { seedOr } from '../../../../../test/search.ts';

function valueIn<T>(read: Parsed<T>): T {
  if (!read.ok) throw new Error(read.problems[0]?.reason);
  return read.value;
}

test.for<readonly [string, Store, string, Environment?]>([
  ['postgresql://u:p@db.example/app', POSTGRES, 'db.example:5432'],
  ['postgres://a:1,b:2,[::1]/app', POSTGRES, 'a:1 b:2 [::1]:5432'],
  ['postgres://ignored:1/app?host=real&port=7', POSTGRES, 'real:7'],
  ['postgres:///app?host=a,b&port=7', POSTGRES, 'a:7 b:7'],
  ['postgres://u@/app?host=/run/pg&port=7', POSTGRES, '/run/pg/.s.PGSQL.7'],
  ['postgres://%2Frun%2Fpg/app', POSTGRES, '/run/pg/.s.PGSQL.5432'],
  ['postgres:///app', POSTGRES, '/var/run/postgresql/.s.PGSQL.5432 /tmp/.s.PGSQL.5432'],
  ['postgres:///app', POSTGRES, 'db:7', { PGHOST: 'db', PGPORT: '7' }],
  ['mysql://u@localhost/app?socket=/run/my.sock', MYSQL, '/run/my.sock'],
  ['redis+unix://u:p@/run/redis.sock?db=2', REDIS, '/run/redis.sock'],
  ['https://u:p@a:1,https://u:p@b:2', ETCD, 'a:1 b:2'],
  ['nats://a,nats://b:2?monitor=http://a:8222', NATS, 'a:4222 b:2'],
])('%s', ([text, store, endpoints, environment = {}]) => {
  expect(
    valueIn(readUrl(text, store, environment))
      .endpoints.map(addressText)
      .join(' '),
  ).toBe(endpoints);
});

const texts = fc.string({ minLength: 1, unit: 'grapheme' });
property.prop([texts, texts, texts], { seed: seedOr(1) })(
  'what was escaped is read as it was',
  (user, password, database) => {
    const [u, p, d] = [user, password, database].map(encodeURIComponent);
    expect(valueIn(readUrl(`postgres://${u}:${p}@a,b/${d}`, POSTGRES, {}))).toMatchObject({ user, password, database });
  },
);

describe('TLS', () => {
  test.for<readonly [string, Store, string, Environment?]>([
    ['postgres://h', POSTGRES, 'require plain'],
    ['postgres://h?sslmode=allow', POSTGRES, 'plain require'],
    ['postgres://h?sslmode=require', POSTGRES, 'require'],
    ['postgres://h?ssl=true', POSTGRES, 'verify-full'],
    ['postgres://h', POSTGRES, 'verify-ca', { PGSSLMODE: 'verify-ca' }],
    ['postgres://h?sslmode=disable', POSTGRES, 'plain', { PGSSLMODE: 'require' }],
    ['mysql://h?ssl-mode=REQUIRED', MYSQL, 'require'],
    ['mysql://h?sslMode=VERIFY_IDENTITY', MYSQL, 'verify-full'],
    ['mysqls://h', MYSQL, 'verify-full'],
    ['redis://h', REDIS, 'plain', { PGSSLMODE: 'require' }],
    ['rediss://h?ssl_cert_reqs=none', REDIS, 'require'],
    ['rediss://h?ssl_cert_reqs=required', REDIS, 'verify-full'],
    ['http://h', ETCD, 'plain'],
    ['https://h', ETCD, 'verify-full'],
    ['nats://h', NATS, 'verify-full plain'],
    ['tls://h', NATS, 'verify-full'],
  ])('%s', ([text, store, modes, environment = {}]) => {
    const transports = valueIn(readTls(valueIn(readUrl(text, store, environment)), store, environment));
    expect(transports.map((tls) => tls?.mode ?? 'plain').join(' ')).toBe(modes);
  });
});

test.each([
  'postgresql://localhost/app',
  'postgresql+psycopg://localhost/app',
  'postgres+one-statement:postgresql://localhost/app',
  'postgres:postgres://localhost/app',
  'rediss://h',
  'valkey://h',
  'redis:unix:///run/redis.sock',
  'mariadb://h/app',
  'etcd://a,b',
  'etcd:a:2379',
  'etcd:https://a:2379,https://b:2379',
  'nats:tls://h',
])('%s is a target', (name) => {
  expect(storeTarget(name, {})).toMatchObject({ ok: true, value: { name } });
});

test.each([
  ['postgres://u:12/hunter2@h/app', '%2F'],
  ['postgres://u:12?hunter2@h/app', '%3F'],
  ['postgres://u:12#hunter2@h/app', '%23'],
  ['redis://u:hunter2', 'no number'],
  ['redis://:hunter2@', 'names no server'],
  ['postgres://u:hunter2@h?sslmode=verify', 'no such mode'],
  ['rediss://u:hunter2@h?sslmode=prefer', 'clear text'],
  ['rediss://u:hunter2@h?sslrootcert=absent.pem', 'ENOENT'],
  ['rediss://u:hunter2@h?sslrootcert=package.json', 'not in PEM'],
])('%s is refused, and its password is not repeated', (name, said) => {
  const refusal = JSON.stringify(storeTarget(name, {}));
  expect([refusal.includes(said), refusal.includes('hunter2')]).toEqual([true, false]);
});

test.each(['postgres://db.example/app', 'redis://app:secret@db.example', 'mysql://app:secret@db.example/app'])(
  '%s is a target only if it says whether it has TLS, or if the test starts it',
  (name) => {
    expect(JSON.stringify(storeTarget(name, {}))).toContain('says nothing of TLS');
    expect(storeTarget(`${name}?sslmode=disable`, {})).toMatchObject({ ok: true });
    expect(storeTarget(name, { start: 'true' })).toMatchObject({ ok: true });
  },
);
