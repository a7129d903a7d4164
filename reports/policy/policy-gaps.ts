/**
 * Says what a policy that `--write-policy` derives does not demand: the parts of a suite that its runs have left out, and the demands of the
 * policy that it replaces. A gate never misses what its policy does not ask for, so this is the last moment to notice.
 */
import { countWithNoun } from '../characters.ts';
import { RANDOM_SCHEDULES_FACT } from '../run/about.ts';
import type { RecordWithPath } from '../run/index.ts';
import { isShortRun } from '../run/short-run.ts';
import { effortOf, weaknesses } from './effort.ts';
import { boundText, isBelowMinimum, matchesEntry, type Policy, type PolicyEntry, subjectKeyOf } from './policy.ts';
import { objectionsToTest } from './test-changes.ts';

/** Whether the suite of this role has random schedules. */
type HasSearch = (role: string) => boolean;

function leftOutBy({ path, record }: RecordWithPath, entry: PolicyEntry, hasSearch: HasSearch): readonly string[] {
  const { without: faults = [], acceptedWarnings = [] } = effortOf(record);
  const cases = record.checks.filter(({ suite }) => suite === 'cases').map(({ name }) => name);
  const { role, only: namedCases, runs: plannedSchedules } = Object(record.header.plan);
  const selection = isShortRun(record) ? 'those of the short run' : cases.join(', ');
  const parts = [
    ...(Array.isArray(namedCases) ? [`all cases but ${selection}`] : []),
    ...(hasSearch(String(role)) && plannedSchedules === 0 ? [`the ${RANDOM_SCHEDULES_FACT}`] : []),
    ...(faults.length > 0 ? [`the faults ${faults.join(', ')}`] : []),
    ...(acceptedWarnings.length > 0 ? [`the warnings ${acceptedWarnings.join(', ')}`] : []),
  ];
  return parts.length === 0 ? [] : [`"${entry.name}" leaves out ${parts.join('; ')}, as ${path} does`];
}

/** Returns one sentence for each run that is less than its whole suite. */
export const gapsOfPolicy = (
  { evidence }: Policy,
  runs: readonly RecordWithPath[],
  hasSearch: HasSearch,
): readonly string[] =>
  runs
    .filter(({ record }) => record.header.kind === 'conformance')
    .flatMap((run) =>
      evidence.flatMap((entry) => (matchesEntry(entry, run.record) ? leftOutBy(run, entry, hasSearch) : [])),
    );

function loweredDemands(before: PolicyEntry, after: PolicyEntry): readonly string[] {
  const checks = before.checks.filter((name) => !after.checks.includes(name));
  const sizesOf = ({ runs, atLeast }: PolicyEntry): PolicyEntry['atLeast'] => ({ runs, ...atLeast });
  const sizes = Object.entries(sizesOf(before)).flatMap(([name, least]) => {
    const value = sizesOf(after)[name];
    const isKept = value !== undefined && !isBelowMinimum(value, least);
    return isKept ? [] : `${name} is ${boundText(value ?? 'left open')}, and was at least ${boundText(least)}`;
  });
  const [old, next] = [before.effort ?? {}, after.effort ?? {}];
  const hasOtherTest = (next.tests ?? [undefined]).some((test) => objectionsToTest(old.tests ?? [], test).length > 0);
  return [
    ...(checks.length > 0 ? [`it drops ${countWithNoun(checks.length, 'check')}: ${checks.join(', ')}`] : []),
    ...sizes,
    ...weaknesses(old, next),
    ...(hasOtherTest ? ['it accepts an edit of the test that may be weaker'] : []),
  ];
}

/** Returns one sentence for each entry of the old policy that the new one lacks or has weakened. */
export const droppedDemands = (old: Policy, next: Policy): readonly string[] =>
  old.evidence.flatMap((before) => {
    const after = next.evidence.find((entry) => subjectKeyOf(entry) === subjectKeyOf(before));
    if (after === undefined) return `the entry "${before.name}" is dropped, since none of these runs is about it`;
    const lowered = loweredDemands(before, after);
    return lowered.length === 0 ? [] : `"${before.name}" is weaker than in the old policy: ${lowered.join('; ')}`;
  });
