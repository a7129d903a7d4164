/**
 * Wraps the body of a page into one HTML file, with its style, its script and its data inside. The file's Content Security Policy allows no
 * request and no other script, so even a mistake in escaping could not run what a tested program has written.
 */
import type { Timeline } from '../../properties/results/timeline.ts';
import type { MeaningOf } from './figure/panel.ts';
import { eventSymbolDefinitions } from './figure/signs.ts';
import { type HtmlPart, html } from './markup.ts';

/** What `browser/` is bundled to. */
export interface PageAssets {
  readonly style: string;
  readonly script: string;
  /** The digest of the script, as the policy names it: `sha256-…`. */
  readonly scriptDigest: string;
}

export interface PageData {
  readonly timelines: readonly (Timeline | null)[];
  readonly meanings: readonly (readonly [property: string, meaning: string])[];
}

export interface DocumentParts {
  readonly title: string;
  readonly body: HtmlPart;
  /** The timelines of the diagrams. The script finds them as JSON in the element `data`, by the index in a figure's `data-timeline`. */
  readonly timelines: readonly (Timeline | null)[];
  /** A sentence for a property of the timelines, if there is one. */
  readonly meaningOf: MeaningOf;
  /** The page is served, and its script may ask that server. */
  readonly isServed?: boolean;
}

export function htmlDocument(parts: DocumentParts, { style, script, scriptDigest }: PageAssets): string {
  const { title, body, timelines, meaningOf, isServed = false } = parts;
  const properties = new Set(timelines.flatMap((timeline) => timeline?.properties ?? []));
  const data: PageData = { timelines, meanings: [...properties].map((each) => [each, meaningOf(each) ?? '']) };
  const policy = [
    "default-src 'none'",
    "style-src 'unsafe-inline'",
    'img-src data:',
    `script-src '${scriptDigest}'`,
    ...(isServed ? ["connect-src 'self'", "form-action 'self'"] : ["form-action 'none'"]),
    "base-uri 'none'",
  ].join('; ');
  return html`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<link rel="icon" href="data:,">
<title>${title}</title>
<style>${{ markup: style }}</style>
</head>
<body>
${eventSymbolDefinitions()}
${body}
<script type="application/json" id="data">${{ markup: inertJson(data) }}</script>
<script>${{ markup: script }}</script>
</body>
</html>
`.markup;
}

/** Escapes every `<`, so that no string in the data can end the `<script>` element or begin a comment. */
const inertJson = (data: unknown): string => JSON.stringify(data).replaceAll('<', '\\u003c');
