/** A schedule that a search has found, as a timeline. */
import { expect, test } from 'vitest';
import { every } from '../../../../../extras/own-models/protocol/model/definition.ts';
import type { ProtocolSystem } from '../../../../../extras/own-models/protocol/system.ts';
import { verifyingProtocol } from '../../../../../extras/own-models/protocol/verification.ts';
import { HASTY, systemOf } from '../../../../../extras/own-models/test/protocol/fixture.ts';
import { finished } from '../../../../../test/sims/systems/delegation/fixture.ts';

const verified = (system: ProtocolSystem) =>
  finished(
    verifyingProtocol(system, {
      participants: 2,
      symmetry: true,
      deadMessages: true,
      mostStates: 100_000,
      mostBytes: Number.POSITIVE_INFINITY,
    }),
  ).result;
const timeline = verified(systemOf(HASTY)).failures.find(({ property }) => property === 'PROMISE')?.timeline;

test('each step is a moment, and a message leads from its sender to its receiver', () => {
  const told = timeline?.events.map(({ at, party, cause }) => [at, timeline.parties[party]?.name, cause]);
  expect(told?.slice(0, 4)).toEqual([
    [0, 'coordinator', undefined],
    [1, 'participant 1', undefined],
    [2, 'coordinator', 1],
    [3, 'coordinator', undefined],
  ]);
});

test('the states are those of the charts', () => {
  const states = timeline?.events.flatMap((event) => event.states ?? []);
  expect(states?.length).toBeGreaterThan(3);
  for (const [party, state] of states ?? []) {
    const chart = timeline?.charts[timeline.parties[party]?.chart ?? -1];
    expect(chart?.states).toContain(state);
  }
});

test('an act that stays open breaks its property at the end', () => {
  const endless = { ...HASTY, properties: [{ id: 'NEVER', rule: 'everybody aborts', finally: [every('aborted')] }] };
  const { failures } = verified(systemOf(endless));
  const shown = failures[0]?.timeline;
  expect(shown?.events.at(-1)?.verdicts).toEqual([[0, 'violated']]);
});
