/** Campaigns over several machines: a real PostgreSQL, workers as processes of their own, some of them killed. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { InputError } from '../../../runs/input-error.ts';
import { VERSION } from '../../../runs/version.ts';
import { COMMAND } from '../../../test/command.ts';
import { PASSWORD, Postgres, serverFolder } from '../../../test/postgres.ts';
import { RELEASES, shardedRuns, storedFiles, VERSION_OF } from '../../../test/released/stored.ts';
import { collect, enqueue, status } from '../commands/campaign/index.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const strict = join(root, 'examples', 'invoice-strict.composite.json');
const server = serverFolder();
const title = `a queue${server === undefined ? ' (skipped: no initdb on the PATH, nor where Debian has it)' : ''}`;
const PLAN = { attempts: '5' };

let cwd = '';
const children: ChildProcess[] = [];
beforeAll(() => {
  cwd = mkdtempSync(join(tmpdir(), 'finality-queue-'));
});
afterAll(() => {
  for (const child of children) child.kill('SIGKILL');
  rmSync(cwd, { recursive: true, force: true });
});

function begin(args: readonly string[], database?: string) {
  const env = { ...process.env, NO_COLOR: '1', ...(database === undefined ? {} : { DATABASE_URL: database }) };
  const child = spawn(process.execPath, args, { cwd, env });
  children.push(child);
  const said = { out: '', err: '' };
  child.stdout.on('data', (data) => {
    said.out += data;
  });
  child.stderr.on('data', (data) => {
    said.err += data;
  });
  return { child, said, ended: once(child, 'close').then(([code]) => ({ code, ...said })) };
}

/** A command in this process: its exit code, and all that it prints. */
async function here(command: () => Promise<number>): Promise<{ readonly code: number; readonly said: string }> {
  let said = '';
  const write = (text: string | Uint8Array) => {
    said += text;
    return true;
  };
  const spies = [process.stderr, process.stdout].map((stream) => vi.spyOn(stream, 'write').mockImplementation(write));
  try {
    return { code: await command(), said };
  } catch (error) {
    if (error instanceof InputError) return { code: error.exitCode, said: `${said}${error.message}\n` };
    throw error;
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
}

describe.skipIf(server === undefined)(title, () => {
  let postgres: Postgres;
  beforeAll(async () => {
    postgres = await Postgres.start(server ?? '');
  });
  afterAll(() => postgres?.stop());

  const work = (database: string) => begin([...COMMAND, 'campaign', 'work', '--workers', '1'], database);

  /** Resolves once the worker waits for a lock that the test holds on the table of blocks. */
  async function waitsToKeepItsBlock(database: string, child: ChildProcess): Promise<void> {
    const waiting = `select from pg_locks where relation = 'finality.blocks'::regclass and not granted`;
    while (child.exitCode === null && (await postgres.query(waiting, database)).length === 0) await pause(20);
  }

  /** Stops a worker while it has a block that is not done; says which. */
  async function stoppedInABlock(database: string, child: ChildProcess, blocksBefore: number): Promise<unknown> {
    const held = `select key from finality_queue.jobs join finality.workers on locked_by = pool
      where process = ${child.pid} and (select count(*) from finality.blocks) >= ${blocksBefore}
      and not exists (select from finality.blocks where key = campaign || ' ' || first_run)`;
    while (child.exitCode === null) {
      const isInOne = (await postgres.query(held, database)).length > 0;
      if (isInOne) {
        child.kill('SIGSTOP');
        /** What it had sent by then still arrives. */
        await pause(20);
        const [job] = await postgres.query(held, database);
        if (job !== undefined) return job.key;
        child.kill('SIGCONT');
      }
      await pause(5);
    }
    throw new Error('the worker had ended before it could be stopped');
  }

  it('a campaign with 3 workers of which 2 are killed loses and repeats nothing', async () => {
    const database = await postgres.create('killed');
    const plan = [strict, '--runs', '16000', '--seed', 'queue'];
    const first = await begin([...COMMAND, 'campaign', 'enqueue', ...plan], database).ended;
    expect(first).toMatchObject({ code: 0, err: expect.stringContaining('8 blocks are waiting') });
    const again = await here(() => enqueue(strict, { ...PLAN, runs: 16000, seed: 'queue', database }));
    expect(again).toMatchObject({ code: 0, said: expect.stringContaining('nothing was added') });
    const name = first.out.trim();

    const killed: ChildProcess[] = [];
    const held = new Set<unknown>();
    for (const blocksBefore of [1, 0]) {
      const { child } = work(database);
      held.add(await stoppedInABlock('killed', child, blocksBefore));
      killed.push(child);
    }
    expect(held.size).toBe(2);
    const early = await here(() => collect(name, { database }));
    expect(early).toMatchObject({ code: 2, said: expect.stringMatching(/of 8 blocks .* 2 being done/) });
    const survivor = work(database);
    while ((await postgres.query('select from finality.workers', 'killed')).length < 3) await pause(20);
    const before = await postgres.query('select first_run, xmin::text from finality.blocks', 'killed');
    const collecting = [...COMMAND, 'campaign', 'collect', name, '--wait', '--events', 'collected.ndjson'];
    const collected = begin(collecting, database);
    for (const child of killed) child.kill('SIGKILL');

    expect(await survivor.ended).toMatchObject({ code: 0 });
    const after = await postgres.query('select first_run, xmin::text, times_done from finality.blocks', 'killed');
    expect(after).toHaveLength(8);
    expect(after.filter((block) => block.times_done !== 1)).toEqual([]);
    for (const block of before) expect(after).toContainEqual({ ...block, times_done: 1 });
    expect(await postgres.query('select from finality_queue.jobs', 'killed')).toEqual([]);

    const alone = await begin([...COMMAND, 'sim', ...plan, '--events', 'alone.ndjson']).ended;
    expect(await collected.ended).toMatchObject({ code: 0, out: alone.out });
    expect(readFileSync(join(cwd, 'collected.ndjson'))).toEqual(readFileSync(join(cwd, 'alone.ndjson')));
  });

  it("a system of one's own is run only by those who name its file", async () => {
    const database = await postgres.create('system');
    const draft = join(root, 'examples', 'systems', 'two-phase-hasty.ts');
    const { said } = await here(() => enqueue(draft, { ...PLAN, runs: 2_100, database }));
    const name = /campaign-\w+/.exec(said)?.[0] ?? '';
    expect((await work(database).ended).err).toContain('0 blocks done here; what is left needs the file');
    const worker = begin([...COMMAND, 'campaign', 'work', '--workers', '1', '--draft', draft], database);
    expect(await worker.ended).toMatchObject({ code: 0, err: expect.stringContaining('2 blocks done here; nothing') });
    const unnamed = await begin([...COMMAND, 'campaign', 'collect', name], database).ended;
    expect(unnamed).toMatchObject({ code: 65, err: expect.stringContaining(`--draft ${draft}`) });
    const collected = await begin([...COMMAND, 'campaign', 'collect', name, '--draft', draft], database).ended;
    expect(collected).toMatchObject({ code: 1, out: expect.stringContaining('agree is violated') });
  });

  it("a worker judges a draft's own property, and so needs its file", async () => {
    const database = await postgres.create('own_property');
    const draft = join(cwd, 'never-posts.ts');
    writeFileSync(
      draft,
      `import { always, defineDraft } from 'composite-finality';
      const neverPosts = always(({ child }) => !child.some((it) => it.matches('EFFECTUATED')));
      export default defineDraft({ extends: 'reference', properties: { neverPosts } });`,
    );
    const { said } = await here(() => enqueue(strict, { ...PLAN, draft, runs: 200, database }));
    const name = /campaign-\w+/.exec(said)?.[0] ?? expect.unreachable(said);
    expect((await work(database).ended).err).toContain('0 blocks done here; what is left needs the file');
    await begin([...COMMAND, 'campaign', 'work', '--workers', '1', '--draft', draft], database).ended;
    const collected = await begin([...COMMAND, 'campaign', 'collect', name, '--draft', draft], database).ended;
    expect(collected).toMatchObject({ code: 1, out: expect.stringContaining('neverPosts is violated') });
  });

  it('what fails again and again is shown, never judged, and done once its reason is gone', async () => {
    const database = await postgres.create('failing');
    const plan = { ...PLAN, runs: 4000, database };
    expect(await here(() => enqueue(strict, { ...plan, attempts: '1' }))).toMatchObject({ code: 0 });
    const [campaign] = await postgres.query('select name from finality.campaigns', 'failing');
    const name = String(campaign?.name);
    await postgres.query(
      `create function fail() returns trigger language plpgsql as $$ begin raise 'the disk is full'; end $$;
       create trigger fail before insert on finality.blocks for each row when (new.first_run = 2000) execute function fail()`,
      'failing',
    );
    const givenUp = 'attempt 1 of 1 failed, given up: the disk is full';
    expect(await work(database).ended).toMatchObject({ code: 2, err: expect.stringContaining(givenUp) });
    const shown = { code: 2, said: expect.stringContaining('from run 2000 on, 1 attempt: the disk is full') };
    expect(await here(() => status(undefined, { database }))).toMatchObject(shown);
    expect(await here(() => collect(name, { database, wait: true }))).toMatchObject(shown);
    await postgres.query('drop trigger fail on finality.blocks', 'failing');
    const retried = { code: 0, said: expect.stringContaining('1 block that was given up is tried again') };
    expect(await here(() => enqueue(strict, { ...plan, retry: true }))).toMatchObject(retried);

    await postgres.query('begin; lock finality.blocks in share mode', 'failing');
    const { child, ended } = work(database);
    await waitsToKeepItsBlock('failing', child);
    child.kill('SIGTERM');
    /** Other commands give up five seconds after this signal. */
    await pause(6_000);
    await postgres.query('commit', 'failing');
    const finished = expect.stringContaining('1 block done here; SIGTERM');
    expect(await ended, 'told to end, a worker ends its block').toMatchObject({ code: 0, err: finished });
    expect(await postgres.query('select from finality.workers', 'failing')).toEqual([]);
    expect(await here(() => status(name, { database }))).toMatchObject({ code: 0 });
  });

  it('a second Ctrl-C ends a worker at once', async () => {
    const database = await postgres.create('signalled');
    expect(await here(() => enqueue(strict, { ...PLAN, runs: 10, database }))).toMatchObject({ code: 0 });
    await postgres.query('begin; lock finality.blocks in share mode', 'signalled');
    const { child, ended } = work(database);
    await waitsToKeepItsBlock('signalled', child);
    /** Two signals that arrive together count as one. */
    const pressing = setInterval(() => child.kill('SIGINT'), 20);
    expect(await ended.finally(() => clearInterval(pressing)), 'while the lock is still held').toMatchObject({
      code: 130,
    });
    await postgres.query('commit', 'signalled');
  });

  it('a worker that once fails to mark a job as done goes on', async () => {
    const database = await postgres.create('unmarked');
    expect(await here(() => enqueue(strict, { ...PLAN, runs: 10, database }))).toMatchObject({ code: 0 });
    await postgres.query(
      `create sequence tries;
       create function fail() returns trigger language plpgsql as $$ begin raise 'not now'; end $$;
       create trigger fail before delete on finality_queue._private_jobs for each row
         when (nextval('tries') = 1) execute function fail()`,
      'unmarked',
    );
    const recovered = expect.stringContaining('a job could not be updated');
    expect(await work(database).ended).toMatchObject({ code: 0, err: recovered });
    expect(await postgres.query('select from finality_queue.jobs', 'unmarked')).toEqual([]);
  });

  it('a draft file travels as tables, and a server that is restarted costs nothing but the time', async () => {
    const database = await postgres.create('restarted');
    const draft = join(cwd, 'mine.ts');
    const skipsRead = `({ PREPARED }) => { PREPARED.states.waiting.on['TIMER.reservation'] = { target: 'casing', actions: 'note expiry' }; }`;
    writeFileSync(
      draft,
      `export default { extends: 'reference', machines: { child: ({ redraw }) => redraw(${skipsRead}) } };`,
    );
    const enqueued = await here(() => enqueue(strict, { ...PLAN, draft, runs: 8000, database }));
    expect(enqueued, JSON.stringify(enqueued)).toMatchObject({ code: 0 });
    rmSync(draft);
    const [campaign] = await postgres.query('select name from finality.campaigns', 'restarted');
    const worker = work(database);
    await stoppedInABlock('restarted', worker.child, 1);
    const collected = begin([...COMMAND, 'campaign', 'collect', String(campaign?.name), '--wait'], database);
    while (collected.child.exitCode === null && !collected.said.err.includes('blocks done')) await pause(20);
    await postgres.restart(async () => {
      worker.child.kill('SIGCONT');
      for (const { child, said } of [worker, collected])
        while (child.exitCode === null && !said.err.includes('the database is away')) await pause(20);
    });
    const through = expect.stringMatching(/the database is away .*\n(.*\n)*the database is back\n/);
    expect(await worker.ended).toMatchObject({ code: 0, err: through });
    expect(await collected.ended).toMatchObject({ code: 0, err: through, out: expect.stringContaining(draft) });
    const blocks = await postgres.query('select from finality.blocks', 'restarted');
    expect(blocks).toHaveLength(4);
  });

  it('workers of another release are refused, and nothing that they left is collected', async () => {
    const database = await postgres.create('releases');
    expect(await here(() => enqueue(strict, { ...PLAN, runs: 10, database }))).toMatchObject({ code: 0 });
    const [campaign] = await postgres.query('select name from finality.campaigns', 'releases');
    const name = String(campaign?.name);
    const other = mkdtempSync(join(root, '.built-'));
    try {
      cpSync(dirname(dirname(COMMAND[0])), other, { recursive: true });
      /** The version is a text in one of the bundles. */
      for (const name of readdirSync(other, { recursive: true, encoding: 'utf8' }).filter((each) =>
        each.endsWith('.js'),
      )) {
        const path = join(other, name);
        writeFileSync(path, readFileSync(path, 'utf8').replaceAll(`"${VERSION}"`, '"0.0.9"'));
      }
      const worker = begin([join(other, 'bin', 'finality.js'), 'campaign', 'work'], database);
      const reason = expect.stringContaining(`was enqueued by release ${VERSION}, and this is 0.0.9`);
      expect(await worker.ended).toMatchObject({ code: 65, err: reason });
    } finally {
      rmSync(other, { recursive: true, force: true });
    }
    await postgres.query(`insert into finality.blocks values ('${name}', 0, '{}')`, 'releases');
    const unreadable = { code: 65, said: expect.stringContaining('1 blocks of 2000 runs are missing') };
    expect(await here(() => collect(name, { database }))).toMatchObject(unreadable);
    const [from, to] = [VERSION, '0.0.9'].map((release) => `'"release":"${release}"'`);
    await postgres.query(`update finality.campaigns set header = replace(header, ${from}, ${to})`, 'releases');
    const refused = { code: 65, said: expect.stringContaining('was enqueued by release 0.0.9') };
    expect(await here(() => collect(name, { database }))).toMatchObject(refused);
  });

  /** The tables have not changed, and hold the first line and the blocks of a run as its shards do. */
  const withCampaign = RELEASES.filter((release) => shardedRuns(release).some(({ kind }) => kind === 'composite'));
  it.each(withCampaign)('a campaign of %s is collected, and refused at once by a worker', async (release) => {
    const name = `of_${release}`;
    const database = await postgres.create(name);
    await here(() => enqueue(strict, { ...PLAN, runs: '4000', database }));
    const [campaign] = await postgres.query('select name from finality.campaigns', name);
    const sharded = shardedRuns(release).findLast(({ kind }) => kind === 'composite');
    const shards = (sharded?.shards ?? []).map((path) => {
      const text = storedFiles(release).get(path) ?? '';
      return text.split('\n', 2).map((line) => JSON.parse(line));
    });
    const quoted = (value: unknown) => `$json$${JSON.stringify(value)}$json$`;
    const [version, header] = [VERSION_OF[release], quoted({ ...shards[0]?.[0], shard: null })];
    await postgres.query(`update finality.campaigns set release = '${version}', header = ${header}`, name);
    expect(await work(database).ended).toMatchObject({ code: 65, err: expect.stringContaining(`release ${version}`) });
    for (const [, { value }] of shards)
      await postgres.query(
        `insert into finality.blocks values ('${campaign?.name}', ${value.from}, ${quoted(value)})`,
        name,
      );
    const collected = await begin([...COMMAND, 'campaign', 'collect', String(campaign?.name)], database).ended;
    const passed = release === '930e9c1' ? 30 : 32;
    expect(collected).toMatchObject({ code: 0, out: expect.stringContaining(`held: ${passed} passed`) });
  });

  it.each(['finality', 'finality_queue'])(
    "a schema %s of the user's is left alone, and none is added",
    async (name) => {
      const database = await postgres.create(`own_${name}`);
      await postgres.query(`create schema ${name}; create table ${name}.migrations (id int)`, `own_${name}`);
      const columns = () =>
        postgres.query(`select * from information_schema.columns where table_schema like 'finality%'`, `own_${name}`);
      const before = await columns();
      const refused = { code: 3, said: expect.stringContaining(`a schema ${name} that is not the queue's`) };
      expect(await here(() => enqueue(strict, { ...PLAN, runs: 10, database }))).toMatchObject(refused);
      expect(await columns()).toEqual(before);
    },
  );

  it.each<readonly [string, RegExp, () => Promise<string>]>([
    ['no such database', /database "nowhere" does not exist/, async () => postgres.urlOf('nowhere')],
    [
      'another password',
      /password authentication failed/,
      async () => postgres.urlOf('postgres', { password: 's3cret' }),
    ],
    [
      'no rights',
      /permission denied for schema finality/,
      async () => {
        await postgres.create('guarded');
        await postgres.query(`create schema finality; create role guest login password '${PASSWORD}'`, 'guarded');
        return postgres.urlOf('guarded', { user: 'guest' });
      },
    ],
    [
      'tables of another version',
      /of version 7, and this release knows version 1/,
      async () => {
        const database = await postgres.create('newer');
        await here(() => enqueue(strict, { ...PLAN, runs: 10, database }));
        await postgres.query('update finality.version set number = 7', 'newer');
        return database;
      },
    ],
  ])('%s: exit 3, with the reason and without the password', async (_, reason, url) => {
    await refuses(await url(), 3, reason);
  });
});

async function refuses(database: string, code: number, reason: RegExp): Promise<void> {
  const answer = await here(() => status(undefined, { database }));
  expect(answer).toMatchObject({ code, said: expect.stringMatching(reason) });
  for (const secret of [PASSWORD, encodeURIComponent(PASSWORD), 's3cret']) expect(answer.said).not.toContain(secret);
}

describe('a URL', () => {
  it.each([
    ['of something else', 64, /no URL of a PostgreSQL/, `mysql://finality:${PASSWORD}@host/db`],
    ['with a password that cuts it', 64, /%2F/, `postgres://finality:${PASSWORD}@host/db`],
    ['that looks whole and is cut', 64, /%2F/, 'postgres://finality:12/s3cret@host/db'],
    ['where nobody listens', 3, /db at 127\.0\.0\.1:1: .*ECONNREFUSED/, 'postgres://finality:s3cret@127.0.0.1:1/db'],
  ])('%s: exit %i, without the password', async (_, code, reason, url) => {
    await refuses(url, code, reason);
  });
});

it('a campaign on one machine loads no queue, and `finality campaign` does', async () => {
  const hook = join(cwd, 'loaded.cjs');
  const files = `Object.keys(require('node:module')._cache).filter((path) => /graphile|[/]pg[/]/.test(path))`;
  writeFileSync(hook, `process.on('exit', () => console.error(${files}.length, 'files'))`);
  const loaded = async (...args: readonly string[]) => {
    const { err } = await begin(['--require', hook, ...COMMAND, ...args]).ended;
    return Number(/(\d+) files/.exec(err)?.[1]);
  };
  expect(await loaded('sim', strict, '--runs', '10', '--workers', '1')).toBe(0);
  expect(await loaded('campaign', 'status', '--database', 'none')).toBeGreaterThan(10);
});
