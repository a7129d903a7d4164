/** `verify` reports the same with and without its proofs. No seeded run comes first here, so the prover meets every wrong draft. */

import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { type Draft, REFERENCE } from '../../../../model/composite/draft.ts';
import type { VerificationResult } from '../../../../properties/results/result.ts';
import { verificationOfComposite } from '../../../../runs/authors/verification/composite.ts';
import { draftFrom } from '../../../../runs/inputs/documents.ts';
import { pathInPackage, STRICT_EXAMPLE_PATH } from '../../../../runs/inputs/examples.ts';
import { verify } from '../../../../runs/library/verify.ts';
import type { Act } from '../../../../sims/composite/act.ts';
import { PLAIN_SEARCH } from '../../../../sims/model-checker/search/options.ts';
import { type CompositeBounds, FAULT_FREE } from '../../../../sims/systems/composite/model-checked/bounds.ts';
import { plainAct } from '../../../../sims/systems/composite/model-checked/searchable.ts';
import type { VerificationOptions } from '../../../../sims/systems/composite/model-checked/verification-options.ts';
import { sampleOf } from '../../../search.ts';
import { COMPOSITE_MUTANTS } from '../../../sims/mutants.ts';
import { UNINTERRUPTED } from '../control.ts';

const PROVABLE = ['T2', 'I3', 'I4', 'A1', 'A3', 'LIFE', 'DURA', 'HOLD'];
const OPTIONS = {
  ...PLAIN_SEARCH,
  symmetry: true,
  deadMessages: true,
  closure: { kind: 'small' },
  mostGraphStates: 1,
  runs: 0,
} as const;

const violationsIn = ({ failures }: VerificationResult): Readonly<Record<string, number>> =>
  Object.fromEntries(failures.map(({ property, steps }) => [property, steps]));

const verified = (draft: Draft, act: Act, bounds: CompositeBounds, options: VerificationOptions) =>
  verificationOfComposite(draft, { act, bounds, options }, UNINTERRUPTED);

async function expectSameViolations(draft: Draft, act: Act, bounds: CompositeBounds): Promise<VerificationResult> {
  const withProofs = (await verified(draft, act, bounds, OPTIONS)).result;
  const searchAlone = (await verified(draft, act, bounds, { ...OPTIONS, searchAlone: true })).result;
  expect(searchAlone.proved).toBeUndefined();
  expect(violationsIn(withProofs)).toEqual(violationsIn(searchAlone));
  return withProofs;
}

test('the report says what was proved and what was searched, and `proofs: false` searches everything', async () => {
  const options = { children: 2, allow: 'child-crash,log-outage', runs: 0 };
  const withProofs = await verify(STRICT_EXAMPLE_PATH, options);
  const searchAlone = await verify(STRICT_EXAMPLE_PATH, { ...options, proofs: false });
  expect([withProofs.result.proved, searchAlone.result.proved]).toEqual([PROVABLE, undefined]);
  expect(withProofs.result.properties).toEqual(searchAlone.result.properties);
  expect(withProofs.result.states).toBeLessThan(searchAlone.result.states);
  expect(withProofs.text).toMatch(/^Searched +T1, NoSplit, .*NO-TIMEOUT-RELEASE\nProved +T2, I3, /m);
});

test('closure is not proved if a child may stay cut off from the log', async () => {
  const result = await expectSameViolations(draftFrom('reference+A6_scope=global'), plainAct(2), FAULT_FREE);
  expect(violationsIn(result)).toHaveProperty('T2');
});

test('nothing counts as proved if the search has stopped early', async () => {
  const { result } = await verified(REFERENCE, plainAct(2), FAULT_FREE, { ...OPTIONS, mostStates: 10 });
  expect([result.proved, result.properties.filter(({ verdict }) => verdict === 'held')]).toEqual([undefined, []]);
});

/** A wrong proof could hide these mutations. The others are caught by a property that is always searched. */
const AT_RISK = COMPOSITE_MUTANTS.filter(({ draft }) => PROVABLE.includes(draft.mutation?.caughtBy ?? ''));
const OTHERS = COMPOSITE_MUTANTS.filter((mutant) => !AT_RISK.includes(mutant));

test.each([...AT_RISK, ...sampleOf(OTHERS, 12)])('$draft.name', async ({ draft, setting }) => {
  await expectSameViolations(draft, setting.act, setting.bounds);
});

const EXAMPLES = readdirSync(pathInPackage('examples/drafts')).filter((file) => file.endsWith('.ts'));

test.each(sampleOf(EXAMPLES, 9, 2))('%s', async (file) => {
  const { default: draft } = await import(pathInPackage(`examples/drafts/${file}`));
  /** The generic engine has no prover, so a short search shows that the option changes nothing there. */
  const limit = draftFrom(file, draft).written?.isOpen === true ? { maxStates: 500 } : {};
  const options = { draft, children: 2, allow: 'log-outage', runs: 0, ...limit };
  const withProofs = await verify(STRICT_EXAMPLE_PATH, options);
  const searchAlone = await verify(STRICT_EXAMPLE_PATH, { ...options, proofs: false });
  expect(violationsIn(withProofs.result)).toEqual(violationsIn(searchAlone.result));
});

test('without a log, closure is claimed only if the coordinator comes back, also after an act by hand', async () => {
  const options = { children: 1, allow: 'coordinator-crash,operator', liveness: true, runs: 0 };
  const closureUnder = async (more: object) => {
    const { result } = await verify(STRICT_EXAMPLE_PATH, {
      draft: 'reference+profile=mitigation_nocdl',
      ...options,
      ...more,
    });
    return result.properties.find(({ property }) => property === 'T2');
  };
  expect(await closureUnder({})).toMatchObject({ required: true, verdict: 'held' });
  expect(await closureUnder({ without: 'A6' })).toMatchObject({ required: false, verdict: 'violated' });
});
