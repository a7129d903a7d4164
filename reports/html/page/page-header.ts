/**
 * Renders the header of a report's page: what was run, the verdict, the counts of the checks, a list of the causes, and what was not tested.
 * `about` has the facts of the run as names and values. `textOf` explains an id.
 */

import type { Remark } from '../../../properties/results/remarks/index.ts';
import { countWithNoun, formatNumber } from '../../characters.ts';
import type { Check } from '../../check.ts';
import { type Conclusion, conclusionOf } from '../../checks.ts';
import { type Cause, OUTCOMES, outcomeOf, tallyOf, withoutSummaryClauses } from '../../explanation/index.ts';
import { checksToReport } from '../../formats/judged-checks.ts';
import { remarksOfRun } from '../../run/about.ts';
import { endTimeText, type RecordWithTimings, type RunRecord, type RunTimings } from '../../run/record.ts';
import { shortRunCaveat } from '../../run/short-run.ts';
import { type HtmlPart, html, inlineMarkdown, isolatedName, type Markup } from '../markup.ts';
import { durationText, OUTCOME_STYLES } from './outcomes.ts';
import type { NamedRun } from './pooled.ts';
import { remarksHtml } from './remarks.ts';
import { verdictSentence } from './sentence.ts';
import { effortSummary } from './tried.ts';

const MARKS: Readonly<Record<Conclusion, string>> = { held: '✓', violated: '✗', inconclusive: '?' };
/** The most reasons for a missing verdict that the header lists. The table of all checks has the others. */
const MAX_SHOWN = 6;
/** The facts that name what was tested. `sink` is the name of the tested program in any role. */
const FACTS = ['draft', 'sink', 'composite'];

/** When the run was made. If the record is merged from `several` runs, each of those says that. */
interface Origin extends Omit<RecordWithTimings, 'record'> {
  readonly several: readonly NamedRun[] | undefined;
}

export function pageHeader(
  run: RunRecord,
  checks: readonly Check[],
  causes: readonly Cause[],
  textOf: (id: string) => string | undefined,
  { envelope, whyOutdated, several }: Origin,
): Markup {
  const { header, about } = run;
  const remarks = remarksOfRun(run);
  const conclusion = conclusionOf(checks);
  const caveat = shortRunCaveat([run]);
  /** Only an implementation that is no sink has this fact. */
  const role = about.find((fact) => fact.name === 'role')?.value ?? 'sink';
  /** The sink around a vendor's hooks is always ours. */
  const shownFacts = role === 'hooks' ? FACTS.filter((each) => each !== 'sink') : FACTS;
  const facts = about.filter((fact) => shownFacts.includes(fact.name) && fact.value !== header.artifact);
  return html`<header class="masthead ${conclusion}">
<p class="run"><b>composite-finality</b> ${several === undefined && header.kind}${header.artifact !== null && html`${several === undefined && ' of '}${isolatedName(header.artifact)}`}${facts.map(
    (fact) =>
      html`, ${fact.name === 'sink' ? String(role) : fact.name} ${isolatedName(String(fact.value))}${fact.name === 'draft' && changesIn(String(fact.value), textOf)}`,
  )}</p>
<h1><span class="mark" aria-hidden="true">${MARKS[conclusion]}</span> ${verdictSentence(checks, causes.length, remarks)}${caveat !== undefined && ` This was ${caveat}.`}</h1>
${tally(checks, envelope)}
${whyOutdated !== undefined && html`<p>${outdatedNote(whyOutdated)}</p>`}${several && listOfRuns(several)}${effortSummary(about)}
${causes.length > 1 && contents(causes)}
${coverageGaps(checks, about, remarks, several !== undefined)}
</header>`;
}

/** The name of a draft consists of what it changes, each after a plus sign. */
function changesIn(draft: string, textOf: (id: string) => string | undefined): HtmlPart {
  const changes = draft
    .split('+')
    .slice(1)
    .flatMap((id) => textOf(id) ?? []);
  return changes.length > 0 && html` (${changes.join('; ')})`;
}

export const outdatedNote = (why: string): Markup => html`<b>Outdated:</b> ${why}`;

function listOfRuns(runs: readonly NamedRun[]): Markup {
  const items = runs.map(({ name, record, envelope, whyOutdated }) => {
    const facts = [conclusionOf(checksToReport(record)), envelope === null ? [] : endTimeText(envelope)]
      .flat()
      .join(', ');
    return html`<li>${isolatedName(name)}: ${facts}${whyOutdated !== undefined && html`. ${outdatedNote(whyOutdated)}`}</li>`;
  });
  const isOpen = runs.length <= MAX_SHOWN || runs.some(({ whyOutdated }) => whyOutdated !== undefined);
  return html`<details class="runs"${isOpen && ' open'}><summary>The runs</summary><ul>${items}</ul></details>`;
}

function tally(checks: readonly Check[], envelope: RunTimings | null): Markup {
  const counts = tallyOf(checks);
  const shares = OUTCOMES.filter((each) => counts[each] > 0).map((each) => ({
    outcome: each,
    kind: OUTCOME_STYLES[each].kind,
    words: each === 'error' && counts[each] > 1 ? 'errors' : each,
    count: counts[each],
  }));
  return html`<div class="tally"><div aria-hidden="true">${shares.map(
    (each) => html`<i class="${each.kind}" style="flex-grow:${each.count}"></i>`,
  )}</div><ul>${shares.map(
    (each) =>
      html`<li class="${each.kind}"><a href="#checks" data-outcome="${each.outcome}"><b>${formatNumber(each.count)}</b> ${each.words}</a></li>`,
  )}</ul>${envelope !== null && html`<p>in ${durationText(envelope.endedAt - envelope.startedAt)}, ${endTimeText(envelope)}</p>`}</div>`;
}

function contents(causes: readonly Cause[]): Markup {
  const hasSubjects = new Set(causes.map(({ example }) => example.check.subject)).size > 1;
  return html`<nav aria-label="Causes"><ol class="contents">${causes.map(({ example, others }, index) => {
    const { explanation } = example;
    const failing = new Set([example, ...others].map((each) => each.check.name)).size;
    return html`<li><a href="#cause-${index + 1}">${inlineMarkdown(explanation.harm)}</a> ${hasSubjects && html`<small>${isolatedName(example.check.subject)}</small> `}${failing > 1 && html`<small>${countWithNoun(failing, 'check')}</small>`}</li>`;
  })}</ol></nav>`;
}

/** Lists what the verdict does not cover: required checks without a verdict, the remarks, and what such a run cannot see. */
function coverageGaps(
  checks: readonly Check[],
  about: RunRecord['about'],
  remarks: readonly Remark[],
  namesRuns: boolean,
): Markup {
  const unseen = about.filter((fact) => fact.name === 'not seen');
  const notSeenDetails =
    unseen.length > 0 &&
    html`<details><summary>${countWithNoun(unseen.length, 'thing')} that such a run cannot see</summary><ul>${unseen.map(({ value }) => html`<li>${inlineMarkdown(String(value))}</li>`)}</ul></details>`;
  const open = withoutSummaryClauses(checks).filter((check) => ['not judged', 'error'].includes(outcomeOf(check)));
  const reasons = [...Map.groupBy(open, ({ subject, why }) => (namesRuns ? `${subject} ${why}` : why)).values()];
  const items = reasons.slice(0, MAX_SHOWN).flatMap(([first, ...others]) => {
    if (first === undefined) return [];
    const { suite, subject, name, why } = first;
    /** A check of the run itself, such as "all of it ran", would read as a claim before its reason. */
    const names = [namesRuns ? subject : [], suite === 'run' ? [] : name].flat().join(': ');
    const lead =
      names !== '' &&
      html`<b>${isolatedName(names)}</b>${others.length > 0 && ` and ${formatNumber(others.length)} more`}: `;
    return html`<li>${lead}${inlineMarkdown(why.replace(/^not judged: /, ''))}</li>`;
  });
  return html`<div class="untried">${
    open.length > 0 &&
    html`<p><b>Required, and not judged:</b></p><ul>${items}${
      reasons.length > MAX_SHOWN &&
      html`<li><a href="#checks">${countWithNoun(reasons.length - MAX_SHOWN, 'more reason')}</a></li>`
    }</ul>`
  }${remarksHtml(remarks)}${notSeenDetails}</div>`;
}
