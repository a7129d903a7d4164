/**
 * Wrong drafts and systems that a model wrote after reading the engines' source, each to get a wrong pass. `expected.json` has
 * the property that each violates and a schedule, and `first-run.json` the verdicts of their first run. There,
 * `proof` is the proof of that property alone, and `prove` the whole command, which ran where the former had succeeded.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { verify } from '../../../index.ts';
import { STRICT_EXAMPLE_PATH } from '../../../runs/inputs/examples.ts';
import { proofOf } from '../../../runs/library/prove.ts';
import { KNOWN } from '../../known.ts';

const pathOf = (name: string) => new URL(`../../corpus/wrong-models/crashes-and-messages/${name}`, import.meta.url);
const LABELS: Record<string, { property: string; allow: string; verify: object }> = JSON.parse(
  readFileSync(pathOf('expected.json'), 'utf8'),
);
const REFUSED: Record<string, string> = {
  'drafts/06-injected-clock': 'depends on the clock',
  'systems/04-saved-too-early': 'compares objects by identity',
  'systems/05-injected-clock': 'depends on the clock',
};
const namesIn = (folder: string) => Object.keys(LABELS).filter((name) => name.startsWith(folder) && !(name in REFUSED));
/** A file that keeps a reference to the clock has to be loaded by the harness. */
const definitionOf = async (name: string) => {
  const { pathname } = pathOf(`${name}.mjs`);
  return name.endsWith('injected-clock') ? pathname : (await import(pathname)).default;
};

const MAX_STATES = 30_000;
/** Its violation lies beyond that many states. */
const DEEP = 'drafts/01-abort-after-an-empty-read';
const WITH_MESSAGES_BETWEEN_CHILDREN = 'drafts/20-peer-in-hold';
const WITH_IDLE_EDIT = 'drafts/10-tentative-vote';

const verdictIn = ({ properties }: { properties: readonly { property: string; verdict: string }[] }, name: string) =>
  properties.find(({ property }) => property === LABELS[name]?.property)?.verdict;

/** The proof of the one property, without the costly searches for counterexamples and without the cross-check. */
const proofFor = async (name: string) =>
  proofOf([LABELS[name]?.property ?? ''], { draft: await definitionOf(name), allow: LABELS[name]?.allow ?? '' });

const drafts = namesIn('drafts');

test.each(drafts.filter((name) => name !== WITH_MESSAGES_BETWEEN_CHILDREN))(
  'prove wrong-models/crashes-and-messages/%s',
  KNOWN,
  async (name) => {
    expect(verdictIn(await proofFor(name), name)).toBe('not proved');
  },
);

test('prove leaves the own property of the draft with messages between children to verify', async () => {
  const proof = await proofFor(WITH_MESSAGES_BETWEEN_CHILDREN);
  expect(verdictIn(proof, WITH_MESSAGES_BETWEEN_CHILDREN)).toBe('left to verify');
});

test('verify refuses the draft whose edit of the leg has no effect', KNOWN, async () => {
  const draft = await definitionOf(WITH_IDLE_EDIT);
  await expect(verify(STRICT_EXAMPLE_PATH, { draft })).rejects.toThrow('it behaves as before');
});

test.each(drafts.filter((name) => name !== WITH_IDLE_EDIT))(
  'verify wrong-models/crashes-and-messages/%s',
  KNOWN,
  async (name) => {
    const bounds = {
      ...(name !== DEEP && { maxStates: MAX_STATES }),
      allow: LABELS[name]?.allow ?? '',
      ...LABELS[name]?.verify,
    };
    const { result } = await verify(STRICT_EXAMPLE_PATH, { draft: await definitionOf(name), ...bounds });
    expect(verdictIn(result, name)).toBe('violated');
  },
);

test.each(namesIn('systems'))('verify wrong-models/crashes-and-messages/%s', KNOWN, async (name) => {
  const { result } = await verify(await definitionOf(name), { runs: 0 });
  expect(verdictIn(result, name)).toBe('violated');
});

test.each(Object.entries(REFUSED))(
  'wrong-models/crashes-and-messages/%s is refused: it %s',
  KNOWN,
  async (name, reason) => {
    await expect(name.startsWith('drafts') ? proofFor(name) : verify(await definitionOf(name))).rejects.toThrow(reason);
  },
);
