/**
 * Prints what the linter has found in one document. Each finding has its level, its rule, its place as a JSON pointer, a message and a remedy.
 * A finding of the level MUST refuses the document.
 */
import type { LintFinding } from '../../properties/lint/finding.ts';
import type { LintResult } from '../../properties/results/result.ts';
import { formatNumber, sanitizedLine } from '../characters.ts';
import { hasMustFinding } from '../checks.ts';
import type { TextColours } from '../colours.ts';
import { indented, withHangingLabel } from './layout.ts';

/** The width of the column with the levels. */
const LABEL = 8;

export function lintText(result: LintResult, colours: TextColours): string {
  return lintLines(result, colours).join('\n');
}

export function lintLines(result: LintResult, colours: TextColours): readonly string[] {
  const { file, findings } = result;
  const verdict = hasMustFinding(result) ? colours.red('refused') : colours.green('accepted');
  const musts = findings.filter(({ level }) => level === 'MUST').length;
  const counts =
    findings.length === 0
      ? 'no findings'
      : `${formatNumber(musts)} MUST, ${formatNumber(findings.length - musts)} SHOULD`;
  return [
    `${colours.bold(sanitizedLine(file))}: ${verdict} ${colours.dim(`(${counts})`)}`,
    ...findings.flatMap((finding) => indented(findingLines(finding, colours))),
  ];
}

function findingLines(finding: LintFinding, colours: TextColours): readonly string[] {
  const { rule, clauses, level, pointer, message, remedy } = finding;
  const brush = level === 'MUST' ? colours.red : colours.yellow;
  const place = pointer === '' ? 'the whole document' : sanitizedLine(pointer);
  return [
    `${brush(level.padEnd(LABEL))}${colours.bold(sanitizedLine(rule))} at ${place} ${colours.dim(`(${sanitizedLine(clauses.join(', '))})`)}`,
    ...withHangingLabel('', LABEL, [sanitizedLine(message), sanitizedLine(remedy)]),
  ];
}
