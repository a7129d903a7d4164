/**
 * `npm run bench -- ledger [BUILT] [--only service|stores] [--runs N]`: the suite on right hooks with a `ledger`. It has two parts:
 *
 * - `service`: a service and its database, which the suite starts, beside release 0.10.0 and beside the floor. The floor is the time that
 *   the same requests take without the harness. BUILT names a built checkout of that release, which is otherwise built first.
 * - `stores`: hooks on each kind of store, and the starter in Python.
 *
 * Run `npm run build` first. Needs Linux, Python and PostgreSQL, and for `stores` also Redis and MongoDB.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { serverFolder } from '../test/runs/extras/campaigns/postgres.ts';
import { buildOfCommit } from './support/builds.ts';
import { measureStores } from './support/hooks-on-stores.ts';
import { measureStartedService } from './support/started-service.ts';

const RELEASE = 'a1b72475';
const PARTS = ['service', 'stores'];

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { runs: { type: 'string', default: '3' }, only: { type: 'string' } },
});
const runs = Number(values.runs);
if (!Number.isInteger(runs) || runs < 1) throw new Error(`--runs ${values.runs}: give a whole number from 1`);
if (values.only !== undefined && !PARTS.includes(values.only))
  throw new Error(`--only ${values.only}: give ${PARTS.join(' or ')}`);
const parts = values.only === undefined ? PARTS : [values.only];
const binaries = serverFolder();
if (binaries === undefined) throw new Error('PostgreSQL is not installed');
const work = mkdtempSync(join(tmpdir(), 'finality-bench-'));
try {
  if (parts.includes('service')) measureStartedService(runs, buildOfCommit(RELEASE, work, positionals[0]).root, work);
  if (parts.includes('stores')) await measureStores(runs, binaries, work);
} finally {
  rmSync(work, { recursive: true, force: true });
}
