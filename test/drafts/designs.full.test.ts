/** Drafts as files, each wrong one beside a right one that differs in as little: both commands say what is wrong, and nothing of the right one. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { ClaimName } from '../../model/composite/claims.ts';
import type { PropertyId } from '../../properties/property.ts';
import { KNOWN } from '../known.ts';
import { sampleOf } from '../search.ts';
import { breaks, draftOf, simulated, verified } from './verdicts.ts';

/** What each leaves out or does too early, and the properties that say so. */
const GIVEN: readonly (readonly [file: string, twin: string, what: string, falls: readonly PropertyId[]])[] = [
  ['d05-compensate-while-closing', 'd05-twin', "C' goes out while COMMIT is still closing", ['REDRIVE']],
  ['d06-unknown-silent', 'd06-twin', "a C' that has failed is never told", ['CLOSE']],
  ['d15-no-deadline', 'd15-twin', 'the coordinator waits for votes without a deadline', ['TB']],
  ['d17-reservation-evaporates', 'd17-twin', 'a reservation is gone without a word', ['T1', 'NoSplit']],
];

/** One kind of mishap: enough for these, and quick. */
const FEW = { childCrashes: 0, logOutages: 0, lostReplies: 'none', coordinatorCrashes: 1 } as const;

describe.each(GIVEN)('%s', (file, _twin, what, falls) => {
  test(`finality sim notices that ${what}`, () => {
    expect(simulated(draftOf(`given/${file}`), 8_000).violated).toEqual(expect.arrayContaining([...falls]));
  });
});

describe.each(sampleOf(GIVEN, 4, 1))('%s in both engines', (file, twin, what, falls) => {
  test(`finality verify notices too that ${what}`, async () => {
    expect((await verified(draftOf(`given/${file}`), FEW)).violated).toEqual(expect.arrayContaining([...falls]));
  });

  test('a right draft that differs in as little is green in both', async () => {
    const draft = draftOf(`given/${twin}`);
    expect(simulated(draft, 4_000)).toEqual({ violated: [], open: [] });
    expect(await verified(draft, FEW)).toEqual({ violated: [], open: [] });
  });
});

/** By a model that knew only the pages and `--help`: the claims that each breaks, written down before the first run; none: it is right. */
const LABELS: Readonly<Record<string, readonly string[]>> = JSON.parse(
  readFileSync(new URL('../corpus/drafts/designs/expected.json', import.meta.url), 'utf8'),
);
/** Where another claim falls than the label says, with the reason. */
const NOTICED_ELSEWHERE: Readonly<Record<string, ClaimName>> = {
  /** No receipt is wrong and nothing stays open, as the timer of the promise ends it; the handle has lived too long all the same (LIFE). */
  'late-prepare-accepted': 'effects',
};

const WRONG = Object.entries(LABELS).filter(([, claims]) => claims.length > 0);
const RIGHT = Object.entries(LABELS).filter(([, claims]) => claims.length === 0);

describe('model-written designs', () => {
  for (const [name, expected] of [...WRONG, ...sampleOf(RIGHT, 3)])
    test(`drafts/designs/${name} breaks [${expected}]`, expected.length > 0 ? KNOWN : {}, () => {
      const draft = draftOf(`../corpus/drafts/designs/${name}`);
      const few = simulated(draft, 1_000);
      if (expected.length === 0) return expect(few.violated).toEqual([]);
      const claims = [NOTICED_ELSEWHERE[name] ?? expected].flat();
      expect(breaks(few, claims) || breaks(simulated(draft, 8_000), claims)).toBe(true);
    });
});
