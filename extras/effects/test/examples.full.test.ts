/** Third-party packages under the search. */
import { chmodSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { OlderFile } from '../../../conformance/harness/effects-file/migration/older-schema.ts';
import type { EffectsOptions } from '../../../extras/effects/library/test-effects.ts';
import type { ConformanceResult } from '../../../properties/results/result.ts';
import { Postgres, serverFolder } from '../../../test/postgres.ts';
import { sizeOf } from '../../../test/search.ts';
import { EXAMPLES, installExamples } from './examples.ts';
import { causeOf } from './sentences.ts';
import { failedIn, fileOf, only, reasonIn, tester } from './tested.ts';

const { tested } = tester();
beforeAll(installExamples);

function example(
  name: string,
  env: Record<string, string>,
  changes: Partial<OlderFile> = {},
  options?: EffectsOptions,
) {
  const file = fileOf(name, EXAMPLES);
  const PATH = `${join(EXAMPLES, 'node_modules', '.bin')}${delimiter}${process.env.PATH}`;
  return tested({ ...file, passEnv: [], env: { ...file.env, PATH, ...env }, ...changes }, options);
}

const findingOf = ({ cases }: ConformanceResult, id: string) => cases.find((each) => each.id === id)?.finding;

it('server-memory loses one of two writes that it has acknowledged', async () => {
  const { result } = await example('memory', {}, only('overlap-other'));
  expect(failedIn(result)).toEqual(['EFFECT-ACK.entity']);
});

describe('a checkout on stripe', () => {
  it('with keys left to the client pays twice after a kill', async () => {
    const { result } = await example('checkout', { STYLE: 'plain' }, only('kill-after', 'reply-lost'));
    expect(findingOf(result, 'SAGA-DOUBLE.pay')?.cause).toMatch(
      causeOf('twice/new-key', { when: /after the restart .*/ }),
    );
  });

  it('with its own keys leaves money taken, and with two faults is paid without a seat', async () => {
    const { result } = await example(
      'checkout',
      { STYLE: 'keyed' },
      only('reply-cut', 'refused', 'down', 'kill-after'),
      { depth: 2 },
    );
    expect(failedIn(result)).toEqual(['SAGA-SUCCESS.seat', 'SAGA-LEAK.pay', 'SAGA-LEAK.seat']);
    expect(reasonIn(result, 'SAGA-SUCCESS.seat')).toBe('missing/stored-success');
    expect(findingOf(result, 'SAGA-SUCCESS.seat')?.faults).toMatch(
      /^\S+ at pay.commit#1, then kill-after at seat.undo#1$/,
    );
  });

  it('holds when it is careful', async () => {
    const options = sizeOf<EffectsOptions>({
      sample: { depth: 1, only: 'kill-after,reply-lost,needs-action' },
      whole: { depth: 2, timeBudget: 240 },
    });
    const { exitCode, text } = await example('checkout', { STYLE: 'careful' }, {}, options);
    expect(exitCode, text).toBe(0);
  });

  it.each([
    ['stripe-22', true],
    ['stripe', false],
  ])('with retries off and %s authorizes twice: %s', async (CLIENT, isTwice) => {
    const { result, exitCode } = await example('checkout', { CLIENT, RETRIES: '0' }, only('reply-lost'));
    expect([exitCode, failedIn(result).includes('SAGA-DOUBLE.pay')]).toEqual([1, isTwice]);
  });
});

it('server-filesystem loses one of two edits that it has acknowledged', async () => {
  const { result } = await example('filesystem', {});
  expect(failedIn(result)).toEqual(['EFFECT-ACK.line']);
});

it('a service behind express-idempotency charges twice', async () => {
  const { result, text } = await example('pay', {}, only('overlap', 'repeat', 'restart', 'reply-lost'));
  expect(failedIn(result), text).toEqual(['SAGA-DOUBLE.charge']);
  expect(findingOf(result, 'SAGA-DOUBLE.charge')).toMatchObject({
    faults: 'restart at pay.do/do#1',
    others: [{ faults: 'reply-lost at pay.do/charge.do#1' }],
  });
});

describe.each([
  ['python', 'SAGA-DOUBLE.charge'],
  ['java', 'SAGA-DOUBLE.charge'],
  ['agent', 'SAGA-DOUBLE.refund'],
  ['tools', 'EFFECT-HINT.refund'],
])('%s', (name, label) => {
  it('has a second effect after a lost reply, and none with a key', async () => {
    const faults = only('reply-lost', 'refused', 'hang-up');
    const { result, text } = await example(name, {}, faults);
    expect(failedIn(result), text).toEqual([label]);
    const keyed = await example(name, { KEYED: '1' }, faults, { failOnWarnings: true });
    expect(keyed.exitCode, keyed.text).toBe(0);
  });
});

it('the agent reaches its tools over HTTP too', async () => {
  const services = { program: { run: 'node agent.mjs {order}' }, tools: { env: 'TOOLS_URL', key: 'argument:key' } };
  const { exitCode, text } = await example('agent', { KEYED: '1' }, { services, ...only('reply-lost', 'refused') });
  expect(exitCode, text).toBe(0);
});

describe('on PostgreSQL', () => {
  let postgres: Postgres;
  beforeAll(async () => {
    postgres = await Postgres.start(serverFolder() ?? '');
    /** A contained program has no special rights to the folders of other users. */
    chmodSync(postgres.folder, 0o755);
  });
  afterAll(() => postgres.stop());
  const onDatabase = async (
    name: string,
    database: string,
    env: Record<string, string>,
    faults: Partial<OlderFile>,
  ) => {
    const DATABASE_URL = (await postgres.create(database)).replace('@/', '@localhost/');
    return example(name, { DATABASE_URL, ...env }, { allow: [join(postgres.folder, '.s.PGSQL.5432')], ...faults });
  };

  it('LangGraph runs a step again after a kill, and with durability "sync" never one that had finished', async () => {
    const usual = await onDatabase('graph', 'usual', {}, only('kill-after'));
    expect(failedIn(usual.result), usual.text).toEqual([
      'SAGA-DOUBLE.order',
      'SAGA-DOUBLE.payment',
      'SAGA-DOUBLE.shipment',
    ]);
    const sync = await onDatabase('graph', 'sync', { DURABILITY: 'sync' }, only('kill-before'));
    expect(sync.exitCode, sync.text).toBe(0);
  });

  it('the first DBOS workflow of the starter survives kills, and takes a call without a reply for a failure', async () => {
    const { result, text } = await onDatabase('dbos', 'dbos', {}, only('kill-after', 'deaf'));
    expect(failedIn(result), text).toEqual(['SAGA-LEAK.order', 'SAGA-LEAK.payment', 'SAGA-LEAK.shipment']);
    expect(result.search?.levels[1]).toMatchObject({ ran: 6, failed: 3 });
  });
});
