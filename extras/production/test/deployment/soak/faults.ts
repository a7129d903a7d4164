/** The faults of the soak test. Each is healed when it resolves. */
import { execFile } from 'node:child_process';
import { renameSync, rmSync, writeFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { expect } from 'vitest';
import { sleep } from '../../../../../conformance/io/clock.ts';
import type { Party } from '../party.ts';
import type { EtcdCluster, Postgres } from '../stores.ts';
import { SINKS } from './orders.ts';
import type { Pick } from './picker.ts';
import type { Rig } from './rig.ts';

export interface Fault {
  readonly name: string;
  /** A fault of a process and one of its surroundings strike together. Others strike alone. */
  readonly of: 'a process' | 'the surroundings' | 'all';
  readonly needs?: 'server' | 'database' | 'cluster';
  strike(rig: Rig, pick: Pick): Promise<void>;
}

const SHORT_MS = [500, 1_500, 2_500];
/** Longer than a promise, and than the time after which an alert is due. */
const OUTAGE_MS = 8_000;
const SEEDS_OF_LOSSES = ['a', 'b', 'c'];
const AN_HOUR_MS = 3_600_000;

const anyParty = (rig: Rig, pick: Pick): Party =>
  pick([...rig.site.parties.keys()].toSorted().map((name) => rig.party(name)));

async function lasting(ms: number, set: (isOn: boolean) => unknown): Promise<void> {
  await set(true);
  await sleep(ms);
  await set(false);
}

async function restart(party: Party, signal: 'SIGKILL' | 'SIGTERM', downMs: number): Promise<void> {
  const exitCode = await party.stop(signal);
  if (signal === 'SIGTERM' && party.name !== 'coordinator') expect(exitCode, `the exit code of ${party.name}`).toBe(0);
  await sleep(downMs);
  await party.start();
}

/** Each loses all that it has not synced, or a part of it. */
async function cutPower(parties: readonly Party[], pick: Pick): Promise<void> {
  await Promise.all(parties.map((party) => party.cutPower(pick([undefined, ...SEEDS_OF_LOSSES]))));
  await sleep(pick(SHORT_MS));
  await Promise.all(parties.map((party) => party.start()));
}

async function restoreJournal(rig: Rig, pick: Pick): Promise<void> {
  const [{ site }, sink, ageMs] = [rig, pick(SINKS), pick(SHORT_MS)];
  const [sidecar, journal, backup] = [
    rig.party(sink),
    site.path(site.fileOf(sink, `${sink}.sqlite`)),
    site.path('backup.sqlite'),
  ];
  const booked = site.books(sink).length;
  await promisify(execFile)('sqlite3', ['-cmd', '.timeout 60000', journal, `VACUUM INTO '${backup}'`]);
  await sleep(ageMs);
  await sidecar.cutPower();
  for (const end of ['', '-wal', '-shm']) rmSync(journal + end, { force: true });
  renameSync(backup, journal);
  sidecar.args = [...sidecar.args, '--restored'];
  await sidecar.start();
  for (const { key } of site.books(sink).slice(booked)) rig.forgottenHolds.get(sink)?.add(key);
}

/** Only the file is moved, while one sink has paid and the other has yet to learn of the COMMIT. */
async function moveLogFile(rig: Rig): Promise<void> {
  const server = rig.log.server as Party;
  const from = server.args.findLast((each) => each.startsWith('sqlite:'))?.slice('sqlite:'.length) ?? '';
  await rig.payHalf();
  await server.stop('SIGTERM');
  await server.cutPower();
  renameSync(rig.site.path(from), rig.site.path(`${from}-moved`));
  server.args = [...server.args, '--store', `sqlite:${from}-moved`];
  await server.start();
  await rig.party('hotel').start();
}

/** The hotel starts while the database is down, and must find the COMMIT after its recovery. */
async function crashDatabase(rig: Rig): Promise<void> {
  const database = rig.log.database as Postgres;
  await rig.payHalf();
  await database.shutDown('immediate');
  await rig.party('hotel').start();
  await database.start();
}

export const FAULTS: readonly Fault[] = [
  { name: 'a kill', of: 'a process', strike: (rig, pick) => restart(anyParty(rig, pick), 'SIGKILL', pick(SHORT_MS)) },
  {
    name: 'a clean stop',
    of: 'a process',
    strike: (rig, pick) => restart(anyParty(rig, pick), 'SIGTERM', pick(SHORT_MS)),
  },
  {
    name: 'a pause',
    of: 'a process',
    strike(rig, pick) {
      const party = anyParty(rig, pick);
      return lasting(2 * pick(SHORT_MS), (isOn) => party.signal(isOn ? 'SIGSTOP' : 'SIGCONT'));
    },
  },
  { name: 'a power cut', of: 'a process', strike: (rig, pick) => cutPower([anyParty(rig, pick)], pick) },
  {
    name: 'a power cut of all parties, while one sink has paid',
    of: 'all',
    async strike(rig, pick) {
      await rig.payHalf();
      await cutPower([...rig.site.parties.values()], pick);
    },
  },
  { name: 'a restored journal', of: 'a process', strike: restoreJournal },
  {
    name: 'lost connections',
    of: 'the surroundings',
    async strike({ log }) {
      for (let cuts = 0; cuts < 10; cuts++, await sleep(200)) for (const link of log.links) link.cut();
    },
  },
  {
    name: 'a slow log',
    of: 'the surroundings',
    strike({ log }, pick) {
      const delayMs = pick(SHORT_MS);
      return lasting(3_000, (isOn) => log.links.map((link) => Object.assign(link, { delayMs: isOn ? delayMs : 0 })));
    },
  },
  {
    name: 'a silent provider',
    of: 'the surroundings',
    strike({ site }, pick) {
      const file = site.path(`${pick(SINKS)}.silent`);
      return lasting(2 * pick(SHORT_MS), (isOn) => (isOn ? writeFileSync(file, '') : rmSync(file)));
    },
  },
  {
    name: 'a step of the clock',
    of: 'the surroundings',
    strike(rig, pick) {
      const [party, stepMs] = [rig.party(pick([...SINKS, 'coordinator'])), pick([AN_HOUR_MS, -AN_HOUR_MS])];
      return lasting(pick(SHORT_MS), (isOn) => party.setClock(isOn ? stepMs : 0));
    },
  },
  {
    name: 'a log that is away',
    of: 'all',
    strike: ({ log }) =>
      lasting(OUTAGE_MS, (isOn) => log.links.map((link) => Object.assign(link, { isDown: isOn }).cut())),
  },
  { name: 'a log file that is moved after a clean stop', of: 'all', needs: 'server', strike: moveLogFile },
  {
    name: 'a synchronous standby that is away',
    of: 'all',
    needs: 'database',
    async strike(rig) {
      await rig.log.database?.setStandbyAway(true);
      await sleep(OUTAGE_MS);
      await restart(rig.party('coordinator'), 'SIGKILL', 0);
      await sleep(OUTAGE_MS / 2);
      await rig.log.database?.setStandbyAway(false);
    },
  },
  {
    name: 'a restart of the database',
    of: 'the surroundings',
    needs: 'database',
    strike({ log: { database } }, pick) {
      return lasting(pick(SHORT_MS), (isDown) => (isDown ? database?.shutDown('fast') : database?.start()));
    },
  },
  { name: 'a crash of the database, while one sink has paid', of: 'all', needs: 'database', strike: crashDatabase },
  {
    name: 'the death of each node in turn',
    of: 'all',
    needs: 'cluster',
    async strike(rig) {
      const cluster = rig.log.cluster as EtcdCluster;
      for (const node of cluster.nodes) {
        await cluster.killNode(node);
        await rig.payOne();
        await cluster.startNode(node);
      }
    },
  },
];

/** One round: every fault that this log can have, in a drawn order, as the faults that strike together. */
export function roundOf(rig: Rig, pick: Pick): readonly (readonly Fault[])[] {
  function shuffled<Item>(items: readonly Item[]): Item[] {
    const left = [...items];
    return items.flatMap(() => left.splice(left.indexOf(pick(left)), 1));
  }
  const possible = FAULTS.filter(({ needs }) => needs === undefined || rig.log[needs] !== undefined);
  const of = (kind: Fault['of']) => shuffled(possible.filter((fault) => fault.of === kind));
  const surroundings = of('the surroundings');
  const pairs = of('a process').map((fault) => [fault, ...surroundings.splice(0, 1)]);
  return shuffled([...pairs, ...[...surroundings, ...of('all')].map((fault) => [fault])]);
}
