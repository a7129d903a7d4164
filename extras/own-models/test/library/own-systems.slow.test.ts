/** A system of one's own as a value: for fast-check, and for the library. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { twoPhase } from '../../../../examples/systems/two-phase.ts';
import { systemSchedules } from '../../../../package/fast-check.ts';
import { replay, simulate, verify } from '../../../../package/index.ts';
import { checkWithoutThrowing } from '../../../../runs/fast-check/details.ts';

const [right, hasty] = [twoPhase(3), twoPhase(3, 2)];
const checked = (system: object) =>
  checkWithoutThrowing(
    fc.property(systemSchedules(system), (schedule) => schedule.play().assertHolds()),
    { seed: 1, numRuns: 1_000 },
  );

it('fast-check finds and shrinks a schedule of a wrong system, which the right one survives', async () => {
  const [schedule] = (await checked(hasty)).counterexample ?? [];
  expect(String(schedule)).toMatch(/ms {2}agree is violated: .* <- violates agree/);
  expect(
    Object.values(schedule?.tape ?? {})
      .flat()
      .filter(Boolean).length,
  ).toBeLessThan(6);
  expect(schedule?.play(right).violations).toEqual([]);
  expect((await checked(right)).failed).toBe(false);
});

it('a message that is lost goes towards its receiver in the timeline', async () => {
  const { result } = await verify({ ...right, network: { loses: true } });
  const { events = [], parties = [] } = result.failures[0]?.timeline ?? {};
  const lost = events.filter(({ isLost }) => isLost);
  expect(lost.length).toBeGreaterThan(0);
  for (const each of lost) expect(each.text).toContain(` to ${parties[each.with ?? -1]?.name}`);
});

it.each([
  ['simulate', (system: object) => simulate(system, { runs: 2_000 })],
  ['verify', (system: object) => verify(system)],
])('%s finds a failure that replays', async (_, search) => {
  expect((await search(right)).exitCode).toBe(0);
  const [failure = {}] = (await search(hasty)).failures;
  expect((await replay(failure, { draft: hasty })).result).toMatchObject({ verdict: 'STILL FAILS', property: 'agree' });
  expect((await replay(failure, { draft: right })).result.verdict).toBe('FIXED');
});
