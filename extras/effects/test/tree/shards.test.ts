import { expect, test } from 'vitest';
import { withFailuresOf } from '../../../../extras/effects/search/tree/shards.ts';

const run = (struck: number[], broken: string[]) => ({
  points: [],
  struck,
  broken,
  unjudged: null,
  ending: '',
  history: '',
});

test('a merge follows the shard that has met a failure at its second try to reach the fault', () => {
  const [missed, failed, passed] = [run([], []), run([0], ['double']), run([0], [])];
  const units = [
    { key: 'play 0 of late at pay#1', value: missed },
    { key: 'play again of late at pay#1', value: failed },
    { key: 'play 0 of down at pay#1', value: missed },
  ];
  const journal = withFailuresOf([{ units }], { recalled: () => passed, keep: () => {} });
  expect(units.map(({ key }) => journal.recalled(key))).toEqual([missed, failed, passed]);
});
