/**
 * `npm run bench:sidecar`: children that the built sidecar closes in a second with its journal in PostgreSQL, against a
 * third of the bare commits that the same server makes. A child is staged, prepared and committed over HTTP, and costs
 * two calls of hooks and two reads of the log, also over HTTP. Callers, hooks and log share this process.
 * With `-- sqlite` the journal is in SQLite.
 */
import pg from 'pg';
import type { IssuedChild } from '../../harness/played/issuer.ts';
import { procFile } from '../../io/launch/tree.ts';
import { Servers } from '../conformance/log/servers.ts';
import { ped } from '../kit/parties.ts';
import { Site } from '../kit/sidecars.ts';

const [CALLERS, WARMING, CHILDREN, COMMITS] = [64, 1_500, 4_000, 3_000];

/** How many a second, if each of the workers takes the next one when it is done. */
async function rate<Worker>(count: number, workers: readonly Worker[], work: (worker: Worker) => Promise<unknown>) {
  const began = performance.now();
  let left = count;
  const run = async (worker: Worker) => {
    while (left-- > 0) await work(worker);
  };
  await Promise.all(workers.map(run));
  return (1000 * count) / (performance.now() - began);
}

/** User and system time, which Linux counts in hundredths of a second. */
function processorMs(pid: number | undefined): number {
  const [user, system] = procFile(`${pid}/stat`).split(') ')[1]?.split(' ').slice(11) ?? [];
  return 10 * (Number(user) + Number(system));
}

async function bareCommits(url: string, connections: number): Promise<number> {
  const clients = Array.from({ length: connections }, () => new pg.Client(url));
  await Promise.all(clients.map((client) => client.connect()));
  await clients[0]?.query('CREATE TABLE IF NOT EXISTS bare (key bigserial PRIMARY KEY, value text)');
  const insert = { name: 'insert', text: 'INSERT INTO bare (value) VALUES ($1)', values: ['x'.repeat(500)] };
  const commits = await rate(COMMITS, clients, (client) => client.query(insert));
  await Promise.all(clients.map((client) => client.end()));
  return commits;
}

const [servers, site, issue] = [new Servers(), await new Site().open(), ped()];
try {
  const url = (await servers.running(await servers.postgres())).url.replace(/^postgres:/, '');
  const sidecar = await site
    .start(`--journal ${process.argv[2] === 'sqlite' ? 'sqlite:journal' : url} --quiet`)
    .listening();
  const children = Array.from({ length: WARMING + CHILDREN }, () => issue());
  const close = async () => {
    const child = children.pop() as IssuedChild;
    await sidecar.call('stage', child);
    await sidecar.call('prepare', child);
    site.log.decided.set(child.compositeId, 'COMMIT');
    const { body } = await sidecar.call('commit', child);
    if (body.decision !== 'EFFECTUATED') throw new Error(`a child did not close: ${JSON.stringify(body)}`);
  };
  const callers = Array.from({ length: CALLERS });
  await rate(WARMING, callers, close);
  const before = processorMs(sidecar.child.pid);
  const closed = await rate(CHILDREN, callers, close);
  const each = (processorMs(sidecar.child.pid) - before) / CHILDREN;
  process.stdout.write(
    `the sidecar closes ${closed.toFixed(0)} children a second for ${CALLERS} callers, in ${each.toFixed(2)} ms of its processor each\n`,
  );
  for (const connections of [1, 16]) {
    const allowed = (await bareCommits(url, connections)) / 3;
    const ratio = `ratio ${(closed / allowed).toFixed(2)}`;
    process.stdout.write(
      `three bare commits each, over ${connections} connection(s), allow ${allowed.toFixed(0)}: ${ratio}\n`,
    );
  }
} finally {
  await site.close();
  servers.end();
}
