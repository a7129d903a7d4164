/**
 * Defines the SVG symbol for each kind of event, and the legend of a diagram. A page has the symbols once, and diagrams refer to them
 * as `#sign-KIND`. Each is centred on 0, 0, and takes the colour of its text. `asked` marks the other party of a call.
 */
import type { TimelineEvent } from '../../../properties/results/timeline.ts';
import { html, type Markup } from '../markup.ts';

const SYMBOLS: Readonly<Record<TimelineEvent['kind'] | 'asked', string>> = {
  message: '<circle r="4"/>',
  log: '<rect x="-4" y="-4" width="8" height="8"/>',
  asked: '<rect class="hollow" x="-3.5" y="-3.5" width="7" height="7"/>',
  timer: '<circle class="hollow" r="5"/><path class="stroke" d="M0-3.2V0H2.6"/>',
  crash: '<path class="stroke thick" d="M-4.5-4.5L4.5 4.5M4.5-4.5L-4.5 4.5"/>',
  restart: '<circle class="hollow" r="4.5"/><circle r="1.8"/>',
  outage: '<rect class="hollow" x="-4.5" y="-4.5" width="9" height="9"/><path class="stroke" d="M-4.5 4.5L4.5-4.5"/>',
  effect: '<path d="M0-6L6 0L0 6L-6 0Z"/>',
  fault: '<path d="M0-5.5L5.5 4.5H-5.5Z"/>',
  other: '<circle r="3"/>',
};

export const EVENT_KIND_LABELS: Readonly<Record<TimelineEvent['kind'], string>> = {
  message: 'message',
  log: 'access to the log',
  timer: 'timer',
  crash: 'crash',
  restart: 'restart or return',
  outage: 'the log is out of reach',
  effect: 'effect',
  fault: 'injected fault',
  other: 'other step',
};

/** Once in each document, before the first diagram. */
export const eventSymbolDefinitions = (): Markup => ({
  markup: `<svg class="signs" width="0" height="0" aria-hidden="true"><defs><marker id="tip" viewBox="0 0 8 8" refX="12" refY="4" markerWidth="8" markerHeight="8" orient="auto"><path d="M0 1L7 4L0 7Z"/></marker>${Object.entries(
    SYMBOLS,
  )
    .map(([kind, shape]) => `<g id="sign-${kind}">${shape}</g>`)
    .join('')}</defs></svg>`,
});

const LINES = [
  ['reply', 'reply'],
  ['open-call', 'a call is open'],
] as const;

export const legend = (kinds: readonly TimelineEvent['kind'][], drawing: Markup): Markup =>
  html`<ul class="legend">${kinds.map(
    (kind) =>
      html`<li><svg aria-hidden="true" width="14" height="14"><use href="#sign-${kind}" x="7" y="7"/></svg>${EVENT_KIND_LABELS[kind]}</li>`,
  )}${LINES.flatMap(([kind, words]) =>
    drawing.markup.includes(`<line class="${kind}`)
      ? html`<li><svg aria-hidden="true" width="22" height="14"><line class="${kind}" x1="0" y1="7" x2="22" y2="7"/></svg>${words}</li>`
      : [],
  )}</ul>`;
