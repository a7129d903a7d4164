/** `compare` is held against `verify` on drawn edits, each of which has a drawn property of its own. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { always, outputs } from '../../../../index.ts';
import type { DraftDefinition } from '../../../../model/composite/draft-definition.ts';
import { draftNameSuffixFor } from '../../../../model/composite/repairs.ts';
import { PUBLISHED_SWITCHES, type SwitchName } from '../../../../model/composite/switches.ts';
import { COMPOSITE_THEOREMS } from '../../../../properties/theorems.ts';
import { STRICT_EXAMPLE_PATH } from '../../../../runs/inputs/examples.ts';
import { verificationOf } from '../../../../runs/library/verify.ts';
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

function draftOf({ machine, state, event: [event], handler, childState, otherState }: Drawn): DraftDefinition {
  const [role, name] = otherState.split(' ') as [string, string];
  function edit(states: AnyStates): void {
    if (handler === 'MARKED') states.MARKED = {};
    state.split('.').reduce((parent, part) => parent.states[part], { states } as AnyStates).on[event] = handler;
  }
  const apart = always<AnyStates>((world) => !(isIn(world.child, childState) && isIn(world[role], name)));
  return edited({ [machine]: edit }, { properties: { apart } });
}

async function violatedAmong(ids: readonly string[], draft: DraftDefinition, allow: string, liveness: boolean) {
  const bounds = { allow, children: 2, liveness, proofs: false, runs: 0, maxStates: 40_000 };
  const { properties } = await verificationOf(STRICT_EXAMPLE_PATH, { draft, ...bounds });
  return properties.flatMap(({ property, verdict }) =>
    verdict === 'violated' && ids.includes(property) ? property : [],
  );
}

const CLAIMS = ['apart', ...Object.values(COMPOSITE_THEOREMS).map(({ property }) => property)];

test('compare fails whatever verify breaks, and needs no repair that it has taken back', {
  timeout: 7_200_000,
}, async () => {
  const agrees = fc.asyncProperty(drawn, async (each) => {
    const draft = draftOf(each);
    const allow = [...new Set([each.event[1], each.otherFault])].join();
    const violated = await violatedAmong(CLAIMS, draft, allow, true);
    const { claims = [], repairs } = await comparedClaims(
      draft,
      (answer) => violated.length > 0 && failsComparison(answer),
    );
    if (violated.length > 0) expect(claims.filter(failsComparison), `verify breaks ${violated}`).not.toEqual([]);
    if (repairs?.verdict !== 'proved') return;
    // The line names its faults, and the second fault of the draw may be none of those.
    const isNamed = ['crash', 'outage', 'loss', 'refusal'].some((usual) => each.otherFault.includes(usual));
    for (const repair of repairs.takenBack) {
      const reading = withSuffix(draft, draftNameSuffixFor([repair as SwitchName], PUBLISHED_SWITCHES));
      expect(await violatedAmong(['T1', 'NoSplit'], reading, isNamed ? allow : each.event[1], false), repair).toEqual(
        [],
      );
    }
  });
  await fc.assert(agrees, { seed: seedOr(1), numRuns: sizeOf({ sample: 4, whole: 200 }), endOnFailure: true });
});
