/** What the URL of a user's server says about the way of its login. Nothing connects. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { MYSQL } from '../../../../../conformance/harness/stores/mysql.ts';
import { POSTGRES } from '../../../../../conformance/harness/stores/postgres.ts';
import { parseServerUrl } from '../../../../../conformance/harness/stores/server-url.ts';
import { withDatabase } from '../../../../../extras/campaigns/library/database.ts';

const accountsAt = (url: string) => parseServerUrl(url, 'STORE', MYSQL).accounts;

test('a password goes beyond loopback only if the URL says whether it has TLS', () => {
  expect(() => accountsAt('mysql://app:secret@db.example/shop')).toThrow('says nothing of TLS');
  for (const rest of ['app:secret@db.example/shop?sslmode=disable', 'app:secret@127.0.0.1/shop', 'app@db.example/shop'])
    expect(accountsAt(`mysql://${rest}`)).toHaveLength(1);
});

test('so does one that the client of PostgreSQL finds in a variable or a file', () => {
  expect(() => parseServerUrl('postgres://app@db.example/shop', 'STORE', POSTGRES)).toThrow('says nothing of TLS');
});

test('so does that of the database of a campaign', async () => {
  /** A CI system sets a variable that has no value to the empty text. */
  vi.stubEnv('PGSSLMODE', '');
  onTestFinished(() => void vi.unstubAllEnvs());
  const opened = (query: string) =>
    withDatabase({ database: `postgres://app:secret@db.example/runs${query}` }, 1, async () => 'open');
  await expect(opened('')).rejects.toMatchObject({
    problems: [{ reason: expect.stringContaining('says nothing of TLS') }],
  });
  expect(await opened('?sslmode=disable')).toBe('open');
});

test('allowPublicKeyRetrieval counts for the harness, and stays for the program', () => {
  expect(
    parseServerUrl('mysql://app:secret@db.example/shop?ssl=false&allowPublicKeyRetrieval=true', 'STORE', MYSQL),
  ).toMatchObject({
    accounts: [{ allowPublicKeyRetrieval: true }],
    unused: ['allowPublicKeyRetrieval'],
  });
});
