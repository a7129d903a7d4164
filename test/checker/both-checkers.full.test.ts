/** The independent checker proves nothing that the model checker refutes, and nearly all that the prover proves. */

import { readdirSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { check } from '../../checker/check.ts';
import type { Draft } from '../../model/composite/draft.ts';
import { MUTATIONS } from '../../model/composite/mutations.ts';
import { MachineRefused } from '../../model/machine/table.ts';
import { property } from '../../properties/registry.ts';
import { InputError } from '../../runs/input-error.ts';
import { draftFrom } from '../../runs/inputs/documents.ts';
import { checkingClosure } from '../../sims/model-checker/liveness/closure.ts';
import { PLAIN_SEARCH } from '../../sims/model-checker/search/options.ts';
import { searchingStates } from '../../sims/model-checker/search/search.ts';
import { runToCompletion } from '../../sims/model-checker/slices.ts';
import { StateSpace } from '../../sims/model-checker/successors/state-space.ts';
import { plainAct, searchableComposite } from '../../sims/systems/composite/model-checked/searchable.ts';
import { provableComposite } from '../../sims/systems/composite/proved/provable.ts';
import { isRequired } from '../../sims/systems/composite/required.ts';
import { seedOr, sizeOf } from '../search.ts';
import { type DrawnDraft, drawnDraft } from '../sims/prover/generated/drafts.ts';
import { draftWith } from '../sims/prover/generated/edits.ts';
import { allowing, attemptOn } from '../sims/prover/proofs.ts';
import { tablesOf } from './tables-of.ts';

const CLAIMS = ['T1', 'NoSplit', 'NO-TIMEOUT-RELEASE', 'T2'];
const CRASHES = 'coordinator-crash,child-crash';
const OF_THE_LOG = 'log-outage,reply-loss';
const OF_A_CHILD = 'refusal,store-down,attack,impatience';
/** The faults that docs/reference/tables.md names. */
const ASSUMED = `${CRASHES},loss,${OF_THE_LOG},unreachable,at-once,${OF_A_CHILD}`;

function refutedBySearch(draft: Draft, claims: readonly string[]): readonly string[] {
  const safety = claims.filter((id) => id !== 'T2').map(property);
  const searched = (children: number, faults: string, access: 'atomic' | 'split' = 'atomic') =>
    searchableComposite(draft, plainAct(children), allowing(faults, access));
  const settings = [searched(1, ASSUMED, 'split'), searched(2, 'usual'), searched(2, OF_A_CHILD)];
  const unsafe = (safety.length === 0 ? [] : settings).flatMap((setting) => {
    const space = new StateSpace(setting.assembly(safety), { deadMessages: true });
    return runToCompletion(searchingStates(space, { ...PLAIN_SEARCH, symmetry: true, mostStates: 10_000 })).violated;
  });
  const staysOpenUnder = (faults: string): boolean =>
    runToCompletion(checkingClosure([searched(1, faults)], property('T2'), 10_000)).verdict === 'violated';
  const staysOpen = claims.includes('T2') && [`${CRASHES},loss`, `${OF_THE_LOG},loss`].some(staysOpenUnder);
  return [...unsafe.map(({ id }) => id), ...(staysOpen ? ['T2'] : [])];
}

function provedByProver(draft: Draft, claims: readonly string[]): readonly string[] {
  const provable = { ...provableComposite(draft, plainAct(1), [allowing(ASSUMED)]), searches: [] };
  return attemptOn(provable, claims, 200_000).proved;
}

/** Undefined for a draft that the prover does not take, and that therefore has no tables. */
function tabled(read: () => Draft) {
  try {
    const draft = read();
    return draft.written?.isOpen === true ? undefined : { draft, tables: tablesOf(draft) };
  } catch (error) {
    if (error instanceof InputError || error instanceof MachineRefused) return undefined;
    throw error;
  }
}

const NAMED = [
  'reference',
  'published',
  'reference+coordinator=rogue',
  ...MUTATIONS.map(({ id }) => `reference+${id}`),
  ...readdirSync('examples/drafts').flatMap((name) => (name.endsWith('.ts') ? `examples/drafts/${name}` : [])),
];
const DRAWN = await fc.sample<DrawnDraft>(drawnDraft, {
  numRuns: sizeOf({ sample: 20, whole: 300 }),
  seed: seedOr(86),
  plugins: [fc.unbiased()],
});
const DRAFTS = [
  ...NAMED.map((name) => ({ name, read: () => draftFrom(name) })),
  ...DRAWN.map(({ edits }) => ({ name: JSON.stringify(edits), read: () => draftFrom('drawn.ts', draftWith(edits)) })),
];

const counts = { drafts: 0, withoutTables: 0, byChecker: 0, byProver: 0, byBoth: 0 };
const disagreements: string[] = [];

test.each(DRAFTS)('$name', { timeout: 600_000 }, ({ name, read }) => {
  const { draft, tables } = tabled(read) ?? {};
  counts[draft === undefined ? 'withoutTables' : 'drafts']++;
  if (draft === undefined) return expect(name).not.toMatch(/^(reference|published)/);
  const byChecker = Object.entries(check(tables).claims).flatMap(([id, { proved }]) => (proved ? id : []));
  const claimed = CLAIMS.filter((id) => isRequired(property(id), draft));
  const byProver = claimed.length === 0 ? [] : provedByProver(draft, claimed);
  counts.byChecker += byChecker.length;
  counts.byProver += byProver.length;
  counts.byBoth += byProver.filter((id) => byChecker.includes(id)).length;
  for (const id of claimed.filter((each) => byChecker.includes(each) !== byProver.includes(each)))
    disagreements.push(`${name}: only the ${byProver.includes(id) ? 'prover' : 'independent checker'} proves ${id}`);
  expect(refutedBySearch(draft, byChecker)).toEqual([]);
});

test('the independent checker proves at least 9 of 10 claims that the prover proves', () => {
  process.stdout.write(`${[JSON.stringify(counts), ...disagreements].join('\n')}\n`);
  expect(counts.byProver).toBeGreaterThan(100);
  expect(counts.byBoth / counts.byProver).toBeGreaterThanOrEqual(0.9);
});

test('the search that is compared can refute each claim', () => {
  const refutedIn = (bug: string) => refutedBySearch(draftFrom(`reference+${bug}`), CLAIMS);
  expect([...refutedIn('release-on-timeout'), ...refutedIn('never-write-abort')]).toEqual(
    expect.arrayContaining(CLAIMS),
  );
});
