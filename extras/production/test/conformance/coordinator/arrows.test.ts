/** In the diagram of a failed coordinator every call and every vote is an arrow between the right lanes. */
import { expect, test } from 'vitest';
import { mainEvents } from '../../../../../properties/results/timeline-steps.ts';
import { layoutOf } from '../../../../../reports/html/figure/layout.ts';
import { stateAfterEvent } from '../../../../../reports/html/figure/moment.ts';
import { runConformance } from '../../../../../runs/library/conformance.ts';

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
      ([row, { kind, lane }]) =>
        `${textOf(row)} ${kind === 'answer' ? '<-' : kind === 'lost' ? '-x' : '->'} ${nameOf(lane)}`,
    ),
  ];
}

test('prepares, votes, writes, decisions and compensating acts', async () => {
  expect(await arrowsOf('containedIsSuccess', 'split-is-compensated')).toEqual(
    expect.arrayContaining([
      'asks child-1 to prepare -> child-1',
      'receives PREPARED from child-2 <- child-2',
      'tries to write COMMIT -> log',
      'writes COMMIT: won <- log',
      'tells child-3: COMMIT -> child-3',
      'issues compensation 1 for child-1 -> child-1',
      'answers compensation 1: EFFECTUATED -> coordinator',
    ]),
  );
});

test('what a rival wrote has no arrow from the coordinator', async () => {
  const arrows = await arrowsOf('commitsAnyway', 'the-log-decides');
  expect(arrows).toContain('writes COMMIT: lost, the log holds ABORT <- log');
  expect(arrows.filter((each) => each.endsWith('-> log'))).toEqual([]);
});

test('a commit that never arrives is drawn as lost, also one that was under way at a kill', async () => {
  const arrows = await arrowsOf('dropsCommitted', 'kill-at-every-call');
  expect(arrows.filter((each) => each.startsWith('tells'))).toEqual([
    'tells child-1: COMMIT, which never arrives -x child-1',
    'tells child-2: COMMIT, which never arrives -x child-2',
  ]);
});

test('a reversed child is not shown as posted, and the one that lacks its refund is named', async () => {
  const { result, text } = await runConformance('coordinator', 'builtin:reference+coversOneChild', {
    cases: ['split-is-compensated'],
  });
  const timeline = result.cases[0]?.timeline ?? expect.fail('there is no timeline');
  const { states } = stateAfterEvent(timeline, timeline.events.length);
  const stateOf = (child: string) => states[timeline.parties.findIndex(({ name }) => name === child)];
  expect([stateOf('child-1'), stateOf('child-3')]).toEqual(['REVERSED', 'POSTED']);
  expect(text.replace(/\s+/g, ' ')).toContain('child-1: reversed, child-2: unable, child-3: posted and not reversed');
});
