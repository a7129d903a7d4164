/** The checker accepts what the fixpoint finds, and rejects it after any damage. */
import { readdirSync, readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { property } from '../../../properties/registry.ts';
import { runToCompletion } from '../../../sims/model-checker/slices.ts';
import { checkingProof } from '../../../sims/prover/checker/invariant.ts';
import type { Problem, ViewClaim } from '../../../sims/prover/problem.ts';
import { Fixpoint } from '../../../sims/prover/search/fixpoint.ts';
import { rankingsOf } from '../../../sims/prover/search/ranking.ts';
import { Moves } from '../../../sims/prover/views/moves.ts';
import type { Ranking, Rankings, View } from '../../../sims/prover/views/view.ts';
import { plainAct } from '../../../sims/systems/composite/model-checked/searchable.ts';
import { problemsOf } from '../../../sims/systems/composite/proved/problems.ts';
import { allowing, invariantOf, named } from './proofs.ts';

const problems = (draft: string, faults: string) => problemsOf(named(draft), plainAct(1, 1), allowing(faults));
const safety = invariantOf(problems('reference', 'refusal')[0] as Problem);
const check = (views: readonly View[]) => () => runToCompletion(checkingProof(safety.moves, views));

test('it runs no code of ours but its own and that of the views', () => {
  const folder = new URL('../../../sims/prover/checker/', import.meta.url);
  const source = readdirSync(folder)
    .map((file) => readFileSync(new URL(file, folder), 'utf8'))
    .join('');
  const imported = [...source.matchAll(/^import (?!type )[^;]* from '(.*)';/gm)].map(([, path]) => path as string);
  expect(imported).toContain('./ranks.ts');
  expect(imported.filter((path) => !/^\.(\.\/views)?\/[\w-]+\.ts$/.test(path))).toEqual([]);
});

test('it accepts the invariant in any order, and rejects it without any one view', () => {
  expect(check(safety.views.toReversed())).not.toThrow();
  for (const index of safety.views.keys()) expect(check(safety.views.toSpliced(index, 1))).toThrow('a view is missing');
});

test('it rejects a view that lacks a message, or stands twice', async () => {
  await fc.assert(
    fc.property(
      fc.constantFrom(...safety.views),
      fc.constantFrom('toChild' as const, 'toLeg' as const),
      (view, link) => {
        fc.pre(view[link] !== 0);
        expect(check(safety.views.with(view.index, { ...view, [link]: view[link] & (view[link] - 1) }))).toThrow(
          'a message is missing',
        );
        expect(check([...safety.views, view])).toThrow('listed twice');
      },
    ),
  );
});

test('it rejects closed views that do not imply the claim', () => {
  const problem = problems('reference+M-17', 'none')[0] as Problem;
  const claims: ViewClaim[] = [];
  const { moves, views } = invariantOf({ ...problem, claims });
  claims.push(...problem.claims.slice(0, 1));
  expect(() => runToCompletion(checkingProof(moves, views))).toThrow('a view breaks T1');
});

test('it rejects views from which a move violates a monitor', () => {
  const moves = new Moves({ ...(problems('reference+M-17', 'none')[1] as Problem), monitors: [property('I2')] });
  const fixpoint = new Fixpoint(moves);
  expect(runToCompletion(fixpoint.growingUntilClosed(Infinity))).toMatchObject({ ids: ['I2'] });
  expect(() => runToCompletion(checkingProof(moves, fixpoint.views))).toThrow('a move violates a monitor');
});

const closure = invariantOf(problems('reference', 'coordinator-crash,log-outage').at(-1) as Problem);
const rankings = rankingsOf(closure.moves, closure.fixpoint, closure.moves.problem.goal as ViewClaim) as Rankings;

test('it accepts the ranks of closure, and asks for them', () => {
  expect(() => runToCompletion(checkingProof(closure.moves, closure.views, rankings))).not.toThrow();
  expect(() => runToCompletion(checkingProof(closure.moves, closure.views))).toThrow('the goal has no ranks');
});

const replaced =
  (from: RegExp, to: string) =>
  ({ helpfulActions }: Ranking) => ({
    helpfulActions: new Map([...helpfulActions].map(([rank, action]) => [rank, from.test(action) ? to : action])),
  });

test.each<[string, keyof Rankings, (ranking: Ranking) => Partial<Ranking>]>([
  ['a move raises a rank', 'started', ({ ranks }) => ({ ranks: ranks.map((rank) => -rank) })],
  ['an open view has no helpful action', 'started', () => ({ helpfulActions: new Map() })],
  ['an open view has no helpful action', 'unstarted', () => ({ helpfulActions: new Map() })],
  ['a helpful action is not owed', 'started', replaced(/./, 'the coordinator restarts')],
  ['a helpful action keeps the rank', 'unstarted', replaced(/^deadline/, 'resend fires at the coordinator')],
])('it notices that %s (%s)', (flaw, which, damage) => {
  const damaged = { ...rankings, [which]: { ...rankings[which], ...damage(rankings[which]) } };
  expect(() => runToCompletion(checkingProof(closure.moves, closure.views, damaged))).toThrow(flaw);
});
