/** Secrets against an agent that quotes them: everything that the command and the library put out is searched. */
import { execFile } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { InputError, runConformance } from '../../index.ts';
import { folder } from '../bin/folder.ts';
import { COMMAND } from '../command.ts';

const HEADERS = [
  'Cookie: a=b; session=SECRET/1',
  'X-Auth-Key: SECRET"2',
  'Authorization: Bearer SECRET3',
  'X-Pin: Zq9',
];
const SECRETS = /SECRET|Zq9/;

let url = '';
/** It takes a task, and refuses to cancel it with a message that quotes the headers in several ways. */
const agent = createServer(async (request, response) => {
  const body = Buffer.concat(await request.toArray()).toString();
  const say = (value: object) => response.setHeader('content-type', 'application/json').end(JSON.stringify(value));
  const supportedInterfaces = [{ url, protocolBinding: 'JSONRPC', protocolVersion: '1.0' }];
  const { cookie = '', authorization = '', 'x-auth-key': key = '', 'x-pin': pin = '' } = request.headers;
  const quoted = `${encodeURIComponent(cookie.split('=').at(-1) ?? '')} ${authorization.slice(7)} ${JSON.stringify(key)} ${pin}`;
  if (request.method === 'GET')
    return say({ name: `shop of ${quoted}`, version: '1', capabilities: {}, supportedInterfaces });
  const { id, method } = JSON.parse(body);
  const task = { id: 'task', status: { state: 'TASK_STATE_WORKING' } };
  if (method === 'CancelTask')
    return say({ jsonrpc: '2.0', id, error: { code: -32000, message: `refused: ${quoted}` } });
  return say({ jsonrpc: '2.0', id, result: method === 'SendMessage' ? { task } : task });
});

beforeAll(async () => {
  await new Promise<void>((resolve) => agent.listen(0, '127.0.0.1', resolve));
  url = `http://127.0.0.1:${(agent.address() as AddressInfo).port}/`;
});
afterAll(() => void agent.close());

/** What the command prints, with the annotations and the summary of GitHub, and every file that it leaves. */
async function outputsOf(
  args: readonly string[],
  variables: NodeJS.ProcessEnv = {},
): Promise<{ readonly code: unknown; readonly all: string }> {
  const { path, remove } = folder();
  const env = { ...process.env, ...variables, FINALITY_CI: 'github', GITHUB_STEP_SUMMARY: join(path, 'summary.md') };
  try {
    const [code, ...printed] = await new Promise<readonly unknown[]>((resolve) =>
      execFile(process.execPath, [...COMMAND, ...args], { cwd: path, env }, (error, out, err) =>
        resolve([error?.code ?? 0, out, err]),
      ),
    );
    const files = readdirSync(path, { recursive: true, withFileTypes: true }).filter((each) => each.isFile());
    const texts = files.map(({ parentPath, name }) => `${name}\n${readFileSync(join(parentPath, name), 'utf8')}`);
    return { code, all: [...printed, ...texts].join('\n') };
  } finally {
    remove();
  }
}

const leaksIn = (all: string): readonly string[] =>
  all.split('\n').flatMap((line) => (SECRETS.test(line) ? [line.slice(0, 400)] : []));

test('no header and no password of a command is in any output of a failed test', async () => {
  const reports = ['--events', 'run.ndjson', '--html', 'run.html', '--junit', 'run.xml', '--verbose'];
  const asked = ['--yes-sandbox', '--order', 'x', '--case', 'cancel', '--call-timeout', '2000'];
  const commands = ['--start-cmd', 'true', '--kill-cmd', 'true redis://:SECRET4@127.0.0.1'];
  const { code, all } = await outputsOf([
    'test',
    'agent',
    url,
    ...asked,
    ...commands,
    ...reports,
    '--header',
    ...HEADERS,
  ]);
  expect(code).toBe(1);
  for (const shown of ['::error', 'cancel.log', 'run.html', 'run.xml', 'refused: ***', `--header 'X-Auth-Key: ***'`])
    expect(all).toContain(shown);
  expect(leaksIn(all)).toEqual([]);
});

test('nor in what doctor says', async () => {
  const { all } = await outputsOf([
    'doctor',
    'agent',
    url,
    '--order',
    'x',
    '--call-timeout',
    '500',
    '--header',
    ...HEADERS,
  ]);
  expect(all).toContain('***');
  expect(leaksIn(all)).toEqual([]);
});

test.each([
  [['test', 'log', 'postgresql//app:SECRET@127.0.0.1/x']],
  [['doctor', 'log', 'redsi://app:Zq9@127.0.0.1']],
  [['test', 'redis://app:SECRET/x@127.0.0.1', 'log']],
  [['test', '--header', 'X-Key: SECRET', 'agent']],
  [['test', 'agent', 'builtin:reference', '--heade=X-Key: SECRET']],
  [['campaign', 'status', '--databse=postgres://app:SECRET@127.0.0.1/x']],
])('nor in the usage error of %j', async (args) => {
  const { code, all } = await outputsOf(args);
  expect([code, leaksIn(all)]).toEqual([64, []]);
});

test('nor in an outcome or an error of the library', async () => {
  const options = { yesSandbox: true, order: 'x', cases: ['cancel'], callTimeout: 2000, headers: HEADERS };
  const outcome = await runConformance('agent', url, options);
  expect(outcome.text.replace(/\s+/g, ' ')).toContain('refused: ***');
  const error = await runConformance('log', 'redsi://app:SECRET@127.0.0.1').catch((thrown: unknown) => thrown);
  expect(error).toBeInstanceOf(InputError);
  expect(leaksIn(inspect([outcome, error], { depth: null, maxArrayLength: null, maxStringLength: null }))).toEqual([]);
});

test('no value of `env` or `passEnv` is in any output of a service that quotes them', async () => {
  const { written, remove } = folder();
  const program = `import { createServer } from 'node:http';
const { PORT, STRIPE_KEY, PLAIN, SIGNING, OWN } = process.env;
const all = [STRIPE_KEY, PLAIN, SIGNING, OWN].join(' ');
console.error(all);
createServer(({ method }, response) => (method === 'GET' ? response.end('[]') : response.writeHead(401).end(all)))
  .listen(PORT, '127.0.0.1');`;
  written('leaky.mjs', program);
  const file = written(
    'leaky.effects.json',
    JSON.stringify({
      format: 'composite-finality/effects',
      version: 1,
      serve: { run: 'node leaky.mjs', port: 'env:PORT' },
      env: { OWN: 'sk_test_SECRET4' },
      passEnv: ['STRIPE_KEY', 'PLAIN', 'SIGNING'],
      effects: { pay: { do: { call: 'POST /payments', body: { order: '{order}' } }, list: 'GET /payments' } },
    }),
  );
  const variables = { STRIPE_KEY: 'SECRET1', PLAIN: 'sk_live_SECRET2', SIGNING: 'SECRET3a0b1c2d3e4f5a6b7c8d' };
  const reports = ['--events', 'run.ndjson', '--html', 'run.html', '--junit', 'run.xml', '--verbose'];
  const { code, all } = await outputsOf(
    ['test', 'effects', file, '--depth', '1', '--yes-sandbox', ...reports],
    variables,
  ).finally(remove);
  expect([code, leaksIn(all)]).toEqual([1, []]);
  expect(all).toMatch(/EFFECT-WORKS-\w+\.json/);
  expect(all).toContain('*** *** *** ***');
});
