/** A search that skips covered states finds what the plain search finds: the same violations, as soon, and the same transitions. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { REFERENCE } from '../../../../../model/composite/draft.ts';
import { MachineRefused } from '../../../../../model/machine/table.ts';
import { modelCheckerInputOf, propertiesCheckedIn } from '../../../../../runs/authors/search/setting.ts';
import { InputError } from '../../../../../runs/input-error.ts';
import { draftFrom } from '../../../../../runs/inputs/documents.ts';
import { pathToViolation } from '../../../../../sims/model-checker/counterexamples/reconstruction.ts';
import { PLAIN_SEARCH } from '../../../../../sims/model-checker/search/options.ts';
import { explore } from '../../../../../sims/model-checker/search/search.ts';
import { StateSpace } from '../../../../../sims/model-checker/successors/state-space.ts';
import { plainAct } from '../../../../../sims/systems/composite/model-checked/searchable.ts';
import { sampleOf, seedOr, sizeOf } from '../../../../../test/search.ts';
import { drawnDraft } from '../../../../../test/sims/prover/generated/drafts.ts';
import { draftWith } from '../../../../../test/sims/prover/generated/edits.ts';
import { allowing } from '../../../../../test/sims/prover/proofs.ts';
import { ALL_MUTANTS, type Mutant } from '../../mutants.ts';

const MAX_STATES = sizeOf({ sample: 30_000, whole: 1_000_000 });

/** Returns the states of the two searches. If the plain search does not end, the two are compared as deep as both have come. */
function expectSameFindings({ draft, setting }: Pick<Mutant, 'draft' | 'setting'>): { plain: number; reduced: number } {
  const { assembly, nameOf } = modelCheckerInputOf(draft, setting);
  const space = new StateSpace(assembly(propertiesCheckedIn({ ...setting, judgedBy: 'steps' })), {
    deadMessages: true,
  });
  const states = { plain: 0, reduced: 0 };
  for (const symmetry of 'act' in setting ? [true, false] : [false]) {
    const options = { ...PLAIN_SEARCH, order: 'registry steps', symmetry, mostStates: MAX_STATES } as const;
    const plain = explore(space, options);
    const reduced = explore(space, { ...options, skipsCovered: true });
    const isComplete = plain.ended === 'complete';
    const depth = isComplete ? Number.POSITIVE_INFINITY : Math.min(plain.depth, reduced.depth);
    const findingsOf = ({ violated, ended, exercised, unjudged, transitions: took }: typeof plain) => {
      const lengths = violated.map(
        (found) => [found.id, pathToViolation(space, found, symmetry, nameOf).length] as const,
      );
      return {
        lengths: Object.fromEntries(lengths.filter(([, length]) => length < depth)),
        ...(isComplete && { ended, exercised, unjudged, took: [...took].sort() }),
      };
    };
    expect(findingsOf(reduced), `symmetry: ${symmetry}`).toEqual(findingsOf(plain));
    states.plain += plain.states;
    states.reduced += reduced.states;
  }
  return states;
}

test('the reference has fewer states', () => {
  const setting = { name: '', judgedBy: 'steps', act: plainAct(2), bounds: allowing('log-outage') } as const;
  const { plain, reduced } = expectSameFindings({ draft: REFERENCE, setting });
  expect(reduced).toBeLessThan(plain);
});

/** The searches of the delegation gate end only at the limit of states, and so take ten times as long as the others. */
const isOfGate = ({ setting }: Mutant): boolean => 'task' in setting;
const MUTANTS = [...ALL_MUTANTS.filter((mutant) => !isOfGate(mutant)), ...sampleOf(ALL_MUTANTS.filter(isOfGate), 4)];

test.each(MUTANTS)('$draft.name', (mutant) => {
  expectSameFindings(mutant);
});

test('drawn drafts', async () => {
  const agree = fc.property(drawnDraft, ({ edits, faults, logAccess }) => {
    const setting = { name: '', judgedBy: 'steps', act: plainAct(2), bounds: allowing(faults, logAccess) } as const;
    try {
      expectSameFindings({ draft: draftFrom('drawn.ts', draftWith(edits)), setting });
    } catch (error) {
      fc.pre(!(error instanceof InputError || error instanceof MachineRefused));
      throw error;
    }
  });
  await fc.assert(agree, {
    numRuns: sizeOf({ sample: 12, whole: 200 }),
    seed: seedOr(1),
    plugins: [fc.unbiased()],
    endOnFailure: true,
  });
});
