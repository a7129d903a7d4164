/**
 * `npm run bench -- ledger [BUILT] [--only service|queue|stores] [--runs N] [--design NAME]`: the suite on right hooks with a `ledger`.
 *
 * - `service`: a service and its database, which the suite starts, beside release 0.13.0 and beside the floor. The floor is the time that
 *   the same requests take without the harness. BUILT names a built checkout of that release, which is otherwise built first.
 * - `queue`: the same for a service with a job queue. `--design` names one in `test/corpus/hooks/queues/plan.json`.
 * - `stores`: hooks on each kind of store, and the starter in Python.
 *
 * Run `npm run build` first. Needs Linux, Python, PostgreSQL and Redis, and for `stores` also MongoDB.
 */
import '../package/parts.ts';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { inCorpus } from '../test/corpus.ts';
import { installIn } from '../test/installed.ts';
import { serverFolder } from '../test/postgres.ts';
import { buildOfCommit } from './support/builds.ts';
import { measureStores } from './support/hooks-on-stores.ts';
import { measureStartedService } from './support/started-service.ts';

const RELEASE = '5467e992';
const PARTS = ['service', 'queue', 'stores'];

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    runs: { type: 'string', default: '3' },
    only: { type: 'string' },
    design: { type: 'string', default: 'node/outbox' },
  },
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
  const services = [
    ...(parts.includes('service') ? ['plain'] : []),
    ...(parts.includes('queue') ? [values.design] : []),
  ];
  const release = services.length > 0 ? buildOfCommit(RELEASE, work, positionals[0]).root : '';
  if (parts.includes('queue')) await installIn(inCorpus('hooks/queues'));
  for (const service of services) measureStartedService(service, runs, release, work);
  if (parts.includes('stores')) await measureStores(runs, binaries, work);
} finally {
  rmSync(work, { recursive: true, force: true });
}
