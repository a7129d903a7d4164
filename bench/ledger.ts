/**
 * `npm run bench -- ledger [BUILT]`: the whole suite on a right wallet in PostgreSQL, with `ledger` and `database`, beside release 0.7.0
 * without them. The processor time is that of the test's process, without its imports. BUILT names a built checkout of that release.
 * Run `npm run build` first.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { Postgres, serverFolder } from '../test/runs/queue/postgres.ts';
import { buildOfCommit } from './support/builds.ts';

const ROUNDS = 3;
const RUN = `
const [root, wallet, withOptions] = process.argv.slice(1);
const { runConformance } = await import(root + '/dist/index.js');
const { createHooks, ledger, rowsAt, schema } = await import(wallet);
const database = process.env.DATABASE_URL;
await rowsAt(database, schema());
const [began, before] = [performance.now(), process.cpuUsage()];
const { ok, text } = await runConformance('hooks', createHooks, { jobs: 1, ...(withOptions === 'true' && { database, ledger }) });
if (!ok) throw new Error(text);
const { user, system } = process.cpuUsage(before);
console.log(JSON.stringify({ wall: (performance.now() - began) / 1e3, processor: (user + system) / 1e6 }));`;

interface Seconds {
  readonly wall: number;
  readonly processor: number;
}

function secondsOf(root: string, withOptions: boolean, url: string): Seconds {
  const wallet = resolve('test/conformance/hooks/programs/postgres-wallet.mjs');
  const words = ['--input-type=module', '-e', RUN, root, wallet, String(withOptions)];
  const env = { ...process.env, DATABASE_URL: url, BUG: 'right-locks' };
  return JSON.parse(execFileSync(process.execPath, words, { env, encoding: 'utf8' }));
}

const binaries = serverFolder();
if (binaries === undefined) throw new Error('PostgreSQL is not installed');
const work = mkdtempSync(join(tmpdir(), 'finality-bench-'));
const postgres = await Postgres.start(binaries);
try {
  const release = buildOfCommit('57b791fc', work, process.argv[2]).root;
  const url = await postgres.create('wallet');
  for (let round = 0; round < ROUNDS; round++) {
    const [before, now] = [secondsOf(release, false, url), secondsOf(resolve(), true, url)];
    const share = `${now.processor.toFixed(1)} s / ${before.processor.toFixed(1)} s = ${(now.processor / before.processor).toFixed(2)}`;
    process.stdout.write(`processor ${share}; ${now.wall.toFixed(1)} s in all, at load ${loadavg()[0]?.toFixed(1)}\n`);
  }
} finally {
  await postgres.stop();
  rmSync(work, { recursive: true, force: true });
}
