/**
 * `npm run bench -- sidecar [sqlite] [--release COMMIT] [--built FOLDER] [--runs N] [--children N]`: the children that the built
 * sidecar closes in a second, over those of a release, as the median of pairs in turns. `--built` names a checkout of that release
 * that is installed and built already. The journal is in PostgreSQL, or with `sqlite` in SQLite. The rate is also compared with a
 * third of the bare commits that PostgreSQL makes. A child is staged, prepared and committed over HTTP, and costs two calls of
 * hooks and two reads of the log, also over HTTP. Callers, hooks and log share this process.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import pg from 'pg';
import type { IssuedChild } from '../conformance/harness/simulated/issuer.ts';
import { shellWord } from '../conformance/io/launch/shell.ts';
import { readProcFile } from '../conformance/io/launch/tree.ts';
import { Servers } from '../extras/production/test/conformance/log/servers.ts';
import { ped } from '../extras/production/test/kit/parties.ts';
import { SIDECAR, Site, sidecarOf } from '../extras/production/test/sidecar/sidecars.ts';
import { buildOfCommit } from './support/builds.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    release: { type: 'string', default: '54ba82cd' },
    built: { type: 'string' },
    runs: { type: 'string', default: '5' },
    children: { type: 'string', default: '4000' },
  },
});

function countIn(option: 'runs' | 'children'): number {
  if (!/^[1-9]\d*$/.test(values[option])) throw new Error(`--${option} ${values[option]}: give a whole number from 1`);
  return Number(values[option]);
}

const [RUNS, CHILDREN] = [countIn('runs'), countIn('children')];
const [CALLERS, WARMING, COMMITS] = [64, Math.min(CHILDREN, 1_500), Math.min(CHILDREN, 3_000)];

interface Measured {
  readonly childrenPerSecond: number;
  readonly processorMsPerChild: number;
}

const print = (line: string): void => void process.stdout.write(`${line}\n`);
const median = (all: readonly number[]): number => all.toSorted((a, b) => a - b)[all.length >> 1] ?? Number.NaN;
const shown = ({ childrenPerSecond, processorMsPerChild }: Measured): string =>
  `${childrenPerSecond.toFixed(0)} children a second, in ${processorMsPerChild.toFixed(2)} ms of its processor each`;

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
  const [user, system] = readProcFile(`${pid}/stat`).split(') ')[1]?.split(' ').slice(11) ?? [];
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

let journals = 0;

/** With a new log and a new journal. */
async function measure(sidecarCommand: string, databaseUrl: string): Promise<Measured> {
  const journal = positionals[0] === 'sqlite' ? 'sqlite:journal' : `${databaseUrl}?table=journal_${++journals}`;
  const [site, issue] = [await new Site().open(), ped()];
  try {
    const sidecar = await site.start(`--journal ${shellWord(journal)} --quiet`, site.url, sidecarCommand).listening();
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
    const childrenPerSecond = await rate(CHILDREN, callers, close);
    return { childrenPerSecond, processorMsPerChild: (processorMs(sidecar.child.pid) - before) / CHILDREN };
  } finally {
    await site.close();
  }
}

/** Prints each pair, and the ratio. Resolves with the working tree's children a second. */
async function compareWith(releaseCommand: string, databaseUrl: string): Promise<number> {
  const [rates, ratios]: [number[], number[]] = [[], []];
  for (let run = 1; run <= RUNS; run++) {
    const theirs = await measure(releaseCommand, databaseUrl);
    const ours = await measure(SIDECAR, databaseUrl);
    rates.push(ours.childrenPerSecond);
    ratios.push(ours.childrenPerSecond / theirs.childrenPerSecond);
    print(`pair ${run}: now ${shown(ours)}; ${values.release} ${shown(theirs)}`);
  }
  const range = `pairs range from ${Math.min(...ratios).toFixed(2)} to ${Math.max(...ratios).toFixed(2)}`;
  print(`the sidecar closes ${median(rates).toFixed(0)} children a second for ${CALLERS} callers`);
  print(`ratio to ${values.release}: ${median(ratios).toFixed(2)}; ${range}; load ${loadavg()[0]?.toFixed(1)}`);
  return median(rates);
}

const [servers, work] = [new Servers(), mkdtempSync(join(tmpdir(), 'sidecar-bench-'))];
try {
  const release = buildOfCommit(values.release, work, values.built);
  const url = (await servers.running(await servers.postgres())).url.replace(/^postgres:/, '');
  const closed = await compareWith(sidecarOf(release.command), url);
  for (const connections of [1, 16]) {
    const allowed = (await bareCommits(url, connections)) / 3;
    const ratio = `ratio ${(closed / allowed).toFixed(2)}`;
    print(`three bare commits each, over ${connections} connection(s), allow ${allowed.toFixed(0)}: ${ratio}`);
  }
} finally {
  servers.end();
  rmSync(work, { recursive: true, force: true });
}
