/** Hooks over HTTP can tell the sidecar from any other process of the machine. */
import { execSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test, vi } from 'vitest';
import { connect } from '../../../conformance/kit/hooks/open.ts';
import { parseHooksTarget } from '../../../conformance/kit/hooks/source.ts';
import { callWithTimeout, formOfHookCall } from '../../../conformance/kit/hooks/wire.ts';
import { runConformance } from '../../../index.ts';
import { fullRows } from '../../level.ts';
import { CALL, opened, served } from './opened.ts';

const starter = (file: string): string =>
  `'${fileURLToPath(new URL(`../../../starters/hooks/${file}`, import.meta.url))}'`;
const PAYMENT = { ...CALL, act: { amount: 1, currency: 'EUR', account: 'one' } };

test('each start has a secret of its own, which is hidden where the hooks print it', async () => {
  const program = `const secret = process.env.FINALITY_HOOKS_SECRET;
    console.error("mine is", secret);
    require("http").createServer((request, response) =>
      response.writeHead(request.headers["finality-secret"] === secret ? 200 : 401, { reference: secret }).end(),
    ).listen(process.env.PORT, "127.0.0.1")`;
  const printed = vi.fn();
  const { send, kill } = connect(parseHooksTarget(`node -e '${program}'`), { printed });
  onTestFinished(kill);
  const first = await callWithTimeout(send, 'lookUp', CALL, 60_000);
  await kill();
  const second = await callWithTimeout(send, 'lookUp', CALL, 60_000);
  const proven = { outcome: 'done', reference: expect.stringMatching(/^[0-9a-f]{48}$/) };
  expect([first, second]).toEqual([proven, proven]);
  expect(first.reference).not.toBe(second.reference);
  await vi.waitFor(() => expect(printed.mock.calls.join('')).toBe('mine is ***\n'.repeat(2)));
});

test("hooks that run already get the secret of the sidecar's own environment", async () => {
  vi.stubEnv('FINALITY_HOOKS_SECRET', 'agreed');
  onTestFinished(() => void vi.unstubAllEnvs());
  const url = await served(({ headers }, response) =>
    response.writeHead(headers['finality-secret'] === 'agreed' ? 200 : 401).end(),
  );
  expect(await (await opened(url)).lookUp(CALL)).toMatchObject({ outcome: 'done' });
});

test.each([
  `python3 ${starter('hooks.py')}`,
  `node ${starter('hooks.ts')}`,
  ...fullRows([`java ${starter('Hooks.java')}`, `go run ${starter('hooks.go')}`]),
])('a starter obeys only the sidecar: %s', async (command) => {
  /** With an empty cache, Go may compile for longer than a start may take. */
  if (command.startsWith('go run')) execSync(command.replace('go run', 'go build -o /dev/null'));
  const provider = vi.fn((_, response) => response.writeHead(201).end());
  const { send, start, kill } = connect(parseHooksTarget(command), { providerUrl: await served(provider) });
  onTestFinished(kill);
  const url = await start();
  for (const headers of [{}, { 'finality-secret': '' }, { 'finality-secret': 'a guess' }])
    expect((await fetch(`${url}/post`, { method: 'POST', headers, body: formOfHookCall(PAYMENT) })).status).toBe(401);
  expect(provider).not.toHaveBeenCalled();
  expect(await callWithTimeout(send, 'post', PAYMENT, 60_000)).toMatchObject({ outcome: 'done' });

  const withoutSecret = connect(parseHooksTarget(`env -u FINALITY_HOOKS_SECRET ${command}`), { providerUrl: url });
  onTestFinished(withoutSecret.kill);
  for (const headers of [{}, { 'finality-secret': '' }]) {
    const response = await fetch(`${await withoutSecret.start()}/post`, {
      method: 'POST',
      headers,
      body: formOfHookCall(PAYMENT),
    });
    expect(response.status).toBe(401);
  }
});

test.each([
  ['sent !== secret', undefined],
  ['false', 'the hook lookup has responded "done" to a call without the header Finality-Secret'],
  ['sent === undefined', 'the hook lookup has responded "done" to a call with a wrong Finality-Secret'],
  ['url === "/lookup" && sent !== secret', 'the hook post has responded "done" to a call without'],
])('hooks that refuse a call if %s get the warning: %s', async (refuses, warning) => {
  const program = `const [secret, paid] = [process.env.FINALITY_HOOKS_SECRET, new Set()];
    require("http").createServer(async (request, response) => {
      const [url, sent] = [request.url, request.headers["finality-secret"]];
      const key = new URLSearchParams(await require("stream/consumers").text(request)).get("key");
      if (${refuses}) return response.writeHead(401).end();
      if (url === "/post") paid.add(key);
      response.writeHead(paid.has(key) ? 200 : 410).end();
    }).listen(process.env.PORT, "127.0.0.1")`;
  const options = { cases: ['hooks-plain'], failOnWarnings: true };
  const { text } = await runConformance('hooks', `hooks:post-only:node -e '${program}'`, options);
  const flat = text.replace(/\s+/g, ' ');
  expect(flat).toContain('1 passed');
  if (warning === undefined) expect(flat).not.toContain('obeys-any-caller');
  else expect(flat).toContain(warning);
});
