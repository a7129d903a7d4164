/** Ends `finality test`, and `finality runs merge` of its parts. */

import type { TestResult } from '../../conformance/runner/plan.ts';
import { conformanceText } from '../../reports/index.ts';
import type { OpenRun } from '../../runs/store/open-run.ts';
import { saveSchedule } from '../../runs/store/results.ts';
import { conclude, concludePart, type Output } from './conclude.ts';
import { paint } from './terminal.ts';

export function concludeTest(
  run: OpenRun,
  { result, schedules }: TestResult,
  output: Output,
  interrupted = false,
): number {
  const report = { kind: 'conformance', result, interrupted } as const;
  for (const { id, schedule } of schedules) saveSchedule(id, schedule);
  if (run.header.shard === null) return conclude(run, report, () => conformanceText(result, paint()), output);
  const random = result.random === null ? '' : `, ${result.random.runs} random schedules`;
  return concludePart(run, report, `${result.cases.length} cases${random}, against ${result.target}`, output);
}
