/** Where the proof of a claim fails, `compare` passes nothing that `verify` refutes with the faults of that proof. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { branchesOf, outputs } from '../../../../index.ts';
import { REFERENCE } from '../../../../model/composite/draft.ts';
import type { ClaimAnswer } from '../../../../properties/results/result.ts';
import { answerClaims } from '../../../../runs/authors/claims/claims.ts';
import { compositePlan } from '../../../../runs/authors/comparison/composite-plan.ts';
import { draftFrom } from '../../../../runs/inputs/documents.ts';
import { STRICT_EXAMPLE_PATH } from '../../../../runs/inputs/examples.ts';
import { boundsFrom } from '../../../../runs/inputs/exploration.ts';
import { verificationOf } from '../../../../runs/library/verify.ts';
import { inThisThread } from '../../../../runs/workers/jobs.ts';
import { type Edit, edited } from '../../../drafts/edited.ts';
import { seedOr, sizeOf } from '../../../search.ts';

const EXPIRED = 'the TTL has expired';

const onEmptyLog =
  (branch: object): Edit =>
  ({ PREPARED }) => {
    for (const state of [PREPARED.states.reading, PREPARED.states.HOLD.states.reading])
      branchesOf(state, 'READ.EMPTY').splice(0, 1, { guard: EXPIRED, actions: [], ...branch });
  };

/** Each makes a child rely on another party, so that it has no proof of closure. */
const EDITS: Readonly<Record<string, Edit>> = {
  'never writes ABORT': onEmptyLog({ target: '#child.PREPARED.waiting', actions: [outputs.start('reservation')] }),
  'ignores its timer': ({ PREPARED }) => Object.assign(PREPARED.states.waiting.on, { 'TIMER.reservation': {} }),
  'puts its timer off': ({ PREPARED }) => {
    for (const { actions } of branchesOf(PREPARED, 'PREPARE')) actions.push(outputs.start('reservation'));
  },
  'stays in HOLD': ({ PREPARED }) => Object.assign(PREPARED.states.HOLD.states.waiting.on, { 'TIMER.retry': {} }),
};

const FAULTS = ['loss', 'coordinator-crash', 'child-crash', 'log-outage', 'reply-loss'];

const drawn = fc.record({
  edit: fc.constantFrom(...Object.keys(EDITS)),
  machine: fc.constantFrom('child', 'firstChild', 'lastChild'),
  /** `verify` gets these faults. The proof of a comparison without `--allow` covers them all. */
  faults: fc.subarray(FAULTS, { minLength: 1, maxLength: sizeOf({ sample: 2, whole: 3 }) }),
  isAllowGiven: sizeOf({ sample: fc.constant(true), whole: fc.boolean() }),
});

async function honestAnswers(draft: object, allow: string | undefined): Promise<readonly ClaimAnswer[]> {
  const changed = draftFrom('drawn.ts', draft);
  const answers: ClaimAnswer[] = [];
  const options = {
    children: 2,
    allowed: allow === undefined ? undefined : boundsFrom({ allow, composites: 1, logAccess: 'atomic' }, changed),
    mostStates: 200_000,
    comparesProofs: false,
    lanes: 1,
    progress: () => {},
    onAnswer: (answer: ClaimAnswer) => void (answer.coordinator ?? answers.push(answer)),
    stop: () => answers.length === 4,
  };
  await answerClaims(compositePlan(inThisThread(), [REFERENCE, changed], options).claims, options);
  return answers;
}

test('compare passes no claim that verify finds violated', { timeout: 3_600_000 }, async () => {
  const agrees = fc.property(drawn, async ({ edit, machine, faults, isAllowGiven }) => {
    const draft = edited({ [machine]: EDITS[edit] });
    const allow = faults.join();
    const answers = await honestAnswers(draft, isAllowGiven ? allow : undefined);
    fc.pre(answers.some(({ verdict }) => verdict !== 'proved'));
    const bounds = { allow, children: 2, liveness: true, proofs: false, runs: 0, maxStates: 60_000 };
    const { properties } = await verificationOf(STRICT_EXAMPLE_PATH, { draft, ...bounds });
    const violated = properties.filter(({ verdict }) => verdict === 'violated').map(({ property }) => property);
    const kept = answers.filter(({ verdict }) => verdict === 'passed' || verdict === 'proved');
    expect(kept.filter(({ property }) => violated.includes(property))).toEqual([]);
    for (const { verdict, detail } of kept)
      if (verdict === 'passed') for (const fault of faults) expect(detail).toContain(fault);
  });
  await fc.assert(agrees, { seed: seedOr(1), numRuns: sizeOf({ sample: 3, whole: 40 }), endOnFailure: true });
});
