/**
 * Each command describes a counterexample in its own way. This file converts all of them into `Evidence`, the one form
 * that reports show, and adds the command that repeats the failure.
 */
import type { LintFinding } from '../properties/lint/finding.ts';
import type {
  CaseResult,
  ConformanceResult,
  FailureSummary,
  FoundScheduleResult,
  ReplayResult,
} from '../properties/results/result.ts';
import type { TraceViolation } from '../properties/results/trace-result.ts';
import { countWithNoun, formatNumber, sanitizedLine } from './characters.ts';
import type { Evidence } from './check.ts';
import { regressionTestCode } from './regression-test.ts';

/** The evidence of a schedule in which a model violates a property. */
export function evidenceOfFailure(failure: FailureSummary): Evidence {
  const { id, property, rule, clauses, draft, scenario, run, seen, schedule, replay, timeline } = failure;
  const value = `${draft}, scenario ${scenario}${run === null ? '' : `, run ${formatNumber(run)}`}`;
  return {
    id,
    label: property,
    rule,
    clauses,
    where: { name: 'draft', value },
    seen,
    schedule,
    fix: null,
    file: null,
    replay,
    ...(timeline === undefined ? {} : { timeline }),
  };
}

/** A result that is about one file. */
type OfFile = { readonly file: string; readonly options?: string | undefined };

/** Writes flags as a shell reads them, for the field `options` of a result. A flag that is true has no value. */
export function flagsAsOptionsField(flags: Readonly<Record<string, string | boolean | undefined>>): {
  options?: string;
} {
  const words = Object.entries(flags).flatMap(([name, value]) => {
    if (value === undefined || value === false) return [];
    return value === true ? `--${name}` : `--${name} ${shellQuoted(value)}`;
  });
  return words.length === 0 ? {} : { options: words.join(' ') };
}

export const commandWithOptions = (command: string, options: string | undefined): string =>
  options === undefined ? command : `${command} ${options}`;

/** The evidence of a complaint of the linter about a document. */
export function evidenceOfLintFinding({ file, options }: OfFile, finding: LintFinding): Evidence {
  const { rule, clauses, pointer, message, remedy } = finding;
  return {
    id: null,
    label: rule,
    rule: message,
    clauses,
    where: { name: 'pointer', value: pointer === '' ? 'the whole document' : pointer },
    seen: [message],
    schedule: [],
    fix: remedy,
    file,
    replay: commandWithOptions(`finality lint ${shellQuoted(file)}`, options),
  };
}

export function evidenceOfTrace({ file, options }: OfFile, composite: string, violation: TraceViolation): Evidence {
  const { property, rule, clauses, seq, seen, timeline } = violation;
  return {
    id: null,
    label: property,
    rule,
    clauses,
    where: { name: 'trace', value: `${file}, composite ${composite}, seq ${seq}` },
    seen,
    schedule: [],
    fix: null,
    file,
    replay: commandWithOptions(`finality check ${shellQuoted(file)}`, options),
    ...(timeline === undefined ? {} : { timeline }),
  };
}

export function evidenceOfReplay(result: ReplayResult): Evidence {
  const { id, file = id, property, rule, clauses, draft, seen, schedule, timeline } = result;
  const word = (text: string): string => (/^[\w:./+=@-]+$/.test(text) ? text : shellQuoted(text));
  return {
    id,
    label: property,
    rule,
    clauses,
    where: { name: 'draft', value: draft },
    seen,
    schedule,
    fix: null,
    file: null,
    replay: `finality replay ${word(file)} --draft ${word(draft)}`,
    ...(timeline === undefined ? {} : { timeline }),
  };
}

/** The evidence of a failed case of a test: for one clause, or for the case as a whole if `clause` is null. */
export function evidenceOfCase(each: CaseResult, tested: Tested, clause: string | null, rule: string): Evidence {
  const { id, failed, violated, schedule, hint, warning, timeline, messages, finding, savedSchedule } = each;
  const broken = failed.filter((one) => clause === null || one.clause === clause);
  const reasons = each.reasons?.filter((one) => clause === null || one.rule === clause) ?? [];
  return {
    id: finding?.id ?? savedSchedule?.id ?? null,
    label: clause ?? id,
    rule,
    clauses: [...new Set(broken.map((one) => one.clause))],
    where: { name: 'case', value: id },
    seen: [
      ...broken.map((one) => `${one.clause}: ${one.saw}`),
      ...(clause === null ? violated.map((one) => `${one.property}: ${one.rule}`) : []),
      ...(warning === undefined ? [] : [warning]),
    ],
    ...(reasons.length === 0 ? {} : { reasons }),
    schedule,
    fix: hint,
    file: null,
    replay: finding === undefined ? caseCommand(each, tested) : replayCommand(finding.id, tested),
    ...(finding === undefined ? {} : { finding: findingWithNotes(finding) }),
    /** Timeline and messages are large, so only the case as a whole has them. */
    ...(timeline === undefined || clause !== null ? {} : { timeline }),
    ...(messages === undefined || clause !== null ? {} : { messages }),
  };
}

/** A test that was started from code has `inCode`, and is repeated by a line of code. `test effects` cannot select one case, so all of it runs. */
function caseCommand({ id: caseId, failedAttempt: id = caseId, savedSchedule }: CaseResult, tested: Tested): string {
  if (savedSchedule !== undefined)
    return scheduleCommand(savedSchedule.id, { scenario: savedSchedule.scenario, steps: [] }, tested);
  const selection = tested.role === 'effects' ? '' : ` --case ${id}`;
  return regressionTestCode(tested, { cases: [id] }) ?? `${testCommand(tested)}${selection}`;
}

const scheduleCommand = (
  id: string,
  schedule: { readonly scenario: unknown; readonly steps: readonly object[] },
  tested: Tested,
): string =>
  regressionTestCode(tested, { schedule }) ?? `${testCommand(tested)} --schedule .finality/failures/${id}.json`;

/** A finding is a failure whose harm and cause a search has worked out. Its other details become labelled notes. */
function findingWithNotes(finding: NonNullable<CaseResult['finding']>): NonNullable<Evidence['finding']> {
  const { harm, cause, faults, schedules, reproduced, reactions, passes: nearestPass, others: otherCauses } = finding;
  const [failed, played] = reproduced;
  const flaky = failed < played ? `; it failed in ${failed} of ${played} runs, so it depends on timing` : '';
  /** `test party` compares a program with its model. `reactions` says what each of them did at the last event. */
  if (reactions !== undefined) {
    const sides = [
      { label: 'Model', text: reactions.model },
      { label: 'Program', text: `${reactions.program}${flaky}` },
    ];
    return { harm, cause, notes: sides };
  }
  const more =
    schedules < 2 ? '' : `; ${countWithNoun(schedules - 1, 'more schedule does', 'more schedules do')} the same harm`;
  const notes = [
    { label: 'Faults', text: `${faults}${flaky}${more}` },
    ...(nearestPass === undefined ? [] : [{ label: 'Passes', text: nearestPass }]),
    ...otherCauses.map((each) => ({
      label: 'Also',
      text: `${each.faults}: ${each.harm === undefined ? '' : `${each.harm}: `}${each.cause}${each.fix === '' ? '' : `. Fix: ${each.fix}`}`,
    })),
  ];
  return { harm, cause, notes };
}

/** The evidence of a schedule that the random search of a test has found and shrunk. */
export function evidenceOfRandomSchedule(found: FoundScheduleResult, tested: Tested): Evidence {
  const { id, label, rule, seen, schedule, fix, isReproduced, run } = found;
  const steps = (found.faults ?? []).map(({ at, fault }) => ({ at, fault }));
  const once = isReproduced ? '' : ', seen once and not again';
  return {
    id,
    label,
    rule,
    clauses: [],
    where: { name: 'run', value: `${run === null ? 'of the given schedule' : formatNumber(run)}${once}` },
    seen,
    ...(found.case?.reasons === undefined ? {} : { reasons: found.case.reasons }),
    schedule,
    fix,
    file: null,
    replay: scheduleCommand(id, { scenario: found.scenario, steps }, tested),
    ...(found.case?.timeline === undefined ? {} : { timeline: found.case.timeline }),
    ...(found.case?.messages === undefined ? {} : { messages: found.case.messages }),
  };
}

type Tested = Pick<ConformanceResult, 'role' | 'target' | 'options' | 'party' | 'inCode'>;

/** `finality check --system` compares a log file with a model, and only its result counts the `lines` that it read. */
const isCheckOfLogFile = ({ party }: Tested): boolean => party?.lines !== undefined;

/** The command for a failure that a search has saved. `finality replay` takes no option that a target may need. */
export function replayCommand(id: string, tested: Tested): string {
  if (isCheckOfLogFile(tested)) return testCommand(tested);
  return tested.options === undefined
    ? `finality replay ${id}`
    : `${testCommand(tested)} --schedule .finality/failures/${id}.json`;
}

/** The command that runs the whole test again. */
export function testCommand(tested: Tested): string {
  const { role, target, options, party } = tested;
  const command = isCheckOfLogFile(tested) ? 'finality check' : `finality test ${role}`;
  const model = flagsAsOptionsField({ system: party?.system, as: party?.role }).options;
  const targets = (party?.logs ?? [target]).map(shellQuoted).join(' ');
  return commandWithOptions(commandWithOptions(`${command} ${targets}`, model), options);
}

/**
 * Quoted so that a shell reads it as one word. What a report would not show as it is, such as a line break, is an escape
 * that bash, zsh and ksh read.
 */
export function shellQuoted(text: string): string {
  if (/^[\w:./-]+$/.test(text)) return text;
  if (sanitizedLine(text) === text) return `'${text.replaceAll("'", `'\\''`)}'`;
  const characters = [...text].map((each) => {
    if (each === "'" || each === '\\') return `\\${each}`;
    return sanitizedLine(each) === each ? each : `\\U${(each.codePointAt(0) ?? 0).toString(16).padStart(8, '0')}`;
  });
  return `$'${characters.join('')}'`;
}
