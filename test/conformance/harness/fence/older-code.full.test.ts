/** What a function has loaded, started or connected before its case. Each program gets a process of its own, since the fence is installed once. */
import { execFile, execFileSync } from 'node:child_process';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { folder } from '../../../bin/folder.ts';
import { outside, program } from './outside.ts';

const { planOf, state, folder: elsewhere, port } = await outside();
const { path, written, remove } = folder();
afterAll(remove);

const text = JSON.stringify;
const [LOG, DATABASE, ADDON] = [join(elsewhere, 'a.log'), join(elsewhere, 'shop.db'), join(path, 'client.node')].map(
  (each) => text(each),
);
const REMOVER = text(program('remover.mjs'));

beforeAll(() => {
  const headers = join(dirname(process.execPath), '../include/node');
  execFileSync('cc', ['-shared', '-fPIC', '-I', headers, '-o', join(path, 'client.node'), program('client.c')]);
});

/** `call` runs as a hook before the skip, and `job` after it if the fence could be raised. Nothing outside may change. */
async function outcomeOf({ atImport = '', call = '', job = '', afterCase = '' }) {
  planOf([]);
  const before = state();
  const file = written(
    'main.mjs',
    `import { once } from 'node:events';
    import { createRequire } from 'node:module';
    import { Fence } from ${text(import.meta.resolve('../../../../conformance/harness/fence/fence.ts'))};
    const require = createRequire(${text(import.meta.url)});
    ${atImport};
    const fence = new Fence({ folder: ${text(path)} });
    await fence.inside(async () => { ${call} });
    if (fence.allowsLead(3_600_000)) await fence.inside(async () => { ${job} }).catch(() => {});
    console.log(JSON.stringify({ whyNot: fence.whyNot, refused: fence.interference.refused }));
    fence.close();
    ${afterCase};
    process.exit();`,
  );
  /** The loader would leave an older thread of its own. */
  const env = { ...process.env, ESBUILD_WORKER_THREADS: '0' };
  const { stdout } = await promisify(execFile)(process.execPath, ['--import', import.meta.resolve('tsx'), file], {
    env,
  });
  expect(state()).toEqual(before);
  return JSON.parse(stdout);
}

const unfenced = (what: string) => ({ whyNot: expect.stringContaining(what) });
const refused = (what: string) => ({ refused: expect.stringContaining(what) });

const THREAD = `const older = new (require('worker_threads').Worker)(${REMOVER}); await once(older, 'message')`;
const FORK = `const older = require('child_process').fork(${REMOVER}); await once(older, 'message')`;
const CLIENT = `const client = require(${ADDON})`;
const SOCKET = `let socket = require('net').connect(${port}, '127.0.0.1'); await once(socket, 'connect')`;

test.each([
  ['an idle thread', { atImport: THREAD }, {}],
  ['a thread that a hook uses', { atImport: THREAD, call: `older.postMessage('none')` }, unfenced('worker thread')],
  [
    'a thread that a job uses',
    { atImport: THREAD, job: `older.postMessage(${LOG}); await once(older, 'message')` },
    refused('worker thread'),
  ],
  ['a port without any thread', { job: 'new MessageChannel().port1.postMessage(1)' }, {}],
  ['a port beside a thread', { atImport: THREAD, job: 'new MessageChannel().port1.postMessage(1)' }, refused('thread')],
  ['a child that a hook uses', { atImport: FORK, call: `older.send('none')` }, unfenced('child process')],
  [
    'a child that a job uses',
    { atImport: FORK, job: `older.send(${LOG}); await once(older, 'message')` },
    refused('child process'),
  ],
  [
    'a child that the supervisor cannot run',
    { call: `require('child_process').spawn('cat', { stdio: ['pipe', 'pipe', 'pipe', 'pipe'] })` },
    unfenced('the child process "cat"'),
  ],
  ['the connection of an addon', { atImport: `${CLIENT}; client.connect(${port})` }, unfenced(`127.0.0.1:${port}`)],
  [
    'an addon that connects in a job',
    { atImport: CLIENT, job: `client.connect(${port}); client.send()` },
    refused(`127.0.0.1:${port}`),
  ],
  [
    'an addon that connects to the test',
    {
      atImport: `${CLIENT}; ${SOCKET}; const server = require('net').createServer().listen(0, '127.0.0.1'); await once(server, 'listening')`,
      job: 'client.connect(server.address().port); client.send()',
    },
    {},
  ],
  [
    'an addon that opens a database in a job',
    { atImport: `const Database = require('libsql')`, job: `new Database(${DATABASE}).exec('DELETE FROM rows')` },
    refused('shop.db'),
  ],
  [
    "an addon on the test's own database",
    {
      atImport: `const Database = require('libsql')`,
      job: `new Database(${text(join(path, 'own.db'))}).exec('CREATE TABLE t (n)')`,
    },
    {},
  ],
  [
    'an imported backup',
    {
      atImport: `import { backup, DatabaseSync } from 'node:sqlite'`,
      job: `await backup(new DatabaseSync(':memory:'), ${DATABASE})`,
    },
    unfenced('`backup` of node:sqlite'),
  ],
  [
    'a backup of the imported module',
    {
      atImport: `import * as lite from 'node:sqlite'`,
      job: `await lite.backup(new lite.DatabaseSync(':memory:'), ${DATABASE})`,
    },
    unfenced('`backup` of node:sqlite'),
  ],
  [
    'a setting that is named backup',
    { atImport: `import { DatabaseSync } from 'node:sqlite'; const settings = {}`, job: 'settings.backup' },
    {},
  ],
  ['an import of backup in a string', { atImport: `const code = "import { backup } from 'node:sqlite'"` }, {}],
  ['a connection that a hook uses', { atImport: SOCKET, call: `socket.write('')` }, unfenced(`127.0.0.1:${port}`)],
  [
    'a client that sends its command again, also after the case',
    {
      atImport: `${SOCKET};
        const send = () => {
          socket.on('error', () => {}).on('close', () => setTimeout(() => { socket = require('net').connect(${port}, '127.0.0.1'); send(); }, 50));
          socket.write('delete');
        }`,
      job: 'send()',
      afterCase: 'await new Promise((resolve) => setTimeout(resolve, 1_500))',
    },
    refused(`127.0.0.1:${port}`),
  ],
  [
    'a loop that waits for a file to go',
    { job: `while (require('fs').existsSync(${LOG})) require('fs').unlinkSync(${LOG})` },
    refused('a.log'),
  ],
])('%s', async (_, parts, expected) => expect(await outcomeOf(parts)).toEqual(expected));

test("an addon keeps its lock on the test's database when it opens that database a second time", async () => {
  const own = text(join(path, 'locked.db'));
  const writer = `new (require('node:sqlite').DatabaseSync)(${own}).exec('BEGIN IMMEDIATE')`;
  const parts = {
    atImport: `let Database; const connections = []`,
    call: `Database = require('libsql')`,
    job: `connections.push(new Database(${own}));
      connections[0].exec('CREATE TABLE t (n); BEGIN IMMEDIATE');
      connections.push(new Database(${own}))`,
    afterCase: `const { stderr } = require('child_process').spawnSync(process.execPath, ['-e', ${text(writer)}]);
      require('assert').match(String(stderr), /database is locked/)`,
  };
  expect(await outcomeOf(parts)).toEqual({});
});

test.each([
  ['is missing', 'delete process.binding'],
  ['gives copies', 'process.binding = (name) => ({ ...binding(name) })'],
  ['has an unknown function for files', `binding('fs').shred = () => {}`],
  ['lacks a function for sockets', `delete binding('udp_wrap').UDP.prototype.send6`],
  ['has a function that cannot be replaced', `Object.defineProperty(binding('fs'), 'unlink', { writable: false })`],
])('the fence is not raised if process.binding %s', async (_, change) => {
  const parts = { atImport: `const { binding } = process; ${change}`, job: `require('fs').unlinkSync(${LOG})` };
  expect(await outcomeOf(parts)).toEqual(unfenced('this runtime'));
});
