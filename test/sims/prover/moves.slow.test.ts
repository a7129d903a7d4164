/** The concrete search is the oracle of the abstraction: every state that it reaches has all its views in the invariant. */
import { expect, test } from 'vitest';
import { GATE_FAMILY } from '../../../model/delegation/draft.ts';
import { delegationFrom } from '../../../runs/inputs/delegated-task.ts';
import { taskExample } from '../../../runs/inputs/examples.ts';
import type { Act } from '../../../sims/composite/act.ts';
import type { Assembly } from '../../../sims/model-checker/assembly.ts';
import { PLAIN_SEARCH } from '../../../sims/model-checker/search/options.ts';
import { searchingStates } from '../../../sims/model-checker/search/search.ts';
import { runToCompletion } from '../../../sims/model-checker/slices.ts';
import { StateSpace } from '../../../sims/model-checker/successors/state-space.ts';
import type { Problem } from '../../../sims/prover/problem.ts';
import { compositeAssembly } from '../../../sims/systems/composite/model-checked/assembly.ts';
import { plainAct } from '../../../sims/systems/composite/model-checked/searchable.ts';
import { withEveryBudgetSetTo } from '../../../sims/systems/composite/proved/faults.ts';
import { actWithEveryKindOfChild, problemsOf } from '../../../sims/systems/composite/proved/problems.ts';
import { delegationAssembly } from '../../../sims/systems/delegation/model-checked/assembly.ts';
import { DELEGATION_BOUNDS } from '../../../sims/systems/delegation/model-checked/bounds.ts';
import { provableGate } from '../../../sims/systems/delegation/provable.ts';
import { draftOf } from '../../drafts/verdicts.ts';
import { fullRows } from '../../level.ts';
import { sampleOf } from '../../search.ts';
import { allowing, invariantOf, named } from './proofs.ts';

/** How many views of concrete states the invariant lacks. Both sides number their states themselves, so names translate. */
function uncovered(problem: Problem, concrete: Assembly, deadMessages = true): number {
  const { moves, views } = invariantOf({ ...problem, claims: [] });
  const ours = moves.states.machines;
  const rows = new StateSpace(
    { ...concrete, ...(ours.assembly.observer && { observer: ours.assembly.observer }) },
    { deadMessages },
  );
  const theirs = rows.machines;
  const pairs = new Set<number>();
  const visit = (state: Int32Array) => {
    for (let child = 1; child < state.length; child++)
      pairs.add((state[0] as number) * 2 ** 24 + (state[child] as number));
  };
  expect(runToCompletion(searchingStates(rows, { ...PLAIN_SEARCH, symmetry: true, visit })).ended).toBe('complete');
  expect(pairs.size).toBeGreaterThan(50);
  const state = (role: 'head' | 'leg' | 'child' | 'log' | 'operator', number: number) =>
    ours[role]?.keys.indexOf(theirs[role]?.keys[number] as string) ?? 0;
  const access = (number: number) => ours.pendingAccesses.idOf(theirs.pendingAccesses.get(number));
  const sent = (link: 'toChild' | 'toLeg', bits: number) =>
    theirs[link].messagesOf(bits).reduce((all, each) => ours[link].with(all, each), 0);
  const kinds = theirs.kinds.map((kind) =>
    ours.kinds.findIndex((each) => JSON.stringify(each) === JSON.stringify(kind)),
  );
  const byKey = new Map(views.map((view) => [`${view.heads} ${view.shared} ${view.local}`, view]));
  return [...pairs].filter((pair) => {
    const [whole, tuple] = [rows.globals.get(Math.floor(pair / 2 ** 24)), rows.locals.get(pair % 2 ** 24)];
    const { heads, shared, local } = moves.states.viewOf(
      {
        ...whole,
        heads: whole.heads.map((head) => ({
          ...head,
          state: state('head', head.state),
          pending: access(head.pending),
        })),
        composites: whole.composites.map((part) => ({ ...part, log: state('log', part.log) })),
        operator: state('operator', whole.operator),
        orphanedWrites: whole.orphanedWrites.map(access).sort((a, b) => a - b),
        logDown: false,
      },
      {
        ...tuple,
        kind: kinds[tuple.kind] as number,
        legs: tuple.legs.map((leg) => state('leg', leg)),
        child: state('child', tuple.child),
        pending: access(tuple.pending),
      },
    );
    const view = byKey.get(`${heads} ${shared} ${local}`);
    return (
      view === undefined ||
      (sent('toChild', tuple.toChild) & ~view.toChild) !== 0 ||
      (sent('toLeg', tuple.toLeg) & ~view.toLeg) !== 0
    );
  }).length;
}

const MANY = 'usual,refusal,store-down,at-once,attack,revocation,stop,operator,impatience,replica,log-restart,collect';
const quorum: Act = { ...plainAct(3), joinRule: 'QUORUM(2)' };
const mail: Act = {
  ...plainAct(3),
  children: plainAct(3).children.map((child, index) => ({ ...child, noPrepare: index === 2 })),
};

type Row = readonly [draft: string, faults: string, act: Act, access?: 'split'];
const SMALL_ROWS: readonly Row[] = [
  ['reference', 'child-crash=2,log-outage', plainAct(1), 'split'],
  ['reference', 'coordinator-crash,loss', plainAct(2)],
  ['reference', 'refusal', plainAct(3)],
  ['reference', 'operator,stop,revocation', plainAct(1, 1)],
  ['reference+profile=mitigation_cdl', 'refusal', quorum],
];

const LARGE_ROWS: readonly Row[] = [
  ['reference', 'coordinator-crash=2,child-crash=2,log-outage,loss', plainAct(1), 'split'],
  ['reference', 'usual', plainAct(2)],
  ['reference', 'usual', plainAct(3)],
  ['reference', MANY, plainAct(1)],
  ['reference', 'stop=2,refusal,coordinator-crash', plainAct(2, 1)],
  ['reference', 'coordinator-crash,child-crash=2', plainAct(2), 'split'],
  ['reference', 'second-coordinator,coordinator-crash', plainAct(2)],
  ['reference+coordinator=rogue', 'rogue=3', plainAct(2)],
  ['reference+profile=mitigation_cdl', 'refusal,coordinator-crash', mail],
  ['reference+profile=mitigation_nocdl', 'refusal,operator', plainAct(2)],
  ['published', 'usual', plainAct(2)],
  ...['M-14', 'M-17', 'M-20', 'M-30', 'M-49'].map((id): Row => [`reference+${id}`, 'refusal', plainAct(3)]),
  ['unbounded/three-votes', 'none', plainAct(4)],
  ['unbounded/third-crash', 'child-crash=4', plainAct(2)],
  ['../corpus/drafts/designs/log-checks-votes', 'usual,refusal', plainAct(2)],
  ...['precommit', 'lease', 'read-only-vote', 'last-resource-commit'].map(
    (name): Row => [`../../examples/drafts/${name}`, 'refusal', plainAct(3)],
  ),
];

const ROWS = [...SMALL_ROWS, ...fullRows(sampleOf(LARGE_ROWS, 5, 1))];

test.each(ROWS.map((row) => [row[0], row[1], row[2].children.length, row] as const))(
  '%s with %s and %i children',
  (name, faults, _, [, , act, access]) => {
    const draft = name.includes('/') ? draftOf(name) : named(name);
    const bounds = allowing(faults, access);
    const problems = problemsOf(draft, actWithEveryKindOfChild(act), withEveryBudgetSetTo(bounds, 1)).filter(
      ({ goal }) => goal === undefined,
    );
    /** Monitors have an invariant only if they hold. */
    for (const problem of name === 'reference' && faults === 'usual' && act.children.length === 2
      ? problems
      : problems.slice(0, 1))
      expect(uncovered(problem, compositeAssembly(draft, act, bounds, []))).toBe(0);
  },
);

test('the gate, with every message kept and more faults than its search has', () => {
  const [draft, task] = [GATE_FAMILY.reference, delegationFrom(taskExample('hotel'))];
  const problem = provableGate(draft, [task]).settings[0]?.problems[0] as Problem;
  expect(uncovered(problem, delegationAssembly(draft, task, { ...DELEGATION_BOUNDS, revocations: 2 }, []), false)).toBe(
    0,
  );
});

test.each([
  ['other children', (problem: Problem): Problem => ({ ...problem, hasOneChild: true })],
  [
    'counts',
    (problem: Problem): Problem => ({
      ...problem,
      conditions: problemsOf(named('reference'), plainAct(3), allowing('none'))[0]?.conditions ?? [],
    }),
  ],
])('an abstraction that forgets %s is noticed', (_, mutant) => {
  const [draft, act, bounds] = [named('reference+M-30'), plainAct(2), allowing('none')];
  const problem = problemsOf(draft, actWithEveryKindOfChild(act), bounds)[0] as Problem;
  expect(uncovered(mutant(problem), compositeAssembly(draft, act, bounds, []))).toBeGreaterThan(0);
});
