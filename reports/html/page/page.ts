/** A whole run as one page: whether to merge, why not, and what shows it. */

import type { Check, Evidence } from '../../check.ts';
import { conclusionOf } from '../../checks.ts';
import { comparisonReport } from '../../comparison-report.ts';
import { causesOf } from '../../explanation/index.ts';
import { judgedChecks, openChecks } from '../../formats/judged-checks.ts';
import { rulesInDoubt } from '../../remarks.ts';
import { remarksOfRun } from '../../run/about.ts';
import type { RunEnvelope, RunRecord } from '../../run/record.ts';
import { htmlDocument, type PageAssets } from '../document.ts';
import { html, type Part } from '../markup.ts';
import { causeSection } from './cause-section.ts';
import { checksSection } from './checks-section.ts';
import { clausesSection, type DraftTexts } from './clauses-section.ts';
import { codesSection } from './codes-section.ts';
import { comparisonPage } from './comparison-page.ts';
import { drawnTimeline } from './evidence.ts';
import { factsSection } from './facts-section.ts';
import { masthead } from './masthead.ts';
import { mutationsSection } from './mutations-section.ts';
import { warningsSection } from './warnings-section.ts';

export interface PageMeans extends DraftTexts {
  readonly assets: PageAssets;
  /** Has the durations. */
  readonly envelope?: RunEnvelope | null;
}

/** Says nothing about when and where it ran. Equal records give pages that differ only in their durations. */
export function runPage(run: RunRecord, { assets, meaningOf, clausesOf, envelope }: PageMeans): string {
  const checks = judgedChecks(run);
  const comparison = comparisonReport(run.about, checks);
  if (comparison !== undefined) return comparisonPage(run, comparison, assets, meaningOf);
  const violated = openChecks(checks).filter(({ verdict }) => verdict === 'violated');
  const survivors = violated.filter(isSurvivor);
  const causes = causesOf(checks);
  const shown: Evidence[] = [];
  const sections = causes.map((cause, index): Part => {
    const first = shown.length;
    for (const { evidence } of [cause.example, ...cause.others]) shown.push(evidence);
    return causeSection(cause, index + 1, causes.length, first, meaningOf);
  });
  const warned = checks.flatMap(({ verdict, shows }) => (verdict === 'held' ? shows : []));
  const warnings = warningsSection(warned, shown.length);
  shown.push(...warned);
  const durations = new Map(Object.entries(envelope?.durations ?? {}));
  const main = html`${mutationsSection(survivors)}
${sections}
${warnings}
${checksSection(checks, { causes, meaningOf, runs: runsOf(run), durations })}
`;
  const body = html`${masthead(run, checks, causes, meaningOf, envelope ? envelope.endedAt - envelope.startedAt : undefined)}
<main>
${main}
${codesSection(main, meaningOf)}
${clausesSection(checks, causes, { meaningOf, clausesOf }, rulesInDoubt(remarksOfRun(run)))}
${factsSection(run)}
</main>`;
  const title = `${conclusionOf(checks)}: ${run.header.kind}${run.header.artifact === null ? '' : ` of ${run.header.artifact}`}`;
  return htmlDocument({ title, body, timelines: shown.map((each) => drawnTimeline(each) ?? null), meaningOf }, assets);
}

/** A mutation that nothing noticed: there is no schedule to show, so it is a line of a list. */
const isSurvivor = ({ suite, shows }: Check): boolean => suite === 'mutations' && shows.length === 0;

function runsOf({ about }: RunRecord): number | undefined {
  const runs = about.find((fact) => fact.name === 'runs')?.value;
  return typeof runs === 'number' ? runs : undefined;
}
