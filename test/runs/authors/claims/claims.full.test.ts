/** A line on a claim says what was searched, and its search can be interrupted. */

import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { REFERENCE } from '../../../../model/composite/draft.ts';
import { CHANGED } from '../../../../properties/results/result.ts';
import { SAGA_THEOREMS } from '../../../../properties/theorems.ts';
import { answerClaims } from '../../../../runs/authors/claims/claims.ts';
import { specialisedSearch } from '../../../../runs/authors/claims/search.ts';
import { compositePlan } from '../../../../runs/authors/comparison/composite-plan.ts';
import { type FamilyComparison, familyPlan } from '../../../../runs/authors/comparison/family-plan.ts';
import { draftFrom } from '../../../../runs/inputs/documents.ts';
import { comparedFamilies } from '../../../../runs/library/compared-families.ts';
import { inThisThread } from '../../../../runs/workers/jobs.ts';
import { FAULT_FREE } from '../../../../sims/systems/composite/model-checked/bounds.ts';
import { plainAct } from '../../../../sims/systems/composite/model-checked/searchable.ts';
import { USUAL_FAULT_BOUNDS } from '../../../../sims/systems/composite/proved/faults.ts';
import { CompositeSystem } from '../../../../sims/systems/composite/system.ts';

const fromRoot = (path: string) => fileURLToPath(new URL(`../../../../${path}`, import.meta.url));
const OPTIONS = {
  children: 2,
  mostStates: 200_000,
  comparesProofs: false,
  lanes: 1,
  progress: () => {},
  stop: () => false,
};
/** These searches run in the thread that asks. */
const NO_RUNNER = undefined as never;

test.each([
  [
    'test/drafts/author/saga-stops-at-restart.ts',
    { verdict: 'broken', inBaseline: false, detail: 'first; closure after a cancel and a restart' },
  ],
  [
    'examples/saga-drafts/deadline.ts',
    { verdict: 'passed', detail: expect.stringContaining('without faults; one step also with a cancel and a restart') },
  ],
])('closure of %s is checked after a restart', async (file, answer) => {
  const comparison = (await comparedFamilies('saga-reference', fromRoot(file), undefined)) as FamilyComparison;
  const plan = familyPlan(NO_RUNNER, { ...comparison, theorems: [SAGA_THEOREMS.closure] }, OPTIONS);
  expect(await answerClaims(plan.claims, OPTIONS)).toMatchObject([answer]);
});

test.each([
  [undefined, 'bounces', /without faults$/],
  [undefined, 'restarts=2', /one step also with a restart$/],
  [fromRoot('examples/workflows/order-payment-shipment.workflow.json'), 'restarts', /without faults$/],
])('closure of sagas names no fault that was not searched (%#)', async (on, allow, words) => {
  const comparison = await comparedFamilies('saga-reference', 'saga-published', on, allow);
  expect(comparison?.bounds('SAGA-CLOSE')).toMatch(words);
  expect(comparison?.bounds('SAGA-LEAK')).toContain(`the allowed faults (${allow.split('=')[0]})`);
});

test('a large search ends at the first pause after an interruption, and passes nothing', async () => {
  const system = new CompositeSystem(REFERENCE);
  const setting = { name: 'large', judgedBy: 'steps', act: plainAct(5), bounds: USUAL_FAULT_BOUNDS } as const;
  let pauses = 0;
  const options = { mostStates: 1_000_000, pause: async () => pauses++, stop: () => pauses > 0 };
  const { unfinished } = await specialisedSearch([system, system], setting, options).run(CHANGED, ['T1']);
  expect([pauses, unfinished]).toEqual([2, expect.any(String)]);
});

test('if the baseline breaks Theorem 1, both of its lines say so', async () => {
  const draft = draftFrom('reference+release-on-timeout');
  let isAnswered = false;
  const onAnswer = () => {
    isAnswered = true;
  };
  const options = { ...OPTIONS, allowed: FAULT_FREE, onAnswer, stop: () => isAnswered };
  const claims = await answerClaims(compositePlan(inThisThread(), [draft, draft], options).claims, options);
  const broken = { verdict: 'broken', inBaseline: true };
  expect(claims.filter(({ property }) => property === 'T1')).toMatchObject([broken, broken]);
});

test('a run shows what each draft does about the same answer of the log', async () => {
  const changed = draftFrom('reference+post-when-abort-loses');
  const sides = [new CompositeSystem(REFERENCE), new CompositeSystem(changed)] as const;
  const setting = { name: 'calm', judgedBy: 'steps', act: plainAct(2), bounds: FAULT_FREE } as const;
  const { violations } = await specialisedSearch(sides, setting, OPTIONS).run(CHANGED, ['T1']);
  const { schedule, parting } = violations[0]?.run ?? expect.unreachable();
  const common = parting?.common ?? 0;
  expect(schedule[common - 1]?.text).toContain('writes ABORT: lost');
  expect(schedule[common]?.text).toContain('POSTS');
  expect(parting?.instead[0]).toContain('RELEASES');
});
