/**
 * Turns the result of a finished command into its record, with the same checks and remarks as its report. `about` gets the facts of the run,
 * such as its seed. The record has no `units`, which only a resume or a merge needs.
 */

import { remarksField } from '../../properties/results/remarks/index.ts';
import { checksOf, conclusionOf } from '../checks.ts';
import { remarksOf } from '../remarks.ts';
import type { Report } from '../report.ts';
import { factsOfReport } from './about.ts';
import type { RunHeader, RunRecord } from './record.ts';

export function recordOf(header: RunHeader, report: Report, exitCode: number): RunRecord {
  const checks = checksOf(report);
  const end = { conclusion: conclusionOf(checks), exitCode, ...remarksField(remarksOf(report)) };
  return { header, units: [], about: factsOfReport(report), checks, end };
}
