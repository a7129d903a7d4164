/**
 * Prints what the linter has found in one document. Each finding has its level, its rule, its place as a JSON pointer, a message and a remedy.
 * A finding of the level MUST refuses the document.
 */
import type { LintFinding } from '../../properties/lint/finding.ts';
import type { LintResult } from '../../properties/results/result.ts';
import { grouped, oneLine } from '../characters.ts';
import { isRefused } from '../checks.ts';
import type { Paint } from '../paint.ts';
import { indented, labelled } from './layout.ts';

/** The width of the column with the levels. */
const LABEL = 8;

export function lintText(result: LintResult, colours: Paint): string {
  return lintLines(result, colours).join('\n');
}

export function lintLines(result: LintResult, colours: Paint): readonly string[] {
  const { file, findings } = result;
  const verdict = isRefused(result) ? colours.red('refused') : colours.green('accepted');
  const musts = findings.filter(({ level }) => level === 'MUST').length;
  const counts =
    findings.length === 0 ? 'no findings' : `${grouped(musts)} MUST, ${grouped(findings.length - musts)} SHOULD`;
  return [
    `${colours.bold(oneLine(file))}: ${verdict} ${colours.dim(`(${counts})`)}`,
    ...findings.flatMap((finding) => indented(findingLines(finding, colours))),
  ];
}

function findingLines(finding: LintFinding, colours: Paint): readonly string[] {
  const { rule, clauses, level, pointer, message, remedy } = finding;
  const brush = level === 'MUST' ? colours.red : colours.yellow;
  const place = pointer === '' ? 'the whole document' : oneLine(pointer);
  return [
    `${brush(level.padEnd(LABEL))}${colours.bold(oneLine(rule))} at ${place} ${colours.dim(`(${oneLine(clauses.join(', '))})`)}`,
    ...labelled('', LABEL, [oneLine(message), oneLine(remedy)]),
  ];
}
