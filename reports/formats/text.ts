/**
 * Prints a stored run for the terminal, for `finality report`. `terminalReport` gives the text the same layout as that of the command: the causes of
 * failures, labelled lines (*facts*), and the conclusion. A comparison has its own layout.
 */

import { grouped } from '../characters.ts';
import { comparisonReport } from '../comparison-report.ts';
import { type Paint, PLAIN } from '../paint.ts';
import { remarksOfRun } from '../run/about.ts';
import { isWarningFact } from '../run/migrations/unnamed-warnings.ts';
import type { RunEnvelope, RunRecord } from '../run/record.ts';
import { shortRunCaveat } from '../run/short-run.ts';
import { conclusionLines, type Fact, framed } from '../text/conclusion.ts';
import { storedComparisonLines } from '../text/stored-comparison.ts';
import { judgedChecks } from './judged-checks.ts';

export function runText(run: RunRecord, envelope: RunEnvelope | null, colours: Paint = PLAIN, isVerbose = false): string {
  const { kind, release, artifact } = run.header;
  const checks = judgedChecks(run);
  const remarks = remarksOfRun(run);
  const comparison = comparisonReport(run.about, checks);
  if (comparison !== undefined)
    return [
      ...storedComparisonLines(comparison, colours, isVerbose),
      '',
      ...conclusionLines(checks, PLAIN, undefined, remarks),
    ].join('\n');
  const facts: readonly Fact[] = [
    [
      'Run',
      `${kind}${artifact === null ? '' : ` of ${artifact}`} (composite-finality ${release}${durationSuffix(envelope)})`,
    ],
    ...run.about
      .filter((fact) => !isWarningFact(fact))
      .map(({ name, value }): Fact => [name, typeof value === 'number' ? grouped(value) : value]),
  ];
  return framed({ checks, facts, remarks, beside: shortRunCaveat([run]) }, colours, isVerbose);
}

function durationSuffix(envelope: RunEnvelope | null): string {
  if (envelope === null) return '';
  const seconds = Math.max(0, Math.round((envelope.endedAt - envelope.startedAt) / 1000));
  return `, ${grouped(seconds)} s on ${envelope.host}`;
}
