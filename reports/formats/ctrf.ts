/**
 * A run in CTRF, the Common Test Report Format (ctrf.io). Its readers treat only `failed` as an error, so every
 * required check that does not hold is `failed`; `rawStatus` has the exact verdict.
 *
 * The check of a clause only sums up the cases that test the clause. So that a bug is not counted twice, those checks
 * (`summaryClauseChecks`) are listed under `extra`, and only the others (`withoutSummaryClauses`) are tests.
 */
import type { Check } from '../check.ts';
import { NO_COLOURS } from '../colours.ts';
import { inCauseOrder, summaryClauseChecks, withoutSummaryClauses } from '../explanation/index.ts';
import { type RecordWithTimings, type RunRecord, type RunTimings, runLabelOf } from '../run/record.ts';
import { evidenceLines } from '../text/failure.ts';
import { checksToReport } from './judged-checks.ts';
import { durationOf } from './junit.ts';

const SPECIFICATION = '0.0.0';

type Status = 'passed' | 'failed' | 'skipped';

export const ctrf = (record: RunRecord, envelope: RunTimings | null): string => ctrfOfRuns([{ record, envelope }]);

/** Ends with a line break. The format requires times, which are 0 if the run has no `envelope` with its timings. */
export function ctrfOfRuns(runs: readonly RecordWithTimings[]): string {
  const release = runs[0]?.record.header.release;
  const tests = runs.flatMap(({ record, envelope }) =>
    inCauseOrder(withoutSummaryClauses(checksToReport(record))).map((check) => {
      const subject = runs.length === 1 ? check.subject : runLabelOf(record);
      return test({ ...check, subject }, record.header.artifact, durationOf(check, envelope) ?? 0);
    }),
  );
  const number = (status: Status): number => tests.filter((each) => each.status === status).length;
  const envelopes = runs.flatMap(({ envelope }) => envelope ?? []);
  const extras = runs.map(({ record }) => extraOf(record));
  const report = {
    reportFormat: 'CTRF',
    specVersion: SPECIFICATION,
    generatedBy: `composite-finality ${release}`,
    results: {
      tool: { name: 'composite-finality', version: release },
      summary: {
        tests: tests.length,
        passed: number('passed'),
        failed: number('failed'),
        skipped: number('skipped'),
        pending: 0,
        other: 0,
        start: envelopes.length === 0 ? 0 : Math.min(...envelopes.map(({ startedAt }) => startedAt)),
        stop: Math.max(0, ...envelopes.map(({ endedAt }) => endedAt)),
      },
      tests,
      extra: extras.length === 1 ? extras[0] : { runs: extras },
    },
  };
  return `${JSON.stringify(report, null, 2)}\n`;
}

function extraOf(run: RunRecord): object {
  const clauses = summaryClauseChecks(checksToReport(run)).map(({ name, required, verdict }) => ({
    name,
    required,
    verdict,
  }));
  return {
    kind: run.header.kind,
    about: run.about.map(({ name, value }) => ({ name, value })),
    end: run.end,
    ...(clauses.length === 0 ? {} : { clauses }),
  };
}

function statusOf({ required, verdict }: Check): Status {
  if (verdict === 'held') return 'passed';
  return required ? 'failed' : 'skipped';
}

function test(check: Check, artifact: string | null, duration: number) {
  const { suite, subject, name, required, verdict, why, shows } = check;
  const trace = shows.map((evidence) => evidenceLines(evidence, NO_COLOURS).join('\n')).join('\n\n');
  return {
    testId: `${suite}/${subject}/${name}`,
    name: name === '' ? '(no name)' : name,
    status: statusOf(check),
    /** Only cases are timed separately. */
    duration,
    suite: [suite, subject],
    message: why,
    ...(trace === '' ? {} : { trace }),
    rawStatus: verdict,
    ...(artifact === null ? {} : { filePath: artifact }),
    extra: { required },
  };
}
