/** The independent checker proves the reference, and nothing that is wrong or that it does not cover. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { check } from '../../checker/check.ts';
import { DamagedFile } from '../../checker/tables.ts';
import { CLAIMS, draftWithBug } from '../../runs/fast-check/claims.ts';
import { draftFrom } from '../../runs/inputs/documents.ts';
import { RIGHT_PROTOCOLS, WRONG_PROTOCOLS } from './small-protocols.ts';
import { tablesOf } from './tables-of.ts';

const PROVED = { proved: true };
const [{ file: SMALL }] = RIGHT_PROTOCOLS;

test('the four claims of the reference are proved, under stated assumptions', () => {
  const { claims, assumptions } = check(tablesOf(draftFrom('reference')));
  expect(claims).toEqual({ T1: PROVED, NoSplit: PROVED, 'NO-TIMEOUT-RELEASE': PROVED, T2: PROVED });
  expect(assumptions.join('\n')).toMatch(/never forged[\s\S]*A7/);
});

test.each([
  [draftWithBug(CLAIMS.atomicity), ['T1', 'NoSplit']],
  [draftWithBug(CLAIMS.closure), ['T2']],
  [draftWithBug(CLAIMS.noReleaseOnTimeout), ['NO-TIMEOUT-RELEASE']],
] as const)('the planted bug of %s costs the proof of %s', (name, broken) => {
  const { claims } = check(tablesOf(draftFrom(name)));
  for (const claim of broken) expect(claims[claim]).toEqual({ proved: false, reason: expect.stringMatching(/ may /) });
});

test.each(RIGHT_PROTOCOLS)('$claim is proved of a small right protocol', ({ claim, file }) => {
  expect(check(file).claims[claim]).toEqual(PROVED);
});

test.each(Object.entries(WRONG_PROTOCOLS))('nothing wrong is proved if %s', (_, { claim, file }) => {
  expect(check(file).claims[claim]).toEqual({ proved: false, reason: expect.stringMatching(/ may /) });
});

test.each([{ features: ['firstChild'] }, { features: ['of a later release'] }, { starts: { firstChild: 1 } }])(
  'nothing is proved of a file with %j',
  (change) => {
    const notCovered = { proved: false, reason: expect.stringMatching(/^Not covered/) };
    expect(Object.values(check({ ...SMALL, ...change }).claims)).toEqual(Array(4).fill(notCovered));
  },
);

test.each([
  [{ version: 2 }, /version must be 1/],
  [{ fold: [] }, /unknown field "fold"/],
  [{ machines: { ...SMALL.machines, leg: undefined } }, /machines\.leg must be an object/],
  [{ machines: { ...SMALL.machines, log: { ...SMALL.machines.log, events: [] } } }, /log\.transitions\[0\]\.event/],
  [{ folds: [{ event: { type: 'FOLD', count: -0 } }] }, /folds\[0\]\.event has a number that is/],
  [{ folds: [{ event: { type: 'FOLD', counts: [Infinity] } }] }, /folds\[0\]\.event has a number that is/],
])('a damaged file is refused with the place of the damage: %#', (change, message) => {
  expect(() => check({ ...SMALL, ...change })).toThrow(DamagedFile);
  expect(() => check({ ...SMALL, ...change })).toThrow(message);
});

test('the checker imports only its own files and the modules of Node', () => {
  const sources = readdirSync('checker').filter((name) => name.endsWith('.ts'));
  const imported = sources.flatMap((name) =>
    [...readFileSync(`checker/${name}`, 'utf8').matchAll(/(?<!')\b(?:from|import|require)\s*\(?\s*'([^']*)'/g)].map(
      ([, path = '']) => path,
    ),
  );
  expect(imported).toContain('./safety.ts');
  expect(imported.filter((path) => !/^(node:\w+|\.\/[\w-]+\.ts)$/.test(path))).toEqual([]);
});
