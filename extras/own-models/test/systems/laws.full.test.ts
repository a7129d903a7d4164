/** On small systems drawn at random, the reductions change no verdict, and the simulator stays inside the search's space. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { assign, createMachine } from 'xstate';
import { protocolAssembly } from '../../../../extras/own-models/protocol/assembly.ts';
import { always, eventually, messages } from '../../../../package/index.ts';
import { GenericSearch } from '../../../../sims/generic/search.ts';
import { Space } from '../../../../sims/generic/space.ts';
import { PLAIN_SEARCH } from '../../../../sims/model-checker/search/options.ts';
import { explore } from '../../../../sims/model-checker/search/search.ts';
import { runToCompletion } from '../../../../sims/model-checker/slices.ts';
import { StateSpace } from '../../../../sims/model-checker/successors/state-space.ts';
import { seedOr, sizeOf } from '../../../../test/search.ts';
import { simulated, systemOf, UNLIMITED, verdictsOf } from '../../../../test/sims/generic/fixture.ts';
import { HASTY, systemOf as protocolOf, TWO_PHASE_COMMIT } from '../protocol/fixture.ts';

const { send } = messages<Record<string, { type: string }>>();
const STATES = ['s0', 's1', 's2', 's3'] as const;

/** Transitions only lead on. The hub remembers who has written to it, so ids are data. */
function machineOf(peer: string) {
  const remember = assign({
    ids: ({ context, event }) => (event.from ? new Set([...context.ids, event.from]) : context.ids),
  });
  const actions = fc.subarray([send(peer, 'M'), remember, send(({ context }) => context.ids as Set<string>, 'M')], {
    maxLength: 2,
  });
  const transition = (from: number) =>
    fc.option(fc.record({ target: fc.constantFrom(...STATES.slice(from + 1)), actions }), { nil: undefined });
  const state = (from: number) =>
    fc
      .tuple(transition(from), transition(from), fc.oneof(fc.constant(undefined), transition(from)))
      .map(([GO, M, after]) => ({
        on: { ...(GO && { GO }), ...(M && { M }) },
        ...(after && { after: { 100: after } }),
      }));
  const unreached = { on: { GO: { actions: send(peer, 'M') }, M: {} } };
  return fc
    .tuple(state(0), state(1), state(2))
    .map(([s0, s1, s2]) =>
      createMachine({ context: { ids: new Set() }, initial: 's0', states: { s0, s1, s2, s3: {}, unreached } } as never),
    );
}

type Parties = Record<'hub' | 'spoke', readonly { value: unknown }[]>;
const properties = Object.fromEntries(
  STATES.flatMap((state) => [
    [`all-${state}`, always(({ spoke }: Parties) => !spoke.every(({ value }) => value === state))],
    [
      `hub-${state}`,
      always(({ hub, spoke }: Parties) => hub[0]?.value !== state || spoke.every(({ value }) => value !== 's2')),
    ],
    [`past-${state}`, eventually(({ spoke }: Parties) => spoke.some(({ value }) => String(value) >= state))],
  ]),
);

const systems = fc
  .record({
    hub: machineOf('spoke'),
    spoke: machineOf('hub'),
    network: fc.record({
      order: fc.constantFrom('none', 'fifo'),
      loses: fc.boolean(),
      repeats: fc.boolean(),
      timely: fc.boolean(),
    }),
    faults: fc.constantFrom({}, { crash: { hub: 1 } }, { stop: { spoke: 1 } }, { partition: 1 }),
  })
  .map(({ hub, spoke, network, faults }) => ({
    roles: {
      spoke: { machine: spoke, count: 2, symmetric: true, spontaneous: [{ type: 'GO' }] },
      hub: { machine: hub, spontaneous: [{ type: 'GO' }], durable: ['$state'] },
    },
    network: { ...network, capacity: 16 },
    faults,
    properties,
  }));

const SMALL = { mostStates: 20_000 };

test('symmetry, implied faults and the simulator agree with the exact search', async () => {
  await fc.assert(
    fc.property(systems, (definition) => {
      const { compiled, properties: all } = systemOf(definition);
      const exact = runToCompletion(
        new GenericSearch(new Space(compiled, { isExact: true, symmetry: false }), { ...UNLIMITED, ...SMALL }).run(),
      );
      fc.pre(exact.ended === 'complete');
      const verdicts = verdictsOf(definition, { symmetry: false });
      const violated = Object.keys(verdicts).filter((id) => verdicts[id] === 'violated');
      expect(verdictsOf(definition)).toEqual(verdicts);
      /** A search that keeps its edges takes no short cut. */
      const [packed, plain] = [false, true].map((keepsEdges) => {
        const space = new Space(compiled, { isExact: false, symmetry: false });
        const { visited, edges, changingEdges, found } = runToCompletion(
          new GenericSearch(space, { ...UNLIMITED, keepsEdges }).run(),
        );
        return { states: visited.size, edges, changingEdges, found };
      });
      expect(packed).toEqual(plain);
      expect(violated.filter((id) => !id.startsWith('past'))).toEqual(
        all.filter((_, place) => exact.found.has(place)).map(({ id }) => id),
      );
      expect(violated).toEqual(expect.arrayContaining([...simulated(definition, 150)]));
    }),
    { seed: seedOr(1), numRuns: sizeOf({ sample: 20, whole: 100 }) },
  );
});

test.each([TWO_PHASE_COMMIT, HASTY])(
  'a protocol has the same states and violations on both explorers',
  (definition) => {
    const system = protocolOf(definition);
    const theirs = explore(new StateSpace(protocolAssembly(system.sent.protocol, 3, system.properties)), PLAIN_SEARCH);
    const space = new Space(system.compiled({ participants: 3 }), { isExact: false, symmetry: false });
    const ours = runToCompletion(new GenericSearch(space, UNLIMITED).run());
    expect(ours.visited.size).toBe(theirs.states);
    expect([...ours.found.keys()].map((place) => system.properties[place]?.id).sort()).toEqual(
      theirs.violated.map(({ id }) => id).sort(),
    );
  },
);
