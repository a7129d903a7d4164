/**
 * Wrong drafts and systems that a model wrote after reading the engines' source, each to get a wrong pass. `expected.json` has
 * the property that each violates and a schedule, and `first-run.json` the verdicts of their first run. There,
 * `proof` is the proof of that property alone, and `prove` the whole command, which ran where the former had succeeded.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { verify } from '../../../index.ts';
import { STRICT_EXAMPLE } from '../../../runs/inputs/examples.ts';
import { proofOf } from '../../../runs/library/prove.ts';

const pathOf = (name: string) => new URL(`model-written/${name}`, import.meta.url);
const LABELS: Record<string, { property: string; allow: string; verify: object }> = JSON.parse(
  readFileSync(pathOf('expected.json'), 'utf8'),
);
const namesIn = (folder: string) => Object.keys(LABELS).filter((name) => name.startsWith(folder));
const definitionOf = async (name: string) => (await import(pathOf(`${name}.mjs`).pathname)).default;

const MAX_STATES = 30_000;
/** Its violation lies beyond that many states. */
const DEEP = 'drafts/01-abort-after-an-empty-read';
const WITH_MESSAGES_BETWEEN_CHILDREN = 'drafts/20-peer-in-hold';

const verdictIn = ({ properties }: { properties: readonly { property: string; verdict: string }[] }, name: string) =>
  properties.find(({ property }) => property === LABELS[name]?.property)?.verdict;

/** The proof of the one property, without the costly searches for counterexamples and without the cross-check. */
const proofFor = async (name: string) =>
  proofOf([LABELS[name]?.property ?? ''], { draft: await definitionOf(name), allow: LABELS[name]?.allow });

test.each(namesIn('drafts').filter((name) => name !== WITH_MESSAGES_BETWEEN_CHILDREN))('prove %s', async (name) => {
  expect(verdictIn(await proofFor(name), name)).toBe('not proved');
});

test('prove refuses the draft with messages between children', async () => {
  await expect(proofFor(WITH_MESSAGES_BETWEEN_CHILDREN)).rejects.toThrow('cannot be proved');
});

test.each(namesIn('drafts'))('verify %s', async (name) => {
  const bounds = {
    maxStates: name === DEEP ? undefined : MAX_STATES,
    allow: LABELS[name]?.allow,
    ...LABELS[name]?.verify,
  };
  const { result } = await verify(STRICT_EXAMPLE, { draft: await definitionOf(name), ...bounds });
  expect(verdictIn(result, name)).toBe('violated');
});

test.each(namesIn('systems'))('verify %s', async (name) => {
  const { result } = await verify(await definitionOf(name));
  expect(verdictIn(result, name)).toBe('violated');
});
