/** The built sidecar on both journals: under the suite for sinks, and under kills. `SINK_CASES` names the cases to run. */
import { exec } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { get } from 'node:https';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { promisify } from 'node:util';
import pg from 'pg';
import seedrandom from 'seedrandom';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { httpTarget } from '../../../../conformance/harness/process/targets/http.ts';
import { runSuite } from '../../../../conformance/harness/runner/suite.ts';
import type { IssuedChild } from '../../../../conformance/harness/simulated/issuer.ts';
import { SINK } from '../../../../conformance/sink/role.ts';
import { seedFor } from '../../../../test/conformance/seed-for.ts';
import { blamedIn, passedIn, suiteOn } from '../../../../test/conformance/sink/suite.ts';
import { freePort } from '../../../../test/free-port.ts';
import { sampleOf, sizeOf } from '../../../../test/search.ts';
import { Servers } from '../conformance/log/servers.ts';
import { ped } from '../kit/parties.ts';
import { program, SIDECAR, Site } from './sidecars.ts';

const LONG = { timeout: 1_800_000 };
const say = (line: string) => process.stdout.write(`${line}\n`);

const servers = new Servers();
let postgres = '';
let site: Site;
beforeAll(async () => {
  postgres = (await servers.running(await servers.postgres())).url.replace(/^postgres:/, '');
});
afterAll(() => servers.end());
beforeEach(async () => {
  site = await new Site().open();
});
afterEach(() => site.close());

/** Each gives the option for a journal of this name. */
const JOURNALS = {
  SQLite: (name: string) => `--journal sqlite:${join(site.folder, name)}`,
  PostgreSQL: (name: string) => `--journal ${postgres}?table=${name}`,
};

/** Each case starts a sidecar, so in `.ci/full` each journal gets every 24th of them. The first case learns what the others need. */
function casesFor(journal: string): readonly string[] {
  const ids = SINK.cases.map(({ id }) => id);
  return [...ids.slice(0, 1), ...sampleOf(ids.slice(1), 24, journal === 'SQLite' ? 0 : 12)];
}

const [CHILDREN, KILLS] = sizeOf<readonly [number, number]>({ sample: [1_000, 10], whole: [10_000, 50] });
const CALLERS = 64;

describe.each(Object.entries(JOURNALS))('with its journal in %s', (title, journal) => {
  test('it passes every case that the reference sink passes', LONG, async () => {
    const [port, pid] = [await freePort(), join(site.folder, 'pid')];
    const options = `--sink-id bank --port ${port} --under-test sink ${journal('case_$(basename "$FINALITY_DATA_DIR")')}`;
    const start = `echo $$ > ${pid}; exec ${SIDECAR} module:${program('world-hooks.mjs')} ${options}`;
    const target = httpTarget(`http://127.0.0.1:${port}/`, { start, kill: `kill -9 $(cat ${pid})` });
    let folders = 0;
    const dataDir = () => join(site.folder, String(++folders));
    const only = process.env.SINK_CASES?.split(',') ?? casesFor(title);
    const settings = { version: 'test', responseTimeoutMs: 30_000, jobs: 1, level: 'MUST', only } as const;
    const result = await runSuite(SINK, { ...settings, target, dataDir });
    say(`${title}: ${passedIn(result)} of ${result.cases.length} cases passed`);
    expect(blamedIn(result).map(({ id, verdict, failed, violated }) => ({ id, verdict, failed, violated }))).toEqual(
      [],
    );
    const passed = ({ cases }: typeof result) =>
      cases.flatMap(({ id, verdict }) => (verdict.verdict === 'passed' ? id : []));
    expect(passed(await suiteOn([], only)).filter((id) => !passed(result).includes(id))).toEqual([]);
  });

  test('a backup under load has every promise before it, and once restored it pays nothing twice', async () => {
    const run = (command: string) => promisify(exec)(command, { cwd: site.folder });
    const [backUp, restore] =
      title === 'SQLite'
        ? [`sqlite3 live "VACUUM INTO 'copy'"`, 'rm -f live-wal live-shm; mv copy live']
        : [`pg_dump --clean --table live -f copy ${postgres}`, `psql -v ON_ERROR_STOP=1 -f copy ${postgres}`];
    const [issue, live] = [
      ped(),
      await site
        .forgetJournal()
        .start(`${journal('live')} --quiet`)
        .listening(),
    ];
    async function promised(child = issue()): Promise<IssuedChild> {
      await live.call('stage', child);
      expect((await live.call('prepare', child)).body).toMatchObject({ decision: 'PREPARED' });
      site.log.decided.set(child.compositeId, 'COMMIT');
      return child;
    }
    const before = await Promise.all(Array.from({ length: 200 }, () => promised()));
    const copying = run(backUp);
    while (copying.child.exitCode === null) await promised();
    await copying;
    const after = await promised();
    for (const child of [...before.slice(100), after]) await live.call('commit', child);
    await live.kill();
    await run(restore);
    const restored = await site.start(`${journal('live')} --quiet --restored`).listening();
    expect(restored.lines).toContainEqual(expect.objectContaining({ alert: true, reasonCode: 'JOURNAL_LOSS' }));
    for (const child of before) expect((await restored.call('commit', child)).body.decision).toBe('EFFECTUATED');
    expect(await restored.call('commit', after)).toMatchObject({ status: 500, body: { reasonCode: 'JOURNAL_LOSS' } });
    expect([...site.provider.effects.values()]).toEqual(Array(201).fill(1));
  });

  test(`${CHILDREN} children with ${KILLS} kills: none is lost, and none takes effect twice`, LONG, async () => {
    const [dice, issue, options] = [seedrandom(seedFor(title)), ped(), `${journal('kills')} --quiet --retry 100`];
    const children = Array.from({ length: CHILDREN }, () => issue());
    let sidecar = await site.forgetJournal().start(options).listening();
    let [next, kills] = [0, 0];
    let restarted: Promise<unknown> = Promise.resolve();
    /** Repeats a call until it is answered, as a coordinator does. */
    async function answerTo(method: string, child: IssuedChild): Promise<Readonly<Record<string, unknown>>> {
      for (; ; await restarted, await pause(5)) {
        const reply = await sidecar.call(method, child).catch(() => undefined);
        if (reply?.status === 200) return reply.body;
      }
    }
    const moments = new Set<number>();
    while (moments.size < KILLS) moments.add(Math.floor(dice() * (CHILDREN - CALLERS)));
    async function crash(): Promise<void> {
      await pause(dice() * 10);
      await sidecar.kill();
      kills++;
      sidecar = await site.start(options).listening();
    }
    const isAborted = (index: number) => index % 5 === 0;
    /** An answer is believed and never asked for again, so what the sidecar then forgets is lost. */
    async function close(index: number, child: IssuedChild): Promise<void> {
      if (moments.has(index)) restarted = restarted.then(crash);
      await answerTo('stage', child);
      expect(await answerTo('prepare', child)).toMatchObject({ decision: 'PREPARED' });
      site.log.decided.set(child.compositeId, isAborted(index) ? 'ABORT' : 'COMMIT');
      await answerTo(isAborted(index) ? 'abort' : 'commit', child);
    }
    const inTurns = async (work: typeof close) => {
      next = 0;
      const caller = async () => {
        for (let index = next++; index < CHILDREN; index = next++) await work(index, children[index] as IssuedChild);
      };
      await Promise.all(Array.from({ length: CALLERS }, caller));
    };
    await inTurns(close);
    await restarted;
    await vi.waitFor(() => expect([...site.provider.held]).toEqual([]), 60_000);
    const wrong: string[] = [];
    await inTurns(async (index, child) => {
      const is = `${(await answerTo('status', child)).state}, ${site.provider.effects.get(child.compositeId) ?? 0}`;
      if (is !== (isAborted(index) ? 'RELEASED, 0' : 'EFFECTUATED, 1')) wrong.push(`${child.compositeId}: ${is}`);
    });
    say(`${title}: ${kills} kills, ${site.provider.effects.size} effects, ${wrong.length} children wrong`);
    expect([kills, wrong]).toEqual([KILLS, []]);
  });
});

describe('with PostgreSQL', () => {
  test('a second sidecar is refused, and one that loses its lock stops', async () => {
    const first = await site.start(JOURNALS.PostgreSQL('lock')).listening();
    const second = site.start(JOURNALS.PostgreSQL('lock'));
    expect((await second.exited).code).toBe(3);
    expect(second.output.stderr).toContain('another process has this journal open');
    const client = new pg.Client(postgres);
    await client.connect();
    await client.query(`SELECT pg_terminate_backend(pid) FROM pg_locks WHERE objid = '"lock"'::regclass::oid`);
    await client.end();
    expect((await first.exited).code).toBe(3);
    expect(first.lines).toContainEqual(expect.objectContaining({ level: 'error', message: 'the journal has failed' }));
    expect(first.output.stderr + second.output.stderr).not.toContain('secret-word');
    await site.start(JOURNALS.PostgreSQL('lock')).listening();
  });

  test('as its log, it reads COMMIT, writes ABORT by its timer, and trusts no log that has lost its data', async () => {
    const { openDecisionLog } = await import('../../../../extras/production/log/open-log.ts');
    const [log, issue, client] = [await openDecisionLog(postgres), ped(), new pg.Client(postgres)];
    const [committed, forgotten, open] = [issue(), issue(500), issue()];
    let sidecar = await site.start(`--log ${postgres}`).listening();
    for (const child of [committed, forgotten, open])
      for (const step of ['stage', 'prepare']) await sidecar.call(step, child);
    await log.write(committed, 'COMMIT', { name: 'coordinator', role: 'coordinator' });
    expect((await sidecar.call('commit', committed)).body.decision).toBe('EFFECTUATED');
    await vi.waitFor(async () => expect(await log.read(forgotten)).toEqual({ value: 'ABORT', writer: 'bank' }), 20_000);
    await Promise.all([sidecar.kill(), log.close?.(), client.connect()]);
    await client.query('TRUNCATE finality_log_decisions').finally(() => client.end());
    sidecar = await site.start(`--log ${postgres}`).listening();
    expect((await sidecar.call('commit', open)).body.decision).toBe('HOLD');
  });
});

test('with a certificate it serves HTTPS', async () => {
  const { ca, cert, key } = servers.certificates;
  const { url } = await site.start(`--tls-cert ${cert} --tls-key ${key}`).listening();
  const [response] = await once(get(`${url}/health`, { ca: readFileSync(ca), servername: 'localhost' }), 'response');
  expect([url.split(':')[0], response.resume().statusCode]).toEqual(['https', 200]);
});
