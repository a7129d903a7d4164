/** Background jobs meet faults: the job that books a capture, with its queue in a table or in Redis, and a sweep of expired holds. */
import { exec } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, onTestFinished, test, vi } from 'vitest';
import { type ConformanceOptions, type CreateHooks, type Ledger, runConformance } from '../../../../index.ts';
import { KNOWN } from '../../../known.ts';
import { fixAfter } from '../../../sentences.ts';
import { flat } from '../provider/adapter.ts';
import { blamedIn, factsIn, PROGRAMS } from '../run.ts';

const SERVICE = `node '${PROGRAMS}/queued-wallet.mjs'`;

async function send(url: string | undefined, route: string, body: object) {
  const response = await fetch(`${url}/${route}`, { method: 'POST', body: JSON.stringify(body) });
  if (!response.ok) throw new Error(`the service has answered ${response.status}`);
  return (await response.json()) as { state?: string; free: number };
}

const createHooks: CreateHooks = ({ providerUrl }) => ({
  reserve: async ({ key, act, seconds }) =>
    (await send(providerUrl, 'hold', { key, ...act, seconds })).state === 'void' ? 'refused' : 'done',
  post: async ({ key }) => ((await send(providerUrl, 'capture', { key })).state === 'paid' ? 'done' : 'refused'),
  release: ({ key }) => send(providerUrl, 'cancel', { key }).then(() => 'done'),
  lookup: async ({ key }) => ((await send(providerUrl, 'state', { key })).state === 'paid' ? 'done' : 'absent'),
});

const ledger: Ledger = {
  open: ({ providerUrl, account, funds }) => send(providerUrl, 'open', { account, funds }),
  balance: ({ providerUrl, account }) => send(providerUrl, 'balance', { account }),
};

/** Each list of traits has its own `setup`, and so its own stores, in which no job of another test is left. */
function tested(traits: string, ids: string[], options: ConformanceOptions = {}) {
  const books = { kind: 'postgres', setup: `TRAITS='${traits}' ${SERVICE} setup` } as const;
  const queue = { kind: 'redis', setup: `true '${traits}'` } as const;
  return runConformance('hooks', createHooks, {
    ledger,
    database: traits.includes('redis') ? { books, queue } : books,
    provider: { run: `TRAITS='${traits}' ${SERVICE}`, kills: false, replicas: 1 },
    cases: ids.map((id) => `hooks-${id}`),
    failOnWarnings: true,
    ...options,
  });
}

const POST = ['plain', 'post-statements'];
const OUTBOX = fixAfter('hooks/wrong-balance', { job: 'not interrupted', after: 'error', moved: 'too little' });

test.for([
  ['not idempotent', /That job is stopped before (the "COMMIT"|"DELETE FROM jobs)/],
  ['not idempotent,at once', /That job is stopped before /],
  ['not idempotent,slow retry', /That job is stopped before /],
  ['not idempotent,at once,slow job', /That job is stopped before /],
  ['acknowledges first', /That job is stopped before .*A day has passed/],
  ['redis,not idempotent', /That job is stopped before (the "COMMIT"|"ZREM")/],
  ['redis,no sweep of the queue', OUTBOX],
] as const)('a service with the traits "%s" fails, and the report has the fault', KNOWN, async ([traits, report]) => {
  const run = await tested(traits, POST);
  expect(blamedIn(run.result), run.text).toEqual(['post hooks/wrong-balance']);
  expect(flat(run)).toMatch(report);
});

test.for(['', 'slow retry', 'worker exits', 'at once', 'redis'])(
  'a right job that retries after minutes passes, with the traits "%s"',
  KNOWN,
  async (traits) => {
    const run = await tested(traits, POST);
    expect(run.exitCode, run.text).toBe(0);
    expect(run.result.unseen?.filter((line) => /\bjob\b/.test(line))).toEqual([]);
  },
);

test('a case that finds the job by itself is played again on a clock', async () => {
  const run = await tested('not idempotent,alone', ['post-statements']);
  expect(blamedIn(run.result), run.text).toEqual(['post hooks/wrong-balance']);
});

/** Starts a server with the tables, and returns its URL. With that URL as `database`, its clock stands still. */
async function urlOfOwnServer(): Promise<string> {
  let url = '';
  async function setup({ databaseUrl }: { databaseUrl: string }): Promise<void> {
    url = databaseUrl;
    await promisify(exec)(`${SERVICE} setup`, { env: { ...process.env, DATABASE_URL: url } });
  }
  await tested('', ['plain'], { database: { kind: 'postgres', setup } });
  return url;
}

test.for(['started by the suite', 'given by its URL'])(
  'a lease that a worker keeps in a store %s does not fail the case after a skip of time',
  KNOWN,
  async (store) => {
    const options = store === 'given by its URL' ? { database: await urlOfOwnServer() } : {};
    const run = await tested('leader', [...POST, 'repeats'], options);
    expect(run.exitCode, run.text).toBe(0);
  },
);

test('on a server whose clock stands still, money that has not moved yet is not tested, and is no failure', async () => {
  const run = await tested('acknowledges first', POST, { database: await urlOfOwnServer() });
  expect(run.exitCode, run.text).toBe(0);
  expect(run.result.unseen?.join()).toContain('whether a job is retried after a fault');
});

test('a run without the statement cases names the job as not tested', async () => {
  const run = await tested('', ['plain']);
  expect(run.result.unseen?.join(), run.text).toContain('faults in the job');
});

test.for(['sweep pays first', 'sweep marks first'])('a %s, and fails', KNOWN, async (traits) => {
  const run = await tested(traits, ['plain', 'time']);
  expect(blamedIn(run.result), run.text).toEqual(['release hooks/wrong-balance']);
  expect(flat(run)).toContain('A job that runs after its hold has expired is stopped before "UPDATE');
});

test('a sweep that looks at a hold only once meets a call for that order, and fails', KNOWN, async () => {
  const run = await tested('sweep looks once', ['plain', 'time']);
  expect(blamedIn(run.result), run.text).toEqual([expect.stringContaining('hooks/wrong-balance')]);
  expect(factsIn(run.result), run.text).toMatchObject({ after: 'rival of its key', job: 'timed' });
});

test('a sweep in one transaction passes', KNOWN, async () => {
  const run = await tested('', ['plain', 'time']);
  expect(run.exitCode, run.text).toBe(0);
  expect(run.result.unseen?.filter((line) => /writes of a job|background job|as time passes/.test(line))).toEqual([]);
});

/** Money that lags after a kill makes the case start again on a moved clock, and the hooks then run under the supervisor as well. */
async function killedInFiles(fault: string) {
  const program = `${PROGRAMS}/journal-with-job.mjs`;
  const { ledger } = await import(program);
  vi.stubEnv('FAULT', fault);
  onTestFinished(() => void vi.unstubAllEnvs());
  const cases = ['hooks-plain', 'hooks-restart-between-tries'];
  return runConformance('hooks', `hooks:module:${program}`, { ledger, cases, failOnWarnings: true });
}

test(
  'hooks in files whose sweep makes up for a killed job pass, and are killed between their writes',
  KNOWN,
  async () => {
    const { exitCode, result, text } = await killedInFiles('');
    expect(exitCode, text).toBe(0);
    expect(result.unseen.join('\n')).not.toContain('exactly between two writes');
  },
);

test('hooks in files whose job is only in memory fail, and the report shows the kill', KNOWN, async () => {
  const run = await killedInFiles('no-sweep');
  expect(blamedIn(run.result), run.text).toEqual(['post hooks/wrong-balance']);
  expect(flat(run)).toMatch(/the hooks are killed, and started again/);
});
