/** Turns a result into a record with the same checks and facts as its report. */

import { remarksField } from '../../properties/results/remarks/index.ts';
import { checksOf, conclusionOf } from '../checks.ts';
import { remarksOf } from '../remarks.ts';
import type { Report } from '../report.ts';
import { aboutOf } from './about.ts';
import type { RunHeader, RunRecord } from './record.ts';

export function recordOf(header: RunHeader, report: Report, exitCode: number): RunRecord {
  const checks = checksOf(report);
  const end = { conclusion: conclusionOf(checks), exitCode, ...remarksField(remarksOf(report)) };
  return { header, units: [], about: aboutOf(report), checks, end };
}
