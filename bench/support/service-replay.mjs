/**
 * `node --import tsx service-replay.mjs SERVICE RECORDED`: starts one replica of a service of `services.mjs` and its stores without the
 * harness, and sends it the requests in RECORDED, one after the other and by the same client.
 */
import { execSync, spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { isListening } from '../../conformance/io/address.ts';
import { waitUntil } from '../../conformance/io/clock.ts';
import { freePort } from '../../conformance/io/free-port.ts';
import { Postgres, serverFolder } from '../../test/postgres.ts';
import { enterService } from './services.mjs';

const START_MS = 60_000;

const [service, recorded] = process.argv.slice(2);
const { requests } = JSON.parse(readFileSync(recorded, 'utf8'));
const { database, provider } = (await enterService(service)).options;
const { setup } = database.books ?? database;
const children = [];

/** Returns the port at which the command listens. */
async function start(command, env) {
  const port = await freePort();
  children.push(spawn(`exec ${command}`, { shell: true, stdio: 'ignore', env: { ...env, PORT: String(port) } }));
  await waitUntil(() => isListening({ host: '127.0.0.1', port }), START_MS);
  return port;
}

const postgres = await Postgres.start(serverFolder());
try {
  const databaseUrl = await postgres.create('wallet');
  const env = { ...process.env, DATABASE_URL: databaseUrl, BOOKS_URL: databaseUrl };
  if (database.queue !== undefined)
    env.QUEUE_URL = `redis://127.0.0.1:${await start('redis-server --bind 127.0.0.1 --port $PORT --save ""', env)}`;
  await (typeof setup === 'string' ? execSync(setup, { env }) : setup({ databaseUrl }));
  const port = await start(provider.run, env);
  for (const { path, body } of requests) {
    const headers = { 'content-type': 'application/json' };
    await (await fetch(`http://127.0.0.1:${port}${path}`, { method: 'POST', headers, body })).text();
  }
} finally {
  for (const child of children) child.kill('SIGKILL');
  await postgres.stop();
}
