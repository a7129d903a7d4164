/**
 * The part `stores` of `npm run bench -- ledger`: the whole suite on right hooks that keep their money in PostgreSQL, in Redis, in MongoDB
 * or behind an HTTP service, and on the starter in Python.
 *
 * The first four are functions, and run one case at a time, as in a test runner. Their processor time is that of the test's process,
 * without its imports. The starter's is that of the command and of all that it starts.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { loadavg } from 'node:os';
import { join, resolve } from 'node:path';
import type { HooksOptions } from '../../conformance/harness/hooks-options.ts';
import { type MongodbServer, startMongodb } from '../../test/conformance/hooks/one-verdict/mongodb-server.ts';
import { Postgres } from '../../test/postgres.ts';
import { type Seconds, secondsOfNode, secondsText } from './seconds.ts';

const SERVICE = 'node test/conformance/hooks/one-verdict/wallet/server.mjs';

function secondsOfWallet(route: string, options: HooksOptions): Seconds {
  const words = ['bench/support/hooks-run.mjs', route, JSON.stringify(options)];
  const env = { ...process.env, BUG: 'right-locks' };
  return JSON.parse(execFileSync(process.execPath, words, { env, encoding: 'utf8' }));
}

function secondsOfStarter(work: string): Seconds {
  const cwd = mkdtempSync(join(work, 'starter-'));
  const command = resolve('dist/bin/finality.js');
  execFileSync(process.execPath, [command, 'init', 'hooks', 'python'], { cwd });
  return secondsOfNode([command, 'test', 'sink', 'hooks:python3 hooks.py'], cwd);
}

function print(name: string, seconds: Seconds): void {
  process.stdout.write(`${name}: ${secondsText(seconds)}; load ${loadavg()[0]?.toFixed(1)}\n`);
}

/** `binaries` is the folder of PostgreSQL's programs, and `work` a folder for the starters. */
export async function measureStores(runs: number, binaries: string, work: string): Promise<void> {
  const postgres = await Postgres.start(binaries);
  let mongodb: MongodbServer | undefined;
  try {
    mongodb = await startMongodb();
    const routes: Readonly<Record<string, HooksOptions>> = {
      postgres: { database: await postgres.create('wallet') },
      redis: { database: { kind: 'redis' } },
      service: { provider: { run: SERVICE } },
      mongodb: { database: mongodb.url },
    };
    for (let round = 0; round < runs; round++) {
      for (const [route, options] of Object.entries(routes)) print(route, secondsOfWallet(route, options));
      print('the starter', secondsOfStarter(work));
    }
  } finally {
    await mongodb?.stop();
    await postgres.stop();
  }
}
