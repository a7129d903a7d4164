/** Draft files of the gate and of sagas, in every command that takes a draft. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, test } from 'vitest';
import { createMachine } from 'xstate';
import { folder } from '../bin/folder.ts';

const example = (name: string): string => fileURLToPath(new URL(`../../examples/${name}`, import.meta.url));
const HOTEL = example('a2a/hotel.task.json');
const FREES = example('gate-drafts/patience-frees.ts');
const { finality, written, path, remove } = folder();
afterAll(remove);

const FAMILIES = [
  ['gate', HOTEL, FREES, example('gate-drafts/patience.ts'), 'GATE-TIMEOUT'],
  [
    'saga',
    example('workflows/order-payment-shipment.workflow.json'),
    example('saga-drafts/deadline-fails-the-step.ts'),
    example('saga-drafts/deadline.ts'),
    'SAGA-LEAK',
  ],
] as const;

describe.each(FAMILIES)('a draft of the %s with a new timer', (family, document, wrong, right, property) => {
  test('fails in threads, and the failure replays only under its file', () => {
    const { code, out } = finality(['sim', document, '--draft', wrong, '--runs', '200', '--workers', '2']);
    expect([code, out]).toEqual([1, expect.stringContaining(property)]);
    const [, id = ''] = /finality replay (\S+)/.exec(out) ?? [];
    expect(finality(['replay', id])).toMatchObject({ code: 65, err: expect.stringContaining(`--draft ${wrong}`) });
    expect(finality(['replay', id, '--draft', wrong]).code).toBe(1);
    expect(finality(['replay', id, '--draft', right]).code).not.toBe(1);
  });

  test('can be begun with draft init', () => {
    expect(finality(['draft', 'init', `${family}.ts`, '--extends', `${family}-published`]).code).toBe(0);
    /** With the changes that the starter suggests. */
    const file = written(`${family}.ts`, readFileSync(join(path, `${family}.ts`), 'utf8').replaceAll('    // ', ''));
    const shown = JSON.parse(finality(['draft', 'show', file, '--json']).out);
    expect(shown.from).toMatch(`${family}-published`);
    expect(shown.rules).toContainEqual(expect.objectContaining({ rule: 'onTimeout' }));
    expect(shown.machines).toHaveLength(1);
    expect(Object.keys(shown.definitions)).toEqual(Object.keys(shown.charts));
    for (const definition of Object.values(shown.definitions))
      expect(Object.keys(createMachine(definition as never).states)).not.toEqual([]);
  });
});

test('verify catches a budget that a new timer frees, and check finds the same in its trace', () => {
  const { code, out } = finality(['verify', HOTEL, '--draft', FREES, '--no-closure']);
  expect([code, out]).toEqual([1, expect.stringMatching(/GATE-TIMEOUT.*timer "patience"/s)]);
  const [, id = ''] = /finality replay (\S+)/.exec(out) ?? [];
  expect([FREES, 'gate-reference'].map((draft) => finality(['replay', id, '--draft', draft]).code)).toEqual([1, 0]);
  const trace = `.finality/failures/${id}.trace.ndjson`;
  for (const more of [[], ['--draft', FREES]])
    expect(finality(['check', trace, ...more])).toMatchObject({
      code: 1,
      out: expect.stringContaining('GATE-TIMEOUT'),
    });
});

test('compare shows what that timer breaks', () => {
  const { code, out } = finality(['compare', 'gate-reference', FREES, '--on', HOTEL, '--workers', '1']);
  expect([code, out]).toEqual([1, expect.stringMatching(/^broken .*\(GATE-TIMEOUT\) +in 4 steps/m)]);
});

test('a file that only sets a switch is the draft of that name, and no draft of composites', () => {
  const file = written(
    'gate-draft.ts',
    `import { defineDraft } from 'composite-finality';
export default defineDraft({ extends: 'gate-reference', switches: { idrev_effect: 'release' } });`,
  );
  expect(finality(['verify', HOTEL, '--draft', 'gate-draft.ts', '--no-closure'])).toMatchObject({
    code: 1,
    out: expect.stringContaining('GATE-IDREV'),
    err: expect.stringContaining('is gate-reference+idrev_effect=release'),
  });
  expect(finality(['compare', 'reference', file])).toMatchObject({
    code: 65,
    err: expect.stringContaining('it extends gate-reference, which is no draft of composites'),
  });
});
