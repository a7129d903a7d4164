/**
 * This file renders the result of `finality saga` as an HTML page that is readable on a phone, with a card for each saga that is not
 * settled. The tag `html` escapes its values, except an object with `markup`, and leaves out those that are false or undefined. The result
 * also serves as the `ReportClock`, since it has the present time (`at`) and says whether times are dates.
 *
 * `name` isolates a name from the journal, whose letters may run from right to left. A saga's `needs` are the reasons why it needs a
 * person. A step's `forward` and `inverse` list its own calls and those that undo it, and `remains` what stays even then.
 */
import type { Recovery, RecoverySaga, RecoveryStep } from '../../../../properties/results/recovery.ts';
import { countWithNoun, formatNumber } from '../../../../reports/characters.ts';
import { htmlDocument, type PageAssets } from '../../../../reports/html/document.ts';
import { type HtmlPart, html, isolatedName, type Markup } from '../../../../reports/html/markup.ts';
import {
  elapsedTimeText,
  nowText,
  type ReportClock,
  relativeTimeText,
  timeText,
} from '../../../../reports/text/moment.ts';
import { countRows } from '../count-rows.ts';
import {
  callsWords,
  deadlineWords,
  effectWords,
  identityWords,
  reversalProofWords,
  stateWords,
  statusQueryWords,
} from '../words.ts';
import { choices } from './choices.ts';

/** Sagas beyond so many get no card, and are only listed by name. `--json` has everything about them. */
const MOST_CARDS = 50;
const MOST_LISTED = 1_000;

export function recoveryPage(recovery: Recovery, assets: PageAssets): string {
  const { sagas } = recovery;
  const urgent = sagas.filter(({ state }) => state === 'needs a person').length;
  const isJournalIntact =
    recovery.journal.unread === 0 && recovery.journal.missing === 0 && recovery.journal.timeUnit === undefined;
  /** The tone is the CSS class that colours the header: red, green or undecided, as for the verdict of that name. */
  const tone = urgent > 0 ? 'violated' : isJournalIntact ? 'held' : 'inconclusive';
  const title =
    urgent === 0
      ? 'No saga needs a person'
      : `${countWithNoun(urgent, 'saga')} ${urgent === 1 ? 'needs' : 'need'} a person`;
  const others = sagas.slice(MOST_CARDS);
  const body = html`<header class="masthead ${tone}">
<p class="run"><b>composite-finality</b> sagas, as of ${nowText(recovery)}</p>
<h1><span class="mark" aria-hidden="true">${{ violated: '✗', held: '✓', inconclusive: '?' }[tone]}</span> ${title}</h1>
${journalNotes(recovery)}${unknownNames(recovery)}
</header>
<main>
${sagas.slice(0, MOST_CARDS).map((saga, index) => card(saga, recovery, index === 0))}
${
  others.length > 0 &&
  html`<section id="others"><h2>${countWithNoun(others.length, 'more saga')}</h2><ul>${others
    .slice(0, MOST_LISTED)
    .map(({ saga, needs }) => html`<li><b>${isolatedName(saga)}</b> ${needs[0]?.says ?? 'is running'}</li>`)}</ul>${
    others.length > MOST_LISTED &&
    html`<p>And ${formatNumber(others.length - MOST_LISTED)} more, which <code>--json</code> has.</p>`
  }</section>`
}
<section id="counts"><h2>All sagas of this journal</h2><dl class="facts">${countRows(recovery).map(
    ([label, text]) => html`<div><dt>${label}</dt><dd>${text}</dd></div>`,
  )}</dl></section>
</main>`;
  return htmlDocument({ title, body, timelines: [], meaningOf: () => undefined }, assets);
}

function unknownNames({ journal: { unknownNames: names } }: Recovery): HtmlPart {
  if (names === undefined) return undefined;
  const items = names.map(({ file, line, says }) => html`<li>${isolatedName(file)}, line ${line}: ${says}</li>`);
  return html`<details><summary>The journal has ${countWithNoun(names.length, 'unknown name')}</summary><ul>${items}</ul></details>`;
}

function journalNotes({ journal }: Recovery): HtmlPart {
  const { problems, unread, missing } = journal;
  if (problems.length === 0 && missing === 0) return undefined;
  const summary =
    journal.timeUnit !== undefined && unread + missing === 0
      ? `Its times were taken to be ${journal.timeUnit}`
      : `The journal is not whole: ${countWithNoun(unread, 'line')} cannot be read, ${countWithNoun(missing, 'number')} missing`;
  return html`<details><summary>${summary}</summary><ul>${problems.map(
    ({ file, line, saga, reason }) =>
      html`<li>${isolatedName(file)}, line ${line}${saga !== null && html` (${isolatedName(saga)})`}: ${reason}</li>`,
  )}</ul></details>`;
}

function card(saga: RecoverySaga, clock: ReportClock, isOpen: boolean): Markup {
  const { needs, steps, commands, deadlines, owner, parties } = saga;
  const identity = identityWords(saga);
  return html`<details class="saga ${saga.state.replaceAll(' ', '-')}"${isOpen && { markup: ' open' }}>
<summary><b>${isolatedName(saga.saga)}</b> ${stateWords(saga)} <small>${
    deadlines[0] === undefined
      ? `open for ${elapsedTimeText(Math.max(0, clock.at - saga.startedAt), clock)}`
      : `deadline ${relativeTimeText(deadlines[0].at, clock)}`
  }</small></summary>
${identity !== '' && html`<p class="hint">${isolatedName(identity)}</p>`}
${needs.map(
  ({ says, since }) =>
    html`<p class="need">${says}${since !== undefined && html` <small>${relativeTimeText(since, clock)}</small>`}</p>`,
)}
${choices(commands)}
<h3>What it did</h3>
<ul class="also steps">${steps.map((step) => html`<li>${stepLine(step, clock)}</li>`)}</ul>
${
  deadlines.length > 0 &&
  html`<h3>Deadlines</h3><ul>${deadlines.map(
    (each) => html`<li${each.isPassed && { markup: ' class="violated"' }}>${deadlineWords(each, clock)}</li>`,
  )}</ul>`
}
<dl class="facts"><div><dt>Owner</dt><dd>${isolatedName(owner ?? 'nobody is named')}</dd></div>${
    parties.length > 0 &&
    html`<div><dt>Affected</dt><dd>${isolatedName(parties.map(({ party }) => party).join(', '))}</dd></div>`
  }<div><dt>Begun</dt><dd>${timeText(saga.startedAt, clock)}; last entry ${timeText(saga.lastAt, clock)}</dd></div></dl>
</details>`;
}

function stepLine(step: RecoveryStep, clock: ReportClock): Markup {
  const { amount, remoteId, forward, inverse, checks, remains } = step;
  const facts: readonly (readonly [string, string])[] = [
    ['called', [callsWords(forward, clock), remoteId].filter(Boolean).join(', ')],
    ['undone', callsWords(inverse, clock)],
    ['by others', inverse.length === 0 ? '' : reversalProofWords(step, clock)],
    ['status query', statusQueryWords(checks, clock)],
    ['stays in any case', remains.join(', ')],
  ];
  return html`<b>${isolatedName(step.step)}</b> <span class="${step.isUnresolved ? 'violated' : 'optional'}">${effectWords(step)}</span>${
    amount !== undefined && html` ${amount}`
  }${facts.filter(([, text]) => text !== '').map(([label, text]) => html`<br><small>${label}: ${text}</small>`)}`;
}
