/** A failure that needs two sagas is told apart from one that each saga has by itself. */
import { readFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { runConformance } from '../../../../runs/library/conformance.ts';
import { folder } from '../../../../test/bin/folder.ts';

const STARTER = readFileSync(new URL('../../../../starters/saga.py', import.meta.url), 'utf8');
const { path, written, remove } = folder();
afterAll(remove);

/** Runs the starter, with each saga made by this body of the function `saga_for`. */
async function twoSagasWith(name: string, body: string) {
  const program = STARTER.replace(
    'def main():',
    `ONLY = Saga.__new__(Saga)\ndef saga_for(*fields):\n    ${body}\ndef main():`,
  ).replace('target=Saga(saga, begun, journal).run', 'target=saga_for(saga, begun, journal).run');
  written(name, program);
  const options = { cases: ['two-sagas-at-once'], jobs: 1 };
  const { result, text } = await runConformance('saga', `stdio:python3 '${path}/${name}'`, options);
  const [only] = result.cases;
  return { text, verdict: only?.verdict.verdict, codes: only?.reasons?.map(({ code }) => code) ?? [] };
}

test('with one object for all sagas, the cause says that one saga passes alone', async () => {
  const { text, codes } = await twoSagasWith('shared.py', 'ONLY.__init__(*fields); return ONLY');
  expect(codes, text).toContain('saga/passes-alone');
  expect(text).not.toMatch(/timer|keys/);
});

test('if each saga fails by itself, the cause does not say so', async () => {
  const { text, verdict, codes } = await twoSagasWith('idle.py', 'saga = Saga(*fields); saga.run = int; return saga');
  expect(verdict, text).toBe('failed');
  expect(codes).not.toContain('saga/passes-alone');
});

test('with an object for each saga, the case passes', async () => {
  const { text, verdict } = await twoSagasWith('right.py', 'return Saga(*fields)');
  expect(verdict, text).toBe('passed');
});
