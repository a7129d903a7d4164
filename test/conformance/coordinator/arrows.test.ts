/** In the diagram of a failed coordinator every call and every vote is an arrow between the right lanes. */
import { expect, test } from 'vitest';
import { layoutOf } from '../../../reports/html/figure/layout.ts';
import { mainEvents } from '../../../reports/html/figure/shown.ts';
import { runConformance } from '../../../runs/library/conformance.ts';

async function arrowsOf(mutant: string, id: string): Promise<readonly string[]> {
  const { result } = await runConformance('coordinator', `builtin:reference+${mutant}`, { cases: [id] });
  const timeline = result.cases[0]?.timeline;
  if (timeline === undefined) throw new Error(`${mutant} has no timeline`);
  const { lanes, rows, arrows, exchanges } = layoutOf(timeline, mainEvents(timeline));
  const nameOf = (lane: number) => timeline.parties[lanes[lane] ?? -1]?.name;
  const textOf = (row: number) => timeline.events[rows[row] ?? -1]?.text;
  return [
    ...arrows.map(({ from, to }) => `${textOf(from.row)} -> ${nameOf(to.lane)}`),
    ...[...exchanges].map(
      ([row, { kind, lane }]) => `${textOf(row)} ${kind === 'answer' ? '<-' : '->'} ${nameOf(lane)}`,
    ),
  ];
}

test('prepares, votes, writes, decisions and compensating acts', async () => {
  expect(await arrowsOf('containedIsSuccess', 'split-is-compensated')).toEqual(
    expect.arrayContaining([
      'asks child-1 to prepare -> child-1',
      'hears from child-2: PREPARED <- child-2',
      'tries to write COMMIT -> log',
      'has written COMMIT <- log',
      'tells child-3: COMMIT -> child-3',
      "issues C' 1 for child-1 -> child-1",
      "answers C' 1 EFFECTUATED -> coordinator",
    ]),
  );
});

test('what a rival wrote has no arrow from the coordinator', async () => {
  const arrows = await arrowsOf('commitsAnyway', 'the-log-decides');
  expect(arrows).toContain('is too late to write: the log holds ABORT <- log');
  expect(arrows.filter((each) => each.endsWith('-> log'))).toEqual([]);
});
