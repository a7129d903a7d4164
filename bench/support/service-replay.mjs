/**
 * `node --import tsx service-replay.mjs RECORDED`: starts the service of `service-pass.mjs` and its database without the harness, and
 * sends it the requests in RECORDED, one after the other and by the same client.
 */
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { isListening } from '../../conformance/io/address.ts';
import { waitUntil } from '../../conformance/io/clock.ts';
import { freePort } from '../../conformance/io/free-port.ts';
import { setup } from '../../test/conformance/hooks/one-verdict/wallet/books/postgres.mjs';
import { request } from '../../test/conformance/hooks/one-verdict/wallet/tools.mjs';
import { Postgres, serverFolder } from '../../test/runs/extras/campaigns/postgres.ts';

const SERVICE = 'test/conformance/hooks/one-verdict/wallet/whole-server.mjs';
const START_MS = 60_000;

const [recorded] = process.argv.slice(2);
const { requests } = JSON.parse(readFileSync(recorded, 'utf8'));

const postgres = await Postgres.start(serverFolder());
let service;
try {
  const databaseUrl = await postgres.create('wallet');
  await setup({ databaseUrl });
  const port = await freePort();
  const env = { ...process.env, DATABASE_URL: databaseUrl, PORT: String(port) };
  service = spawn(process.execPath, [SERVICE], { env, stdio: 'inherit' });
  await waitUntil(() => isListening({ host: '127.0.0.1', port }), START_MS);
  for (const { path, body } of requests)
    await request('POST', `http://127.0.0.1:${port}${path}`, [200], JSON.parse(body));
} finally {
  service?.kill();
  await postgres.stop();
}
