/**
 * Keeps the scroll position and the focus across the steps of the explorer. Each step is a link on the card of a party, and loads a new page.
 * So a click stores the card's position in `sessionStorage`, and the next page scrolls that card to the same position.
 */

const KEY = 'card of the last step';

interface Place {
  readonly party: string | null;
  /** The distance of the card from the top of the window. Null if the page was not scrolled, and so shall show its heading again. */
  readonly top: number | null;
}

export function keepPlaceAcrossSteps(cards: readonly HTMLElement[]): void {
  const last: Place | null = JSON.parse(sessionStorage.getItem(KEY) ?? 'null');
  sessionStorage.removeItem(KEY);
  for (const card of cards) {
    if (card.ariaLabel === last?.party) {
      card.focus({ preventScroll: true });
      if (last.top !== null) scrollBy(0, card.getBoundingClientRect().top - last.top);
    }
    /** After a step that violates a property, the next page begins at its heading, which says so. */
    for (const step of card.querySelectorAll('a:not(:has(.violated))'))
      step.addEventListener('click', () => {
        const place: Place = { party: card.ariaLabel, top: scrollY === 0 ? null : card.getBoundingClientRect().top };
        sessionStorage.setItem(KEY, JSON.stringify(place));
      });
  }
}
