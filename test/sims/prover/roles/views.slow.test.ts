/** The generic engine is the oracle of the tables: each child of each state that it reaches has a view with the same chart states. */
import { expect, test } from 'vitest';
import type { CalledRoles } from '../../../../model/composite/called-roles.ts';
import { statePathOfKey } from '../../../../model/composite/changed-transitions.ts';
import type { Draft } from '../../../../model/composite/draft.ts';
import type { CompleteTable } from '../../../../model/machine/complete-table.ts';
import { MachineRefused } from '../../../../model/machine/machine-refused.ts';
import { Space } from '../../../../sims/generic/space.ts';
import { possibleStepsAt } from '../../../../sims/generic/walk.ts';
import type { Problem } from '../../../../sims/prover/problem.ts';
import { plainAct } from '../../../../sims/systems/composite/model-checked/searchable.ts';
import { withEveryBudgetSetTo } from '../../../../sims/systems/composite/proved/faults.ts';
import { actWithEveryKindOfChild, problemsOf } from '../../../../sims/systems/composite/proved/problems.ts';
import { draftForProof } from '../../../../sims/systems/open-composite/provable.ts';
import { systemOfSearch } from '../../../../sims/systems/open-composite/searches.ts';
import { invariantOf } from '../proofs.ts';
import { type Choices, draftWith } from './drafts.ts';
import { boundsOf } from './engines.ts';

const MOST_STATES = 6_000;

/** For each child of each reached state: the chart states of the head and of that child, and the value of the register. */
function reached(draft: Draft, faults: string): ReadonlySet<string> {
  const search = { act: plainAct(2), bounds: boundsOf(faults), mode: 'search', onlyOwn: false } as const;
  const space = new Space(systemOfSearch(draft, search, []).compiled, { isExact: false, symmetry: false });
  const { tables } = space.compiled;
  const start = space.start().state;
  const states = new Map([[start.join(), start]]);
  const found = new Set<string>();
  for (const state of states.values()) {
    const viewsOf = (role: string) =>
      tables.parties.flatMap(({ role: own }, party) =>
        own === role ? [tables.view(party, space.nodes.partyStates[party]?.[state[party] as number] as number)] : [],
      );
    const [head] = viewsOf('head');
    const [register] = viewsOf('register');
    // The tables have no register that is down, since a crash with its restart is one step there.
    if (register?.isUp !== false)
      for (const child of viewsOf('child')) found.add([head?.name, child.name, register?.context.value].join(' / '));
    if (states.size < MOST_STATES)
      for (const { next } of possibleStepsAt(space, state)) states.getOrInsert(next.join(), next);
  }
  return found;
}

type Tabled = Draft & { readonly calledRoles: CalledRoles };

interface Mutant {
  readonly ofDraft?: (draft: Tabled) => Tabled;
  readonly ofProblem?: (problem: Problem) => Problem;
}

function uncovered(choices: Choices, faults: string, { ofDraft, ofProblem }: Mutant = {}): readonly string[] {
  const draft = draftWith(choices);
  const tabled = draftForProof(draft);
  if (tabled instanceof MachineRefused) throw tabled;
  const [problem] = problemsOf(
    ofDraft?.(tabled) ?? tabled,
    actWithEveryKindOfChild(plainAct(1)),
    withEveryBudgetSetTo(boundsOf(faults), 1),
  ) as [Problem];
  const { moves, views } = invariantOf({ ...(ofProblem?.(problem) ?? problem), claims: [] });
  const { machines, heads, shared, locals } = moves.states;
  const covered = new Set(
    views.map((view) =>
      [
        statePathOfKey(machines.head.keys[heads.get(view.heads)[0]?.state as number] as string),
        statePathOfKey(machines.child.keys[locals.get(view.local).child] as string),
        /EMPTY|COMMIT|ABORT/.exec(tabled.calledRoles.describe(shared.get(view.shared).roles).join())?.[0],
      ].join(' / '),
    ),
  );
  const concrete = reached(draft, faults);
  expect(concrete.size).toBeGreaterThan(15);
  return [...concrete.difference(covered)];
}

/** A child posts once another has promised, so it gets ahead of the coordinator. */
const HASTY = {
  sender: 'PREPARED',
  isAsked: false,
  receiver: 'PREPARED.waiting',
  reaction: 'POST_DUE',
  listener: 'child',
} as const;
const FOLLOWS_REFUSAL = { ...HASTY, sender: 'REJECTED', reaction: 'RELEASE_DUE' } as const;
const VOLATILE = { write: 'at once', crash: 'volatile' } as const;

test.each<readonly [string, Choices, string]>([
  ['a message to all children', { peers: HASTY }, 'none'],
  ['a reply to a child', { peers: { ...HASTY, isAsked: true } }, 'none'],
  ['a message that the shared state remembers', { peers: FOLLOWS_REFUSAL }, 'refusal'],
  ['a last child that listens', { peers: { ...FOLLOWS_REFUSAL, listener: 'lastChild' } }, 'refusal'],
  ['a register that forgets in a crash', { log: VOLATILE }, 'none'],
  ['a write in two steps', { log: { write: 'after a look' } }, 'coordinator-crash'],
  [
    'an access in three steps',
    { log: { write: 'later', order: { type: 'FORGET', place: 'child PREPARED' } } },
    'none split',
  ],
  ['votes at the register', { log: { write: 'at once', order: { type: 'TALLY', place: 'child PREPARED' } } }, 'none'],
])('the views cover %s', (_name, choices, faults) => {
  expect(uncovered(choices, faults)).toEqual([]);
});

function withoutMessagesToChildren(draft: Tabled): Tabled {
  const written = draft.written ?? expect.unreachable();
  const child = written.machines.child as CompleteTable;
  const rows = child.rows.map(([row, next, outputs]): CompleteTable['rows'][number] => [
    row,
    next,
    outputs.filter((output) => output.type !== 'send' || output.to !== 'child'),
  ]);
  return { ...draft, written: { ...written, machines: { ...written.machines, child: { ...child, rows } } } };
}

const withoutRestarts = (draft: Tabled): Tabled => ({
  ...draft,
  calledRoles: new Proxy(draft.calledRoles, {
    get: (roles, name) => (name === 'eventsIn' ? () => [] : Reflect.get(roles, name)),
  }),
});

test.each<readonly [string, Choices, Mutant]>([
  ['a message to all children is dropped', { peers: HASTY }, { ofDraft: withoutMessagesToChildren }],
  ['a volatile role never loses its state', { log: VOLATILE }, { ofDraft: withoutRestarts }],
  [
    'every child is taken to be the only one of its kind',
    { peers: HASTY },
    { ofProblem: (problem) => ({ ...problem, isOnlyOneOf: () => true }) },
  ],
])('it is noticed if %s', (_name, choices, mutant) => {
  expect(uncovered(choices, 'none', mutant)).not.toEqual([]);
});
