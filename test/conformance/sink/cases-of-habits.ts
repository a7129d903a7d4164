/**
 * The cases in which the built-in sink looks at a habit. In every other case a sink with that habit does the same as one
 * without it, so nothing is lost if it is not played.
 */

import { inProcessTarget } from '../../../conformance/process/targets/in-process.ts';
import { CASES } from '../../../conformance/roles/sink/cases/index.ts';
import { type Habit, RIGHT_HABITS } from '../../../conformance/roles/sink/mutants/habits.ts';
import { referenceSink } from '../../../conformance/roles/sink/reference/reference-sink.ts';
import { SINK } from '../../../conformance/roles/sink/role.ts';
import { runSuite, type SuiteOptions } from '../../../conformance/runner/suite.ts';

export type CasesOf = (habit: Habit) => SuiteOptions['only'];

export async function casesOfHabits(known: NonNullable<SuiteOptions['known']>): Promise<CasesOf> {
  let looked = new Set<string>();
  /** Habits that are asked for as the sink is made change it in every case. */
  const everywhere = looked;
  const watched = new Proxy(RIGHT_HABITS, {
    get(habits, habit: Habit) {
      looked.add(habit);
      return habits[habit];
    },
  });
  const target = inProcessTarget('a sink', referenceSink(watched));
  const byCase = new Map<string, ReadonlySet<string>>();
  let folders = 0;
  const dataDir = () => `watched-${++folders}`;
  for (const { id, profile } of CASES) {
    if (profile !== undefined) continue;
    looked = new Set();
    await runSuite(SINK, { target, version: 'test', known, patienceMs: 5_000, level: 'MUST', only: [id], dataDir });
    byCase.set(id, looked);
  }
  return (habit) =>
    everywhere.has(habit) ? undefined : [...byCase].flatMap(([id, looked]) => (looked.has(habit) ? [id] : []));
}
