/** Nothing is proved that seeded runs or the bounded search refute, and Theorem 1 is proved of the right drafts. */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { type Draft, parseDraft, REFERENCE } from '../../../model/composite/draft.ts';
import { MACHINE_BUILDERS, MACHINE_KINDS } from '../../../model/composite/machines.ts';
import { MUTATIONS } from '../../../model/composite/mutations.ts';
import { SWITCH_NAMES, SWITCHES } from '../../../model/composite/switches.ts';
import { GATE_FAMILY } from '../../../model/delegation/draft.ts';
import { DELEGATION_MUTATIONS } from '../../../model/delegation/mutations.ts';
import { omissionsOf } from '../../../model/machine/omissions.ts';
import { GROUPS_OF_NON_COUNTING_PROPERTIES } from '../../../properties/composite/uncounted.ts';
import { property } from '../../../properties/registry.ts';
import { orThrow } from '../../../runs/input-error.ts';
import { delegationFrom } from '../../../runs/inputs/delegated-task.ts';
import { taskExample } from '../../../runs/inputs/examples.ts';
import { checkingClosure } from '../../../sims/model-checker/liveness/closure.ts';
import { PLAIN_SEARCH } from '../../../sims/model-checker/search/options.ts';
import { searchingStates } from '../../../sims/model-checker/search/search.ts';
import { runToCompletion } from '../../../sims/model-checker/slices.ts';
import { StateSpace } from '../../../sims/model-checker/successors/state-space.ts';
import { Campaign } from '../../../sims/run/campaign/campaign.ts';
import { plainAct, searchableComposite } from '../../../sims/systems/composite/model-checked/searchable.ts';
import { defaultFaults } from '../../../sims/systems/composite/proved/faults.ts';
import { provableComposite } from '../../../sims/systems/composite/proved/provable.ts';
import { isRequired } from '../../../sims/systems/composite/required.ts';
import { provableGate } from '../../../sims/systems/delegation/provable.ts';
import { DELEGATION_SCENARIOS } from '../../../sims/systems/delegation/scenario.ts';
import { DelegationSystem } from '../../../sims/systems/delegation/system.ts';
import { draftOf, simulated } from '../../drafts/verdicts.ts';
import { sampleOf, sizeOf } from '../../search.ts';
import { allowing, named, provedAmong } from './proofs.ts';

const provedOf = (draft: Draft, ids: readonly string[]) =>
  provedAmong(provableComposite(draft, plainAct(1), defaultFaults(draft)), ids);

function refutedOf(draft: Draft): readonly string[] {
  const searched = (children: number) => searchableComposite(draft, plainAct(children), allowing('usual,refusal'));
  const safety = ['T1', 'NoSplit', ...GROUPS_OF_NON_COUNTING_PROPERTIES.flat()]
    .map(property)
    .filter((each) => isRequired(each, draft));
  const { violated } = runToCompletion(
    searchingStates(new StateSpace(searched(2).assembly(safety), { deadMessages: true }), {
      ...PLAIN_SEARCH,
      symmetry: true,
      mostStates: 5_000,
    }),
  );
  const staysOpen =
    isRequired(property('T2'), draft) &&
    runToCompletion(checkingClosure([searched(1)], property('T2'), 10_000)).verdict === 'violated';
  return [...simulated(draft, 1_000).violated, ...violated.map(({ id }) => id), ...(staysOpen ? ['T2'] : [])];
}

const MUTANTS = MUTATIONS.map(({ id }) => `reference+${id}`);
const OTHER_READINGS = SWITCH_NAMES.flatMap((name) =>
  SWITCHES[name].values
    .filter((value) => value !== REFERENCE.switches[name])
    .map((value) => `reference+${name}=${value}`)
    .filter((draft) => parseDraft(draft).ok),
);
const OMISSIONS = MACHINE_KINDS.flatMap((kind) =>
  omissionsOf(MACHINE_BUILDERS[kind](REFERENCE.rules).machine).map(({ name }) => `reference+omit=${kind}.${name}`),
);

/** This compares the engines. The drafts that were written to mislead the prover are all in test/sims/wrong-models/. */
describe('named drafts', () => {
  const names = ['published', ...sampleOf(MUTANTS, 16), ...sampleOf(OTHER_READINGS, 24), ...sampleOf(OMISSIONS, 80)];
  const refutedDrafts: string[] = [];

  test.each(names)('%s', (name) => {
    const draft = named(name);
    const refuted = refutedOf(draft);
    expect(provedOf(draft, refuted)).toEqual([]);
    if (refuted.length > 0) refutedDrafts.push(name);
  });

  /** Of a draft without a refuted property, the prover is asked nothing. */
  test('enough of them have a refuted property', () => {
    expect(refutedDrafts.length).toBeGreaterThanOrEqual(5);
  });
});

describe('mutations of the gate', () => {
  const refutedMutations: string[] = [];

  test.each(sampleOf(DELEGATION_MUTATIONS, 6))('gate-reference+$id', ({ id, example = 'purchase' }) => {
    const [draft, act] = [orThrow(id, GATE_FAMILY.parse(`gate-reference+${id}`)), delegationFrom(taskExample(example))];
    const system = new DelegationSystem(draft);
    const { failing } = new Campaign(system, { act, scenarios: DELEGATION_SCENARIOS, seed: '1' }).block(
      0,
      3_000,
      false,
    );
    const refuted = failing.map((each) => each.property);
    expect(provedAmong(provableGate(draft, [act]), refuted)).toEqual([]);
    if (refuted.length > 0) refutedMutations.push(id);
  });

  test('enough of them have a refuted property', () => {
    expect(refutedMutations.length).toBeGreaterThanOrEqual(3);
  });
});

const FILES = [
  '../corpus/drafts/blind',
  '../corpus/drafts/designs',
  'changes',
  'given',
  'unbounded',
  '../../examples/drafts',
]
  .flatMap((folder) =>
    readdirSync(new URL(`../../drafts/${folder}`, import.meta.url)).map((name) => `${folder}/${name}`),
  )
  .filter(
    (file) =>
      /\.(ts|mjs)$/.test(file) &&
      /extends: '(reference|published)/.test(readFileSync(new URL(`../../drafts/${file}`, import.meta.url), 'utf8')),
  );

/** Neither claims Theorem 1. */
const WITHOUT_THEOREM_1 = [
  '../corpus/drafts/designs/saga-decides-once.ts',
  '../../examples/drafts/try-confirm-cancel.ts',
];

function draftIn(file: string): Draft {
  const [name, extension] = file.split(/\.(?=\w+$)/) as [string, string];
  const { open: _, ...draft } = draftOf(name, extension);
  return draft;
}

describe('draft files', () => {
  const rightFiles: string[] = [];
  const refutedFiles: string[] = [];
  const others = FILES.filter((file) => !WITHOUT_THEOREM_1.includes(file));
  const sampled = [...WITHOUT_THEOREM_1, ...sampleOf(others, 12)].map((file) => ({ file, draft: draftIn(file) }));
  /** The prover does not take a draft that needs the generic engine, so such a file gets no test. */
  const comparable = sampled.filter(({ draft }) => draft.written?.isOpen !== true);

  test.each(comparable)('$file', ({ file, draft }) => {
    const refuted = refutedOf(draft);
    expect(provedOf(draft, refuted)).toEqual([]);
    if (refuted.length > 0) refutedFiles.push(file);
    /** The drafts in `unbounded/` are wrong only beyond the bounds of the search. */
    if (refuted.length > 0 || file.startsWith('unbounded')) return;
    rightFiles.push(file);
    expect(provedOf(draft, ['T1'])).toEqual(WITHOUT_THEOREM_1.includes(file) ? [] : ['T1']);
  });

  test('enough of them have a refuted property', () => {
    expect(refutedFiles.length).toBeGreaterThanOrEqual(3);
  });

  test('enough of them are right', () => {
    expect(rightFiles).toEqual(expect.arrayContaining(WITHOUT_THEOREM_1));
    expect(rightFiles.length).toBeGreaterThanOrEqual(sizeOf({ sample: 3, whole: 30 }));
  });
});
