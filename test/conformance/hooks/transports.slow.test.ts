/** What the kit hears of hooks over each wire: anything unclear is `unknown`. */
import { text } from 'node:stream/consumers';
import { describe, expect, onTestFinished, test } from 'vitest';
import { HOOKS_FILE } from '../../../conformance/hooks/file/file.ts';
import { connect } from '../../../conformance/kit/hooks/open.ts';
import { parseHooksTarget } from '../../../conformance/kit/hooks/source.ts';
import { formOfHookCall } from '../../../conformance/kit/hooks/wire.ts';
import type { JsonValue } from '../../../model/json/canonical-json.ts';
import { CALL, KEY, opened, served } from './opened.ts';

describe('over HTTP', () => {
  test('a call is a form, and the answer a status with a reference', async () => {
    const seen: unknown[] = [];
    const url = await served(async (request, response) => {
      const fields = Object.fromEntries(new URLSearchParams(await text(request)));
      seen.push(request.url, request.headers.authorization, fields);
      response.writeHead(201, { reference: 'charge-7' }).end();
    });
    const { lookUp } = await opened(`${url.replace('//', '//me:secret@')}/hooks/`);
    expect(await lookUp(CALL)).toEqual({ outcome: 'done', reference: 'charge-7' });
    const ids = { key: KEY, reference: '', compositeId: 'trip & 7', childId: 'pay', handleId: 'handle-1' };
    const act = { act: '{"amount":1250,"to":{"name":"Zoë"}}', 'act.amount': '1250', 'act.to.name': 'Zoë' };
    expect(seen).toEqual(['/hooks/lookup', `Basic ${btoa('me:secret')}`, { ...ids, seconds: '2', ...act }]);
  });

  test('two members with one dotted name give one field', () => {
    for (const act of [
      { to: { iban: 'A' }, 'to.iban': 'B' },
      { 'to.iban': 'B', to: { iban: 'A' } },
    ])
      expect(new URLSearchParams(formOfHookCall({ ...CALL, act })).getAll('act.to.iban')).toEqual(['A']);
  });

  test('of all statuses only five say something, and only from a hook that has that answer', async () => {
    let status = 0;
    const hooks = await opened(await served((_, response) => response.writeHead(status).end()));
    const clear: string[] = [];
    for (status of [200, 201, 202, 204, 302, 400, 401, 402, 403, 404, 408, 409, 410, 422, 429, 500, 502, 503, 504])
      for (const hook of ['post', 'lookUp'] as const) {
        const { outcome } = Object(await hooks[hook](CALL));
        if (outcome !== 'unknown') clear.push(`${status} ${hook} ${outcome}`);
      }
    expect(clear.join(', ')).toBe(
      '200 post done, 200 lookUp done, 201 post done, 201 lookUp done, 402 post refused, 410 lookUp absent, 429 post not now, 429 lookUp not now',
    );
  });

  test('the body of an unknown answer says why', async () => {
    const hooks = await opened(await served((_, response) => response.writeHead(400).end('amount\n  is missing\n')));
    expect(await hooks.post(CALL)).toEqual({ outcome: 'unknown', why: 'HTTP 400: amount is missing' });
  });

  test.each(['php -S 127.0.0.1: hooks.php', 'hooks --port ', 'hooks --port= --quiet'])(
    '"%s" has lost its $PORT, and is refused at once',
    (command) => expect(() => connect(parseHooksTarget(`hooks:${command}`), {})).toThrow('single quotes'),
  );

  test('a broken connection and silence are unknown', async () => {
    const broken = await opened(await served((request) => request.socket.destroy()));
    expect(await broken.post(CALL)).toMatchObject({ outcome: 'unknown' });
    const silent = await opened(await served(() => {}), null, 20);
    expect(await silent.post(CALL)).toEqual({ outcome: 'unknown', why: 'no answer in 20 ms' });
  });

  test('post-only hooks give the kit two functions', async () => {
    expect(Object.keys(await opened('hooks:post-only:http://127.0.0.1:1'))).toEqual(['post', 'lookUp', 'close']);
  });
});

test('over stdio other lines are ignored, and a program that has ended is started again', async () => {
  const script =
    'while read n hook _; do echo noise; case $hook in post) exit 3;; reserve) echo "$n not-now";; release) echo "$n refused";; *) echo "$n done id 7";; esac; done';
  const hooks = await opened(`stdio:${script}`);
  expect(await hooks.reserve?.(CALL)).toMatchObject({ outcome: 'not now' });
  expect(await hooks.release?.(CALL)).toEqual({ outcome: 'unknown', why: '"refused" is no answer of release' });
  expect(await hooks.post(CALL)).toEqual({ outcome: 'unknown', why: 'it exited with code 3' });
  expect(await hooks.lookUp(CALL)).toMatchObject({ outcome: 'done', reference: 'id 7' });
});

describe('the hook reverse', () => {
  const parent = { parent: 'trip', parentKey: 'h', parentReference: 'ch_7', parentReservationId: CALL.reservationId };
  const refund = { ...CALL, ...parent, reservationId: '', idempotencyKey: 'refund' };
  const echo = 'stdio:while read n hook form; do echo "$n done /$hook?$form"; done';
  const echoServer = () =>
    served(async (request, response) => {
      response.writeHead(200, { reference: `${request.url}?${await text(request)}` }).end();
    });

  test.each(['HTTP', 'stdio'])('over %s it has a key of its own, and is told that of the effect', async (wire) => {
    const hooks = await opened(`reversible:${wire === 'HTTP' ? await echoServer() : echo}`);
    const [path, form] = Object(await hooks.reverse?.(refund)).reference.split('?');
    const { key, ...fields } = Object.fromEntries(new URLSearchParams(form));
    expect(path).toBe('/reverse');
    expect(key).not.toBe(KEY);
    expect(fields).toMatchObject({ parent: 'trip', parentKey: KEY, parentReference: 'ch_7' });
    expect(await hooks.lookUp(refund)).toMatchObject({ reference: `/lookup?${form}` });
  });

  test('hooks that do not declare it have none', async () => {
    expect(await opened(echo)).not.toHaveProperty('reverse');
  });
});

test('a call during a kill starts the program once', async () => {
  const { send, start, kill } = connect(parseHooksTarget('stdio:while read n _; do echo "$n done $$"; done'), {});
  onTestFinished(kill);
  const pid = async () => (await send('post', CALL, new AbortController().signal)).reference;
  await start();
  const killing = kill();
  await start();
  await killing;
  expect(await pid()).toBe(await pid());
});

test('a command that does not serve is refused with its last words', async () => {
  await expect(opened('echo no database >&2; exit 4')).rejects.toThrow('the command exited with code 4: no database');
});

describe('the routes of a file', () => {
  const list = { call: 'GET /p?order={order}', state: '/s', held: ['held'], stands: ['paid'], gone: ['void'] };
  const prepare = { call: 'POST /p', body: { order: '{order}', amount: 900 } };
  const pay = { prepare, commit: { call: 'POST /p/:id/pay', body: { amount: 900 } }, abort: 'POST /p/:id/void', list };
  const fileOf = (url: string, more: object = {}) =>
    ({
      format: 'composite-finality/effects',
      version: 1,
      serve: { url },
      key: 'header:Key',
      effects: { pay },
      ...more,
    }) as JsonValue;

  /** An API that answers every write with `status`, and lists one payment in the state `state`. */
  async function api(status: number, state: string | number | null, routes: object = {}) {
    const writes: string[] = [];
    const url = await served(async (request, response) => {
      if (request.method === 'POST') writes.push(`${request.url} ${request.headers.key} ${await text(request)}`);
      if (request.method === 'POST') response.writeHead(status).end('{"id":"p/1"}');
      else if (typeof state === 'number') response.writeHead(state).end();
      else response.end(JSON.stringify(state === null ? [] : [{ id: 'p/1', s: state }]));
    });
    return { writes, hooks: await opened('a.json', fileOf(url, { effects: { pay: { ...pay, ...routes } } })) };
  }

  test('send the act, never the sample, under a key for each route', async () => {
    const { writes, hooks } = await api(200, 'held');
    expect(await hooks.reserve?.(CALL)).toEqual({ outcome: 'done', reference: 'p/1' });
    await hooks.post({ ...CALL, reservationReference: 'p/1' });
    expect(writes).toEqual([
      `/p ${KEY}-prepare {"amount":1250,"to":{"name":"Zoë"},"order":"${KEY}"}`,
      `/p/p%2F1/pay ${KEY}-commit {"amount":1250}`,
    ]);
  });

  test('send the act in a nested body too', async () => {
    const nested = { call: 'POST /p', body: { payment: { order: '{order}', amount: 900, to: 'sample' } } };
    const { writes, hooks } = await api(200, 'held', { prepare: nested, commit: 'POST /p/:id/pay' });
    await hooks.reserve?.({ ...CALL, act: { payment: { amount: 125_000, to: 'ACME' } } });
    expect(writes).toEqual([`/p ${KEY}-prepare {"payment":{"amount":125000,"to":"ACME","order":"${KEY}"}}`]);
  });

  test('refuse an act without a member of the sample, and send nothing', async () => {
    const { writes, hooks } = await api(200, null);
    expect([await hooks.reserve?.({ ...CALL, act: { cents: 5 } }), writes]).toEqual([
      { outcome: 'refused', why: 'act.amount is missing' },
      [],
    ]);
  });

  // biome-ignore format: a table
  test.each([
    ['reserve', 402, null, 'refused'], ['reserve', 402, 'held', 'unknown'], ['reserve', 401, null, 'unknown'], ['reserve', 200, 'pending', 'unknown'],
    ['post', 409, 'paid', 'done'], ['post', 200, 'held', 'unknown'], ['post', 400, 'held', 'unknown'], ['post', 402, 'held', 'refused'],
    ['post', 409, 'void', 'refused'], ['post', 404, null, 'unknown'], ['post', 402, 503, 'unknown'],
    ['release', 200, 'held', 'unknown'], ['release', 409, 'void', 'done'], ['release', 503, null, 'unknown'], ['release', 402, null, 'absent'],
    ['lookUp', 200, 'held', 'absent'], ['lookUp', 200, 'pending', 'unknown'], ['lookUp', 200, 500, 'unknown'],
  ] as const)('%s after %i and the state %s is %s', async (hook, status, state, outcome) => {
    const { hooks } = await api(status, state);
    expect(await hooks[hook]?.({ ...CALL, reservationReference: 'p/1' })).toMatchObject({ outcome });
  });

  test.each([
    [{ effects: { pay: { ...pay, abort: undefined } } }, 'it needs "abort"'],
    [{ effects: { pay: { ...pay, list: 'GET /p' } } }, 'it needs "state" and "held"'],
    [{ effects: { pay, other: pay } }, 'one effect'],
    [{ recover: 'true' }, 'no use for "recover"'],
    [
      {
        serve: undefined,
        key: undefined,
        services: { bank: { env: 'B' } },
        effects: { c: { at: 'bank', do: 'POST /c' } },
      },
      'names no program',
    ],
  ])('a file that cannot be hooks is refused: %#', (more, reason) => {
    const file = JSON.parse(JSON.stringify(fileOf('http://127.0.0.1:1', more)));
    expect(HOOKS_FILE.read(file)).toMatchObject({ problems: [{ reason: expect.stringContaining(reason) }] });
  });
});
