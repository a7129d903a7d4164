/**
 * `npm run bench -- ledger [BUILT] [--runs N]`: the whole suite on right hooks. A wallet on PostgreSQL and the starter in Python run beside
 * release 0.8.0, of which BUILT names a built checkout. An adapter, and hooks on Redis and on MongoDB, run beside that wallet.
 *
 * Those four are functions, and run one case at a time, as in a test runner. Their processor time is that of the test's process, without
 * its imports. The starter's is that of the command and its children. Run `npm run build` first. Needs GNU time.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import type { HooksOptions } from '../conformance/harness/hooks-options.ts';
import { type MongodbServer, startMongodb } from '../test/conformance/hooks/one-verdict/mongodb-server.ts';
import { Postgres, serverFolder } from '../test/runs/extras/campaigns/postgres.ts';
import { buildOfCommit } from './support/builds.ts';

interface Seconds {
  readonly wall: number;
  readonly processor: number;
}

const SERVICE = 'node test/conformance/hooks/one-verdict/wallet/server.mjs';

function secondsOfWallet(root: string, route: string, options: HooksOptions): Seconds {
  const words = ['bench/support/hooks-run.mjs', root, route, JSON.stringify(options)];
  const env = { ...process.env, BUG: 'right-locks' };
  return JSON.parse(execFileSync(process.execPath, words, { env, encoding: 'utf8' }));
}

function secondsOfStarter(root: string, parent: string): Seconds {
  const cwd = mkdtempSync(join(parent, 'starter-'));
  const command = join(root, 'dist/bin/finality.js');
  execFileSync(process.execPath, [command, 'init', 'hooks', 'python'], { cwd });
  const test = [process.execPath, command, 'test', 'sink', 'hooks:python3 hooks.py'];
  execFileSync('/usr/bin/time', ['-f', '%e %U %S', '-o', 'times', ...test], { cwd, stdio: 'pipe', encoding: 'utf8' });
  const [wall = 0, user = 0, system = 0] = readFileSync(join(cwd, 'times'), 'utf8').split(' ').map(Number);
  return { wall, processor: user + system };
}

function printRatios(name: string, measured: Seconds, base: Seconds): void {
  const ratios = (['processor', 'wall'] as const).map(
    (key) =>
      `${key} ${measured[key].toFixed(1)} s / ${base[key].toFixed(1)} s = ${(measured[key] / base[key]).toFixed(2)}`,
  );
  process.stdout.write(`${name}: ${ratios.join(', ')}; load ${loadavg()[0]?.toFixed(1)}\n`);
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { runs: { type: 'string', default: '3' } },
});
const runs = Number(values.runs);
if (!Number.isInteger(runs) || runs < 1) throw new Error(`--runs ${values.runs}: give a whole number from 1`);
const binaries = serverFolder();
if (binaries === undefined) throw new Error('PostgreSQL is not installed');
const work = mkdtempSync(join(tmpdir(), 'finality-bench-'));
const postgres = await Postgres.start(binaries);
let mongodb: MongodbServer | undefined;
try {
  mongodb = await startMongodb();
  const release = buildOfCommit('e59c3cc5', work, positionals[0]).root;
  const current = resolve();
  const database = await postgres.create('wallet');
  const otherRoutes: Readonly<Record<string, HooksOptions>> = {
    redis: { database: { kind: 'redis' } },
    service: { provider: { run: SERVICE } },
    mongodb: { database: mongodb.url },
  };
  for (let round = 0; round < runs; round++) {
    const releasedWallet = secondsOfWallet(release, 'postgres', { database });
    const wallet = secondsOfWallet(current, 'postgres', { database });
    printRatios('postgres beside the release', wallet, releasedWallet);
    for (const [route, options] of Object.entries(otherRoutes))
      printRatios(`${route} beside postgres`, secondsOfWallet(current, route, options), wallet);
    printRatios('the starter beside the release', secondsOfStarter(current, work), secondsOfStarter(release, work));
  }
} finally {
  await mongodb?.stop();
  await postgres.stop();
  rmSync(work, { recursive: true, force: true });
}
