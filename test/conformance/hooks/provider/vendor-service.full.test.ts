/** The option `provider`, and its forms in an effects file. */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import { Socket } from 'node:net';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { gunzipSync, gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { isListening } from '../../../../conformance/io/address.ts';
import { type CreateHooks, describeConformance, runConformance } from '../../../../index.ts';
import { hooksSchedules, runSchedule } from '../../../../runs/fast-check/index.ts';
import { fixAfter, harmOf, pattern } from '../../../sentences.ts';
import { blamedIn, inFolder, PROGRAMS, testFile, testModule } from '../run.ts';
import { createHooks, EXAMPLE, editedAdapter, flat, ledger, SERVICE, serviceProgram } from './adapter.ts';

const service = serviceProgram();
let provider: string;
beforeAll(async () => {
  provider = await service.url();
});
afterAll(() => service.kill());

const tested = (hooks: CreateHooks, ids: string[], options: object = {}) =>
  runConformance('hooks', hooks, {
    provider,
    ledger,
    verbose: true,
    cases: ids.map((id) => `hooks-${id}`),
    ...options,
  });

async function listening(server: ReturnType<typeof createServer>): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return Object(server.address()).port;
}

/** The adapter, which first sends one request of its own in each call. */
const withRequest =
  (send: (providerUrl: string) => Promise<unknown>, urlOfService?: string): CreateHooks =>
  ({ providerUrl }) => {
    const hooks = Object.entries(createHooks({ providerUrl: urlOfService ?? providerUrl }));
    return Object(
      Object.fromEntries(
        hooks.map(([name, hook]) => [name, (fields: object) => send(providerUrl).then(() => Object(hook)(fields))]),
      ),
    );
  };
const directLedger = {
  open: (fields: object) => ledger.open({ ...fields, providerUrl: provider }),
  balance: (fields: object) => ledger.balance({ ...fields, providerUrl: provider }),
};

test('headers, a path prefix and compressed bodies reach a service over HTTPS, and redirects stay at the relay', async () => {
  const seen = new Set<string>();
  const listener: RequestListener = async (request, response) => {
    const { url, headers } = request;
    seen.add(`${url} ${headers.authorization} ${gunzipSync(await buffer(request))}`);
    response
      .writeHead(201, { 'content-encoding': 'gzip', location: `https://${headers.host}/next` })
      .end(gzipSync('pong'));
  };
  const pem = execFileSync('openssl', 'req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -keyout -'.split(' '), {
    stdio: 'pipe',
  });
  const secure = `https://localhost:${await listening(createSecureServer({ key: pem, cert: pem }, listener))}/api/v1`;
  const hooks = withRequest(async (url) => {
    const headers = { authorization: 'Bearer t0ken', 'content-encoding': 'gzip' };
    const reply = await fetch(`${url}/ping`, { method: 'POST', headers, body: gzipSync('ping') });
    seen.add(`${await reply.text()} ${reply.headers.get('location') === new URL('/next', url).href}`);
  }, provider);
  const untrusted = await tested(hooks, ['plain'], { provider: secure, ledger: directLedger });
  expect([untrusted.exitCode, flat(untrusted)]).toEqual([3, expect.stringContaining('certificate')]);
  vi.stubEnv('NODE_TLS_REJECT_UNAUTHORIZED', '0');
  onTestFinished(() => void vi.unstubAllEnvs());
  const run = await tested(hooks, ['plain'], { provider: secure, ledger: directLedger });
  expect([run.exitCode, ...seen], run.text).toEqual([0, '/api/v1/ping Bearer t0ken ping', 'pong true']);
});

test('an adapter that signs its requests with the time is not blamed', async () => {
  const checksTime = createServer(({ headers }, response) =>
    response.writeHead(Number(headers.time) > Date.now() + 300_000 ? 401 : 200).end(),
  );
  const signing = withRequest(
    async (url) => expect((await fetch(url, { headers: { time: String(Date.now()) } })).ok).toBe(true),
    provider,
  );
  const run = await tested(signing, ['plain', 'time'], {
    provider: `http://127.0.0.1:${await listening(checksTime)}`,
    ledger: directLedger,
    acceptWarnings: ['clock-not-moved:service', 'clock-not-moved:hooks'],
  });
  expect([run.exitCode, flat(run)]).toEqual([0, expect.stringContaining('disagree')]);
});

test("a pass says that the service's clock stood still, and its record has the option", async () => {
  const run = await tested(createHooks, ['time'], { acceptWarnings: ['clock-not-moved:service'] });
  expect([run.exitCode, run.result.unseen.slice(0, 4)]).toEqual([
    0,
    expect.arrayContaining([expect.stringContaining("service's own clock, which stood still")]),
  ]);
  expect(run.record?.header.plan).toMatchObject({ effort: { with: ['a loss of power', 'ledger', 'provider'] } });
});

test('a live key is not passed on', async () => {
  const received = vi.fn();
  const live = withRequest((url) => fetch(url, { headers: { authorization: 'Bearer sk_live_abcdefgh' } }));
  const run = await tested(live, ['plain'], {
    provider: `http://127.0.0.1:${await listening(createServer(received))}`,
    ledger: undefined,
  });
  expect([run.exitCode, received.mock.calls, flat(run)]).toEqual([3, [], expect.stringContaining('a live key')]);
  expect(JSON.stringify(run)).not.toContain('abcdefgh');
});

test('no credential of a URL or a request reaches the result', async () => {
  const wrong: CreateHooks = ({ providerUrl }) => {
    const { origin } = new URL(providerUrl);
    const post = () =>
      fetch(`${origin}/authorizations?api_key=hunter2query`).then(() => Promise.reject(new Error(providerUrl)));
    return { ...createHooks({ providerUrl: origin }), post };
  };
  const run = await tested(wrong, ['plain'], {
    provider: provider.replace('//', '//shop:hunter2login@'),
    ledger: directLedger,
  });
  expect(blamedIn(run.result), run.text).toEqual(['post hooks/throws']);
  expect(JSON.stringify(run)).not.toContain('hunter2');
});

describe('hooks that call the service directly', () => {
  const direct: CreateHooks = () => createHooks({ providerUrl: provider });
  const line = () => new RegExp(`^${new URL(provider).host}, .*no request there has met a fault.*\`provider\``);

  test('are not judged at their requests, and are shown the edit', async () => {
    const run = await tested(direct, ['post-meets-faults']);
    expect([run.exitCode, flat(run)]).toEqual([2, expect.stringContaining('createHooks = ({ providerUrl })')]);
  });

  test('pass without the option, with the address among their first gaps, and no wrapper stays', async () => {
    const methods = () => [Socket.prototype.connect, Object.hasOwn(Socket.prototype, 'write')];
    const before = methods();
    const run = await tested(direct, ['plain'], { provider: undefined, ledger: directLedger });
    expect([run.exitCode, run.result.unseen[2], methods()]).toEqual([0, expect.stringMatching(line()), before]);
  });

  test('get that note as a module too', async () => {
    const module = editedAdapter('{ providerUrl = process.env.PAYMENTS_URL }', `_, providerUrl = '${provider}'`);
    expect((await testModule(module, { ledger: directLedger, cases: ['hooks-plain'] })).result.unseen[1]).toMatch(
      line(),
    );
  });
});

test('most faults that fit the options are applied', async () => {
  const count = { applied: 0, unapplied: 0 };
  const options = { provider, ledger };
  for (const schedule of await fc.sample(hooksSchedules(options), { seed: 1, numRuns: 30 }))
    await runSchedule('hooks', createHooks, schedule, {
      ...options,
      afterwards({ applied, unapplied }) {
        count.applied += applied.length;
        count.unapplied += unapplied.length;
      },
    });
  expect(count.applied).toBeGreaterThan(count.unapplied);
});

test('a service that the test starts survives each kill, and not the test', async () => {
  let port = 0;
  const open = (fields: { providerUrl: string }) => {
    port = Number(new URL(fields.providerUrl).port);
    return ledger.open(fields);
  };
  const run = await tested(createHooks, ['restarts'], {
    provider: { run: SERVICE, kills: false },
    ledger: { ...ledger, open },
  });
  expect(run.exitCode, run.text).toBe(0);
  await expect.poll(() => isListening({ host: '127.0.0.1', port }), { timeout: 60_000 }).toBe(false);
});

describe('one mistake in the set-up gives one message, no violation and no pass:', () => {
  async function portOfStoppedServer() {
    const server = createServer();
    const port = await listening(server);
    await once(server.close(), 'close');
    return port;
  }
  const inDollars = {
    ...ledger,
    open: (fields: { funds: number }) => ledger.open({ ...fields, funds: fields.funds / 100 }),
  };

  test.each<[string, (port: number) => object]>([
    ['minor units', () => ({ ledger: inDollars })],
    ['cannot be reached', (port) => ({ provider: `http://shop:hunter2@127.0.0.1:${port}` })],
    ['cannot be reached', (port) => ({ database: `redis://:hunter2@127.0.0.1:${port}` })],
    ['the service did not start', () => ({ provider: { run: 'exit 7' } })],
    ['the test provider has no route', () => ({ provider: undefined, ledger: directLedger })],
  ])('%s', async (message, optionsAt) => {
    const bodies: ((context: object) => Promise<unknown>)[] = [];
    const runner = {
      describe: (...values: unknown[]) => Object(values.find((each) => typeof each === 'function'))(),
      it: (...values: unknown[]) => bodies.push(Object(values.find((each) => typeof each === 'function'))),
    };
    describeConformance('hooks', createHooks, {
      ...runner,
      provider,
      ledger,
      ...optionsAt(await portOfStoppedServer()),
    });
    const [messages, skips]: [string[], string[]] = [[], []];
    for (const body of bodies)
      messages.push(
        await body({ skip: (why: string) => skips.push(why) }).then(
          () => 'no failure',
          (error) => error.message.replace(/\s+/g, ' '),
        ),
      );
    const [first, ...others] = messages.filter((each) => each !== 'no failure');
    expect([others.length, skips.length]).toEqual([1, bodies.length - 2]);
    expect(first).toContain(message);
    expect([...others, ...skips].filter((each) => !/see the (message of|test) hooks-plain/.test(each))).toEqual([]);
    expect(messages.join()).not.toMatch(/hunter2|HOOK-/);
  });
});

describe('in an effects file', () => {
  const run = (module: string, payments: object, id: string, more: object = {}) =>
    inFolder((folder) => {
      writeFileSync(join(folder, 'hooks.mjs'), module);
      const hooks = {
        run: `stdio:node '${PROGRAMS}/over-stdio.mjs' '${folder}/hooks.mjs'`,
        env: { PAYMENTS_URL: '{payments.url}' },
        ...more,
      };
      const account = 'curl -s {payments.url}/accounts/{account}';
      const books = { open: { run: `${account} -X PUT -d '{"funds": {funds}}'` }, balance: { run: account } };
      return testFile({ version: 3, services: { hooks, payments }, ledger: books }, { cases: [`hooks-${id}`] });
    });
  const right = readFileSync(`${EXAMPLE}/hooks.mjs`, 'utf8');
  const started = { run: SERVICE, port: 'env:PORT' };

  test('requests to an `upstream` meet faults', async () => {
    const newKey = editedAdapter('() => authorize(fields, fields.key)', '() => authorize(fields, crypto.randomUUID())');
    const fix = fixAfter('hooks/wrong-balance', { after: 'lost reply', at: 'provider' });
    expect(flat(await run(newKey, { upstream: provider }, 'reserve-meets-faults'))).toMatch(
      pattern`FAIL ${harmOf('hooks/wrong-balance', { hook: 'reserve' })}.*${fix}`,
    );
    expect((await run(right, { upstream: provider }, 'lookup-meets-faults')).text).toContain('held: 1 passed');
  });

  test('a second service is started on the clock of the hooks', async () => {
    const { result, text } = await run(
      editedAdapter('ttlSeconds: seconds', 'ttlSeconds: seconds / 60'),
      started,
      'time',
    );
    expect(blamedIn(result), text).toEqual(['reserve hooks/hold-ends-early']);
    expect((await run(right, started, 'time')).text).toContain('held: 1 passed');
  });

  test('`replicas` shows what only one process knows', async () => {
    const cached = editedAdapter(
      'const found = await find(key);',
      'const found = known.has(key) ? await find(key) : undefined;',
    );
    const module = `const known = new Set(); ${cached.replace('const retry', 'known.add(fields.key); $&')}`;
    const exitCodes = [];
    for (const replicas of [1, 2])
      exitCodes.push((await run(module, { upstream: provider }, 'alike', { replicas })).exitCode);
    expect(exitCodes).toEqual([0, 1]);
  });
});

test("a timer of five minutes fails in Python's starter", async () => {
  const starter = readFileSync(join(EXAMPLE, '../../starters/hooks/hooks.py'), 'utf8');
  const timer = 'import threading; threading.Timer(300, call, ("DELETE", f"/holds/{key}", key, None, {})).start()';
  const { result, text } = await inFolder((folder) => {
    writeFileSync(join(folder, 'hooks.py'), starter.replace('def reserve(key, fields):', `$&\n    ${timer}`));
    return runConformance('hooks', `hooks:python3 '${folder}/hooks.py'`, { cases: ['hooks-time'] });
  });
  expect(blamedIn(result), text).toEqual(['reserve hooks/hold-ends-early']);
});
