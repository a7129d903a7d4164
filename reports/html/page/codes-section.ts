/**
 * Renders a small glossary at the end of a page. It explains only those terms of the Internet-Draft and those ids, such as `EF-040` or `M-17`,
 * that occur in the page.
 */
import type { MeaningOf } from '../figure/index.ts';
import { html, inlineMarkdown, type Markup } from '../markup.ts';

const CODE = /\b(?:EF-\d{3}|AMB-\d+|M-\d+[a-z]?)\b/g;

/** Words of the drafts that occur in rules and in the names of states. */
const TERMS: Readonly<Record<string, string>> = {
  'act digest': 'A hash of what an act does. It ties a promise to exactly this act.',
  CAS: 'Compare and set: a write to the decision log that succeeds only if nothing is decided yet.',
  CDL: 'The decision log: whatever it holds first, COMMIT or ABORT, is the decision for good.',
  child: 'One part of the act, done at one service, for example the payment.',
  'composite receipt': 'What the coordinator signs at the end: how the act as a whole came out.',
  HOLD: 'The decision log cannot be reached, so the child keeps its reservation and asks again.',
  'join rule': 'How many children must take effect for the act to count as done: all, some or one.',
  PREPARED: 'The child has promised that it can still do its part, and keeps a reservation for it.',
  tombstone: 'A note that the act was aborted before the child heard of it, so that it refuses a late request.',
};

/** Takes the rendered main part of the page, and searches its text for terms and ids. */
export function idGlossarySection({ markup }: Markup, meaningOf: MeaningOf): Markup {
  const text = markup.replaceAll(/<[^>]*>/g, ' ');
  const terms = Object.entries(TERMS).filter(([term]) => new RegExp(`\\b${term}\\b`).test(text));
  const codes = [...new Set(text.match(CODE))].sort().flatMap((code) => {
    const meaning = meaningOf(code);
    return meaning === undefined ? [] : [[code, meaning] as const];
  });
  if (terms.length + codes.length === 0) return html``;
  return html`<section id="codes"><h2>Terms and codes on this page</h2><dl class="meanings">${[...terms, ...codes].map(
    ([code, meaning]) => html`<div><dt>${code}</dt><dd>${inlineMarkdown(meaning)}</dd></div>`,
  )}</dl></section>`;
}
