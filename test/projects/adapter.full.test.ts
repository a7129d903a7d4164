/** `examples/adapter` on the packed package, as it is and with ordinary bugs. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { npm } from '../installed.ts';
import { packInto } from '../packed.ts';
import { harmOf, pattern } from '../sentences.ts';
import { namesOf, Project } from './project.ts';

const home = mkdtempSync(join(tmpdir(), 'finality-adapter-'));
const project = new Project(join(home, 'adapter'));
const VITEST = 'vitest run --reporter=default --reporter=json';
const RETRY = '() => authorize(fields, fields.key)';
const NEW_KEY = '() => authorize(fields, crypto.randomUUID())';

beforeAll(() => {
  project.copy('examples/adapter');
  npm(['install', '--prefer-offline', '--save-dev', packInto(home)], project.folder);
});
afterAll(() => rmSync(home, { recursive: true, force: true }));

const failuresOf = (name: string) =>
  project
    .test(`${VITEST} -t '${name}'`, 1)
    .flatMap(({ failureMessages }) => failureMessages.map((each) => each.replace(/\s+/g, ' ')));
const withSeed = () =>
  project.edit('hooks.spec.mjs', 'const options', 'fc.configureGlobal({ seed: 1, numRuns: 20 }); $&');

test('the adapter passes', () => {
  withSeed();
  expect(namesOf(project.test(VITEST), 'passed')).toEqual(
    expect.arrayContaining([
      'hooks conformance hooks-time',
      'hooks conformance the cases for hooks whose provider or books the test sees hooks-post-meets-faults',
      'survives the faults that fast-check draws',
    ]),
  );
});

test.each([
  ['reserve', 'hooks/wrong-balance', 'the reply was lost', RETRY, NEW_KEY],
  ['reserve', 'hooks/unclear-as-refusal', '', RETRY, "() => ({ status: 'declined' })"],
  [
    'post',
    'hooks/wrong-balance',
    'capture: the request was lost',
    /capture`, \{ method: 'POST' \}\)/,
    "$&.catch(() => ({ status: 'captured' }))",
  ],
  ['lookup', 'hooks/failure-as-absent', '', 'payment = await find(key)', '$&.catch(() => {})'],
])('%s fails with %s', (hook, code, step, from, to) => {
  project.edit('hooks.mjs', from, to);
  project.edit('hooks.spec.mjs', '...options', `$&, cases: ['hooks-${hook}-meets-faults']`);
  expect(failuresOf('conformance')).toEqual([expect.stringMatching(pattern`${harmOf(code, { hook })}.*${step}`)]);
});

test('fast-check shrinks the new idempotency key to one fault', () => {
  project.edit('hooks.mjs', RETRY, NEW_KEY);
  withSeed();
  const [, counterexample = ''] = /Counterexample: (.*?) Shrunk/.exec(failuresOf('fast-check').join()) ?? [];
  expect(JSON.parse(counterexample)[0].steps).toMatchObject([{ at: 'key-1 request of reserve#1' }]);
});
