/**
 * Merges the records of several runs into one made-up record, so that `page.ts` can render them as one page. The subject of each check becomes
 * the name of its run, and that name also precedes each remark and each gap.
 */
import { countWithNoun } from '../../characters.ts';
import { conclusionOf } from '../../checks.ts';
import { checksToReport } from '../../formats/judged-checks.ts';
import { remarksOfRun } from '../../run/about.ts';
import { type RecordWithTimings, type RunRecord, runLabelOf } from '../../run/record.ts';
import { isShortRun, shortRunCaveat } from '../../run/short-run.ts';

export type NamedRun = RecordWithTimings & { readonly name: string };

/** Several services may have the same target, such as `hooks.ts`, and differ only in their suite of a test runner. */
function nameOf(record: RunRecord): string {
  const { plan } = record.header;
  const suite = typeof plan === 'object' && plan !== null && 'testSuite' in plan ? plan.testSuite : undefined;
  return typeof suite === 'string' ? `${runLabelOf(record)} (${suite})` : runLabelOf(record);
}

/** Gives each run a name that no other run has. */
export function namedRuns(runs: readonly RecordWithTimings[]): readonly NamedRun[] {
  const names = runs.map(({ record }) => nameOf(record));
  return runs.map((run, index) => {
    const name = nameOf(run.record);
    const isUnique = names.indexOf(name) === names.lastIndexOf(name);
    return { ...run, name: isUnique ? name : `${name}, run ${index + 1}` };
  });
}

export function mergedRecordOf(runs: readonly NamedRun[]): RunRecord {
  const records = runs.map(({ record }) => record);
  /** The plan in the header decides whether the page calls all of its runs short. */
  const sample = records.find((record) => !isShortRun(record)) ?? records[0];
  if (sample === undefined) throw new RangeError('a report needs a run');
  const checks = runs.flatMap(({ name, record }) =>
    checksToReport(record).map((check) => ({ ...check, subject: name })),
  );
  const gaps = runs.flatMap(({ name, record }) =>
    record.about.flatMap((fact) => (fact.name === 'not seen' ? { ...fact, value: `${name}: ${fact.value}` } : [])),
  );
  const remarks = runs.flatMap(({ name, record }) =>
    remarksOfRun(record).map((each) => ({ ...each, text: `${name}: ${each.text}` })),
  );
  const caveat = records.every(isShortRun) ? undefined : shortRunCaveat(records);
  const header = { ...sample.header, artifact: [countWithNoun(records.length, 'run'), caveat ?? []].flat().join('; ') };
  return { header, units: [], about: gaps, checks, end: { conclusion: conclusionOf(checks), exitCode: 0, remarks } };
}
