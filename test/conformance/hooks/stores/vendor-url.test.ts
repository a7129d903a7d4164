import { expect, test } from 'vitest';
import { queryForDriver, withPostgresDefaults } from '../../../../conformance/hooks/stores/sql/vendor-url.ts';

test.each([
  ['postgres:///shop', '?host=db.invalid&port=6543&sslmode=require'],
  ['postgres://me:1234@/shop?ssl=true', '&host=db.invalid&port=6543'],
  ['postgres://me:1234@localhost/shop?sslmode=disable', '&port=6543'],
  ['postgres://[::1]:1', '?sslmode=require'],
  ['postgres:///shop?host=/run&port=1&sslmode=allow', ''],
])('the variables of PostgreSQL complete %s', (url, added) => {
  expect(withPostgresDefaults(url, { PGHOST: 'db.invalid', PGPORT: '6543', PGSSLMODE: 'require' })).toBe(url + added);
  expect(withPostgresDefaults(url, {})).toBe(url);
});

test.each([
  ['postgres://db/shop?sslmode=require&channel_binding=require&schema=a', '?sslmode=disable&schema=a'],
  ['mysql://db/shop?sslmode=require&sslaccept=strict', ''],
])('a driver is not told to speak TLS to the relay of %s', (url, query) => {
  expect(queryForDriver(url, ['channel_binding', 'schema', 'sslaccept'])).toBe(query);
});
