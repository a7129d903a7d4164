/** One cause: which rule it breaks, what happened, the schedule as a diagram, and what else it breaks. */
import { counted, grouped } from '../../characters.ts';
import type { Check } from '../../check.ts';
import type { Cause } from '../../explanation/index.ts';
import type { MeaningOf } from '../figure/index.ts';
import { html, type Markup, name, type Part, prose } from '../markup.ts';
import { evidenceBody, evidenceDetails } from './evidence.ts';
import { story } from './story.ts';

/** What kind of thing fails: the sentence below it would otherwise read as if it were true. */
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
  /** The cause is the cause `number` of `of` on its page. */
  readonly number: number;
  readonly of: number;
  /** The place of its example in the page's data, where the others follow. */
  readonly first: number;
  /** The page has several runs, so the cause names its own. */
  readonly namesRun: boolean;
}

export function causeSection({ example, others }: Cause, position: Position, meaningOf: MeaningOf): Markup {
  const { number, of, first, namesRun } = position;
  const { check, evidence, explanation } = example;
  const names = [...new Set([example, ...others].map((each) => each.check.name))];
  return html`<section class="cause" id="cause-${number}">
<p class="kicker">${of > 1 && `${grouped(number)} of ${grouped(of)}: `}${WHAT[check.suite]}${names.length > 1 && `, and ${counted(names.length - 1, 'more check')} with it`}${namesRun && html`, in ${name(check.subject)}`}</p>
<h2>${prose(explanation.harm)} <span class="label">${name(explanation.rules.join(', '))}</span></h2>
${story(explanation, evidence.timeline, evidence.timeline !== undefined)}
${evidenceBody(evidence, first)}${brokenRules(explanation.rules, meaningOf)}${
  others.length > 0 &&
  html`<h3>With the same cause</h3>
<ul class="also">${others.map(
    (other, index): Part => html`<li>${evidenceDetails(other, first + 1 + index, `cause-${number}-${index + 1}`)}</li>`,
  )}</ul>`
}
</section>`;
}

/** What the rules beside the harm demand. */
function brokenRules(rules: readonly string[], meaningOf: MeaningOf): Part {
  const known = rules.filter((rule) => meaningOf(rule) !== undefined);
  return (
    known.length > 0 &&
    html`<details><summary>What the broken rules demand</summary><dl class="fields">${known.map(
      (rule) => html`<div><dt>${rule}</dt><dd>${prose(meaningOf(rule))}</dd></div>`,
    )}</dl></details>`
  );
}
