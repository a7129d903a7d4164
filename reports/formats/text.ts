/**
 * Prints a stored run for the terminal, for `finality report`. `terminalReport` gives the text the same layout as that of the command: the causes of
 * failures, labelled lines (*facts*), and the conclusion. A comparison has its own layout.
 */

import { formatNumber, sanitizedLine } from '../characters.ts';
import { NO_COLOURS, type TextColours } from '../colours.ts';
import { comparisonReport } from '../comparison-report.ts';
import { remarksOfRun } from '../run/about.ts';
import { isWarningFact } from '../run/migrations/unnamed-warnings.ts';
import { endTimeText, type RunRecord, type RunTimings } from '../run/record.ts';
import { shortRunCaveat } from '../run/short-run.ts';
import { conclusionLines, type LabelledFact, terminalReport } from '../text/conclusion.ts';
import { storedComparisonLines } from '../text/stored-comparison.ts';
import { checksToReport } from './judged-checks.ts';

export function runText(
  run: RunRecord,
  envelope: RunTimings | null,
  colours: TextColours = NO_COLOURS,
  isVerbose = false,
  whyOutdated?: string,
): string {
  const { kind, release, artifact } = run.header;
  const checks = checksToReport(run);
  const remarks = remarksOfRun(run);
  const comparison = comparisonReport(run.about, checks);
  if (comparison !== undefined)
    return [
      ...(whyOutdated === undefined ? [] : [`Outdated: ${sanitizedLine(whyOutdated)}`, '']),
      ...storedComparisonLines(comparison, colours, isVerbose),
      '',
      ...conclusionLines(checks, NO_COLOURS, undefined, remarks),
    ].join('\n');
  const facts: readonly LabelledFact[] = [
    [
      'Run',
      `${kind}${artifact === null ? '' : ` of ${artifact}`} (composite-finality ${release}${durationSuffix(envelope)})`,
    ],
    ...(whyOutdated === undefined ? [] : [['Outdated', whyOutdated] as const]),
    ...run.about
      .filter((fact) => !isWarningFact(fact))
      .map(({ name, value }): LabelledFact => [name, typeof value === 'number' ? formatNumber(value) : value]),
  ];
  return terminalReport({ checks, facts, remarks, verdictCaveat: shortRunCaveat([run]) }, colours, isVerbose);
}

function durationSuffix(envelope: RunTimings | null): string {
  if (envelope === null) return '';
  const seconds = Math.max(0, Math.round((envelope.endedAt - envelope.startedAt) / 1000));
  return `, ${formatNumber(seconds)} s on ${envelope.host}, ${endTimeText(envelope)}`;
}
