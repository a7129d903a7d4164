/** Every wrong model of the corpus goes through the commands as its author would run them, without an option. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { folder } from '../../bin/folder.ts';
import { isLeftOut } from '../../conformance/left-out.ts';
import { inTodaysThird } from '../../rotation.ts';
import { searchRows } from '../../search.ts';

const CORPUS = fileURLToPath(new URL('../../corpus/wrong-models/', import.meta.url));
const wrong = (kind: string) =>
  ['crashes-and-messages', 'timers-and-hidden-state'].flatMap((batch) =>
    Object.keys(JSON.parse(readFileSync(`${CORPUS}${batch}/expected.json`, 'utf8')))
      .filter((name) => name.startsWith(kind) && !isLeftOut(`wrong-models/${batch}`, name))
      .map((name) => `${batch}/${name}`),
  );

const { finality, remove } = folder();
afterAll(remove);

interface Row {
  readonly property: string;
  readonly verdict: string;
  readonly coordinator?: string;
}

const idsWith = (rows: readonly Row[] = [], wanted: string): readonly string[] =>
  rows
    .filter(({ verdict, coordinator }) => verdict === wanted && coordinator === undefined)
    .map(({ property }) => property);

/** What the reader says of a model that is wrong in itself. Any other refusal, as of a missing file or a wrong option, has caught nothing. */
const MISTAKE_OF_MODEL = /depends on|outside its context|by identity|a guard reads the error|it behaves as before/;

/** A command that refuses the file prints no result. */
function answersOf(...words: readonly string[]) {
  const { code, out, err } = finality([...words, '--json']);
  const isRefused = code === 65 && MISTAKE_OF_MODEL.test(err.replace(/\s+/g, ' '));
  if (!isRefused) expect([0, 1, 2], `${words.join(' ')}\n${err}`).toContain(code);
  const result = isRefused ? {} : JSON.parse(out);
  const rows: readonly Row[] | undefined = result.claims ?? result.properties;
  return {
    code,
    proved: [...idsWith(rows, 'proved'), ...(result.proved ?? []), ...(result.provedBeyondBounds?.properties ?? [])],
    broken: [...idsWith(rows, 'broken'), ...idsWith(rows, 'violated')],
  };
}

test.each(inTodaysThird(wrong('drafts')))('compare of %s', (name) => {
  expect(answersOf('compare', 'reference', `${CORPUS}${name}.mjs`).code).not.toBe(0);
});

test.each(searchRows(wrong('drafts')))(
  'no command proves what another breaks in %s',
  { timeout: 1_800_000 },
  (name) => {
    const file = `${CORPUS}${name}.mjs`;
    const [compared, verified, proof] = [
      answersOf('compare', 'reference', file),
      answersOf('verify', '--draft', file),
      answersOf('prove', '--draft', file),
    ];
    expect([compared.code, proof.code]).not.toContain(0);
    const all = [compared, verified, proof];
    const broken = all.flatMap((each) => each.broken);
    expect(all.map(({ proved }) => proved.filter((id) => broken.includes(id)))).toEqual([[], [], []]);
  },
);

test.each(wrong('systems'))('%s', (name) => {
  expect(answersOf('verify', `${CORPUS}${name}.mjs`).code).not.toBe(0);
});
