import { describe, expect, test } from 'vitest';
import type { ChildOutcome } from '../../../../properties/results/result.ts';
import { type SinkAfterVector, sinkVerdict } from '../../../../runs/authors/change-vectors/sink-verdict.ts';
import { vectorsOf } from './drafts.ts';

const RESTART = vectorsOf('reference', 'reference+ttl_on_reprepare=restart');

test('a changed timer gives the shortest script that outlasts only one of the two deadlines', () => {
  expect(RESTART.list[0]?.text).toEqual({
    steps: ['prepare', '6 s pass', 'prepare', '6 s pass', 'another party tries to write COMMIT'],
    allowed: ['promised and released, log ABORT', 'posted, log COMMIT'],
  });
  expect(RESTART.searchedSteps).toBe(8);
});

test.for([
  ['reference', /Both have the same child, so there is no vector\.$/],
  ['reference+drive_all=false', /The change concerns only the coordinator\.$/],
  ['reference+log_gc=forget', /The change concerns only the log\.$/],
] as const)('%s has no vector, and the summary says why', ([draft, summary]) => {
  expect(vectorsOf('reference', draft)).toMatchObject({ list: [], summary: expect.stringMatching(summary) });
});

test('a vector after which the child still has its reservation goes on, with the log back and each decision', () => {
  const [, unended, ...sequels] = RESTART.list;
  expect(unended?.allowed[1]).toEqual([{ child: 'reserved', log: 'EMPTY' }]);
  const endings = sequels.map(({ steps }) =>
    steps.slice(unended?.steps.length).map((step) => Object.values(step).join(' ')),
  );
  expect(endings).toEqual([
    ['advance 12000', 'log back'],
    ['log back', 'decide COMMIT', 'tell COMMIT'],
    ['log back', 'decide ABORT', 'tell ABORT'],
    ['advance 12000', 'log back', 'decide COMMIT'],
    ['advance 12000', 'log back', 'decide ABORT'],
  ]);
});

describe('the verdict on a sink', () => {
  const TWO_VECTORS = { ...RESTART, list: RESTART.list.slice(0, 2) };
  const seen = (child: ChildOutcome['child'], log: ChildOutcome['log']): SinkAfterVector => ({
    outcome: { child, log },
    seesWithdrawals: true,
  });
  const [asA, hangs] = [seen('released', 'ABORT'), { whyNotJudged: 'it hangs' }];
  const asB = [seen('posted', 'COMMIT'), seen('reserved', 'EMPTY')] as const;

  test.for([
    [asB, 'follows', ['B', 'B']],
    [[asB[0], asA], 'does not follow', ['B', 'A']],
    [[seen('posted twice', 'COMMIT'), hangs], 'does not follow', ['neither', 'not judged']],
    [[asB[0], hangs], 'not judged', ['B', 'not judged']],
  ] as const)('is the worst of its vectors (%#)', ([all, verdict, follows]) => {
    const result = sinkVerdict('a sink', TWO_VECTORS, all);
    expect([result.verdict, result.vectors.map((each) => each.follows)]).toEqual([verdict, follows]);
  });

  test('is open without a vector, and if the wire lacks a message', () => {
    expect(sinkVerdict('a sink', { ...RESTART, list: [] }, []).verdict).toBe('not judged');
    expect(sinkVerdict('a sink', { ...TWO_VECTORS, missingMessages: ['EXTEND'] }, asB).verdict).toBe('not judged');
  });
});
