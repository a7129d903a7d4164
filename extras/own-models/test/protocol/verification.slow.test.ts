/** A protocol of one's own over every schedule, and the same in time. */

import { describe, expect, it } from 'vitest';
import { loadUserModelFile } from '../../../../extras/own-models/library/own-file.ts';
import {
  atLeast,
  every,
  type ProtocolDefinition,
  send,
  some,
} from '../../../../extras/own-models/protocol/model/definition.ts';
import { ProtocolSystem, type SentProtocol } from '../../../../extras/own-models/protocol/system.ts';
import { verifyingProtocol } from '../../../../extras/own-models/protocol/verification.ts';
import { type Parsed, parsed } from '../../../../model/input.ts';
import { readAnyFailure } from '../../../../runs/kinds/engines.ts';
import { inThisThread } from '../../../../runs/workers/jobs.ts';
import { GENERIC_SCENARIOS } from '../../../../sims/generic/scenario.ts';
import { failingRunsOf } from '../../../../sims/run/campaign/block-result.ts';
import { Campaign } from '../../../../sims/run/campaign/campaign.ts';
import { runUntilViolated } from '../../../../sims/run/campaign/run-blocks.ts';
import { checkReplay } from '../../../../sims/run/failures/replay.ts';
import { runWithChoices } from '../../../../sims/run/run.ts';
import { shortestFailureOf } from '../../../../sims/run/shrinking/shortest-failures.ts';
import type { System } from '../../../../sims/system.ts';
import { finished } from '../../../../test/sims/systems/delegation/fixture.ts';
import { HASTY, systemOf, TWO_PHASE_COMMIT } from './fixture.ts';

const PLAIN = { symmetry: false, deadMessages: false, mostStates: 100_000, mostBytes: Number.POSITIVE_INFINITY };

const verdictsOf = (system: ProtocolSystem, participants: number, reductions = false) => {
  const options = { ...PLAIN, participants, symmetry: reductions, deadMessages: reductions };
  const { result } = finished(verifyingProtocol(system, options));
  return { result, verdicts: Object.fromEntries(result.properties.map((each) => [each.property, each.verdict])) };
};

describe('examples/protocols/two-phase-commit.ts', () => {
  const read = loadUserModelFile('examples/protocols/two-phase-commit.ts') as Parsed<SentProtocol>;
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const system = new ProtocolSystem(read.value);

  it.each([
    [1, 12, 19],
    [2, 56, 153],
    [3, 288, 1_145],
    [4, 1_568, 8_257],
  ])('has with %i participants the %i states and %i steps that are published', (participants, states, edges) => {
    const { result, verdicts } = verdictsOf(system, participants);
    expect(result).toMatchObject({ bounded: null, states, edges });
    expect(verdicts).toEqual({ AGREEMENT: 'held', END: 'held', PROMISE: 'held' });
  });
});

describe('every schedule', () => {
  it('gives the same verdicts with reductions and without', () => {
    for (const definition of [TWO_PHASE_COMMIT, HASTY]) {
      const system = systemOf(definition);
      expect(verdictsOf(system, 3, true).verdicts).toEqual(verdictsOf(system, 3).verdicts);
    }
  });

  it('shows the shortest schedule in which a hasty coordinator breaks its promise', () => {
    const { result, verdicts } = verdictsOf(systemOf(HASTY), 2);
    expect(verdicts).toEqual({ AGREEMENT: 'violated', PROMISE: 'violated', END: 'held' });
    expect(result.failures.find(({ property }) => property === 'PROMISE')?.schedule.map(({ text }) => text)).toEqual([
      'participant 1 takes PREPARE, now "prepared"',
      'coordinator notes about participant 1: prepared, now "heard"',
      'coordinator takes COMMIT, now "committed"',
    ]);
  });

  it('draws the parties under the names that the protocol gives, and keeps the failure the same', () => {
    const names = { coordinator: 'bank', participants: ['shop'] };
    const [named, plain] = [{ ...HASTY, names }, HASTY].map((each) =>
      verdictsOf(systemOf(each), 2).result.failures.find(({ property }) => property === 'AGREEMENT'),
    );
    expect(named?.timeline?.parties.map(({ name }) => name).sort()).toEqual(['bank', 'participant 2', 'shop']);
    expect(named?.timeline?.events.filter(({ text }) => text.includes('participant 1'))).toEqual([]);
    expect(named?.id).toBe(plain?.id);
  });

  it('violates a rule that the initial states break', () => {
    const properties = [{ id: 'START', rule: 'no participant may refuse', never: [some('may refuse')] }];
    const { result, verdicts } = verdictsOf(systemOf({ ...TWO_PHASE_COMMIT, properties }), 2);
    expect([verdicts, result.failures.map(({ steps }) => steps)]).toEqual([{ START: 'violated' }, [0]]);
  });

  it('shows a schedule under symmetry although a rule tells which participant an order reached first', () => {
    const system = systemOf({
      ...TWO_PHASE_COMMIT,
      memory: {
        initial: 'waiting',
        states: {
          waiting: { on: { prepared: 'heard', COMMIT: 'told', ABORT: { target: 'told', actions: send('abort') } } },
          heard: { tags: 'heard', on: { ABORT: 'told' } },
          told: { tags: 'told' },
        },
      },
      properties: [
        { id: 'ORDER', rule: 'none is told before another', never: [some('told'), some('heard')] },
        { id: 'LATER', rule: 'none aborts once all are told', never: [every('told'), some('aborted')] },
      ],
      faults: [],
    });
    expect(verdictsOf(system, 3, true).verdicts).toEqual({ ORDER: 'violated', LATER: 'violated' });
  });

  it('holds a rule with a single condition, if that never comes true', () => {
    const single: ProtocolDefinition = {
      ...TWO_PHASE_COMMIT,
      properties: [{ id: 'ONE', rule: 'at most one aborts alone', never: [atLeast(3, 'aborted')] }],
    };
    expect(verdictsOf(systemOf(single), 2).verdicts).toEqual({ ONE: 'held' });
    expect(verdictsOf(systemOf(single), 3).verdicts).toEqual({ ONE: 'violated' });
  });

  it('misses the repeat of a message where messages get lost, and so do seeded runs', () => {
    const lossy: ProtocolDefinition = { ...TWO_PHASE_COMMIT, losesMessages: true };
    expect(verdictsOf(systemOf(lossy), 2).verdicts).toMatchObject({ AGREEMENT: 'held', END: 'violated' });
    const plan = { act: { participants: 2 }, scenarios: GENERIC_SCENARIOS, seed: 'lossy' };
    const { violations } = new Campaign(systemOf(lossy), plan).block(0, 600, false);
    expect(violations.map((count) => count > 0)).toEqual([false, false, true]);
  });

  it('shows what never comes to an end', () => {
    const silent: ProtocolDefinition = {
      ...TWO_PHASE_COMMIT,
      events: TWO_PHASE_COMMIT.events.filter(({ event }) => event !== 'ABORT'),
    };
    const { result, verdicts } = verdictsOf(systemOf(silent), 2);
    expect(verdicts).toEqual({ AGREEMENT: 'held', PROMISE: 'held', END: 'violated' });
    expect(result.failures[0]?.seen[0]).toMatch(/^then, for ever: /);
  });
});

describe('seeded runs', () => {
  const plan = { act: { participants: 3 }, scenarios: GENERIC_SCENARIOS, seed: 'protocols' };
  const fallen = (definition: ProtocolDefinition) => new Campaign(systemOf(definition), plan).block(0, 600, false);

  it('of a right protocol violate nothing, and exercise every property', () => {
    const { violations, exercised } = fallen(TWO_PHASE_COMMIT);
    expect(violations).toEqual([0, 0, 0]);
    expect(exercised.every((count) => count > 0)).toBe(true);
  });

  it('find what every schedule finds, shorten it to as many steps, and play it again from its failure file', async () => {
    const system = systemOf(HASTY);
    const seen = await runUntilViolated(inThisThread(), system, plan, ['PROMISE'], 600);
    const found = await shortestFailureOf(inThisThread(), system, plan, failingRunsOf(seen, 'PROMISE'));
    expect(found?.summary.steps).toBe(3);
    const named = () => parsed(system as unknown as System);
    const read = readAnyFailure(JSON.parse(JSON.stringify(found?.failure)), named);
    if (!read.ok) throw new Error(JSON.stringify(read.problems));
    const { act, scenario, tape } = read.value.failure;
    const played = (each: System) =>
      checkReplay(read.value.failure, each, runWithChoices(each, act, scenario, tape)).verdict;
    expect(played(system as unknown as System)).toBe('STILL FAILS');
    expect(played(systemOf(TWO_PHASE_COMMIT) as unknown as System)).toBe('FIXED');
    const others = { ...HASTY, properties: HASTY.properties.filter(({ id }) => id !== 'PROMISE') };
    const strange = readAnyFailure(JSON.parse(JSON.stringify(found?.failure)), () =>
      parsed(systemOf(others) as unknown as System),
    );
    expect(strange.ok ? [] : strange.problems[0]?.reason).toBe('small.ts has no property PROMISE');
  });
});
