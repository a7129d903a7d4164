/**
 * Markup is written with one template, which escapes every text that it is given. So nothing that a target or a trace
 * says can become an element, an attribute or a change of the reading direction.
 */
import { sanitizedLine } from '../characters.ts';

export interface Markup {
  readonly markup: string;
}
/** `undefined` and `false` give nothing. */
export type HtmlPart = string | number | false | undefined | Markup | readonly HtmlPart[];

const REFERENCES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };

export function html(strings: TemplateStringsArray, ...parts: readonly HtmlPart[]): Markup {
  let markup = strings[0] ?? '';
  for (const [index, part] of parts.entries()) markup += toHtml(part) + (strings[index + 1] ?? '');
  return { markup };
}

/** A name in the middle of a sentence. Its letters may run from right to left, and must not turn the rest around. */
export const isolatedName = (text: string): Markup => html`<bdi>${text}</bdi>`;

/** Splits the text at a mark that comes in pairs. A text with an odd number of the marks stays as it is. */
function withPairs(
  text: string,
  mark: string,
  within: (text: string) => HtmlPart,
  outside: (text: string) => HtmlPart,
): HtmlPart {
  const parts = text.split(mark);
  return parts.length % 2 === 1
    ? parts.map((each, index) => (index % 2 === 1 ? within : outside)(each))
    : outside(text);
}

const withDefinitions = (text: string): HtmlPart => withPairs(text, '**', (term) => html`<b>${term}</b>`, String);

/** Our messages write code between backticks, and the drafts write what they define between pairs of asterisks. */
export function inlineMarkdown(text: string | null | undefined): HtmlPart {
  if (text === null || text === undefined) return undefined;
  return withPairs(text, '`', (code) => html`<code>${code}</code>`, withDefinitions);
}

function toHtml(part: HtmlPart): string {
  if (part === undefined || part === false) return '';
  if (typeof part === 'number') return String(part);
  if (typeof part === 'string') return sanitizedLine(part).replace(/[&<>"]/g, (each) => REFERENCES[each] ?? '');
  return 'markup' in part ? part.markup : part.map(toHtml).join('');
}
