/** Whether a later run has tried again what an earlier one failed in. A smaller run, or one of another service, has not. */
import type { RunRecord } from '../run/index.ts';
import { effortOf, weaknesses } from './effort.ts';
import { isOfTheSame } from './policy.ts';

export function repeatsTest(failed: RunRecord, later: RunRecord): boolean {
  if (!isOfTheSame(failed, later) || failed.header.folder !== later.header.folder) return false;
  const { atLeast: { depth } = {}, without } = effortOf(failed);
  const search = { atLeast: depth === undefined ? {} : { depth }, without };
  if (weaknesses(search, effortOf(later)).length > 0) return false;
  const hasAllCases = !Array.isArray(Object(later.header.plan).only);
  const failedCases = failed.checks.filter(({ suite, verdict }) => suite === 'cases' && verdict === 'violated');
  return hasAllCases || failedCases.every(({ name }) => later.checks.some((check) => check.name === name));
}
