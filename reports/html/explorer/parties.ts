/**
 * Renders one card for each party on a page of the explorer: its state, the messages on their way to it, and a button for each step that it
 * can take. Faults (`isMishap`) come last on a card.
 */
import type { ExploredPlace } from '../../../properties/results/exploration.ts';
import { stateAfterEvent } from '../figure/index.ts';
import { outageSpans } from '../figure/outages.ts';
import { type HtmlPart, html, isolatedName, type Markup } from '../markup.ts';
import { stepButton } from './step-button.ts';

/** Describes a user-defined protocol. Its parties are listed here, because the timeline has a party only once that party has moved. */
export interface UserProtocolInfo {
  readonly parties: readonly string[];
  /** The state in which each participant begins. It is absent for a system, since each party of a system has a start event in the timeline. */
  readonly initial?: string;
}

const LOG = 'log';

/** `suggested` is the step that begins the shortest path to a violation. */
export function partyCards(
  place: ExploredPlace,
  protocol: UserProtocolInfo | undefined,
  linkForStep: (step: number) => string,
  suggested?: number,
): Markup {
  const parties = protocol?.parties ?? partiesIn(place);
  const faultsLast = [...place.next.entries()].toSorted(([, a], [, b]) => Number(a.isMishap) - Number(b.isMishap));
  const hasAuthorsNames = protocol?.initial !== undefined;

  function buttonsWhere(isWanted: (party: string | undefined) => boolean): HtmlPart {
    const items = faultsLast
      .filter(([, step]) => isWanted(step.party))
      .map(([number, step]) => {
        const look = { href: linkForStep(number), isSuggested: number === suggested, hasAuthorsNames };
        return html`<li>${stepButton(step, place, look)}</li>`;
      });
    return items.length > 0 && html`<ul>${items}</ul>`;
  }

  const statesOf = statesIn(place, protocol);
  const cards = parties.map((party) => {
    const { now, before } = statesOf(party);
    const hasChanged = place.taken.length > 0 && before !== undefined && before !== now;
    const state = html`<p class="state"><b>${now}</b>${hasChanged && html` <small>was ${before}</small>`}</p>`;
    const outage = outageOf(place, party);
    const coming = place.underway.find((each) => each.party === party)?.what ?? [];
    const pending = coming.length > 0 && html`<p class="hint">Pending: ${coming.join(', ')}</p>`;
    const buttons = buttonsWhere((owner) => owner === party);
    return html`<div class="party${(hasChanged || party === place.partyOfSilentStep) && ' changed'}" role="group" aria-label="${party}" tabindex="-1"><h3>${isolatedName(party)}</h3>${state}${outage !== undefined && html`<p class="outage">${outage}</p>`}${pending}${buttons}</div>`;
  });
  const others = buttonsWhere((owner) => owner === undefined || !parties.includes(owner));
  const otherCard =
    others &&
    html`<div class="party" role="group" aria-label="Other steps" tabindex="-1"><h3>Other steps</h3>${others}</div>`;
  return html`<div class="parties">${cards}${otherCard}</div>`;
}

/** The timeline has a party only once it has taken part. The log's card stands after the coordinator's. */
function partiesIn({ timeline, next }: ExploredPlace): readonly string[] {
  const present = timeline.parties.map((each) => each.name);
  const log = next.some(({ party, accessesLog }) => party === LOG || accessesLog) ? [LOG] : [];
  const aboutToAct = next.flatMap(({ party }) => party ?? []);
  return [...new Set([...present.slice(0, 1), ...log, ...present, ...aboutToAct])];
}

/** Says that the party is down or cut off. */
function outageOf({ timeline, isLogDown }: ExploredPlace, party: string): string | undefined {
  if (party === LOG && isLogDown === true) return 'cannot be reached';
  const open = outageSpans(timeline).filter(
    (span) => span.to === undefined && timeline.parties[span.party]?.name === party,
  );
  return (
    open.map(({ isCrash, from }) => (isCrash ? 'has crashed, and is down' : timeline.events[from]?.text)).join('; ') ||
    undefined
  );
}

/** A party's state now, and before the last step. */
function statesIn(
  { timeline, partyOfSilentStep }: ExploredPlace,
  protocol: UserProtocolInfo | undefined,
): (party: string) => { readonly now: string | undefined; readonly before: string | undefined } {
  const { parties, events } = timeline;
  const lastStep = events.at(-1)?.at ?? 0;
  const endOfStepBefore = events.findLastIndex(({ at }) => at < lastStep || partyOfSilentStep !== undefined);
  const now = stateAfterEvent(timeline, events.length - 1).states;
  const before = stateAfterEvent(timeline, endOfStepBefore).states;
  return (party) => {
    const index = parties.findIndex((each) => each.name === party);
    const initial = party === LOG ? 'EMPTY' : protocol?.initial;
    return { now: now[index] ?? initial, before: before[index] ?? initial };
  };
}
