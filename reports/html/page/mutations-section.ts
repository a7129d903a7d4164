/** Renders the list of the mutations that no property has caught (the *survivors*). They have no failing schedule, and so no section for a cause. */
import { countWithNoun } from '../../characters.ts';
import type { Check } from '../../check.ts';
import { type HtmlPart, html, isolatedName } from '../markup.ts';

export const mutationsSection = (survivors: readonly Check[]): HtmlPart =>
  survivors.length > 0 &&
  html`<section class="mutations" id="mutations"><h2>${countWithNoun(new Set(survivors.map(mutationOf)).size, 'mutation')} survived</h2>
<p>A rule was changed here, and what should notice it did not. Either a check is missing, or the rule changes nothing.</p>
<ul class="survivors">${survivors.map((check) => html`<li><b>${isolatedName(check.name)}</b> ${check.why}</li>`)}</ul></section>`;

/** Takes the id of a mutation from the name of a check, as `checks.ts` and `matrix-checks.ts` word it. One mutation may have several checks. */
const mutationOf = ({ name: text }: Check): string => text.replace(/ is (noticed|caught by .*)$/, '');
