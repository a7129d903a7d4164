/** `sqlite:FILE` beside native SQLite (Python's): the user's database is left as it is, and so is its folder. */
import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterAll, expect, test, vi } from 'vitest';
import { COMMAND } from '../../../../../test/command.ts';

const cwd = mkdtempSync(join(tmpdir(), 'finality-sqlite-file-'));
afterAll(() => rmSync(cwd, { recursive: true, force: true }));

const newFile = () => join(mkdtempSync(join(cwd, 'data-')), 'app.db');
const namesBeside = (file: string) => readdirSync(join(file, '..')).sort();
const bytesBeside = (file: string) => namesBeside(file).map((name) => readFileSync(join(file, '..', name), 'base64'));
const finality = (...args: readonly string[]) =>
  spawn(process.execPath, [...COMMAND, ...args], { cwd, stdio: 'ignore' });
const exitOf = async (child: ChildProcess) => (await once(child, 'exit'))[0] as number | null;

const python = (file: string, program: string) => [
  '-c',
  `import os, select, sqlite3, sys\ndb = sqlite3.connect(sys.argv[1], isolation_level=None, timeout=0)\n${program}`,
  file,
];
const answerTo = (file: string, query: string) =>
  execFileSync('python3', python(file, `print(db.execute("${query}").fetchone()[0])`), { encoding: 'utf8' }).trim();

/** With `timeout=0`, a lock of another process ends it with an error. */
const writer = (mode: string) => `
db.execute("pragma journal_mode=${mode}")
db.execute("create table orders (note)")
print(flush=True)
rows = 0
while not select.select([sys.stdin], [], [], 0.01)[0]:
    db.execute("insert into orders values (randomblob(500))")
    rows += 1
print(rows)`;

/** The small cache makes SQLite write uncommitted pages to the disk. */
const crash = (mode: string) => `
db.execute("pragma journal_mode=${mode}")
db.execute("create table orders (state, note)")
db.execute("begin")
db.executemany("insert into orders values ('committed', randomblob(500))", [()] * 2000)
db.execute("commit")
db.execute("pragma cache_size=5")
db.execute("begin")
db.execute("update orders set state = 'uncommitted'")
os._exit(0)`;

test.each(['delete', 'wal'])('a program that writes to the file meanwhile notices nothing (%s)', async (mode) => {
  const file = newFile();
  const program = spawn('python3', python(file, writer(mode)), { stdio: ['pipe', 'pipe', 'inherit'] });
  const ended = exitOf(program);
  await once(program.stdout, 'data');
  const rows = text(program.stdout);
  const code = await exitOf(finality('test', 'log', `sqlite:${file}`, '--case', 'crash-among-writers'));
  program.stdin.end();
  expect([code, await ended, namesBeside(file)]).toEqual([0, 0, ['app.db']]);
  expect(answerTo(file, 'pragma integrity_check')).toBe('ok');
  expect(answerTo(file, 'select count(*) from orders')).toBe((await rows).trim());
});

test.each([
  ['delete', 'app.db-journal'],
  ['wal', 'app.db-wal'],
])('what a crash has left is not touched, and is rolled back later (%s)', async (mode, journal) => {
  const file = newFile();
  spawnSync('python3', python(file, crash(mode)));
  expect(namesBeside(file)).toContain(journal);
  const before = bytesBeside(file);
  expect(await exitOf(finality('doctor', 'log', `sqlite:${file}`))).toBe(0);
  expect(bytesBeside(file)).toEqual(before);
  expect(answerTo(file, "select count(*) from orders where state = 'committed'")).toBe('2000');
});

test.each([[['SIGINT']], [['SIGINT', 'SIGTERM']]] as const)(
  'after %j the folder is as it was, with the lock of another program',
  async (signals) => {
    const file = newFile();
    mkdirSync(`${file}.lock`);
    const run = finality('test', 'log', `sqlite:${file}`);
    const ended = exitOf(run);
    await vi.waitUntil(() => namesBeside(file).length > 1, { timeout: 60_000, interval: 10 });
    for (const signal of signals) run.kill(signal);
    expect([await ended, namesBeside(file)]).toEqual([130, ['app.db.lock']]);
  },
);
