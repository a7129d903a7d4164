/** The result of `finality check LOG --system FILE`. */

import { scheduleId } from '../../harness/search/saved.ts';
import type { CaseResult, ConformanceResult } from '../../properties/results/result.ts';
import type { CheckVerdict } from '../../properties/results/verdict.ts';
import type { LogCheck, LogFailure } from '../../sims/party/log-check.ts';
import { hiddenFieldsNote, unknownFieldWarnings, verdictOnFields } from './fields.ts';
import { caseWith, failedCase, resultWith, skippedAfter } from './result.ts';
import { differenceText } from './trial.ts';

export interface CheckedLog {
  readonly name: string;
  readonly system: string;
  /** By field of a role: a property that reads it. */
  readFields(role: string): ReadonlyMap<string, string>;
}

export function resultOfLog(check: LogCheck, { name, system, readFields }: CheckedLog): ConformanceResult {
  const { failure, hidden, lines, judged, parties } = check;
  const fieldsVerdict = (): CheckVerdict =>
    [...hidden]
      .flatMap(([role, fields]) => (fields.size === 0 ? [] : verdictOnFields(fields, readFields(role))))
      .find(({ verdict }) => verdict !== 'passed') ?? (judged === 0 ? linesVerdict(check) : { verdict: 'passed' });
  const cases =
    failure === undefined
      ? [caseWith('log', linesVerdict(check)), caseWith('state-reported', fieldsVerdict())]
      : [failedLine(failure), skippedAfter('state-reported', 'log')];
  return resultWith({
    target: name,
    sink: { name, version: '' },
    cases,
    oddities: unknownFieldWarnings(check.unknown),
    unseen: [...hidden.values()].flatMap(hiddenFieldsNote).concat(freshStartsNote(check)),
    party: { system, parties: [...parties], tests: 0, events: judged, lines },
  });
}

const freshStartsNote = ({ freshStarts }: LogCheck): readonly string[] =>
  freshStarts === 0
    ? []
    : [
        'whether data has outlived a crash where a running party logs party.start again: log party.restart after a crash',
      ];

function linesVerdict({ gap, judged, records }: LogCheck): CheckVerdict {
  if (gap === undefined && judged > 0) return { verdict: 'passed' };
  const after = records > judged ? `; ${records - judged} of ${records} events are not judged` : '';
  return { verdict: 'could not run', fault: 'limit', why: gap === undefined ? 'the log is empty' : `${gap}${after}` };
}

function failedLine({ party, steps }: LogFailure): CaseResult {
  const { line, differences = [] } = steps.at(-1) ?? {};
  const failed = differences.map(({ rule, model, program }) => ({
    clause: rule,
    saw: `line ${line}: ${differenceText(model, program)}`,
  }));
  return failedCase('log', {
    id: scheduleId('party', failed),
    party,
    steps: steps.map((step) => ({ ...step, happened: `${step.happened} (line ${step.line})` })),
    failed,
    reproduced: [1, 1],
  });
}
