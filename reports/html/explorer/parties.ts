/** A card for each party of an exploration: its state, what is on its way to it, and its possible steps as buttons. */
import type { ExploredPlace, NextStep } from '../../../properties/results/exploration.ts';
import { momentAfter } from '../figure/index.ts';
import { html, type Markup, name, type Part } from '../markup.ts';

/** A participant is in the timeline only once it has moved. */
export interface OwnProtocol {
  readonly parties: readonly string[];
  /** The state in which each participant begins. Absent for a system, whose parties all tell of their start. */
  readonly initial?: string;
}

/** `suggested`: the number of the step that begins the shortest way to a violation. */
export function partyCards(
  place: ExploredPlace,
  protocol: OwnProtocol | undefined,
  onward: (step: number) => string,
  suggested?: number,
): Markup {
  const { timeline, underway, next, goodEnd } = place;
  const { parties, events } = timeline;
  const last = events.at(-1)?.at ?? 0;
  const now = momentAfter(timeline, events.length - 1);
  const before = momentAfter(
    timeline,
    events.findLastIndex(({ at }) => at < last),
  );
  const present = parties.map((each) => each.name);
  /** The log is in the timeline only once it was asked, and is empty until then. */
  const log = next.some(({ text }) => text.includes('the log')) ? ['log'] : [];
  const names = protocol?.parties ?? [...new Set([...present.slice(0, 1), ...log, ...present])];
  const steps = next
    .map((step, number) => ({ step, number, party: partyOf(step, names) }))
    .toSorted((a, b) => Number(a.step.isMishap) - Number(b.step.isMishap));
  const buttons = (some: typeof steps): Part =>
    some.length > 0 &&
    html`<ul>${some.map(
      ({ step, number, party }) =>
        html`<li><a class="button step${step.isMishap && ' fault'}${number === suggested && ' suggested'}" href="${onward(number)}">${protocol !== undefined && protocol.initial === undefined ? systemLabel(step, party) : label(step, party, protocol !== undefined, next)}${consequence(step, goodEnd !== 'lost', number === suggested)}</a></li>`,
    )}</ul>`;
  const cards = names.map((party) => {
    const index = present.indexOf(party);
    const [state, earlier] = [now, before].map(
      ({ states }) => states[index] ?? (party === 'log' ? 'EMPTY' : protocol?.initial),
    );
    const isNew = place.taken.length > 0 && earlier !== undefined && earlier !== state;
    const coming = underway.find((each) => each.party === party)?.what ?? [];
    return html`<div class="party${isNew && ' changed'}" role="group" aria-label="${party}"><h3>${name(party)}</h3><p class="state"><b>${state}</b>${isNew && html` <small>was ${earlier}</small>`}</p>${
      coming.length > 0 && html`<p class="hint">Pending: ${coming.join(', ')}</p>`
    }${buttons(steps.filter((each) => each.party === party))}</div>`;
  });
  const others = buttons(steps.filter(({ party }) => party === undefined));
  return html`<div class="parties">${cards}${others && html`<div class="party" role="group" aria-label="Other steps"><h3>Other steps</h3>${others}</div>`}</div>`;
}

/** The party that takes the step, or else the one that it is about. A partition is about all of them. */
const partyOf = ({ text }: NextStep, names: readonly string[]): string | undefined =>
  names.find((each) => text.startsWith(`${each}: `)) ??
  (/^The (network|partition) /.test(text) ? [] : names).find((each) => ` ${text} `.includes(` ${each} `));

/** The author of a protocol has named its events and faults, so that name leads. Ours only tell equal texts apart. */
function label(own: NextStep, party: string | undefined, isOwn: boolean, all: readonly NextStep[]): Markup {
  const { step, text, isMishap } = own;
  const does = text.startsWith(`${party}: `) ? text.slice(`${party}: `.length) : text;
  const isAmbiguous = all.some((other) => other.text === text && other.step !== step);
  const [first, second] = isOwn && !step.startsWith('deliver ') ? [step, does] : [does, isAmbiguous ? step : does];
  /** What sets the step off leads, and what follows from it is in small print. */
  const [, lead = first, rest] = isOwn ? [] : (/^(.*?,) (.*)$/.exec(first) ?? []);
  return html`${isMishap && html`<em>fault</em> `}${lead}${rest !== undefined && html` <small>${rest}</small>`}${first !== second && html` <small>${second}</small>`}`;
}

/** What the party takes leads, and what follows from it is in small print. */
function systemLabel({ text, isMishap }: NextStep, party: string | undefined): Markup {
  const does = party === undefined ? text : text.slice(`${party}: `.length);
  const [, lead = does, rest] = /^((?:[^:{]|\{.*?\}(?=:| from ))*): (.*)$/.exec(does) ?? [];
  return html`${isMishap && html`<em>fault</em> `}${lead}${rest !== undefined && html` <small>${rest}</small>`}`;
}

/** `isStillOpen`: the act can still end well. If not, the heading of the page says so once. */
function consequence({ violates, goodEnd }: NextStep, isStillOpen: boolean, isSuggested: boolean): Part {
  if (violates.length > 0) return html` <b class="violated">✗ violates ${violates.join(', ')}</b>`;
  if (goodEnd === 'lost' && isStillOpen) return html` <b class="open">no good end after it</b>`;
  return isSuggested && html` <b>on the way to a violation</b>`;
}
