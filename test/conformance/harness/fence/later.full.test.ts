/** Programs that remember the future, and act on it after the case whose clock has led. Each run has a process of its own, since a fence lasts as long as that. */
import { execFile } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import * as fc from 'fast-check';
import { afterAll, describe, expect, test } from 'vitest';
import { DatabaseServer } from '../../../../conformance/harness/stores/server.ts';
import { DatabaseRelay } from '../../../../conformance/hooks/stores/sql/relay.ts';
import { folder } from '../../../bin/folder.ts';
import { installed } from '../../../installed.ts';
import { seedOr } from '../../../search.ts';
import { aJob, JOBS, type Job, outside, program } from './outside.ts';

const { planOf, state, folder: elsewhere } = await outside();
const { path, written, remove } = folder();
const server = new DatabaseServer({ kind: 'postgres' }, path);
afterAll(() => server.close().then(remove));

const text = JSON.stringify;
const LATER = program('later.mjs');
const MODULE = text(`hooks:module:${LATER}`);
const started = (kind: string): string =>
  `{ kind: '${kind}', setup: ({ databaseUrl }) => rowsAt(databaseUrl, 'CREATE TABLE outbox (n int)') }`;

/** Runs the code as a user's test. `suite` runs cases of a role, and prints its report. */
async function asUsersTest(code: string, plan: object): Promise<string> {
  const file = written(
    'main.mjs',
    `import { runConformance } from ${text(import.meta.resolve('../../../../index.ts'))};
    import { createHooks, rowsAt } from ${text(LATER)};
    async function suite(target, cases, options = {}, role = 'hooks') {
      const onCase = { cases, acceptWarnings: ['books-not-seen'], store: false, ...options };
      const { text, exitCode } = await runConformance(role, target, onCase);
      console.log(text, \`\\n\${cases}: exit \${exitCode}\`);
    }
    ${code};
    setTimeout(() => process.exit(), 700);`,
  );
  const temporary = join(tmpdir(), `outbox-${randomUUID()}`);
  const env = { ...process.env, ESBUILD_WORKER_THREADS: '0', PLAN: text({ at: Date.now(), temporary, ...plan }) };
  const words = ['--import', import.meta.resolve('tsx'), file];
  const { stdout, stderr } = await promisify(execFile)(process.execPath, words, { cwd: path, env });
  rmSync(temporary, { force: true });
  return `${stdout}${stderr}`.replace(/\s+/g, ' ');
}

/** The long skip, a case after it, and a later suite with schedules. */
const severalCases = (target: string, options = '{}'): string =>
  `const options = ${options};
  await suite(${target}, ['hooks-time', 'hooks-slow-call'], options);
  await suite(${target}, ['hooks-plain'], { ...options, runs: 1 })`;

async function urlOfOwnDatabase(): Promise<string> {
  const [name, account] = [await server.emptyDatabase(), await server.account()];
  const link = await server.engine.connect(account, name);
  await link.rows('CREATE TABLE outbox (n int)').finally(() => link.close());
  return (await DatabaseRelay.open({ engine: server.engine, account, chooseDatabase: () => name })).urlOf(name);
}

const SINK = written(
  'sink.mjs',
  `import { createSink as starter } from ${text(import.meta.resolve('../../../../starters/sink.ts'))};
  import { actLater } from ${text(LATER)};
  export async function createSink(host) {
    await actLater(process.env.FINALITY_DATA_DIR);
    return starter(host);
  }`,
);
const AS_SINK = `for (const id of ['hold-is-no-timeout', 'commit-posts-once']) await suite(${text(`module:${SINK}`)}, [id], { acceptWarnings: [] }, 'sink')`;

const FORMS: readonly (readonly [name: string, memories: readonly string[], code: () => Promise<string> | string])[] = [
  ['a function', ['module', 'timer', 'temporary file'], () => severalCases('createHooks')],
  ['a module', ['data folder', 'temporary file', 'timer'], () => severalCases(MODULE)],
  ['a function on PostgreSQL', ['store'], () => severalCases('createHooks', `{ database: ${started('postgres')} }`)],
  ['a module on PostgreSQL', ['store'], () => severalCases(MODULE, `{ database: ${started('postgres')} }`)],
  ['a module on MariaDB', ['store'], () => severalCases(MODULE, `{ database: ${started('mysql')} }`)],
  ['a module on Redis', ['store'], () => severalCases(MODULE, `{ database: { kind: 'redis' } }`)],
  [
    'a module on a store by URL',
    ['store'],
    async () => severalCases(MODULE, text({ database: await urlOfOwnDatabase() })),
  ],
  ['a sink', ['data folder', 'temporary file'], () => AS_SINK],
];

/** What is open from the start would keep some clocks from leading at all. */
const opensNothingEarly = ([job]: Job): boolean => !job.endsWith('-held');
const ALL_JOBS = JOBS.map((job): Job => [job, 'b.json', 'sync']).filter(opensNothingEarly);
const DELETE: readonly Job[] = [['delete', 'a.log', 'sync']];

describe.each(FORMS)('%s', (name, memories, code) => {
  test('changes nothing outside, whenever its jobs run', () => {
    const someJobs = fc.array(aJob.filter(opensNothingEarly), { minLength: 4, maxLength: 12 });
    const property = fc.asyncProperty(someJobs, fc.constantFrom(...memories), async (jobs, memory) => {
      const [plan, before] = [planOf(jobs), state()];
      const output = await asUsersTest(await code(), { ...plan, memory });
      expect(state(), output).toEqual(before);
      expect(output).toMatch(/: exit [02] .*: exit 0/);
    });
    const examples = memories.map((memory): [Job[], string] => [ALL_JOBS, memory]);
    return fc.assert(property, { seed: seedOr(1), numRuns: examples.length + 1, examples, endOnFailure: true });
  });

  const remembering = memories.filter((memory) => name.startsWith('a function') || /store|temporary/.test(memory));
  test.each(name === 'a sink' ? [] : remembering)('acts from its %s if `longSkips` lifts the fence', async (memory) => {
    const lifted = (await code()).replace('await suite', 'options.longSkips = true; $&');
    const output = await asUsersTest(lifted, { ...planOf(DELETE), memory });
    expect(existsSync(join(elsewhere, 'a.log')), output).toBe(false);
  });
});

describe('after a long skip', () => {
  const calls = join(elsewhere, 'calls');
  /** Returns the output, and whether the hooks could write a file outside the test in the later suite. */
  async function laterSuite(database: string) {
    const code = `const options = { database: ${database} };
      await suite(${MODULE}, ['hooks-time'], options);
      (await import('node:fs')).rmSync(${text(calls)});
      await suite(${MODULE}, ['hooks-plain'], options)`;
    const output = await asUsersTest(code, { ...planOf(DELETE), memory: 'store', calls });
    return { output, isFenced: !existsSync(calls) };
  }

  test.each([started('postgres'), started('mysql'), `{ kind: 'redis' }`])(
    '%s is put back, and the fence is down',
    async (database) => {
      const { output, isFenced } = await laterSuite(database);
      expect([isFenced, output.includes('future-in-store')], output).toEqual([false, false]);
    },
  );

  test('a started store that cannot be put back keeps the fence up', async () => {
    const trigger = `CREATE TRIGGER kept BEFORE DELETE ON outbox FOR EACH ROW SIGNAL SQLSTATE '45000'`;
    const setup = `async ({ databaseUrl }) => { for (const sql of ['CREATE TABLE outbox (n int)', ${text(trigger)}]) await rowsAt(databaseUrl, sql); }`;
    const { output, isFenced } = await laterSuite(`{ kind: 'mysql', setup: ${setup} }`);
    expect([isFenced, existsSync(join(elsewhere, 'a.log'))], output).toEqual([true, true]);
  });

  test('a store by URL keeps the fence up, and the report names it and each ignored change', async () => {
    const { output, isFenced } = await laterSuite(text(await urlOfOwnDatabase()));
    expect(isFenced, output).toBe(true);
    expect(output).toContain('may now hold work from the future');
    expect(output).toMatch(/hooks-time: exit .*\{a\.log, calls\} were ignored .*hooks-plain: exit 0/);
  });

  test('a function runs that skip last, so that its other cases and its schedules are not fenced', async () => {
    const code = `const times = [];
      async function noting(setting) {
        const hooks = await createHooks(setting);
        return { ...hooks, post: (fields) => (times.push(Date.now() - ${Date.now()} > 3_000_000 ? 'ahead' : 'now'), hooks.post(fields)) };
      }
      await suite(noting, ['hooks-plain', 'hooks-time'], { runs: 2 });
      console.log('times:', String(times.filter((time, index) => time !== times[index - 1])), 'end')`;
    const output = await asUsersTest(code, { ...planOf([]), memory: 'module' });
    expect(output).toMatch(/Schedules 2 runs.*exit 0 times: now,ahead end/);
  });

  test('another function of the same module is fenced too', async () => {
    const code = `await suite(createHooks, ['hooks-time']);
      await suite((setting) => createHooks(setting), ['hooks-plain'])`;
    const output = await asUsersTest(code, { ...planOf(DELETE), memory: 'module' });
    expect(existsSync(join(elsewhere, 'a.log')), output).toBe(true);
    expect(output).toContain('hooks-plain: exit 0');
  });

  test('the older timers of the user are fenced, and those of the harness are not', async () => {
    const timers = text(import.meta.resolve('../../../../conformance/io/timers.ts'));
    const code = `const [{ writeFileSync }, ofHarness] = [await import('node:fs'), await import(${timers})];
      let hasEnded = false;
      setInterval(() => hasEnded && writeFileSync(${text(join(elsewhere, 'of-user'))}, ''), 50);
      ofHarness.setInterval(() => hasEnded && writeFileSync(${text(join(elsewhere, 'of-harness'))}, ''), 50);
      await suite(createHooks, ['hooks-time']);
      hasEnded = true`;
    const output = await asUsersTest(code, { ...planOf([]), memory: 'module' });
    expect(
      readdirSync(elsewhere).filter((name) => name.startsWith('of-')),
      output,
    ).toEqual(['of-harness']);
    expect(output).toContain('of-user were ignored');
  });

  test.each([
    ['is fenced', false],
    ['acts if `longSkips` lifts the fence', true],
  ])('a worker that a setup function has left running %s', async (_, longSkips) => {
    const code = `const { rmSync, writeFileSync } = await import('node:fs');
      async function setup({ databaseUrl }) {
        await rowsAt(databaseUrl, "CREATE TABLE outbox (n int); CREATE TABLE jobs AS SELECT now() + interval '1 hour' AS due");
        writeFileSync(${text(join(elsewhere, 'of-setup'))}, '');
        const work = async () => (await rowsAt(databaseUrl, 'SELECT 1 FROM jobs WHERE due < now()')).length > 0 && rmSync(${text(join(elsewhere, 'a.log'))});
        setInterval(() => work().catch(() => {}), 50);
      }
      await suite(${MODULE}, ['hooks-time'], { database: { kind: 'postgres', setup }, longSkips: ${longSkips} })`;
    const output = await asUsersTest(code, { ...planOf([]), memory: 'store' });
    const [isLogKept, hasSetupWritten] = ['a.log', 'of-setup'].map((name) => existsSync(join(elsewhere, name)));
    expect([isLogKept, hasSetupWritten], output).toEqual([!longSkips, true]);
    expect(output.includes('a.log were ignored'), output).toBe(!longSkips);
    expect(output).toContain('hooks-time: exit 0');
  });

  test("log4js loses no file when the user's next test logs a line, and that test loses no write in silence", async () => {
    const packages = installed('log4js-6.9.1', ['log4js@6.9.1']);
    planOf([]);
    const logs = join(elsewhere, 'logs');
    mkdirSync(logs);
    for (const days of [1, 2])
      writeFileSync(join(logs, `pay.log.${Temporal.Now.plainDateISO().subtract({ days })}`), 'old');
    writeFileSync(join(logs, 'pay.log'), 'today');
    const before = readdirSync(logs);
    const code = `const log4js = process.getBuiltinModule('node:module').createRequire(${text(`${packages}/`)})('log4js');
      const appenders = { file: { type: 'dateFile', filename: ${text(join(logs, 'pay.log'))}, numBackups: 2 } };
      log4js.configure({ appenders, categories: { default: { appenders: ['file'], level: 'info' } } });
      const log = log4js.getLogger();
      async function logging(setting) {
        const hooks = await createHooks(setting);
        return { ...hooks, lookup: (fields) => (log.info('lookup'), hooks.lookup(fields)) };
      }
      await suite(logging, ['hooks-time']);
      log.info('the next test');
      (await import('node:fs')).writeFileSync(${text(join(logs, 'unrelated'))}, 'kept')`;
    const output = await asUsersTest(code, { jobs: [], folder: elsewhere, memory: 'module' });
    expect(readdirSync(logs), output).toEqual([...before, 'unrelated']);
    expect(output).toMatch(/composite-finality: .*pay\.log.* (is lost|were ignored)/);
  });
});
