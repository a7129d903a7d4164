/** The logs of seeded runs: those of right models raise no alarm, and those of wrong ones do. */
import { expect, test } from 'vitest';
import payment from '../../../../../examples/parties/payment.ts';
import register from '../../../../../examples/systems/abd-register.ts';
import { observedCommit } from '../../../../../examples/systems/observed-commit.ts';
import refinement from '../../../../../examples/systems/two-phase-refinement.ts';
import secondVote from '../../../../../examples/systems/two-phase-refinement-second-vote.ts';
import { sampleOf } from '../../../../../test/search.ts';
import { runsOf, verdictsOn } from './logs.ts';

const SEEDS = Array.from({ length: 250 }, (_, seed) => seed);

test.each([
  ['atomicity', observedCommit()],
  ['TCommit', refinement],
  ['linearizable', register],
  ['once', payment],
])('%s holds in the logs of right runs', (property, system) => {
  const runOf = runsOf(system);
  const seeds = sampleOf(SEEDS, 10);
  const all = seeds.map((seed) => verdictsOn(system, runOf(seed), true));
  expect(all.flatMap(Object.values).filter((verdict) => verdict !== 'held' && verdict !== 'left out')).toEqual([]);
  expect(all.filter((verdicts) => verdicts[property] === 'held')).toHaveLength(seeds.length);
});

test.each([
  ['atomicity', observedCommit('stale vote')],
  ['progress', observedCommit('silent timeout')],
  ['TCommit', secondVote],
])('%s is violated in the logs of some wrong run', (property, system) => {
  const runOf = runsOf(system);
  expect(SEEDS.some((seed) => verdictsOn(system, runOf(seed, 40), true)[property] === 'violated')).toBe(true);
});
