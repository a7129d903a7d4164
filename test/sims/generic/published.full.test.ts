/** The examples give the results that are published for their protocols, and Spin counts the same states. */

import { describe, expect, test } from 'vitest';
import fenced from '../../../examples/systems/lease.ts';
import unfenced from '../../../examples/systems/lease-unfenced.ts';
import paxos from '../../../examples/systems/paxos-commit.ts';
import quorumOfOne from '../../../examples/systems/paxos-commit-quorum-of-one.ts';
import quorumLog from '../../../examples/systems/quorum-log.ts';
import inMemory from '../../../examples/systems/quorum-log-in-memory.ts';
import threePhase from '../../../examples/systems/three-phase.ts';
import partitioned from '../../../examples/systems/three-phase-partitioned.ts';
import { twoPhase } from '../../../examples/systems/two-phase.ts';
import hasty from '../../../examples/systems/two-phase-hasty.ts';
import { replayGenericWalk } from '../../../sims/generic/replayed-walk.ts';
import type { SavedPath } from '../../../sims/model-checker/explorer/saved-path.ts';
import { sampleOf, searchTest } from '../../search.ts';
import { simulated, systemOf, verdictsOf, verified } from './fixture.ts';
import { paxosTwin, type Twin, twoPhaseTwin } from './models/index.ts';
import { lamportMutex } from './models/lamport-mutex.ts';
import { ABD, PAXOS, register } from './models/registers.ts';

const PLAIN = { symmetry: false, liveness: false };

function expectSpinAgrees({ definition, spin }: Twin): void {
  const { states, changingEdges } = verified(definition, PLAIN).result;
  expect(spin()).toMatchObject({ states, transitions: changingEdges });
}

test.each([
  [3, 288],
  [6, 50_816],
])('TwoPhase with %i managers has %i states', (managers, states) => {
  expect(verified(twoPhase(managers), PLAIN).result).toMatchObject({ states, bounded: null });
});

test("Lamport's mutual exclusion with three nodes and clocks up to 6 has 724,274 states", () => {
  const { result } = verified(lamportMutex(3, 6), PLAIN);
  expect(result).toMatchObject({ states: 724_274, failures: [] });
});

test('Spin counts the same states and steps of TwoPhase', () => expectSpinAgrees(twoPhaseTwin(6)));
searchTest('Spin counts the same states and steps of Paxos Commit', () => expectSpinAgrees(paxosTwin(3)));

const VARIANTS = [
  { name: 'two-phase commit needs every vote', right: twoPhase(3), wrong: hasty, broken: 'agree' },
  {
    name: 'Paxos Commit survives an acceptor, but no quorum of one',
    right: paxos,
    wrong: quorumOfOne,
    broken: 'agree',
  },
  { name: 'three-phase commit splits under a partition', right: threePhase, wrong: partitioned, broken: 'agree' },
  { name: 'a lease needs fencing', right: fenced, wrong: unfenced, broken: 'ordered' },
  { name: 'the acceptors of a log must be durable', right: quorumLog, wrong: inMemory, broken: 'agree' },
];

describe.each(VARIANTS)('$name', ({ wrong, broken }) => {
  test('the wrong variant fails, and its schedule replays', () => {
    const { result, files: walks } = verified(wrong, { ample: 1, liveness: false });
    expect(result.failures.map(({ property }) => property)).toEqual([broken]);
    expect(walks.map((saved) => replayGenericWalk(systemOf(wrong), saved as SavedPath).result.verdict)).toEqual([
      'STILL FAILS',
    ]);
  });
});

describe.each(sampleOf(VARIANTS, 3))('$name', ({ right, wrong, broken }) => {
  test('the right variant holds', () => {
    expect(new Set(Object.values(verdictsOf(right)))).toEqual(new Set(['held']));
    expect(simulated(right)).toEqual([]);
  });

  test('seeded runs catch the wrong variant too', () => {
    expect(simulated(wrong, 20_000)).toEqual([broken]);
  });
});

test.each([
  ['ABD with two servers', 544, register(ABD, 2)],
  ['Paxos with three servers', 16_668, register(PAXOS, 3)],
])('%s is linearizable, with the %i states that Stateright counts', (_, states, system) => {
  expect(verified(system).result).toMatchObject({ states, properties: [{ verdict: 'held' }, { verdict: 'held' }] });
});
