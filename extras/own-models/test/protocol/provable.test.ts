/** The `never` properties of protocols, for any number of participants. The search is the oracle. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import trip from '../../../../examples/protocols/trip.ts';
import twoPhase from '../../../../examples/protocols/two-phase-commit.ts';
import { closedProtocol } from '../../../../extras/own-models/protocol/model/closed-protocol.ts';
import {
  atLeast,
  coordinatorIs,
  every,
  no,
  type ProtocolDefinition,
  send,
  some,
} from '../../../../extras/own-models/protocol/model/definition.ts';
import { provableProtocol } from '../../../../extras/own-models/protocol/provable.ts';
import { ProtocolSystem } from '../../../../extras/own-models/protocol/system.ts';
import { verifyingProtocol } from '../../../../extras/own-models/protocol/verification.ts';
import { proofOfDraft } from '../../../../runs/authors/verification/proof.ts';
import { orThrow } from '../../../../runs/input-error.ts';
import { runToCompletion } from '../../../../sims/model-checker/slices.ts';
import { checkingProof } from '../../../../sims/prover/checker/invariant.ts';
import type { Problem } from '../../../../sims/prover/problem.ts';
import { byLevel } from '../../../../test/level.ts';
import { UNINTERRUPTED } from '../../../../test/runs/authors/control.ts';
import { attemptOn, invariantOf } from '../../../../test/sims/prover/proofs.ts';

const systemOf = (definition: ProtocolDefinition, omit?: string) =>
  new ProtocolSystem({ name: 'protocol.ts', protocol: orThrow('protocol', closedProtocol(definition, omit)) });

const verdictsOf = ({ properties }: { properties: readonly { property: string; verdict: string }[] }) =>
  Object.fromEntries(properties.map(({ property, verdict }) => [property, verdict]));

const proofOf = (definition: ProtocolDefinition, runs = 0) =>
  proofOfDraft(provableProtocol(systemOf(definition)), { maxViews: 100_000, runs }, UNINTERRUPTED);

test('the safety properties of both examples are proved, and their ends are left to verify', async () => {
  expect(verdictsOf((await proofOf(trip, 100)).result)).toEqual({ WHOLE: 'proved', END: 'left to verify' });
  expect(verdictsOf((await proofOf(twoPhase)).result)).toEqual({
    AGREEMENT: 'proved',
    PROMISE: 'proved',
    END: 'left to verify',
  });
});

const approvingAt = (quorum: number): ProtocolDefinition => ({
  name: 'signatures',
  participants: 3,
  coordinator: { initial: 'open', states: { open: { on: { APPROVE: 'approved' } }, approved: { tags: 'approved' } } },
  memory: { initial: 'asked', states: { asked: { on: { signed: 'has' } }, has: { tags: 'has' } } },
  participant: {
    initial: 'free',
    states: { free: { on: { SIGN: { target: 'signed', actions: send('signed') } } }, signed: { tags: 'signed' } },
  },
  events: [
    { name: 'an officer signs', to: 'participant', event: 'SIGN' },
    { name: 'enough have signed', to: 'coordinator', event: 'APPROVE', when: atLeast(quorum, 'has') },
  ],
  properties: [
    { id: 'END', rule: 'in the end it is approved', finally: [coordinatorIs('approved')] },
    { id: 'SIGNED', rule: 'only a signature that was given is noted', never: [some('has'), no('signed')] },
  ],
});

test.each([
  [2, 'left to verify'],
  [4, 'violated'],
])(
  'seeded runs judge an end only with the three participants of the file: with a quorum of %i it is %s',
  async (quorum, END) => {
    expect(verdictsOf((await proofOf(approvingAt(quorum), 100)).result)).toEqual({ END, SIGNED: 'proved' });
  },
);

const confirmingAtFour: ProtocolDefinition = {
  ...trip,
  events: trip.events.map((event) => (event.when === undefined ? event : { ...event, when: atLeast(4, 'holds') })),
};

test('a protocol that is wrong only from five participants on is refuted with five', async () => {
  const { result, files } = await proofOf(confirmingAtFour);
  expect(verdictsOf(result).WHOLE).toBe('violated');
  expect(files).toMatchObject([{ setting: { participants: 5 } }]);
  expect(result.failures).toMatchObject([{ replay: `finality replay ${files[0]?.id} --draft protocol.ts` }]);
});

test('a state in the middle of a step counts, as it does in a search', async () => {
  const told = { id: 'TOLD', rule: 'it never looks undecided', never: [coordinatorIs('has committed'), some('heard')] };
  expect(verdictsOf((await proofOf({ ...twoPhase, properties: [told] })).result)).toEqual({ TOLD: 'violated' });
});

test('a property whose first condition never holds is proved, and does not count', async () => {
  const idle = { id: 'IDLE', rule: 'never comes up', never: [some('booked'), some('holds')] };
  const neverConfirmed = {
    ...trip,
    properties: [idle],
    events: trip.events.map((event) =>
      event.when === undefined ? event : { ...event, when: [every('holds'), no('holds')] },
    ),
  };
  expect((await proofOf(neverConfirmed)).result.properties).toMatchObject([
    { verdict: 'proved', exercised: false, required: false },
  ]);
});

test('the checker rejects an invariant that admits what a property excludes', () => {
  const problem = provableProtocol(systemOf(confirmingAtFour)).settings[0]?.problems[0] as Problem;
  const { moves, views } = invariantOf(problem);
  expect(() => [...checkingProof(moves, views)]).toThrow('the views of a whole break WHOLE');
});

test('seeded runs refute what an unsound model of the steps would prove', async () => {
  const provable = provableProtocol(systemOf(confirmingAtFour));
  const { settings } = provableProtocol(systemOf(trip));
  const { result, files: failures } = await proofOfDraft(
    { ...provable, settings },
    { maxViews: 100_000, runs: 600 },
    UNINTERRUPTED,
  );
  expect(result.properties).toContainEqual(
    expect.objectContaining({
      property: 'WHOLE',
      verdict: 'violated',
      remark: expect.stringContaining('a bug of the prover'),
    }),
  );
  expect(result.failures[0]?.replay).toBe(`finality replay ${failures[0]?.id} --draft protocol.ts`);
});

test('nothing is proved that a search of up to three participants refutes', async () => {
  const tag = fc.constantFrom('heard', 'may refuse', 'committed', 'aborted', 'decided');
  const ofParticipants = fc.oneof(
    tag.map(every),
    tag.map(some),
    tag.map(no),
    tag.map((each) => atLeast(2, each)),
  );
  const condition = fc.oneof({ weight: 4, arbitrary: ofParticipants }, fc.constant(coordinatorIs('has committed')));
  const never = fc.array(condition, { minLength: 2, maxLength: 3 });
  const omitted = fc.option(fc.constantFrom(...systemOf(twoPhase).sent.protocol.pieces), { nil: undefined });
  const seen = new Set<string>();
  const law = fc.property(never, fc.option(ofParticipants), omitted, (never, when, omit) => {
    const events = twoPhase.events.map((event) =>
      event.when === undefined || when === null ? event : { ...event, when },
    );
    const system = systemOf({ ...twoPhase, events, properties: [{ id: 'DRAWN', rule: 'a drawn rule', never }] }, omit);
    const isProved = attemptOn(provableProtocol(system)).proved.includes('DRAWN');
    seen.add(isProved ? 'proved' : 'not proved');
    for (const participants of isProved ? [1, 2, 3] : []) {
      const options = { participants, symmetry: true, deadMessages: true, mostStates: 1e6, mostBytes: 2 ** 28 };
      expect(verdictsOf(runToCompletion(verifyingProtocol(system, options)).result).DRAWN).not.toBe('violated');
    }
  });
  await fc.assert(law, { numRuns: byLevel({ run: 30, full: 400 }) });
  expect([...seen].sort()).toEqual(['not proved', 'proved']);
});
