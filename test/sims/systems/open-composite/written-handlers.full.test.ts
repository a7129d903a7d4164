/** In a draft with roles too, a written transition that never runs leaves every answer undecided. */
import { expect, test } from 'vitest';
import { createMachine } from 'xstate';
import { verify } from '../../../../index.ts';
import { REFERENCE } from '../../../../model/composite/draft.ts';
import { compareDrafts } from '../../../../runs/authors/comparison/comparison.ts';
import { compositePlan } from '../../../../runs/authors/comparison/composite-plan.ts';
import { draftFrom } from '../../../../runs/inputs/documents.ts';
import { compositeChange } from '../../../../runs/inputs/drafts/draft-change.ts';
import { pathInPackage, STRICT_EXAMPLE_PATH } from '../../../../runs/inputs/examples.ts';
import { inThisThread } from '../../../../runs/workers/jobs.ts';
import { FAULT_FREE } from '../../../../sims/systems/composite/model-checked/bounds.ts';
import { KNOWN } from '../../../known.ts';

/** Its child in HOLD releases on a second revocation. Its other edit is taken on the first one. */
const { default: secondRevocation } = await import(
  pathInPackage('test/corpus/wrong-models/crashes-and-messages/drafts/16-second-revocation.mjs')
);
const WITH_ROLE = { ...secondRevocation, roles: { bystander: { machine: createMachine({}) } } };

async function verified(draft: typeof WITH_ROLE) {
  const { result } = await verify(STRICT_EXAMPLE_PATH, { draft, children: 1, runs: 0, closure: false });
  const untaken = (result.remarks ?? []).filter(({ id }) => id === 'never-ran').map(({ text }) => text);
  return { untaken, verdict: result.properties.find(({ property }) => property === 'NO-TIMEOUT-RELEASE')?.verdict };
}

test('verify does not pass a transition that needs a fault twice', KNOWN, async () => {
  expect(await verified(WITH_ROLE)).toEqual({
    untaken: [expect.stringContaining('child in PREPARED.HOLD on REVOKED')],
    verdict: 'not judged',
  });
  expect(await verified({ ...WITH_ROLE, unreachable: { child: ['REVOKED'] } })).toEqual({
    untaken: [],
    verdict: 'held',
  });
});

test('compare names the transitions that the allowed faults do not reach', async () => {
  const drafts = [REFERENCE, draftFrom('wrong.ts', WITH_ROLE)] as const;
  const options = {
    children: 1,
    allowed: { ...FAULT_FREE, revocations: 1 },
    hasChosenFaults: true,
    mostStates: 2_000,
    comparesProofs: false,
    lanes: 1,
    stop: () => false,
    progress: () => {},
  };
  const properties = { properties: [], isClaimed: () => true, surveys: [] };
  const plan = { ...compositePlan(inThisThread(), drafts, options), properties };
  const { neverTaken } = await compareDrafts(plan, compositeChange(drafts), options);
  expect(neverTaken).toMatchObject([{ from: 'PREPARED.HOLD', trigger: 'REVOKED' }]);
});
