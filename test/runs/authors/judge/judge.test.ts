/** How the judge comes from the findings of its checks to an answer. Each check here only reports what the test gives it. */
import { expect, test } from 'vitest';
import { REFERENCE } from '../../../../model/composite/draft.ts';
import { machineOf } from '../../../../model/composite/machines.ts';
import { rowsUsedIn } from '../../../../model/machine/outline.ts';
import { MachineTable } from '../../../../model/machine/table.ts';
import { judge, lostProofs } from '../../../../runs/authors/judge/judge.ts';
import type { CheckFindings, JudgedCounterexample, Plan, PlannedCheck } from '../../../../runs/authors/judge/plan.ts';
import { EditedTransitionCoverage } from '../../../../runs/authors/judge/written-transitions.ts';
import { UNINTERRUPTED } from '../control.ts';

type TestCheck = PlannedCheck<string, JudgedCounterexample>;

const check = (
  role: TestCheck['role'],
  findings: CheckFindings<JudgedCounterexample>,
  more: Partial<TestCheck> = {},
): TestCheck => ({
  role,
  takes: (_question, standing) => standing !== 'broken',
  run: async () => findings,
  ...more,
});

const HOLDS = { exercised: ['P'] };
const GAP = { exercised: ['P'], gaps: new Map([['P', 'too many states']]) };
const BREAKS = { counterexamples: [{ property: 'P' }] };

async function answerOf(checks: readonly TestCheck[], more: Partial<Plan<string, JudgedCounterexample>> = {}) {
  const { answers } = await judge('changed', { questions: [{ property: 'P' }], checks, ...more }, UNINTERRUPTED);
  expect(answers).toHaveLength(1);
  return answers[0];
}

test.each([
  ['a proof', [check('proof', HOLDS, { scope: () => 'all faults' })], { verdict: 'proved', scope: 'all faults' }],
  ['a search that ends', [check('search', HOLDS)], { verdict: 'passed' }],
  ['a counterexample to a proof', [check('proof', HOLDS), check('extra search', BREAKS)], { verdict: 'broken' }],
  ['a search that is cut off', [check('search', GAP), check('proof', GAP)], { verdict: 'undecided', why: 'limit' }],
  ['a proof after a search that is cut off', [check('search', GAP), check('proof', HOLDS)], { verdict: 'proved' }],
  ['a failed proof alone', [check('proof', GAP), check('extra search', {})], { verdict: 'undecided', why: 'no proof' }],
  ['a vacuous proof', [check('proof', {})], { verdict: 'undecided', why: 'never comes up' }],
  ['no check', [], { verdict: 'undecided', why: 'no check' }],
  [
    'a proof that fails under more faults',
    [check('proof', HOLDS), check('proof', GAP)],
    { verdict: 'passed', failedProof: { obstacle: 'too many states' } },
  ],
  [
    'an extra search that is cut off',
    [check('search', HOLDS, { scope: () => 'small' }), check('extra search', GAP, { scope: () => 'large' })],
    { verdict: 'passed', scopes: ['small'], tooLarge: ['large'] },
  ],
])('%s', async (_name, checks, answer) => {
  expect(await answerOf(checks)).toMatchObject(answer);
});

test('a doubt withdraws a proof, and not a counterexample', async () => {
  const plan = { doubtAbout: () => 'a handler is dead' };
  expect(await answerOf([check('proof', HOLDS)], plan)).toMatchObject({ why: 'doubt', detail: 'a handler is dead' });
  expect(await answerOf([check('search', BREAKS)], plan)).toMatchObject({ verdict: 'broken' });
});

test('a wider search is tried only after the narrower one has ended, and then replaces its scope', async () => {
  const after = (findings: CheckFindings<JudgedCounterexample>) => {
    const narrow = check('extra search', findings, { scope: () => 'pairs' });
    return answerOf([narrow, check('extra search', HOLDS, { scope: () => 'triples', widens: narrow })]);
  };
  expect(await after(HOLDS)).toMatchObject({ scopes: ['triples'], tooLarge: [] });
  expect(await after(GAP)).toMatchObject({ scopes: [], tooLarge: ['pairs'] });
});

const usedTable = new MachineTable(machineOf(REFERENCE, 'log'));
usedTable.receive(usedTable.initial, 0);
const TRANSITION = {
  from: 'EMPTY',
  trigger: 'READ',
  guard: '',
  to: '',
  actions: 'reply',
  rows: rowsUsedIn(usedTable),
};
const TAKES_IT = { ...HOLDS, tables: [{ log: usedTable }] };
const written = (unreachable?: Record<string, string[]>) => ({
  written: EditedTransitionCoverage.inFile({ log: [TRANSITION] }, unreachable),
});

test('further faults are tried only while a written transition is untaken', async () => {
  const further = check('proof', TAKES_IT, { scope: () => 'all faults', isForUntaken: true });
  const usual = (findings: CheckFindings<JudgedCounterexample>) => check('proof', findings, { scope: () => 'usual' });
  expect(await answerOf([usual(HOLDS), further], written())).toMatchObject({ verdict: 'proved', scope: 'all faults' });
  expect(await answerOf([usual(TAKES_IT), further], written())).toMatchObject({ verdict: 'proved', scope: 'usual' });
});

test('a transition that stays untaken leaves the answer undecided, unless the draft declares it unreachable', async () => {
  const checks = [check('proof', HOLDS)];
  const detail = expect.stringContaining('log in EMPTY on READ');
  expect(await answerOf(checks, written())).toMatchObject({ verdict: 'undecided', why: 'untaken transition', detail });
  expect(await answerOf(checks, written({ log: ['READ'] }))).toMatchObject({ verdict: 'proved' });
});

test('an answer says that the change did not run there, if only the checks of another question have taken it', async () => {
  const only = (property: string, findings: CheckFindings<JudgedCounterexample>) =>
    check(
      'proof',
      { ...findings, exercised: [property] },
      { scope: () => 'usual', takes: (each) => each.property === property },
    );
  const plan = { questions: [{ property: 'P' }, { property: 'Q' }], checks: [only('P', {}), only('Q', TAKES_IT)] };
  expect((await judge('changed', { ...plan, ...written() }, UNINTERRUPTED)).answers).toMatchObject([
    { verdict: 'proved', scope: 'usual; the change did not run there: log in EMPTY on READ' },
    { verdict: 'proved', scope: 'usual' },
  ]);
});

test('further faults are tried if only a search that the proof replaces has taken a written transition', async () => {
  const further = check('proof', TAKES_IT, { scope: () => 'all faults', isForUntaken: true });
  const checks = [check('search', TAKES_IT), check('proof', HOLDS), further];
  expect(await answerOf(checks, written())).toMatchObject({ verdict: 'proved', scope: 'all faults' });
});

test('a check that the plan leaves out still runs while a written transition is untaken', async () => {
  const slow = check('extra search', BREAKS);
  const [checks, leavesOut] = [[check('search', HOLDS), slow], (each: TestCheck) => each === slow];
  expect(await answerOf(checks, { leavesOut })).toMatchObject({ verdict: 'passed' });
  expect(await answerOf(checks, { leavesOut, ...written() })).toMatchObject({ verdict: 'broken' });
});

test('an answer is given as soon as no later check takes its question', async () => {
  const events: string[] = [];
  const later = check('search', {}, { run: async () => ({ exercised: [String(events.push('later check'))] }) });
  const onAnswers: Plan<string, JudgedCounterexample>['onAnswers'] = async (answers) =>
    void events.push(...answers.map(({ question }) => question.property));
  await judge(
    'changed',
    { questions: [{ property: 'P' }, { property: 'Q' }], checks: [check('search', BREAKS), later], onAnswers },
    UNINTERRUPTED,
  );
  expect(events).toEqual(['P', 'later check', 'Q']);
});

test('nothing passes once the work is interrupted', async () => {
  let isStopped = false;
  const interrupted = check('extra search', HOLDS, {
    async run() {
      isStopped = true;
      return HOLDS;
    },
  });
  const { answers } = await judge(
    'changed',
    { questions: [{ property: 'P' }], checks: [interrupted] },
    { stop: () => isStopped },
  );
  expect(answers).toMatchObject([{ verdict: 'undecided', why: 'interruption' }]);
});

test.each([
  ['baseline', ['too many states']],
  ['no draft', []],
])('a proof is lost only if the baseline has it: it is proved of %s', async (provedOf, obstacles) => {
  const proof = check('proof', {}, { run: async (draft) => (draft === provedOf ? HOLDS : GAP) });
  const { answers } = await judge(
    'changed',
    { questions: [{ property: 'P' }], checks: [check('search', HOLDS), proof] },
    UNINTERRUPTED,
  );
  expect([...(await lostProofs('baseline', answers, UNINTERRUPTED)).values()]).toEqual(obstacles);
});
