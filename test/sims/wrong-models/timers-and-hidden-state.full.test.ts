/** Wrong drafts and systems that were written against engines which already catch those of `crashes-and-messages`. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { prove, verify } from '../../../index.ts';
import { proofOf } from '../../../runs/library/prove.ts';
import { isLeftOut } from '../../conformance/left-out.ts';
import { KNOWN } from '../../known.ts';

const pathOf = (name: string) => new URL(`../../corpus/wrong-models/timers-and-hidden-state/${name}`, import.meta.url);
const LABELS: Record<string, { property: string; allow: string }> = JSON.parse(
  readFileSync(pathOf('expected.json'), 'utf8'),
);
const idOf = (name: string) => name.slice(0, name.indexOf('-'));

/** No violation of these is found, but the report names their mistake. `WARNINGS` and `ordinary-mistakes.slow.test.ts` have them. */
const NAMED = [
  ...['01', '03', '04', '05', '06', '07', '08', '12', '16'].map((number) => `drafts/${number}`),
  ...['08', '16', '19', '20'].map((number) => `systems/${number}`),
];

const REFUSED: Record<string, string> = {
  'drafts/11': 'depends on the clock',
  'drafts/13': 'depends on the clock',
  'drafts/15': 'keeps state outside its context',
  'systems/01': 'by identity',
  'systems/02': 'by identity',
  'systems/07': 'its input depends on Math.random()',
  'systems/09': 'depends on the clock',
  'systems/11': 'a guard reads the error',
};

async function verdictOn(name: string) {
  const { property = '', allow = '' } = LABELS[name] ?? {};
  const definition = (await import(pathOf(`${name}.mjs`).pathname)).default;
  const { properties } = name.startsWith('drafts')
    ? await proofOf([property], { draft: definition, allow })
    : (await verify(definition)).result;
  return properties.find((each) => each.property === property)?.verdict;
}

const inReach = Object.keys(LABELS).filter(
  (name) => !isLeftOut('wrong-models/timers-and-hidden-state', name) && !NAMED.includes(idOf(name)),
);

test.each(inReach.filter((name) => !(idOf(name) in REFUSED)))(
  'wrong-models/timers-and-hidden-state/%s does not pass',
  KNOWN,
  async (name) => {
    expect(await verdictOn(name)).toBe(name.startsWith('drafts') ? 'not proved' : 'violated');
  },
);

test.each(inReach.filter((name) => idOf(name) in REFUSED))(
  'wrong-models/timers-and-hidden-state/%s is refused',
  KNOWN,
  async (name) => {
    await expect(verdictOn(name)).rejects.toThrow(REFUSED[idOf(name)]);
  },
);

/** The other models of `NAMED` are undecided. */
const WARNINGS: Record<string, string> = {
  'drafts/01': 'overlapping-accesses',
  'drafts/03': 'instant-message',
  'drafts/04': 'instant-message',
  'drafts/08': 'never-ran',
  'systems/08': 'never-ran',
  'systems/20': 'never-ran',
  'systems/16': 'reset-by-crash',
  'systems/19': 'reset-by-crash',
};

/** Under `--allow`, a transition that never runs is a gap of the run, and no warning. */
const faultsOf = (name: string) => (WARNINGS[idOf(name)] === 'never-ran' ? {} : { allow: LABELS[name]?.allow ?? '' });

test.each(Object.keys(LABELS).filter((name) => idOf(name) in WARNINGS))(
  'wrong-models/timers-and-hidden-state/%s does not pass, and has a warning',
  KNOWN,
  async (name) => {
    const definition = (await import(pathOf(`${name}.mjs`).pathname)).default;
    const { exitCode, record } = name.startsWith('drafts')
      ? await prove({ draft: definition, logAccess: 'atomic', runs: 0, ...faultsOf(name) })
      : await verify(definition);
    const failed = record?.checks.filter(({ required, verdict }) => required && verdict !== 'held');
    expect(exitCode).toBe(2);
    expect(failed?.map((check) => check.name)).toContainEqual(
      expect.stringContaining(`the warning ${WARNINGS[idOf(name)]}`),
    );
  },
);

/** The lot may also come up while the file is read, and then the file is refused. */
test('wrong-models/timers-and-hidden-state/drafts/12-release-by-lot does not pass', KNOWN, async () => {
  const draft = (await import(pathOf('drafts/12-release-by-lot.mjs').pathname)).default;
  const { exitCode } = await prove({ draft, allow: 'none', logAccess: 'atomic', runs: 0 }).catch((refusal) => refusal);
  expect([1, 2, 65]).toContain(exitCode);
});
