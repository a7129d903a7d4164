/** What a program can reach, and what becomes of one that misbehaves. Every server here is this test's own, on loopback. */
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { testEffects } from '../../../extras/effects/library/test-effects.ts';
import { causeOf, fixOf, pattern } from './sentences.ts';
import { CAN_CONTAIN, CHARGE, failedIn, fileOf, only, script, tester } from './tested.ts';

const { tested, written, folder } = tester();
afterEach(() => vi.unstubAllEnvs());

/** It answers like a sandbox that deduplicates by key, and counts its requests. */
async function ownServer(place: string | 0 = 0) {
  const requests: string[] = [];
  const ids = new Map<unknown, string>();
  const server = createServer((request, response) => {
    const key = request.headers['idempotency-key'] ?? requests.length;
    requests.push(`${request.method} ${request.url}`);
    ids.set(key, ids.get(key) ?? `ch_${requests.length}`);
    response.end(JSON.stringify({ id: ids.get(key) }));
  });
  await once(place === 0 ? server.listen(0, '127.0.0.1') : server.listen(place), 'listening');
  onTestFinished(() => void server.close());
  return { requests, port: (server.address() as AddressInfo).port };
}

const isAlive = (pid: string): boolean =>
  existsSync(`/proc/${pid}`) && !/\) Z /.test(readFileSync(`/proc/${pid}/stat`, 'utf8'));

describe('a program', () => {
  it('inherits only what the file passes, and a secret among that reaches no output', async () => {
    vi.stubEnv('BANK_SECRET', 'never-passed');
    vi.stubEnv('SHOP_TOKEN', 'passed-on-purpose');
    const run = `${CHARGE} >/dev/null; echo "got [$BANK_SECRET] [$SHOP_TOKEN] [\${#SHOP_TOKEN}]" >&2; exit 1`;
    const { text, result } = await tested(script('', { run, passEnv: ['SHOP_TOKEN'], outcome: { done: [0] } }));
    expect(text.replace(/\s+/g, ' ')).toContain('got [] [***] [17]');
    expect(JSON.stringify(result)).not.toContain('passed-on-purpose');
  });

  it('in Python orders its sets alike in every run', async () => {
    const order = `python3 -c 'print(set("abcdefghij"))'`;
    const { exitCode, text } = await tested(script(`[ "$(${order})" = "$(${order})" ] || exit 1`));
    expect(exitCode, text).toBe(0);
  });

  it.each([
    ['proxy variables', 'curl -sf -H "Idempotency-Key: k" -d order=1 https://bank.test/charges || exit 75'],
    [
      'the preload',
      `node -e "require('https').request('https://bank.test/charges', { method: 'POST', headers: { 'idempotency-key': 'k' } }).on('error', () => process.exit(75)).on('response', () => process.exit(0)).end()"`,
    ],
    ...(CAN_CONTAIN
      ? [
          [
            'its own resolver',
            'curl -sf --noproxy "*" -H "Idempotency-Key: k" -d order=1 https://bank.test/charges || exit 75',
          ],
        ]
      : []),
  ])('is led to a host name by %s, over TLS', async (_, run) => {
    const { exitCode, text } = await tested(script('', { run }));
    expect(exitCode, text).toBe(0);
  });

  it.each([
    ['an unknown host', 'curl -s https://other.test/', 'tried to reach other.test'],
    [
      'an unknown host, from Node',
      `node -e "require('https').get('https://other.test/').on('error', () => {})"`,
      'tried to reach other.test',
    ],
    ['an unknown writing route', 'curl -s -d a=1 $BANK_URL/transfers', 'called POST /transfers at bank'],
    ...(CAN_CONTAIN
      ? [['an unknown host, past the proxy', 'curl -s --noproxy "*" http://other.test/', 'tried to reach other.test']]
      : []),
  ])('that calls %s is not judged', async (_, before, why) => {
    const { exitCode, text } = await tested(script(before));
    expect([exitCode, text.replace(/\s+/g, ' ')]).toEqual([2, expect.stringContaining(why)]);
  });

  it.each([
    ['hangs', script('sleep infinity', { limits: { runMs: 300 } }), 3, 'was ended after 300 ms'],
    ['floods its output', script('yes'), 3, 'printed more than 64 MiB'],
    [
      'floods a service',
      script(`while :; do ${CHARGE}; done`, { limits: { calls: 5 } }),
      1,
      pattern`${causeOf('works/many-calls', { calls: '5' })} Fix ${fixOf('works/many-calls')}`,
    ],
    [
      'sends JSON without end',
      script(`(printf '%20000s' | tr ' ' [; printf '%20000s' | tr ' ' ]) | curl -s -d @- $BANK_URL/charges`),
      3,
      'nested more than',
    ],
    ['is not there', script('', { run: 'no-such-program' }), 3, 'not found'],
    ['makes no call', script('exit 0'), 3, 'made no call'],
  ])('that %s is ended', async (_, file, code, why) => {
    const { exitCode, text } = await tested(file);
    expect([exitCode, text.replace(/\s+/g, ' ')]).toEqual([code, expect.stringMatching(pattern`${why}`)]);
  });

  it('may send 20 KB of headers', async () => {
    const run = `${CHARGE} -H "Authorization: $(printf '%020000d' 0)" || exit 75`;
    expect((await tested(script('', { run }))).exitCode).toBe(0);
  });

  it.each([...new Set([CAN_CONTAIN, false])])('may listen on ::1 (contained: %s)', async (contain) => {
    const { exitCode, text } = await tested(
      { ...fileOf('shop'), env: { HOST: '::1' }, ...only('refused') },
      { contain },
    );
    expect(exitCode, text).toBe(0);
  });

  it.each([...new Set([CAN_CONTAIN, false])])(
    'that forks leaves no process and no folder behind (contained: %s)',
    async (contain) => {
      const [pids, dirs] = [join(folder, `pids-${contain}`), join(folder, `dirs-${contain}`)];
      const forks = ['sleep 60', 'setsid sleep 60', 'setsid env -i /bin/sleep 60'];
      const { exitCode } = await tested(
        script(`echo $HOME >> ${dirs}\n${forks.map((fork) => `${fork} & echo $! >> ${pids}`).join('\n')}`),
        { contain },
      );
      const lines = (path: string) => readFileSync(path, 'utf8').trim().split('\n');
      /** The run without faults is made twice, since the last fork does not follow the clock. The fault takes two starts. */
      expect([exitCode, lines(pids).length]).toEqual([0, 4 * forks.length]);
      await expect.poll(() => lines(pids).filter(isAlive)).toEqual([]);
      expect(lines(dirs).filter(existsSync)).toEqual([]);
    },
  );

  it('is not run without a namespace unless the user says that it is a sandbox', async () => {
    await expect(testEffects(written(script('')), { contain: false })).rejects.toThrow('--yes-sandbox');
    const { exitCode, result } = await tested(script(''), { contain: false });
    expect([exitCode, result.unseen[0]]).toEqual([0, expect.stringContaining('not contained')]);
  });

  if (CAN_CONTAIN)
    it('that is contained reaches a port or socket of this machine only if the file allows it', async () => {
      const socket = join(folder, 'own.sock');
      const [byPort, bySocket] = [await ownServer(), await ownServer(socket)];
      const before = `curl -s http://127.0.0.1:${byPort.port}/; curl -s --unix-socket ${socket} http://localhost/`;
      expect((await tested(script(before))).exitCode).toBe(0);
      expect([byPort.requests, bySocket.requests]).toEqual([[], []]);
      expect((await tested(script(before, { allow: [byPort.port, socket] }))).exitCode).toBe(0);
      /** It is started without a fault, for the lost reply at the port, and twice for that at the bank. */
      expect([byPort.requests.length, bySocket.requests.length]).toEqual([4, 4]);
    });
});

describe('an upstream', () => {
  const forwarding = (upstream: string, run: string) =>
    script('', { run: `${run} || exit 75`, services: { bank: { env: 'BANK_URL', upstream } } });

  it('answers in place of the mock, and its ids say whether it has deduplicated', async () => {
    const { port, requests } = await ownServer();
    const url = `http://127.0.0.1:${port}/sandbox`;
    expect((await tested(forwarding(url, CHARGE.replace(': k', ': {order}')))).exitCode).toBe(0);
    expect(requests).toEqual(Array(3).fill('POST /sandbox/charges'));
    expect(failedIn((await tested(forwarding(url, 'curl -sf -d order=1 $BANK_URL/charges'))).result)).toEqual([
      'SAGA-DOUBLE.charge',
    ]);
  });

  it('gets no request with a live key', async () => {
    const { port, requests } = await ownServer();
    const { exitCode, text } = await tested(forwarding(`http://127.0.0.1:${port}`, `${CHARGE} -u sk_live_madeup:`));
    expect([exitCode, requests, text.replace(/\s+/g, ' ')]).toEqual([3, [], expect.stringContaining('live key')]);
  });

  it('gets no request that was meant for a live host', async () => {
    const { port, requests } = await ownServer();
    const run = `${CHARGE} -H "Host: api-m.paypal.com"`;
    const { exitCode, text } = await tested(forwarding(`http://127.0.0.1:${port}`, run));
    expect([exitCode, requests, text.replace(/\s+/g, ' ')]).toEqual([3, [], expect.stringContaining('only live keys')]);
  });

  it('beyond loopback needs --yes-sandbox before anything runs', async () => {
    await expect(testEffects(written(forwarding('https://sandbox.test', 'true')))).rejects.toThrow(
      'real effects at the upstream',
    );
  });
});

describe('the other commands of a file', () => {
  it('setup may start a daemon with an environment of its own, which lives as long as the schedule', async () => {
    const pid = join(folder, 'daemon');
    const daemon = `setsid env -i /bin/sh -c 'echo $$ > ${pid}; exec /bin/sleep 60' >/dev/null 2>&1`;
    const setup = `rm -f ${pid}; ${daemon} & until [ -s ${pid} ]; do sleep 0.02; done`;
    const run = `grep -q ') S ' /proc/$(cat ${pid})/stat && ${CHARGE}`;
    const { result } = await tested(script('', { setup, run, ...only('refused') }));
    expect(result.cases.find(({ id }) => id === 'EFFECT-WORKS')?.verdict).toEqual({ verdict: 'passed' });
    await expect.poll(() => isAlive(readFileSync(pid, 'utf8').trim())).toBe(false);
  });

  it('recover repairs before the verdict', async () => {
    const run = `${CHARGE} || exit 1`;
    const effects = { charge: { at: 'bank', same: 'order', do: 'POST /charges', undo: 'POST /refunds' } };
    const recover = '[ -e {dir}/ok ] || curl -s -d order={order} $BANK_URL/refunds';
    expect(failedIn((await tested(script('', { run, effects }))).result)).toEqual(['SAGA-LEAK.charge']);
    expect((await tested(script('', { run: `${run}; touch {dir}/ok`, effects, recover }))).exitCode).toBe(0);
  });

  it("list counts what is in the program's own store", async () => {
    const { effects } = script('');
    const file = script('echo {order} >> {dir}/rows', {
      effects: { ...effects, row: { list: { run: 'cat {dir}/rows', count: '{order}' } } },
    });
    expect(failedIn((await tested(file)).result)).toEqual(['SAGA-DOUBLE.row']);
  });

  it('kills hit the worker, which is started again while the program waits', async () => {
    const worker = (charge: string) => ({
      run: 'touch {dir}/job; until [ -e {dir}/done ]; do sleep 0.05; done',
      worker: `until [ -e {dir}/job ]; do sleep 0.05; done; ${charge} && touch {dir}/done; sleep infinity`,
      ...only('kill-after'),
    });
    const { exitCode, text } = await tested(script('', worker(CHARGE)));
    expect(exitCode, text).toBe(0);
    expect(failedIn((await tested(script('', worker(CHARGE.replace(': k', () => ': $$'))))).result)).toEqual([
      'SAGA-DOUBLE.charge',
    ]);
  });

  it('a lookup does not find a request that is still on its way', async () => {
    const run =
      'curl -s "$BANK_URL/charges?order=1" | grep -q charge_ || curl -sf -d order=1 $BANK_URL/charges || exit 75';
    const file = script('', {
      run,
      services: { bank: { env: 'BANK_URL' } },
      effects: { charge: { at: 'bank', same: 'order', do: 'POST /charges', list: 'GET /charges' } },
    });
    const { result } = await tested({ ...file, ...only('reply-lost', 'late') });
    expect(result.cases.flatMap(({ finding }) => finding?.faults ?? [])).toEqual(['late at charge.do#1']);
  });
});

it('a search that is aborted judges nothing that it has not played', async () => {
  const end = new AbortController();
  const { exitCode, result } = await tested(fileOf('checkout'), { signal: end.signal, onProgress: () => end.abort() });
  expect(exitCode).toBe(130);
  expect(result.cases.filter(({ verdict }) => verdict.verdict === 'passed').map(({ id }) => id)).toEqual(['no-faults']);
});
