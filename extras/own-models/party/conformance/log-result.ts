/**
 * Builds the result of `finality check LOG --system FILE` from a `LogCheck` that has read all lines. The case `log` says whether each line matches
 * the machine, and `state-reported` whether the log has the fields that properties read. The cases of `joint-cases.ts` follow. A *gap* is a line that
 * is missing or cannot be read.
 */

import { scheduleId } from '../../../../conformance/harness/search/saved.ts';
import type { CaseResult, ConformanceResult } from '../../../../properties/results/result.ts';
import type { CheckVerdict } from '../../../../properties/results/verdict.ts';
import { logPositionText } from '../joint/histories.ts';
import { jointVerdicts } from '../joint/verdicts.ts';
import type { LogCheck, LogFailure, LoggedStep } from '../log-check.ts';
import { hiddenFieldsNote, unknownFieldNotes, verdictOnFields } from './fields.ts';
import { jointCases } from './joint-cases.ts';
import { caseWith, failedCase, resultWith, skippedAfter } from './result.ts';
import { differenceText } from './trial.ts';

export interface CheckedLog {
  readonly name: string;
  /** The name of each log, if there are several. */
  readonly logs?: readonly string[] | undefined;
  readonly isComplete: boolean;
  readonly system: string;
  /** Maps each field of a role that a property reads to that property. */
  readFields(role: string): ReadonlyMap<string, string>;
}

export function resultOfLog(
  check: LogCheck,
  { name, logs, isComplete, system, readFields }: CheckedLog,
): ConformanceResult {
  const { failure, unreportedFields: hidden, lines, comparedLines: judged, parties } = check;
  const fieldsVerdict = (): CheckVerdict =>
    [...hidden]
      .flatMap(([role, fields]) => (fields.size === 0 ? [] : verdictOnFields(fields, readFields(role))))
      .find(({ verdict }) => verdict !== 'passed') ?? (judged === 0 ? linesVerdict(check) : { verdict: 'passed' });
  const cases =
    failure === undefined
      ? [caseWith('log', linesVerdict(check)), caseWith('state-reported', fieldsVerdict())]
      : [failedLine(failure), skippedAfter('state-reported', 'log')];
  const joint = jointOf(check, isComplete);
  const result = resultWith({
    target: name,
    sink: { name, version: '' },
    cases,
    remarks: [...unknownFieldNotes(check.unknown), ...joint.remarks],
    unseen: [...joint.unseen, ...[...hidden.values()].flatMap(hiddenFieldsNote), ...freshStartsNote(check)],
    party: { system, parties: [...parties], tests: 0, events: judged, lines, ...(logs && { logs }) },
  });
  return { ...result, cases: [...cases, ...joint.cases], ...(isComplete && { options: '--complete' }) };
}

function jointOf(
  { system, histories, failure, whyLinesWereSkipped: gap }: LogCheck,
  isComplete: boolean,
): ReturnType<typeof jointCases> {
  /** A line that cannot be read may be the last one of any party, so logs with a gap do not count as complete. */
  if (failure === undefined)
    return jointCases(jointVerdicts(system, histories, isComplete && gap === undefined), isComplete);
  const names = Object.keys({ ...system.properties, ...system.observers }).join(', ');
  return {
    cases: [],
    remarks: [],
    unseen: [`${names}: not judged, since ${failure.party} does not follow its machine`],
  };
}

const freshStartsNote = ({ freshStarts }: LogCheck): readonly string[] =>
  freshStarts === 0
    ? []
    : [
        'whether data has outlived a crash where a running party logs party.start again: log party.restart after a crash',
      ];

function linesVerdict({ whyLinesWereSkipped: gap, comparedLines: judged, records }: LogCheck): CheckVerdict {
  if (gap === undefined && judged > 0) return { verdict: 'passed' };
  const after = records > judged ? `; ${records - judged} of ${records} events are not judged` : '';
  return { verdict: 'could not run', fault: 'limit', why: gap === undefined ? 'the log is empty' : `${gap}${after}` };
}

function failedLine({ party, steps }: LogFailure): CaseResult {
  const last = steps.at(-1) as LoggedStep;
  const failed = last.differences.map(({ rule, model, program }) => ({
    clause: rule,
    saw: `${logPositionText(last)}: ${differenceText(model, program)}`,
  }));
  return failedCase('log', {
    id: scheduleId('party', failed),
    party,
    steps: steps.map((step) => ({ ...step, happened: `${step.happened} (${logPositionText(step)})` })),
    failed,
    reproduced: [1, 1],
  });
}
