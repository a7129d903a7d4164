/** What a browser shows if the explorer refuses a request, such as the upload of a file that is no saved failure. */
import { htmlDocument, type PageAssets } from '../document.ts';
import { html } from '../markup.ts';

/** `back` is the address of the page from which the request came. */
export function explorerProblemPage(problem: string, back: string, assets: PageAssets): string {
  const title = 'That did not work';
  const body = html`<header class="masthead inconclusive">
<p class="run"><b>composite-finality</b> exploration</p>
<h1>${title}</h1>
</header>
<main>
${problem
  .trim()
  .split('\n')
  .map((line) => html`<p>${line}</p>`)}
<p class="actions"><a class="button primary" href="${back}">Back to the exploration</a></p>
</main>`;
  return htmlDocument({ title, body, timelines: [], meaningOf: () => undefined, isServed: true }, assets);
}
