/** `compare` is held against `verify` on drawn edits, each of which has a drawn property of its own. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { always, outputs } from '../../../../index.ts';
import type { Draft } from '../../../../model/composite/draft.ts';
import type { DraftDefinition } from '../../../../model/composite/draft-definition.ts';
import { draftNameSuffixFor } from '../../../../model/composite/repairs.ts';
import { PUBLISHED_SWITCHES, type SwitchName } from '../../../../model/composite/switches.ts';
import type { ClaimAnswer, ComparisonResult } from '../../../../properties/results/result.ts';
import { COMPOSITE_THEOREMS } from '../../../../properties/theorems.ts';
import { searchingDraft } from '../../../../runs/authors/search/search.ts';
import { draftFrom } from '../../../../runs/inputs/documents.ts';
import { STRICT_EXAMPLE_PATH } from '../../../../runs/inputs/examples.ts';
import { verificationOf } from '../../../../runs/library/verify.ts';
import { runToCompletion } from '../../../../sims/model-checker/slices.ts';
import { FAULT_FREE } from '../../../../sims/systems/composite/model-checked/bounds.ts';
import { plainAct } from '../../../../sims/systems/composite/model-checked/searchable.ts';
import { withFaults } from '../../../../sims/systems/composite/proved/faults.ts';
import { type AnyStates, edited, isIn } from '../../../drafts/edited.ts';
import { seedOr, sizeOf } from '../../../search.ts';
import { comparedClaims, failsComparison, withSuffix } from './answers.ts';

/** `events` has the fault that each event needs. Any of them may get any of the handlers. */
const PLACES = [
  {
    machine: 'child',
    state: 'PREPARED.waiting',
    events: { REVOKED: 'revocation', IMPATIENT: 'impatience', 'TIMER.reservation': 'coordinator-crash' },
    handlers: [
      '#child.RELEASE_DUE',
      '#child.POST_DUE',
      '#child.PREPARED.HOLD',
      { actions: outputs.start('reservation') },
    ],
  },
  {
    machine: 'child',
    state: 'PREPARED.HOLD.waiting',
    events: { REVOKED: 'revocation', DECISION: 'log-outage', 'TIMER.retry': 'log-outage' },
    handlers: ['#child.RELEASE_DUE', '#child.POST_DUE', '#child.PREPARED.casing'],
  },
  {
    machine: 'head',
    state: 'COMMITTED',
    events: { 'HANDLE.revoked': 'revocation' },
    handlers: [{ actions: outputs.tell('DRIVE.ABORT') }, { actions: outputs.tell('RESEND') }],
  },
  {
    machine: 'operator',
    state: 'WRITING',
    events: { 'CAS.won': 'operator', 'CAS.unknown': 'operator', 'CAS.refused.COMMIT': 'operator' },
    handlers: ['MARKED'],
  },
  {
    machine: 'log',
    state: 'COMMIT',
    events: { 'READ.replica': 'replica' },
    handlers: [{ actions: outputs.answer('READ.EMPTY') }, { actions: outputs.answer('READ.ABORT') }],
  },
] as const;

const FAULTS = ['coordinator-crash', 'child-crash', 'log-outage', 'reply-loss', 'refusal', 'operator', 'revocation'];
const CHILD_STATES = ['EFFECTUATED', 'RELEASED'];
const OTHER_STATES = ['log ABORT', 'log EMPTY', 'head ABORTED', 'child REJECTED', 'child RELEASED'];

const drawn = fc.constantFrom(...PLACES).chain(({ machine, state, events, handlers }) =>
  fc.record({
    machine: fc.constant(machine),
    state: fc.constant(state),
    event: fc.constantFrom(...Object.entries<string>(events)),
    handler: fc.constantFrom<unknown>(...handlers),
    otherFault: fc.constantFrom(...FAULTS),
    /** The property says that a child is never in `childState` while some party is in `otherState`. */
    childState: fc.constantFrom(...CHILD_STATES),
    otherState: machine === 'operator' ? fc.constant('operator MARKED') : fc.constantFrom(...OTHER_STATES),
  }),
);
type Drawn = typeof drawn extends fc.Arbitrary<infer Value> ? Value : never;

function editOf({ machine, state, event: [event], handler }: Drawn): DraftDefinition {
  function edit(states: AnyStates): void {
    if (handler === 'MARKED') states.MARKED = {};
    state.split('.').reduce((parent, part) => parent.states[part], { states } as AnyStates).on[event] = handler;
  }
  return edited({ [machine]: edit });
}

function propertiesOf({ childState, otherState }: Drawn) {
  const [role, name] = otherState.split(' ') as [string, string];
  return { apart: always<AnyStates>((world) => !(isIn(world.child, childState) && isIn(world[role], name))) };
}

const CLAIMS = ['apart', ...Object.values(COMPOSITE_THEOREMS).map(({ property }) => property)];

async function claimsThatVerifyBreaks(draft: DraftDefinition, allow: string): Promise<readonly string[]> {
  const bounds = { allow, children: 2, liveness: true, proofs: false, runs: 0, maxStates: 40_000 };
  const { properties } = await verificationOf(STRICT_EXAMPLE_PATH, { draft, ...bounds });
  return CLAIMS.filter((id) => properties.some(({ property, verdict }) => property === id && verdict === 'violated'));
}

/** The line on repairs depends only on the edit, which many draws share. This has the line, and the draft without each repair that it has taken back. */
const repairsByEdit = new Map<string, { readonly isProved: boolean; readonly readings: readonly Draft[] }>();

function repairsOf(each: Drawn, { repairs }: ComparisonResult) {
  const isProved = repairs?.verdict === 'proved';
  const readings = (isProved ? repairs.takenBack : []).map((repair) =>
    draftFrom('changed.ts', withSuffix(editOf(each), draftNameSuffixFor([repair as SwitchName], PUBLISHED_SWITCHES))),
  );
  return { isProved, readings };
}

function expectAtomic(reading: Draft, { event: [, fault], otherFault }: Drawn): void {
  // The line names its faults, and the second fault of the draw may be none of those.
  const isNamed = ['crash', 'outage', 'loss', 'refusal'].some((usual) => otherFault.includes(usual));
  const bounds = withFaults(FAULT_FREE, isNamed ? [fault, otherFault] : [fault]);
  const setting = { judgedBy: 'steps', act: plainAct(2), bounds } as const;
  const found = runToCompletion(searchingDraft(reading, setting, { mostStates: 1_000_000, only: ['T1', 'NoSplit'] }));
  expect(found, reading.name).toMatchObject({ violations: [], upTo: null });
}

test('compare fails whatever verify breaks, and needs no repair that it has taken back', {
  timeout: 7_200_000,
}, async ({ annotate }) => {
  const counts = { draws: 0, broken: 0, ownBroken: 0, repairsProved: 0 };
  const agrees = fc.asyncProperty(drawn, async (each) => {
    const draft = { ...editOf(each), properties: propertiesOf(each) };
    const violated = await claimsThatVerifyBreaks(draft, [...new Set([each.event[1], each.otherFault])].join());
    counts.draws++;
    if (violated.length > 0) {
      const failing: string[] = [];
      const isEnough = () => (violated.includes('apart') ? failing.includes('apart') : failing.length > 0);
      await comparedClaims(draft, (answer) => {
        if (failsComparison(answer)) failing.push(answer.property);
        return isEnough();
      });
      expect(isEnough(), `verify breaks ${violated}, and compare ${failing}`).toBe(true);
      counts.broken++;
      counts.ownBroken += Number(violated.includes('apart'));
    }
    if (violated.includes('T1') || violated.includes('NoSplit')) return;
    const edit = JSON.stringify([each.machine, each.state, each.event, each.handler]);
    const breaksAtomicity = (answer: ClaimAnswer) =>
      failsComparison(answer) && answer.property === 'T1' && !answer.coordinator;
    const repairs = repairsByEdit.get(edit) ?? repairsOf(each, await comparedClaims(editOf(each), breaksAtomicity));
    repairsByEdit.set(edit, repairs);
    for (const reading of repairs.readings) expectAtomic(reading, each);
    counts.repairsProved += Number(repairs.isProved);
  });
  await fc.assert(agrees, { seed: seedOr(1), numRuns: sizeOf({ sample: 4, whole: 200 }), endOnFailure: true });
  await annotate(JSON.stringify(counts));
});
