/** A service has all its names and ports, and a message is known by its content. */
import { chmodSync } from 'node:fs';
import { afterAll, expect, test, vi } from 'vitest';
import { folder } from '../../../../test/bin/folder.ts';
import { flat, only } from '../tested.ts';
import { repaired, shopAndWallet } from './systems.ts';

const { path, finality, written, remove } = folder();
afterAll(remove);

const SHOP = shopAndWallet('one-route', {
  wallet: { ports: [5001], aliases: ['wallet.internal'], env: { REDIS_URL: 'redis://cache:6379' } },
  services: {
    order: { run: 'node one-route.mjs stock', port: 5000, env: { REDIS_URL: 'redis://wallet-db:6379' } },
    'wallet-db': { kind: 'redis', aliases: ['cache'] },
  },
  ...only('reply-lost'),
});

const tested = (file: object, ...flags: string[]) =>
  finality(['test', 'effects', written('shop.json', JSON.stringify(file)), '--depth', '1', '--jobs', '1', ...flags]);

test('lost money is blamed on the debit, and not on a compensation by the route of its step', () => {
  const { code, out } = tested(SHOP);
  expect(code, out).toBe(1);
  expect(flat(out)).toContain('reply-lost at pay/shop>wallet POST /debit');
  expect(flat(out)).not.toMatch(/more than once|let order|4711|port 5001/);
  expect(out.match(/(?<=^> +\d+ +)\w+ \w+/gm)).toEqual(['wallet EVAL', 'shop answered']);
  expect(flat(out)).toContain('(amount=10)');
  expect(flat(out)).toMatch(/a script with exists, decrby; 10\).{0,10}-10/);
});

test('its twin passes, also when the wallet is restarted', () => {
  const { code, out } = tested({ ...repaired(SHOP), ...only('reply-lost', 'restart') });
  expect(code, out).toBe(0);
});

test('where user namespaces are restricted, the message says how they are allowed', ({ onTestFinished }) => {
  const refusal = 'unshare: write failed /proc/self/uid_map: Operation not permitted';
  chmodSync(written('unshare', `#!/bin/sh\necho "${refusal}" >&2; exit 1\n`), 0o755);
  vi.stubEnv('PATH', `${path}:${process.env.PATH}`);
  onTestFinished(() => void vi.unstubAllEnvs());
  for (const flags of [[], ['--yes-sandbox']])
    expect(tested(SHOP, ...flags)).toMatchObject({ code: 64, err: expect.stringContaining('kernel.apparmor') });
  const { code, err } = tested(SHOP, '--no-contain', '--yes-sandbox');
  expect([code, flat(err)]).toEqual([3, expect.stringContaining('shop has a fixed port')]);
});
