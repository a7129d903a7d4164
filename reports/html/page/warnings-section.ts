/** Renders a section for each case that has passed and still has evidence to show, such as a warning. `seen` has what was observed. */
import type { Evidence } from '../../check.ts';
import { type HtmlPart, html, inlineMarkdown, isolatedName, type Markup } from '../markup.ts';
import { evidenceBody } from './evidence.ts';

/** `first` is the index of the first evidence's timeline in the page's data, where the browser's script finds it. */
export const warningsSection = (warned: readonly Evidence[], first: number): HtmlPart =>
  warned.map(
    (evidence, index): Markup => html`<section class="cause">
<p class="kicker">${evidence.seen.length === 0 ? 'This holds' : `This holds, but ${evidence.seen.join('; ')}`}</p>
<h2><span class="label">${isolatedName(evidence.label)}</span> ${inlineMarkdown(evidence.rule)}</h2>
<dl class="fields"><div><dt>Replay</dt><dd><code class="command">${evidence.replay}</code></dd></div></dl>
${evidenceBody(evidence, first + index)}
</section>`,
  );
