/**
 * The script of every page: one can go through its diagrams step by step, and choose what they show. It only adds to a
 * page that is already readable. It runs in a browser, so this folder has its own `tsconfig.json`. esbuild bundles it
 * with the style sheets as `bundle.json` says, and each page embeds the result.
 */
import type { PageData } from '../document.ts';
import { callHistoryHtml, figureContent } from '../figure/index.ts';
import { html } from '../markup.ts';
import { keepPlaceAcrossSteps } from './kept-place.ts';
import { filterable } from './overview.ts';
import { makeSteppable } from './steppable.ts';

/** The page was written together with its data, so they agree. */
const { timelines, meanings }: PageData = JSON.parse(document.getElementById('data')?.textContent ?? '');
const meaningOf = new Map(meanings);
const means = (code: string) => meaningOf.get(code);

for (const figure of document.querySelectorAll<HTMLElement>('figure[data-timeline]')) {
  const timeline = timelines[Number(figure.dataset.timeline)];
  if (timeline) makeSteppable(figure, timeline, means);
}

/** The diagram of a further failure is drawn only when its `<details>` is first opened. `data-later` is the index of its timeline. */
for (const details of document.querySelectorAll<HTMLDetailsElement>('details[data-later]'))
  details.addEventListener(
    'toggle',
    () => {
      const timeline = timelines[Number(details.dataset.later)];
      const place = details.querySelector('.drawn');
      if (!timeline || place === null) return;
      const figure = document.createElement('figure');
      figure.innerHTML = figureContent(timeline).markup;
      place.innerHTML = html`${callHistoryHtml(timeline)}`.markup;
      place.append(figure);
      makeSteppable(figure, timeline, means);
    },
    { once: true },
  );

const overview = document.getElementById('checks');
if (overview !== null) filterable(overview);

/** A link of the overview opens the failure that it leads to. */
function openLinked(): void {
  document.querySelector('details:target')?.setAttribute('open', '');
}
addEventListener('hashchange', openLinked);
openLinked();
/** A second click on the same link changes no hash. */
addEventListener('click', ({ target }) => {
  if (target instanceof Element && target.closest('a')?.hash === location.hash) openLinked();
});

const cards = [...document.querySelectorAll<HTMLElement>('.party')];
if (cards.length > 0) keepPlaceAcrossSteps(cards);
