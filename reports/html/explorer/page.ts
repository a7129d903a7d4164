/**
 * Renders the page of `finality explore` for one state of the model. It has a card for each party, with the steps that the party can take.
 * Each step is a link to the page of the next state, so the browser's Back button undoes a step.
 */
import type { ExploredPlace } from '../../../properties/results/exploration.ts';
import { countWithNoun } from '../../characters.ts';
import { harmOfRules } from '../../explanation/index.ts';
import { htmlDocument, type PageAssets } from '../document.ts';
import { eventStatePanel, figureContent, type MeaningOf, withReadableStateNames } from '../figure/index.ts';
import { type HtmlPart, html, inlineMarkdown, isolatedName, type Markup } from '../markup.ts';
import { partyCards, type UserProtocolInfo } from './parties.ts';

/**
 * What a search from this state has found. `steps` lead to a violation, and are indexes into `next`, as those in `taken` are. `unknown` says
 * that there is no violation within `depth` steps.
 */
type ViolationAhead =
  | { readonly kind: 'found'; readonly steps: readonly number[]; readonly violates: readonly string[] }
  | { readonly kind: 'none'; readonly states: number }
  | { readonly kind: 'unknown'; readonly depth: number; readonly canGoFurther: boolean };

export interface ExplorerPageContext {
  /** The index of the model or failure that is explored: the first is what the command was given, and the others were opened later. */
  readonly of: number;
  /** Where it comes from, if a failure was opened. */
  readonly origin: string | undefined;
  /** The command that replays the saved failure. Undefined unless something is violated. */
  readonly replay?: string | undefined;
  /** How many of the steps the saved failure has. */
  readonly savedSteps?: number | undefined;
  /** Undefined if something is violated already. */
  readonly ahead?: ViolationAhead | undefined;
  /** Undefined unless a user-defined protocol or system is explored. */
  readonly protocol?: UserProtocolInfo | undefined;
  readonly assets: PageAssets;
  readonly meaningOf: MeaningOf;
}

export function explorerPage(given: ExploredPlace, context: ExplorerPageContext): string {
  const { of, ahead, protocol, assets, meaningOf } = context;
  const place = { ...given, timeline: withReadableStateNames(given.timeline) };
  const { timeline, taken, next } = place;
  const to = (steps: readonly number[]) => `/?of=${of}&steps=${steps.join('.')}`;
  const linkAfter = (...steps: readonly number[]) => to([...taken, ...steps]);
  const body = html`${explorerHeader(place, context, searchAheadNote(ahead, linkAfter))}
<main>
<section id="next"><nav class="actions" aria-label="Schedule"><h2>${next.length === 0 ? 'Nothing more can happen' : 'Choose what happens next'}</h2>${
    taken.length > 0 &&
    html`<a class="button" href="${to(taken.slice(0, -1))}" accesskey="u">Undo the last step</a><a class="button" href="${to([])}">Start over</a>`
  }</nav>
${partyCards(place, protocol, linkAfter, ahead?.kind === 'found' ? ahead.steps[0] : undefined)}</section>
${
  taken.length > 0 &&
  html`<section id="schedule"><h2>What has happened</h2><figure data-timeline="0">${figureContent(timeline)}</figure>
<noscript><aside>${eventStatePanel(timeline, timeline.events.length - 1, meaningOf)}</aside></noscript></section>`
}
<section id="open"><h2>Open a failure</h2>
<form method="post" action="/open" enctype="multipart/form-data"><label>Failure file <input type="file" name="failure" accept=".json" required></label> <button>Open</button></form></section>
</main>`;
  const title = `${place.subject}, ${place.draft}: step ${taken.length}`;
  return htmlDocument({ title, body, timelines: [timeline], meaningOf, isServed: true }, assets);
}

/** The properties of a user's protocol may have our ids, and only their author knows their harm. */
function headline(violated: readonly string[], protocol: UserProtocolInfo | undefined): string {
  const harm = protocol === undefined ? harmOfRules(violated) : undefined;
  if (harm === undefined) return `${violated.join(', ')} ${violated.length === 1 ? 'is' : 'are'} violated`;
  return `${harm.charAt(0).toUpperCase()}${harm.slice(1)} (${violated.join(', ')})`;
}

/** Only the built-in protocol is known to be a transaction that ends. */
function headlineWithoutViolation(
  { goodEnd, taken, hasEnded }: ExploredPlace,
  protocol: UserProtocolInfo | undefined,
): string {
  if (goodEnd === 'lost') return 'Nothing is violated yet, but no good end can be reached any more';
  if (taken.length === 0) return 'Play a schedule, step by step';
  return hasEnded === true && protocol === undefined
    ? 'The transaction has ended, with no violation so far'
    : 'No violation so far';
}

/** Never green: a schedule that has violated nothing so far proves nothing. */
function explorerHeader(
  place: ExploredPlace,
  { of, origin, replay, savedSteps = Infinity, meaningOf, protocol }: ExplorerPageContext,
  searchNote: HtmlPart,
): Markup {
  const { subject, draft, violated, goodEnd, taken } = place;
  const tone = violated.length > 0 ? 'violated' : goodEnd === 'lost' ? 'inconclusive' : 'neutral';
  const sentence = violated.length > 0 ? headline(violated, protocol) : headlineWithoutViolation(place, protocol);
  return html`<header class="masthead ${tone}">
<p class="run"><b>composite-finality</b> exploration of ${isolatedName(subject)}, draft ${isolatedName(draft)}</p>
<h1>${sentence}</h1>${origin !== undefined && html`<p>${origin}</p>`}${searchNote}${
    violated.length > 0 &&
    html`<ul class="verdicts">${violated.map((each) => meaningOf(each) !== undefined && html`<li><b>${each}</b> ${inlineMarkdown(meaningOf(each))}</li>`)}</ul>
<p class="actions"><a class="button" href="${`/failure.json?of=${of}&steps=${taken.join('.')}`}" download>Save as a failure file</a>${replay !== undefined && html`<small>Put the file where you have started the explorer, and run <code class="command">${replay}</code></small>`}</p>${savedSteps < taken.length && html`<p>The file ends at the last violation, and leaves out the ${countWithNoun(taken.length - savedSteps, 'step')} that you have taken since.</p>`}`
  }
</header>`;
}

function searchAheadNote(
  ahead: ViolationAhead | undefined,
  linkAfter: (...steps: readonly number[]) => string,
): HtmlPart {
  switch (ahead?.kind) {
    case undefined:
      return undefined;
    case 'found':
      return html`<p class="actions"><span><b>${ahead.violates.join(', ')}</b> can be violated in ${countWithNoun(ahead.steps.length, 'step')} from here.</span><a class="button primary" href="${linkAfter(...ahead.steps.slice(0, 1))}" accesskey="n">Take the next step</a>${
        ahead.steps.length > 1 && html`<a class="button" href="${linkAfter(...ahead.steps)}">Go to the violation</a>`
      }</p>`;
    case 'none':
      return html`<p class="actions"><span>No step violates a property in the ${countWithNoun(ahead.states, 'state')} that can be reached from here. <code>finality verify</code> also judges how schedules end.</span></p>`;
    case 'unknown':
      return html`<p class="actions"><span>No violation within ${countWithNoun(ahead.depth, 'step')} from here; longer schedules were not searched.</span>${
        ahead.canGoFurther
          ? html`<a class="button primary" href="${linkAfter()}&amp;search=further">Search further</a>`
          : html`<span><code>finality verify</code> searches all of them.</span>`
      }</p>`;
  }
}
