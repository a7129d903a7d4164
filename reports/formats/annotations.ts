/**
 * GitHub Actions annotations: commands on standard output, one per line. GitHub shows ten errors per step and silently
 * drops the others, so the tenth says how many there are.
 *
 * `bin/output/ci.ts` prints them. A command looks like `::error file=sink.py,title=violated::message`.
 */

import { isWarning } from '../../properties/results/remarks/index.ts';
import { countWithNoun, sanitizedLine, truncated } from '../characters.ts';
import { NO_COLOURS } from '../colours.ts';
import { displayNameOfCheck } from '../comparison-checks.ts';
import { causesOf, isFailureWithCounterexample, lineInProject } from '../explanation/index.ts';
import { warningText } from '../remarks.ts';
import { remarksOfRun } from '../run/about.ts';
import type { RunRecord } from '../run/record.ts';
import { shortRunCaveat } from '../run/short-run.ts';
import { conclusionText } from '../text/conclusion.ts';
import { causeLines } from '../text/failure.ts';
import { checksToReport, unpassedChecksByCause } from './judged-checks.ts';

const SHOWN = 9;
const LONGEST_TITLE = 200;
const LONGEST_LINE = 1_000;

/** Returns the commands for these runs, each with its line break. If all runs have passed, a notice has the conclusion. */
export function annotations(...runs: readonly RunRecord[]): string {
  const conclusion = [conclusionText(runs.flatMap(checksToReport), runs.flatMap(remarksOfRun), shortRunCaveat(runs))];
  const warnings = runs.flatMap(warningsOf).slice(0, SHOWN);
  if (runs.every((run) => unpassedChecksByCause(checksToReport(run)).length === 0))
    return [...warnings, command('notice', null, 'composite-finality', conclusion)].join('');
  const all = runs.flatMap(errorsOf);
  const more = all.length - SHOWN;
  const last = more > 0 ? [command('error', null, countWithNoun(more, 'more check'), conclusion)] : [];
  return [...all.slice(0, SHOWN), ...last, ...warnings].join('');
}

const warningsOf = (run: RunRecord): readonly string[] =>
  remarksOfRun(run)
    .filter((each) => isWarning(each) && each.isAccepted !== true)
    .map((each) => command('warning', run.header.artifact, `warning: ${each.id}`, [warningText(each)]));

/** An error that belongs to no file. */
export const errorAnnotation = (title: string, lines: readonly string[]): string =>
  command('error', null, title, lines);

function errorsOf(run: RunRecord): readonly string[] {
  const checks = checksToReport(run);
  const open = unpassedChecksByCause(checks);
  if (open.length === 0) return [];
  const { artifact } = run.header;
  const causes = causesOf(checks).map((cause) => {
    const { check, evidence, explanation } = cause.example;
    const lines = causeLines([cause], NO_COLOURS, false).slice(0, -1);
    const { file = evidence.file ?? artifact, line } = lineInProject(explanation) ?? {};
    return command('error', file, `violated: ${displayNameOfCheck(check)}`, lines, line);
  });
  const others = open
    .filter((check) => !isFailureWithCounterexample(check))
    .map(({ verdict, name, why }) => command('error', artifact, `${verdict}: ${name}`, [why]));
  return [...causes, ...others];
}

function command(
  kind: 'error' | 'warning' | 'notice',
  file: string | null,
  title: string,
  lines: readonly string[],
  lineInFile?: number,
): string {
  const place =
    file === null || file === ''
      ? ''
      : `file=${property(sanitizedLine(file))},${lineInFile ? `line=${lineInFile},` : ''}`;
  const message = lines.map((line) => truncated(sanitizedLine(line), LONGEST_LINE)).join('\n');
  return `::${kind} ${place}title=${property(truncated(sanitizedLine(title), LONGEST_TITLE))}::${data(message)}\n`;
}

/** `data` escapes the message of a command, and `property` the value of a property such as `title`, as GitHub demands. */
const data = (text: string): string => text.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A');

const property = (text: string): string => data(text).replaceAll(':', '%3A').replaceAll(',', '%2C');
