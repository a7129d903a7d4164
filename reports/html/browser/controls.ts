/**
 * Builds the bar above a diagram: buttons for the previous and the next event, a search, and a choice of the events and the parties to show.
 * `steppable.ts` reads the reader's choice by `chosen`, and draws again. `isolatedName` wraps a party's name in `<bdi>`, so that a
 * right-to-left name does not reorder the text around it.
 */
import type { Timeline } from '../../../properties/results/timeline.ts';
import { formatNumber } from '../../characters.ts';
import { html, isolatedName } from '../markup.ts';

interface Choice {
  /** `main` shows the numbered steps, `past` all that can have influenced the chosen event, and `whole` every event. */
  readonly extent: 'main' | 'past' | 'whole';
  /** The search text, in lower case. */
  readonly words: string;
  /** Parties that are left out. */
  readonly hidden: ReadonlySet<number>;
}

interface Controls {
  readonly element: HTMLElement;
  readonly chosen: () => Choice;
  readonly showCount: (shown: number) => void;
}

interface Listeners {
  readonly onStep: (by: number) => void;
  readonly onChoice: () => void;
}

export function controls({ events, parties }: Timeline, { onStep, onChoice }: Listeners): Controls {
  const element = document.createElement('div');
  element.className = 'controls';
  element.innerHTML =
    html`<span class="steps"><button type="button" data-by="-1" aria-label="Previous event">↑</button><button type="button" data-by="1" aria-label="Next event">↓</button></span>
<label>Show <select name="extent"><option value="main">the main events</option><option value="past">all that led to the chosen event</option><option value="whole">every event</option></select></label>
<details class="menu"><summary>Parties</summary><div>${parties.map(
      (party, index) =>
        html`<label><input type="checkbox" name="party" value="${index}" checked> ${isolatedName(party.name)}</label>`,
    )}</div></details>
<input type="search" placeholder="Search" aria-label="Search events">
<output>${formatNumber(events.length)}</output>`.markup;
  element.addEventListener('click', ({ target }) => {
    const by = target instanceof HTMLElement ? target.dataset.by : undefined;
    if (by !== undefined) onStep(Number(by));
  });
  element.addEventListener('input', onChoice);
  return {
    element,
    chosen: () => ({
      extent: extentOf(element.querySelector<HTMLSelectElement>('[name=extent]')?.value),
      words: element.querySelector<HTMLInputElement>('[type=search]')?.value.trim().toLowerCase() ?? '',
      hidden: new Set(
        [...element.querySelectorAll<HTMLInputElement>('[name=party]:not(:checked)')].map(({ value }) => Number(value)),
      ),
    }),
    showCount: (shown) => {
      const output = element.querySelector('output');
      if (output !== null) output.textContent = `${formatNumber(shown)} of ${formatNumber(events.length)} events`;
    },
  };
}

const extentOf = (value = ''): Choice['extent'] => (value === 'past' || value === 'whole' ? value : 'main');
