/** The stored paths are what the statecharts do, and reach all of them that the contract can. */
import { expect, test } from 'vitest';
import {
  CHART_PATHS,
  CHART_STATES,
  CHART_TRANSITIONS,
} from '../../../../../extras/production/conformance/coordinator/chart-paths.ts';
import { pathCoverage } from '../../../../../extras/production/conformance/coordinator/paths.ts';
import { fullTest } from '../../../../../test/level.ts';
import { CHARTS, placeOf } from './chart-coordinator.ts';
import { chartPathsFile, walk } from './path-cover.ts';

test('the statecharts pass each path, through the states and transitions that it lists', async () => {
  for (const path of CHART_PATHS) {
    const { walked, injector } = await walk(path);
    expect(injector.injected).toEqual(path.faults);
    expect(walked).toEqual({
      ...path,
      states: path.states.map((index) => CHART_STATES[index]),
      transitions: path.transitions.map((index) => CHART_TRANSITIONS[index]),
    });
  }
});

fullTest('the stored paths are those that the search derives', async () => {
  await expect(await chartPathsFile()).toMatchFileSnapshot(
    '../../../../../extras/production/conformance/coordinator/chart-paths.ts',
  );
});

/** What is left needs a mutation (M-36), a child that changes its vote, or a join rule that the contract does not have. */
test('the paths leave out only what the contract has no way to', () => {
  const [states, events] = [new Set<string>(), new Set<string>()];
  for (const table of CHARTS.flatMap(({ head, leg }) => [head, leg]))
    for (const [row, next] of table.toCompleteTable().rows) {
      const [from, to] = [Math.floor(row / table.events.length), next].map((state) => placeOf(table, state));
      states.add(to ?? '');
      const event = table.events[row % table.events.length]?.type ?? '';
      /** A leg takes the head's orders in every state, but the head gives each in only a few. */
      if (from !== to && !(from?.startsWith('leg') && /^(DRIVE|CRASH)/.test(event))) events.add(`${from} on ${event}`);
    }
  expect([...states].filter((each) => !CHART_STATES.includes(each))).toMatchInlineSnapshot(`
    [
      "leg GIVEN_UP",
    ]
  `);
  const isTaken = (each: string) => CHART_TRANSITIONS.some((taken) => taken.startsWith(`${each} to`));
  expect([...events].filter((each) => !isTaken(each))).toMatchInlineSnapshot(`
    [
      "leg VOTED on VOTE.REJECTED",
      "leg COMMITTING on STOP.DRIVING",
      "head COMMITTED.driving on FOLD.quorum_met",
      "head COMMITTED.driving on FOLD.attempted",
      "head COMMITTED.posting_last on FOLD.all_cannot",
      "head COMMITTED.posting_last on FOLD.quorum_met",
      "head COMMITTED.posting_last on FOLD.attempted",
      "head COUNTING on FOLD.enough_votes",
    ]
  `);
});

test('only walked paths count for the coverage', () => {
  expect(pathCoverage([0]).transitions).toEqual([CHART_PATHS[0]?.transitions.length, CHART_TRANSITIONS.length]);
  expect(pathCoverage([...CHART_PATHS.keys()]).states).toEqual([CHART_STATES.length, CHART_STATES.length]);
});
