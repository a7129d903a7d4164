/**
 * Keeps a report of several runs from explaining one bug twice. Two runs may test the same program, for example once as a function and once as
 * a module. A *cause* is a group of failures that one fix repairs. The Markdown and the SARIF call `causesNotInEarlierRuns` for each run.
 */
import { type Cause, causesOf, isSameCause } from '../explanation/causes.ts';
import type { RunRecord } from '../run/record.ts';

const filesOf = ({ header }: RunRecord): string =>
  JSON.stringify([header.folder, header.files.map(({ path }) => path).sort()]);

/** A function names no file, so it may be that of any run in its folder. */
const mayBeFunctionOf = ({ header }: RunRecord, other: RunRecord): boolean =>
  header.build === 'in process' && other.header.files.length > 0 && header.folder === other.header.folder;

const isOfSameProgram = (a: RunRecord, b: RunRecord): boolean =>
  (a.header.files.length > 0 && filesOf(a) === filesOf(b)) || mayBeFunctionOf(a, b) || mayBeFunctionOf(b, a);

/** The causes of a run that none of the earlier runs has. */
export function causesNotInEarlierRuns(
  causes: readonly Cause[],
  run: RunRecord,
  earlier: readonly RunRecord[],
): readonly Cause[] {
  if (run.header.kind !== 'conformance') return causes;
  const earlierCauses = earlier.filter((each) => isOfSameProgram(each, run)).flatMap(({ checks }) => causesOf(checks));
  const isReportedEarlier = ({ example }: Cause): boolean =>
    earlierCauses.some(
      (each) => each.example.check.subject === example.check.subject && isSameCause(each.example, example),
    );
  return causes.filter((cause) => !isReportedEarlier(cause));
}
