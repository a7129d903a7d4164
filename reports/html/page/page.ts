/**
 * Assembles the HTML report of a run, or of several runs, from the sections in this folder. The page has the verdict, a section for each cause
 * of failures, and the tables of checks, clauses and facts.
 */

import type { Check, Evidence } from '../../check.ts';
import { conclusionOf } from '../../checks.ts';
import { comparisonReport } from '../../comparison-report.ts';
import { causesOf } from '../../explanation/index.ts';
import { checksToReport, unpassedChecksByCause } from '../../formats/judged-checks.ts';
import { rulesNamedByRemarks } from '../../remarks.ts';
import { remarksOfRun } from '../../run/about.ts';
import type { RecordWithTimings, RunRecord, RunTimings } from '../../run/record.ts';
import { htmlDocument, type PageAssets } from '../document.ts';
import { type HtmlPart, html } from '../markup.ts';
import { causeSection } from './cause-section.ts';
import { checksSection } from './checks-section.ts';
import { clausesSection, type DraftTexts } from './clauses-section.ts';
import { idGlossarySection } from './codes-section.ts';
import { comparisonPage } from './comparison-page.ts';
import { drawnTimeline } from './evidence.ts';
import { factsSection, factsSectionOfRuns } from './facts-section.ts';
import { mutationsSection } from './mutations-section.ts';
import { pageHeader } from './page-header.ts';
import { mergedRecordOf, type NamedRun, namedRuns } from './pooled.ts';
import { warningsSection } from './warnings-section.ts';

export interface RunPageContext extends DraftTexts {
  readonly assets: PageAssets;
  readonly envelope?: RunTimings | null;
  readonly whyOutdated?: string | undefined;
}

/** Equal records give pages that differ only in their times. */
export const runPage = (run: RunRecord, context: RunPageContext): string => pageOf(run, undefined, context);

/** One page for several runs, such as those of all services of a repository. */
export function runsPage(given: readonly RecordWithTimings[], context: RunPageContext): string {
  const [only] = given.length === 1 ? given : [];
  if (only !== undefined)
    return runPage(only.record, { ...context, envelope: only.envelope, whyOutdated: only.whyOutdated });
  const runs = namedRuns(given);
  return pageOf(mergedRecordOf(runs), runs, context);
}

/** If `run` is the merged record of several runs, `several` has those runs. */
function pageOf(run: RunRecord, several: readonly NamedRun[] | undefined, context: RunPageContext): string {
  const { assets, meaningOf, clausesOf, envelope = null, whyOutdated } = context;
  const checks = checksToReport(run);
  const comparison = comparisonReport(run.about, checks);
  if (comparison !== undefined) return comparisonPage(run, comparison, assets, meaningOf, whyOutdated);
  const violated = unpassedChecksByCause(checks).filter(({ verdict }) => verdict === 'violated');
  const survivors = violated.filter(isSurvivor);
  /** The same bug in two services needs two repairs, so no cause spans several runs. */
  const checksByRun = several?.map(({ name }) => checks.filter(({ subject }) => subject === name)) ?? [checks];
  const causes = checksByRun.flatMap((ofRun) => causesOf(ofRun));
  /** The script finds a diagram's timeline by its index in this list, so each section is told the index of its first one. */
  const shown: Evidence[] = [];
  const sections = causes.map((cause, index): HtmlPart => {
    const first = shown.length;
    for (const { evidence } of [cause.example, ...cause.others]) shown.push(evidence);
    return causeSection(
      cause,
      { number: index + 1, of: causes.length, first, namesRun: several !== undefined },
      meaningOf,
    );
  });
  /** A check that has passed has evidence only if there is something to point out, such as a warning. */
  const warned = checks.flatMap(({ verdict, shows }) => (verdict === 'held' ? shows : []));
  const warnings = warningsSection(warned, shown.length);
  shown.push(...warned);
  const durations = new Map(Object.entries(envelope?.durations ?? {}));
  const main = html`${mutationsSection(survivors)}
${sections}
${warnings}
${checksSection(checks, { causes, meaningOf, runs: runsOf(run), durations })}
`;
  const body = html`${pageHeader(run, checks, causes, meaningOf, { envelope, whyOutdated, several })}
<main>
${main}
${idGlossarySection(main, meaningOf)}
${clausesSection(checks, causes, { meaningOf, clausesOf }, rulesNamedByRemarks(remarksOfRun(run)))}
${several === undefined ? factsSection(run) : factsSectionOfRuns(several)}
</main>`;
  const { kind, artifact } = run.header;
  const title = `${conclusionOf(checks)}: ${[several ? [] : kind, artifact ?? []].flat().join(' of ')}`;
  return htmlDocument({ title, body, timelines: shown.map((each) => drawnTimeline(each) ?? null), meaningOf }, assets);
}

/** A mutation that nothing noticed: there is no schedule to show, so it is a line of a list. */
const isSurvivor = ({ suite, shows }: Check): boolean => suite === 'mutations' && shows.length === 0;

function runsOf({ about }: RunRecord): number | undefined {
  const runs = about.find((fact) => fact.name === 'runs')?.value;
  return typeof runs === 'number' ? runs : undefined;
}
