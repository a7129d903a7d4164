/** Who has changed a record in a file, and whose a call is that no action has made. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { HEAD, PROGRAMS, tester, unfenced } from './tested.ts';

const { tested, written, folder } = tester();
const BY_REQUEST = { books: { stamp: { call: 'GET /', count: 'stamp' } } };
const EMPTIED_BY_RECOVER = { recover: 'cp /dev/null {dir}/stamps' };
const booksAfter = (command: string) => ({ books: { stamp: { run: `${command}; cat {dir}/stamps`, count: 'stamp' } } });
const stamps = (path: string, members: object = {}, MODE = '') => ({
  ...HEAD,
  version: 2,
  cwd: join(PROGRAMS, 'causes'),
  serve: { run: 'node stamps.mjs', port: 'env:PORT', fresh: true, env: { FILE: '{dir}/stamps', MODE } },
  services: { desk: { env: 'DESK_URL', routes: { 'POST /ask': {}, 'GET /rows': [] } } },
  actions: { buy: { call: `POST /${path}`, makes: 'stamp' } },
  limits: { settleMs: 20, repairMs: 50, rivalMs: 10_000 },
  ...booksAfter('true'),
  ...members,
});

function replayed(file: object, fault: string, at = 'buy/request#1', realTime = false) {
  const failure = { format: 'composite-finality/effects-failure', version: 1, target: '', breaks: [] };
  return tested(file, { schedule: written({ ...failure, steps: [{ at, fault }] }), realTime });
}

async function failureOf(file: object, fault = 'repeat', at?: string, realTime = false) {
  const { result, text } = await replayed(file, fault, at, realTime);
  const { finding, schedule } = result.cases.find((each) => each.finding) ?? expect.fail(text);
  expect(finding?.reproduced).toEqual([2, 2]);
  return {
    change: finding?.cause.split('. In a replay, stamp last went ')[1],
    steps: schedule.map((step) => step.text),
  };
}

test.each([
  ['from 1 to 2 during buy#2, before POST /ask', stamps('add/call'), 'repeat'],
  ['from 1 to 2 during buy#2, after it sent POST /ask', stamps('call/add'), 'repeat'],
  ['from 1 to 2 during buy#2', stamps('call/add', BY_REQUEST), 'repeat'],
  ['from 1 to 0 across the restart', stamps('add', {}, 'forgets'), 'restart'],
  ['from 0 to 2; who did that was not seen', stamps('add'), 'overlap'],
  ['from 1 to 2; who did that was not seen', stamps('add', { worker: 'sleep infinity' }), 'repeat'],
  ['from 1 to 0 outside any request', stamps('add', EMPTIED_BY_RECOVER), 'repeat'],
])('a record goes %s', async (change, file, fault) => {
  expect((await failureOf(file, fault)).change).toBe(change);
});

test('in real time "recover" is no scheduled job, and is named', async () => {
  const { change } = await failureOf(stamps('add', EMPTIED_BY_RECOVER), 'repeat', undefined, true);
  expect(change).toBe('from 1 to 0 during "recover"');
});

test('a record is also read under a clock', async () => {
  const { change } = await failureOf(stamps('call/add', { clock: '1h' }));
  expect(change).toBe('from 1 to 2 during buy#2, after it sent POST /ask');
});

test.each([
  ['add/call', 'from 1 to 2 during gift'],
  ['call/add', 'from 1 to 2 during buy, after it sent POST /ask'],
])('of %s and its rival, the one that wrote last is named', async (path, change) => {
  const file = stamps(path);
  const actions = { ...file.actions, gift: { call: 'POST /add', makes: 'stamp' } };
  expect((await failureOf({ ...file, actions }, 'rival', 'buy/desk POST /ask and gift#1')).change).toBe(change);
});

test.each(['shy', 'nervous'])(
  'a %s server acts otherwise when it is read, so its failure stays as it is',
  async (mode) => {
    expect((await failureOf(stamps('add', BY_REQUEST, mode))).change).toBeUndefined();
  },
);

test('a server that no longer starts once it has been read keeps its failure', async () => {
  const file = stamps('add', booksAfter('touch {dir}/lock'));
  const serve = { ...file.serve, run: 'test ! -e {dir}/lock && node stamps.mjs' };
  expect((await failureOf({ ...file, serve }, 'restart')).change).toBeUndefined();
});

test('a failure is kept if "recover" fails in its last replay', async () => {
  const flag = join(folder, 'read-early');
  const file = stamps('add', booksAfter(`test -s {dir}/stamps || touch ${flag}`));
  expect((await failureOf({ ...file, recover: `test ! -e ${flag}` })).change).toBeUndefined();
});

test('a change at the end of a long value counts as its last', async () => {
  const run = `head -1 {dir}/stamps; echo ${'shelf '.repeat(100)}; wc -l < {dir}/stamps`;
  const actions = { buy: { call: 'POST /add' }, back: { call: 'POST /add', after: 'buy' } };
  const file = stamps('add', { actions, books: undefined, always: { stock: { run, unchangedAfter: 'back' } } });
  const { result, text } = await tested(file, { depth: 1, only: 'repeat' });
  expect(result.cases.find((each) => each.finding)?.finding?.cause, text).toMatch(/stock last changed during back$/);
});

test('a credential in a value that has changed stays hidden, also where it is cut', async () => {
  const token = `Zq7${'x9Kp'.repeat(150)}`;
  const always = { stock: { run: `wc -l < {dir}/stamps; echo ${token}`, unchangedAfter: 'buy' } };
  const file = stamps('add', { always });
  const serve = { ...file.serve, headers: { Authorization: `Bearer ${token}` } };
  const { result, text } = await tested({ ...file, serve }, { depth: 1, only: 'repeat' });
  expect(result.cases.find((each) => each.finding)?.finding?.cause, text).toContain('In a replay');
  expect(text).not.toContain('x9Kp');
});

test('each of two runs that pass reads its books only before and after the horizon', async () => {
  const log = join(folder, 'readings');
  const file = unfenced(stamps('add/call', booksAfter(`echo read >> ${log}`)));
  const { exitCode, text } = await replayed(file, 'throttled', 'buy/desk POST /ask#1');
  expect([exitCode, readFileSync(log, 'utf8')], text).toEqual([0, 'read\n'.repeat(4)]);
});

test('what a command for the books reads at a service is no step', async () => {
  const { steps } = await failureOf(stamps('add', booksAfter('curl -sf {desk.url}/rows')), 'restart');
  expect(steps.filter((step) => step.includes('GET /rows'))).toEqual([]);
});

test.each([{ call: 'POST /call' }, { at: 'desk', call: 'POST /ask' }])(
  'the call of the step %j is its own',
  async (step) => {
    const { steps } = await failureOf(stamps('call/add', { given: [step] }));
    expect(steps.flatMap((text) => /^(\S+) POST \/ask/.exec(text)?.[1] ?? [])).toEqual(['given', 'buy#1', 'buy#2']);
  },
);
