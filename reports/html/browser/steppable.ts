/**
 * Lets a reader step through a diagram in the browser. It adds a bar of controls above the diagram, and a panel that shows the states and the
 * verdicts after the chosen event. Events are named by their index in the timeline. The last of the `witnesses`, which completes the
 * violation, is chosen at first.
 */
import type { Timeline } from '../../../properties/results/timeline.ts';
import {
  causalPast,
  eventStatePanel,
  initiallyShownEvents,
  isStateless,
  type MeaningOf,
  timelineFigure,
} from '../figure/index.ts';
import { controls } from './controls.ts';

/** By how many shown events each key moves the selection. */
const STEPS: Readonly<Record<string, number>> = {
  ArrowDown: 1,
  ArrowRight: 1,
  j: 1,
  ArrowUp: -1,
  ArrowLeft: -1,
  k: -1,
  PageDown: 10,
  PageUp: -10,
  Home: Number.NEGATIVE_INFINITY,
  End: Number.POSITIVE_INFINITY,
};

/** `figure` must already hold the static diagram of this timeline, in an element of the class `view`. Each row names its event in `data-event`. */
export function makeSteppable(figure: HTMLElement, timeline: Timeline, meaningOf: MeaningOf): void {
  const view = figure.querySelector<HTMLElement>('.view');
  if (view === null) return;
  const earlier = document.querySelectorAll('.panel').length;
  const panel = document.createElement('aside');
  panel.className = 'panel';
  panel.setAttribute('aria-live', 'polite');
  panel.setAttribute('aria-label', `After the chosen event${earlier === 0 ? '' : ` of diagram ${earlier + 1}`}`);
  const bar = controls(timeline, { onStep: step, onChoice: choose });
  let shown = initiallyShownEvents(timeline);
  let selected = timeline.witnesses.at(-1) ?? shown.at(-1) ?? 0;
  /** Events that a reader went to, and that would not be shown otherwise. */
  const visited = new Set<number>();

  view.tabIndex = 0;
  view.setAttribute('role', 'group');
  view.setAttribute('aria-label', 'Diagram: the arrow keys go from event to event');
  figure.classList.add('steppable');
  figure.classList.toggle('stateless', isStateless(timeline));
  figure.prepend(bar.element);
  view.after(panel);
  draw();

  view.addEventListener('click', ({ target }) => {
    const row = target instanceof Element ? target.closest<HTMLElement>('[data-event]') : null;
    if (row !== null) select(Number(row.dataset.event));
  });
  figure.addEventListener('keydown', (event) => {
    const by = STEPS[event.key];
    const isTyping = event.target instanceof Element && event.target.matches('input, select');
    if (by === undefined || isTyping || event.ctrlKey || event.altKey || event.metaKey) return;
    event.preventDefault();
    step(by);
  });
  panel.addEventListener('click', ({ target }) => {
    const to = target instanceof Element ? target.closest<HTMLElement>('[data-go]')?.dataset.go : undefined;
    if (to === undefined) return;
    if (!shown.includes(Number(to))) {
      visited.add(Number(to));
      selected = Number(to);
      draw();
    }
    select(Number(to), true);
    /** The button was replaced with the panel's content. */
    (panel.querySelector<HTMLElement>('[data-go]') ?? view).focus({ preventScroll: true });
  });

  function choose(): void {
    visited.clear();
    draw();
    view?.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest' });
  }

  function draw(): void {
    const { extent, words, hidden } = bar.chosen();
    const past = extent === 'past' ? causalPast(timeline, selected) : null;
    const first = new Set(initiallyShownEvents(timeline));
    shown = [...timeline.events.keys()].filter((index) => {
      const event = timeline.events[index];
      if (event === undefined || hidden.has(event.party)) return false;
      if (visited.has(index)) return true;
      if (words !== '') return `${timeline.parties[event.party]?.name} ${event.text}`.toLowerCase().includes(words);
      return past?.has(index) ?? (extent === 'whole' || first.has(index));
    });
    if (view !== null) view.innerHTML = timelineFigure(timeline, shown, { selected, hidden }).markup;
    bar.showCount(shown.length);
    select(selected);
  }

  function step(by: number): void {
    const next = shown.findIndex((event) => event >= selected);
    const here = next < 0 ? shown.length : next;
    /** If the chosen event is hidden, the next one is already a step ahead. */
    const isBetween = shown[here] !== selected && by > 0;
    const to = shown[Math.min(shown.length - 1, Math.max(0, here + by - (isBetween ? 1 : 0)))];
    if (to !== undefined) select(to, true);
  }

  function select(event: number, scrollsIntoView = false): void {
    selected = event;
    view?.querySelector('[aria-current]')?.removeAttribute('aria-current');
    const row = view?.querySelector(`[data-event="${event}"]`);
    row?.setAttribute('aria-current', 'step');
    if (scrollsIntoView) row?.scrollIntoView({ block: 'nearest' });
    /** What a reader has opened stays open from event to event. */
    const open = [...panel.querySelectorAll('details[open] > summary')].map(headingOf);
    panel.innerHTML = eventStatePanel(timeline, event, meaningOf).markup;
    for (const summary of panel.querySelectorAll('details > summary'))
      if (open.includes(headingOf(summary))) summary.parentElement?.setAttribute('open', '');
  }
}

/** Returns a heading without the count after its colon, which changes from event to event. */
const headingOf = (summary: Element): string => summary.textContent?.split(':', 1)[0] ?? '';
