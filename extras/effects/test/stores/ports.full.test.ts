/** Faults at a port under `allow`, whose protocol the harness does not know. */
import { describe, expect, test } from 'vitest';
import { CAN_CONTAIN, failedIn, flat, reasonIn, script, tester } from '../tested.ts';
import { BASE, postgres, served } from './files.ts';
import { lineBroker } from './line-broker.ts';

const { tested } = tester();
const IN_BROKER = { run: 'node lines.mjs list {order}', atLeastOnce: true };
const limits = { runMs: 10_000, repairMs: 1_000 };

async function outbox(STYLE: string, env: object = {}) {
  const port = await lineBroker();
  const file = served('lines.mjs outbox', { STYLE, ...env, BROKER_PORT: String(port) });
  const { database } = postgres('id text primary key, sent boolean default false');
  return { port, file: { ...file, limits, allow: [port], database, books: { event: IN_BROKER } } };
}

async function sender(env: object, effect: object = { atLeastOnce: true }) {
  const port = await lineBroker();
  const effects = { message: { list: { run: IN_BROKER.run }, ...effect } };
  return {
    ...BASE,
    run: 'node lines.mjs send {order}',
    env: { ...env, BROKER_PORT: String(port) },
    allow: [port],
    effects,
  };
}

describe.skipIf(!CAN_CONTAIN)('a contained program', () => {
  test('loses its event if its outbox does not wait for the broker, also beside a poll by {schedule}', async () => {
    const { port, file } = await outbox('hasty', { INBOX: '{schedule}-inbox' });
    const { result, text } = await tested(file, { only: 'request-lost' });
    expect([failedIn(result), reasonIn(result, 'EFFECT-ACK.event')], text).toEqual([
      ['EFFECT-ACK.event'],
      'lost/message',
    ]);
    expect(flat(text)).toContain(`sent the order's id to port ${port} (the request was lost)`);
  });

  test('passes if it waits, and its write for each event is no poll', async () => {
    const { port, file } = await outbox('right');
    const { exitCode, result, text } = await tested(file, { only: 'request-lost,kill-after,together' });
    expect(exitCode, text).toBe(0);
    expect(result.unseen?.filter((line) => line.includes(`${port}`))).toEqual([
      expect.stringMatching(/^at port \d+, faults at/),
    ]);
    expect(result.oddities.join()).not.toContain('update entry');
  });

  test('passes if its relay runs only every three seconds', async () => {
    const { exitCode, text } = await tested((await outbox('right', { PERIOD_MS: '3000' })).file, { only: 'repeat' });
    expect(exitCode, text).toBe(0);
  });

  test('sends a duplicate then, unless the book is atLeastOnce', async () => {
    const { file } = await outbox('right');
    const { result, text } = await tested(
      { ...file, books: { event: { run: IN_BROKER.run } } },
      { only: 'reply-lost' },
    );
    expect(failedIn(result), text).toEqual(['SAGA-DOUBLE.event']);
  });

  test.each([
    ['hasty', ['EFFECT-ACK.entry'], 'lost/push'],
    ['right', [], undefined],
  ])('that consumes in the style %s can lose what is pushed', async (STYLE, failed, reason) => {
    const port = await lineBroker();
    const file = {
      ...served('lines.mjs consumer', { STYLE, BROKER_PORT: String(port) }),
      ...postgres(),
      limits,
      allow: [port],
    };
    const { result, exitCode, text } = await tested(file, { only: 'reply-lost', jobs: 1 });
    expect([failedIn(result), exitCode, reasonIn(result, 'EFFECT-ACK.entry')], text).toEqual([
      failed,
      failed.length,
      reason,
    ]);
  });

  test.each([[{}], [{ HIDES: '1' }]])(
    'is run again if it fails after a cut, and not if it succeeds: %o',
    async (env) => {
      const only = 'request-lost,reply-lost';
      const right = await tested(await sender(env), { only });
      expect([right.exitCode, right.result.search?.levels[1]?.ran], right.text).toEqual([0, 2]);
      const { result, text } = await tested(await sender({ ...env, STYLE: 'hasty' }), { only });
      expect(failedIn(result), text).toEqual(['SAGA-SUCCESS.message']);
    },
  );

  test('gets no fault at a port that the file exempts, and the report begins with that', async () => {
    const { port, file } = await outbox('hasty');
    const { exitCode, result, text } = await tested(
      { ...file, allow: [{ port, faults: false }] },
      { only: 'request-lost' },
    );
    expect([exitCode, result.unseen?.[0]], text).toEqual([0, `faults at port ${port} ("allow"): the file exempts it`]);
  });

  test('does not pass in silence if only another command has used the port', async () => {
    const port = await lineBroker();
    const recover = `BROKER_PORT=${port} node ${BASE.cwd}/lines.mjs list {order}`;
    const { exitCode, result, text } = await tested(script('', { allow: [port], recover }));
    expect([exitCode, result.unseen?.[0]], text).toEqual([
      0,
      `faults at port ${port} ("allow"): none was injected there`,
    ]);
    expect(result.oddities.join()).toContain(`the program sent nothing to port ${port}`);
  });
});

test('a program that is not contained gets no fault there, and the report begins with that', async () => {
  const { port, file } = await outbox('hasty');
  const { exitCode, result, text } = await tested(file, { only: 'request-lost', contain: false });
  expect([exitCode, result.unseen?.[0]], text).toEqual([
    0,
    `faults at port ${port} ("allow"): the program was not contained`,
  ]);
});

test.each(['process.env.BANK_URL', '"https://bank.test"'])(
  'HTTP/2 to the mock at %s is a limit of the harness',
  async (url) => {
    const call = `require("http2").connect(${url}).on("error", () => process.exit(1)).request().on("error", () => process.exit(1)).end()`;
    const { exitCode, text } = await tested({ ...script(''), run: `node -e '${call}'` });
    expect([exitCode, flat(text)], text).toEqual([2, expect.stringMatching(/HTTP\/2 .* gRPC .*"allow"/)]);
  },
);
