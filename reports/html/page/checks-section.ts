/**
 * Renders the table of all checks of a run, failures first, with the outcome and the duration of each. `../browser/overview.ts` adds filters,
 * and reads `data-outcome` and `data-ms` of the rows. The links to failures must agree with the ids in `cause-section.ts`.
 */
import { formatNumber } from '../../characters.ts';
import type { Check } from '../../check.ts';
import {
  type Cause,
  type CheckOutcome,
  inCauseOrder,
  outcomeOf,
  withoutSummaryClauses,
} from '../../explanation/index.ts';
import type { MeaningOf } from '../figure/index.ts';
import { type HtmlPart, html, inlineMarkdown, isolatedName, type Markup } from '../markup.ts';
import { durationText, OUTCOME_STYLES } from './outcomes.ts';

interface Context {
  readonly causes: readonly Cause[];
  readonly meaningOf: MeaningOf;
  /** The number of runs of a simulation, or undefined for any other command. */
  readonly runs: number | undefined;
  /** In ms, by the name of a case. */
  readonly durations: ReadonlyMap<string, number>;
}

const ORDER: readonly CheckOutcome[] = ['failed', 'error', 'not judged', 'passed', 'skipped'];

export function checksSection(all: readonly Check[], { causes, meaningOf, runs, durations }: Context): Markup {
  const checks = inCauseOrder(withoutSummaryClauses(all)).toSorted(
    (a, b) => ORDER.indexOf(outcomeOf(a)) - ORDER.indexOf(outcomeOf(b)),
  );
  const msOf = (check: Check): number | undefined => (check.suite === 'cases' ? durations.get(check.name) : undefined);
  const longest = checks.reduce((max, check) => Math.max(max, msOf(check) ?? -1), -1);
  const hasSubjects = new Set(checks.flatMap(({ suite, subject }) => (suite === 'run' ? [] : [subject]))).size > 1;
  const rows = checks.map((check) => {
    const outcome = outcomeOf(check);
    const { kind, mark } = OUTCOME_STYLES[outcome];
    const [code = ''] = check.name.split(' ', 1);
    const meaning = check.suite === 'mutations' ? undefined : meaningOf(code);
    const isOfRuns = check.suite === 'properties' && check.verdict === 'violated' && runs !== undefined;
    const found = html`${outcome === 'skipped' && check.verdict === 'violated' && 'not required, and violated: '}${inlineMarkdown(check.why.replace(/^not judged: /, ''))}${isOfRuns && ` of ${formatNumber(runs)}`}`;
    const ms = msOf(check);
    const lead = harmLink(check, causes) ?? inlineMarkdown(meaning);
    return html`<tr data-outcome="${outcome}"${ms !== undefined && html` data-ms="${ms}"`}><td class="verdict ${kind}"><span aria-hidden="true">${mark}</span> ${outcome}</td><td>${isolatedName(check.name)}${
      hasSubjects && html` <small>${isolatedName(check.subject)}</small>`
    }</td><td>${lead ?? found}${
      lead !== undefined && check.suite !== 'cases' && html` <small>${found}</small>`
    }</td>${longest >= 0 && timeCell(ms, longest)}</tr>`;
  });
  const noun = checks.some(({ suite }) => suite === 'cases') ? 'case' : 'check';
  return html`<section id="checks"><h2>All ${noun}s <small>${formatNumber(checks.length)}</small></h2>
<div class="scroll" tabindex="0" role="group" aria-label="All ${noun}s"><table><thead><tr><th>outcome</th><th>${noun}</th><th>what was found</th>${
    longest >= 0 && html`<th class="time">time</th>`
  }</tr></thead><tbody>${rows}</tbody></table></div></section>`;
}

/** The harm of a failed check, as a link to its schedule. */
function harmLink(check: Check, causes: readonly Cause[]): HtmlPart {
  for (const [index, { example, others }] of causes.entries()) {
    const place = [example, ...others].findIndex((each) => each.check === check);
    const failure = place === 0 ? example : others[place - 1];
    if (failure !== undefined)
      return html`<a href="#cause-${index + 1}${place > 0 && `-${place}`}">${inlineMarkdown(failure.explanation.harm)}</a>`;
  }
  return undefined;
}

const timeCell = (ms: number | undefined, longest: number): Markup =>
  html`<td class="time">${ms !== undefined && html`${durationText(ms)}<i style="width:${Math.round((100 * ms) / Math.max(1, longest))}%"></i>`}</td>`;
