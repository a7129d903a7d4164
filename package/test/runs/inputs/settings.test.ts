/** `--set`, through the library. `test/bin/commands/parameters.slow.test.ts` has the commands, their records and policies. */
import { expect, test } from 'vitest';
import election from '../../../../examples/systems/election.ts';
import inMemory from '../../../../examples/systems/election-in-memory.ts';
import { twoPhase } from '../../../../examples/systems/two-phase.ts';
import { replay, simulate, verify, withParameters } from '../../../../index.ts';
import { STRICT_EXAMPLE_PATH } from '../../../../runs/inputs/examples.ts';

const system = withParameters({ managers: 2, isHasty: false }, ({ managers, isHasty }) =>
  twoPhase(managers, isHasty ? 1 : managers),
);

test('a setting changes the system, and its name has all parameters', async () => {
  const { result } = await verify(system, { set: { managers: 3 }, symmetry: false, closure: false, runs: 0 });
  expect([result.draft, result.states]).toEqual(['inline-system.ts+managers=3+isHasty=false', 288]);
});

test.each([
  ['simulate', (set: string[]) => simulate(system, { set, runs: 300 })],
  ['verify', (set: string[]) => verify(system, { set, closure: false, runs: 0 })],
])('a failure of %s replays under its settings', async (_, search) => {
  const [failure = {}] = (await search(['managers=3', 'isHasty=true'])).failures;
  expect((await replay(failure, { draft: system })).result).toMatchObject({
    verdict: 'STILL FAILS',
    draft: 'inline-system.ts+managers=3+isHasty=true',
  });
});

test.each([
  [['manager=3'], /no parameter "manager".*"managers"/s],
  [['managers=three'], /"managers" takes a whole number/],
  [['isHasty=1'], /takes true or false/],
  [['managers=3', 'managers=4'], /set twice/],
  [['managers'], /--set managers: write a parameter and its value/],
  [['managers=0'], /managers=0.*count/s],
])('--set %j is refused', async (set, message) => {
  await expect(verify(system, { set })).rejects.toThrow(message);
});

test('--set is refused for what has no parameters', async () => {
  const set = { managers: 3 };
  await expect(verify(twoPhase(2), { set })).rejects.toThrow('declares no parameters');
  await expect(verify(STRICT_EXAMPLE_PATH, { set })).rejects.toThrow('--set is for a system with parameters');
  /** Building it again would undo the change. */
  await expect(verify({ ...system, network: {} }, { set })).rejects.toThrow('declares no parameters');
});

test('a file that reads a parameter which it has not declared is refused', () => {
  const misspelt = () => withParameters({ managers: 2 }, (values) => twoPhase(Object(values).manager));
  expect(misspelt).toThrow(/no parameter "manager".*"managers"/);
});

test('the example holds, and its variant elects two leaders', async () => {
  const exitCodeOf = async (example: object) => (await verify(example, { deadlock: true, runs: 0 })).exitCode;
  expect([await exitCodeOf(election), await exitCodeOf(inMemory)]).toEqual([0, 1]);
});
