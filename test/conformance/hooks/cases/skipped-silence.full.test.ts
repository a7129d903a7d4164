/** The clock of the hooks moves through a silence, and the verdict is that of real time. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { describe, expect, onTestFinished, test } from 'vitest';
import { type Conformance, type CreateHooks, runConformance } from '../../../../index.ts';
import { KNOWN } from '../../../known.ts';
import { blamedIn, PROGRAMS } from '../run.ts';

const HOOKS = `${PROGRAMS}/impatient-hooks.mjs`;
const { createHooks }: { createHooks: CreateHooks } = await import(HOOKS);
/** In real time, the clock of the hooks is never ahead of the service's. */
const AHEAD_MS = 1_000;

interface Received {
  readonly hook: string;
  readonly isRetry: boolean;
  readonly isAhead: boolean;
}

/**
 * Starts a service with right books. With the trait `checks-time`, it turns away a request from the future, as a signature check does. With
 * `rising-time`, it turns away a request that is much older than an earlier one, as a guard against replays does.
 */
async function serviceFor(traits: string): Promise<{ provider: string; received: readonly Received[] }> {
  const states = new Map<string, 'held' | 'paid' | 'void'>();
  const received: Received[] = [];
  let latest = 0;
  function outcomeOf(hook: string, key: string): string {
    if (hook === 'reserve' && !states.has(key)) states.set(key, 'held');
    if (hook === 'post' && states.get(key) === 'held') states.set(key, 'paid');
    if (hook === 'release' && states.get(key) !== 'paid') states.set(key, 'void');
    if (hook === 'reserve') return states.get(key) === 'void' ? 'refused' : 'done';
    if (hook === 'release' || states.get(key) === 'paid') return 'done';
    return hook === 'post' ? 'refused' : 'absent';
  }
  const server = createServer(async (request, response) => {
    const hook = request.url?.split('/').at(-1) ?? '';
    const { key, isRetry, now } = JSON.parse(await text(request));
    const isAhead = now > Date.now() + AHEAD_MS;
    received.push({ hook, isRetry, isAhead });
    latest = Math.max(latest, now);
    const isStale = now < latest - AHEAD_MS;
    const isTurnedAway = (isAhead && traits.includes('checks-time')) || (isStale && traits.includes('rising-time'));
    response.end(isTurnedAway ? 'unknown' : outcomeOf(hook, key));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return { provider: `http://127.0.0.1:${(server.address() as AddressInfo).port}/${traits}`, received };
}

type Target = 'function' | 'module' | 'command';

async function tested(target: Target, traits: string, create = createHooks, ids = ['post']) {
  const { provider, received } = await serviceFor(traits);
  const options = { provider, cases: ids.map((id) => `hooks-${id}-meets-silence`) };
  const name = target === 'module' ? `module:${HOOKS}` : `stdio:node '${PROGRAMS}/over-stdio.mjs' '${HOOKS}'`;
  const run = await (target === 'function'
    ? runConformance('hooks', create, options)
    : runConformance('sink', `hooks:${name}`, options));
  return { run, received, wasAhead: received.some(({ isAhead }) => isAhead) };
}

const wasPlayedAgain = ({ result }: Conformance): boolean => result.unseen.join().includes('only in real time');

const warningsIn = ({ result }: Conformance): readonly string[] =>
  (result.remarks ?? []).filter(({ kind }) => kind === 'warning').map(({ id }) => id);

describe.each<Target>(['function', 'module', 'command'])('a %s', (target) => {
  test.each(['fetch', 'http', 'race'])(
    'with the client %s gives up early, and its retry gets the reply',
    async (client) => {
      const { run, received } = await tested(target, `${client},retries`);
      expect([run.exitCode, wasPlayedAgain(run)], run.text).toEqual([0, false]);
      expect(received.filter(({ hook, isRetry }) => isRetry || hook === 'retry-answered')).toEqual([
        { hook: 'post', isRetry: true, isAhead: true },
        { hook: 'retry-answered', isRetry: false, isAhead: true },
      ]);
    },
  );
});

test.each<[Target, string]>([
  ['function', 'http'],
  ['module', 'fetch'],
])('a %s with the client %s fails if it takes its timeout for a refusal', KNOWN, async (target, client) => {
  const { run } = await tested(target, `${client},refuses-on-timeout`);
  expect(blamedIn(run.result), run.text).toEqual(['post hooks/unclear-as-refusal']);
});

test('the whole silence passes on the clock of a process that has no timeout', async () => {
  const { run, wasAhead } = await tested('module', 'no-timeout');
  expect([run.exitCode, wasAhead], run.text).toEqual([0, true]);
});

test('hooks whose service minds their clock pass in real time, and the report says so', KNOWN, async () => {
  const { run, wasAhead } = await tested('function', 'checks-time');
  expect([run.exitCode, wasAhead, wasPlayedAgain(run)], run.text).toEqual([0, true, true]);
  expect(warningsIn(run)).toEqual([]);
});

test('hooks that take only their first timeout for a refusal get a warning', KNOWN, async () => {
  let timeouts = 0;
  const refusingOnce: CreateHooks = async (setting) => {
    const hooks = await createHooks(setting);
    return {
      ...hooks,
      async post(call) {
        try {
          return await hooks.post(call);
        } catch (error) {
          if (++timeouts === 1) return 'refused';
          throw error;
        }
      },
    };
  };
  const { run } = await tested('function', 'fetch', refusingOnce);
  expect(warningsIn(run), run.text).toEqual(['failed-on-moved-clock:hooks-post-meets-silence']);
});

test('a service that wants rising timestamps from a process fails no later case', KNOWN, async () => {
  const { run, wasAhead } = await tested('module', 'rising-time', createHooks, ['post', 'lookup']);
  expect([run.exitCode, wasAhead], run.text).toEqual([0, true]);
});

test('hooks that do not start on the clock pass in real time', async () => {
  const { provider } = await serviceFor('fetch');
  const command = `test -z "$FINALITY_CLOCK" && node '${PROGRAMS}/over-stdio.mjs' '${HOOKS}'`;
  const run = await runConformance('sink', `hooks:stdio:${command}`, {
    provider,
    cases: ['hooks-plain', 'hooks-post-meets-silence'],
  });
  expect(
    run.result.cases.map(({ verdict }) => verdict.verdict),
    run.text,
  ).toEqual(['passed', 'passed']);
});

test(
  'an id generator that outlives the case, and throws if time goes backwards, fails no later case',
  KNOWN,
  async () => {
    let latest = 0;
    const withIds: CreateHooks = async (setting) => {
      const hooks = await createHooks(setting);
      return {
        ...hooks,
        post(call) {
          if (Date.now() < latest) throw new Error('the clock has moved backwards');
          latest = Date.now();
          return hooks.post(call);
        },
      };
    };
    const { run, wasAhead } = await tested('function', 'fetch', withIds, ['post', 'lookup']);
    expect([run.exitCode, wasAhead], run.text).toEqual([0, true]);
  },
);

test('a broken invariant fails the first run, since a second run would ignore it', KNOWN, async () => {
  const { provider, received } = await serviceFor('fetch,retries');
  const always = (): boolean => !received.some(({ isRetry }) => isRetry);
  const run = await runConformance('hooks', createHooks, { provider, always, cases: ['hooks-post-meets-silence'] });
  expect(blamedIn(run.result), run.text).toEqual(['post hooks/wrong-balance']);
});
