/**
 * Renders the section of a page for one *cause*, which is a group of failures that one fix repairs. Its `example` is shown in full, with the
 * explanation and the diagram. The `others` follow as folded items.
 */
import { countWithNoun, formatNumber } from '../../characters.ts';
import type { Check } from '../../check.ts';
import type { Cause } from '../../explanation/index.ts';
import type { MeaningOf } from '../figure/index.ts';
import { type HtmlPart, html, inlineMarkdown, isolatedName, type Markup } from '../markup.ts';
import { evidenceBody, evidenceDetails } from './evidence.ts';
import { explanationHtml } from './explanation.ts';

/** The line above a section's heading, by the suite of the failed check. Without it, a heading that quotes a rule would read as if the rule held. */
const WHAT: Readonly<Record<Check['suite'], string>> = {
  lint: 'This document is wrong',
  properties: 'This rule is broken',
  mutations: 'This mutation is not caught as it should be',
  trace: 'This rule is broken',
  replay: 'This rule is still broken',
  clauses: 'This clause is broken',
  cases: 'This case fails',
  schedules: 'This fails under a random schedule',
  run: 'This went wrong',
};

interface Position {
  /** This is cause `number`, counted from 1, of the `of` causes on the page. */
  readonly number: number;
  readonly of: number;
  /** The index of the example's timeline in the page's data. The timelines of the other failures follow it. */
  readonly first: number;
  /** The page has several runs, so the cause names its own. */
  readonly namesRun: boolean;
}

export function causeSection({ example, others }: Cause, position: Position, meaningOf: MeaningOf): Markup {
  const { number, of, first, namesRun } = position;
  const { check, evidence, explanation } = example;
  const names = [...new Set([example, ...others].map((each) => each.check.name))];
  return html`<section class="cause" id="cause-${number}">
<p class="kicker">${of > 1 && `${formatNumber(number)} of ${formatNumber(of)}: `}${WHAT[check.suite]}${names.length > 1 && `, and ${countWithNoun(names.length - 1, 'more check')} with it`}${namesRun && html`, in ${isolatedName(check.subject)}`}</p>
<h2>${inlineMarkdown(explanation.harm)} <span class="label">${isolatedName(explanation.rules.join(', '))}</span></h2>
${explanationHtml(explanation, evidence.timeline, evidence.timeline !== undefined)}
${evidenceBody(evidence, first)}${brokenRules(explanation.rules, meaningOf)}${
  others.length > 0 &&
  html`<h3>With the same cause</h3>
<ul class="also">${others.map(
    (other, index): HtmlPart =>
      html`<li>${evidenceDetails(other, first + 1 + index, `cause-${number}-${index + 1}`)}</li>`,
  )}</ul>`
}
</section>`;
}

/** What the rules beside the harm demand. */
function brokenRules(rules: readonly string[], meaningOf: MeaningOf): HtmlPart {
  const known = rules.filter((rule) => meaningOf(rule) !== undefined);
  return (
    known.length > 0 &&
    html`<details><summary>What the broken rules demand</summary><dl class="fields">${known.map(
      (rule) => html`<div><dt>${rule}</dt><dd>${inlineMarkdown(meaningOf(rule))}</dd></div>`,
    )}</dl></details>`
  );
}
