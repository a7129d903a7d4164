/** How the verdict on a property follows from the proof, the search and the seeded runs, on a very small protocol. */

import { describe, expect, test } from 'vitest';
import { closedProtocol } from '../../../../../extras/own-models/protocol/model/closed-protocol.ts';
import {
  every,
  no,
  type ProtocolDefinition,
  send,
  some,
} from '../../../../../extras/own-models/protocol/model/definition.ts';
import { provableProtocol } from '../../../../../extras/own-models/protocol/provable.ts';
import { ProtocolSystem } from '../../../../../extras/own-models/protocol/system.ts';
import { EditedTransitionCoverage } from '../../../../../runs/authors/judge/written-transitions.ts';
import { proofOfDraft } from '../../../../../runs/authors/verification/proof.ts';
import { orThrow } from '../../../../../runs/input-error.ts';
import type { ReportedFailure } from '../../../../../sims/model-checker/counterexamples/failure.ts';
import type { ProofSetting } from '../../../../../sims/prover/attempt.ts';
import type { Problem } from '../../../../../sims/prover/problem.ts';
import type { ProverInput } from '../../../../../sims/prover/provable.ts';
import { UNINTERRUPTED } from '../../../../../test/runs/authors/control.ts';

const SIGNATURES: ProtocolDefinition = {
  name: 'signatures',
  participants: 1,
  coordinator: { initial: 'open', states: { open: {} } },
  memory: { initial: 'asked', states: { asked: { on: { signed: 'has' } }, has: { tags: 'has' } } },
  participant: {
    initial: 'unsigned',
    states: { unsigned: { on: { SIGN: { target: 'signed', actions: send('signed') } } }, signed: { tags: 'signed' } },
  },
  events: [{ name: 'an officer signs', to: 'participant', event: 'SIGN' }],
  properties: [
    { id: 'TRUE', rule: 'only a signature that was given is noted', never: [some('has'), no('signed')] },
    { id: 'FALSE', rule: 'nobody signs', never: [some('signed')] },
    { id: 'END', rule: 'in the end all have signed', finally: [every('signed')] },
  ],
};

const PROVABLE = provableProtocol(
  new ProtocolSystem({ name: 'signatures.ts', protocol: orThrow('protocol', closedProtocol(SIGNATURES)) }),
);
const PROBLEM = PROVABLE.settings[0]?.problems[0] as Problem;
const EXCLUSIONS = PROBLEM.exclusions ?? [];

const proofOf = (change: Partial<ProverInput> = {}, runs = 0) =>
  proofOfDraft({ ...PROVABLE, ...change }, { maxViews: 1_000, runs }, UNINTERRUPTED);

const rowOf = async (id: string, change?: Partial<ProverInput>, runs?: number) =>
  (await proofOf(change, runs)).result.properties.find(({ property }) => property === id);

async function phasesOf(change: Partial<ProverInput>) {
  const phases: unknown[] = [];
  await proofOfDraft(
    { ...PROVABLE, ...change },
    { maxViews: 1_000 },
    { ...UNINTERRUPTED, onSlice: ({ phase }) => phases.push(phase) },
  );
  return phases;
}

const about = (name: string, ...ids: readonly string[]): ProofSetting => ({
  name,
  problems: [{ ...PROBLEM, exclusions: EXCLUSIONS.filter(({ id }) => ids.includes(id)) }],
});

const disowning = (id: string): Partial<ProverInput> => ({
  unclaimed: (property) => (property.id === id ? 'the draft does not claim it' : null),
});

/** Seeded runs that report a violation of one property, whether or not there is one. */
const reporting = (property: string): Partial<ProverInput> => ({
  *crossCheck(runs) {
    yield { phase: 'seeded runs', states: runs, waiting: 0, depth: 0, bytes: 0 };
    const refutation = { summary: { property, scenario: 'seeded runs' }, file: { property } };
    return { runs, violated: new Map([[property, refutation as unknown as ReportedFailure]]) };
  },
});

describe('a property that holds', () => {
  /** The occasion of each property is the situation that it excludes. */
  const idle = EXCLUSIONS.map((each) => ({ ...each, occasion: each.excluded }));
  const WITHOUT_OCCASION = { name: 'no faults', problems: [{ ...PROBLEM, exclusions: idle }] };

  test('It is proved, and required, and is listed with its rule.', async () => {
    expect(await rowOf('TRUE')).toEqual({
      property: 'TRUE',
      rule: expect.stringContaining('a signature that was given'),
      verdict: 'proved',
      required: true,
      exercised: true,
      remark: null,
      view: null,
    });
  });

  test('If it never has an occasion to fail, the proof says so, and does not count as required.', async () => {
    expect(await rowOf('TRUE', { settings: [WITHOUT_OCCASION] })).toMatchObject({
      verdict: 'proved',
      required: false,
      exercised: false,
      remark: 'it never comes up under these faults',
    });
  });

  test('It is proved in the settings that have it, and the others are named.', async () => {
    expect(await rowOf('TRUE', { settings: [about('losses', 'TRUE'), about('crashes', 'FALSE')] })).toMatchObject({
      verdict: 'proved',
      remark: 'with crashes, it is left to verify',
    });
  });

  test('It is proved even if the draft does not claim it, but is then not required.', async () => {
    expect(await rowOf('TRUE', disowning('TRUE'))).toMatchObject({ verdict: 'proved', required: false });
  });

  test('It is not proved if the draft is beyond the prover, and the reason is given.', async () => {
    const beyond = { why: 'a view has only one composite', view: null };
    expect(await rowOf('TRUE', { beyond })).toMatchObject({
      verdict: 'not proved',
      required: true,
      remark: beyond.why,
    });
  });
});

describe('a property that does not hold', () => {
  test('It is violated once the search has a schedule, which comes as a failure file.', async () => {
    const { result, files } = await proofOf();
    expect(result.properties[1]).toMatchObject({ verdict: 'violated', required: true, remark: null, view: null });
    expect(result.failures).toMatchObject([{ property: 'FALSE' }]);
    expect(files).toMatchObject([{ id: result.failures[0]?.id }]);
  });

  test('Without a schedule it is only not proved, because the view that breaks it may be unreachable.', async () => {
    expect(await rowOf('FALSE', { searches: [] })).toMatchObject({
      verdict: 'not proved',
      required: true,
      remark: expect.stringContaining('may arise'),
      view: expect.stringContaining('signed'),
    });
  });

  test('If the draft does not claim it, no violation is reported, not even one of the seeded runs.', async () => {
    const { result } = await proofOf({ ...disowning('FALSE'), ...reporting('FALSE') }, 10);
    expect(result.failures).toEqual([]);
    expect(result.properties[1]).toMatchObject({
      verdict: 'not claimed',
      required: false,
      remark: 'the draft does not claim it',
    });
  });
});

describe('a property that no setting has', () => {
  const LEFT = { verdict: 'left to verify', required: false, remark: null, view: null };

  test('It is left to verify, even if the draft is beyond the prover.', async () => {
    expect(await rowOf('END')).toMatchObject(LEFT);
    expect(await rowOf('END', { beyond: { why: 'no reason', view: null } })).toMatchObject(LEFT);
  });

  test('The search does not look for its violation.', async () => {
    expect(await rowOf('FALSE', { settings: [about('losses', 'TRUE')] })).toMatchObject(LEFT);
  });

  test("A property of the draft's file is listed last, and is left to verify too.", async () => {
    expect((await proofOf({ own: ['OWN'] })).result.properties.at(-1)).toMatchObject({ property: 'OWN', ...LEFT });
  });
});

describe('seeded runs', () => {
  test('They are made only on request, and the result says how many.', async () => {
    expect(await phasesOf(reporting('TRUE'))).not.toContain('seeded runs');
    expect([(await proofOf()).result.seededRuns, (await proofOf(reporting('END'), 10)).result.seededRuns]).toEqual([
      0, 10,
    ]);
  });

  test('They check what is left to verify, and their violation comes as a failure file.', async () => {
    const { result, files } = await proofOf(reporting('END'), 10);
    expect(result.properties[2]).toMatchObject({ verdict: 'violated', required: true, remark: null });
    expect(files).toContainEqual({ property: 'END' });
  });

  test('The schedule of the search is preferred to theirs.', async () => {
    expect((await proofOf(reporting('FALSE'), 10)).result.failures).toMatchObject([
      { scenario: expect.stringContaining('every schedule') },
    ]);
  });

  test('Their violation overrules a proof, and is reported as a bug of the prover.', async () => {
    expect(await rowOf('TRUE', reporting('TRUE'), 10)).toMatchObject({
      verdict: 'violated',
      remark: expect.stringContaining('a bug of the prover'),
    });
  });

  test('It is no bug of the prover if the proof has left out a setting.', async () => {
    const settings = [about('losses', 'TRUE'), about('crashes')];
    expect(await rowOf('TRUE', { settings, ...reporting('TRUE') }, 10)).toMatchObject({
      verdict: 'violated',
      remark: null,
    });
  });
});

describe('the result', () => {
  test('The search is not started if everything is proved.', async () => {
    expect(new Set(await phasesOf({ settings: [about('losses', 'TRUE')] }))).toEqual(new Set(['losses']));
  });

  test('It names the draft and each setting with the number of its views, which is 0 if nothing was proved there.', async () => {
    const { result } = await proofOf({ settings: [about('losses', 'TRUE'), about('crashes', 'FALSE')] });
    expect(result).toMatchObject({ draft: 'signatures.ts', subject: PROVABLE.subject });
    expect(result.settings.map(({ name, views }) => [name, Math.sign(views)])).toEqual([
      ['losses', 1],
      ['crashes', 0],
    ]);
  });

  test('It sums up the invariant in alphabetical order, whatever the order in which the views were found.', async () => {
    const byState: ProverInput['summarize'] = (moves, view) => [PROVABLE.summarize(moves, view)[1], 'any'];
    expect((await proofOf()).result.invariant).toMatchObject([{ states: ['signed', 'unsigned'] }]);
    expect((await proofOf({ summarize: byState })).result.invariant).toEqual([
      { given: 'signed', states: ['any'] },
      { given: 'unsigned', states: ['any'] },
    ]);
  });

  test('A written transition that no view has reached is listed, and leaves the property without a proof.', async () => {
    const untaken = { from: 'idle', trigger: 'WAKE', guard: '', to: 'awake', actions: '', rows: [] };
    const change = {
      written: EditedTransitionCoverage.inFile({ child: [untaken] }),
      hasChosenFaults: false,
      mayLeaveUntaken: false,
    };
    const { result } = await proofOfDraft(PROVABLE, { maxViews: 1_000, change }, UNINTERRUPTED);
    expect(result).toMatchObject({ unreached: ['child in idle on WAKE'], remarks: [{ id: 'never-ran' }] });
    expect(result.properties[0]).toMatchObject({ property: 'TRUE', verdict: 'not proved', required: true });
  });
});

test('A narrowed proof is about the named properties only, and does not search.', async () => {
  const { result } = await proofOfDraft(PROVABLE, { maxViews: 1_000, only: ['TRUE', 'FALSE'] }, UNINTERRUPTED);
  expect(result.properties).toMatchObject([
    { property: 'TRUE', verdict: 'proved' },
    { property: 'FALSE', verdict: 'not proved' },
  ]);
});
