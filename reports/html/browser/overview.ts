/**
 * Adds filters to the table of all checks, in the browser: by outcome, by search text, and with the slowest first. `../page/checks-section.ts`
 * gives each row `data-outcome` and perhaps `data-ms`. The counts at the top of the page (`.tally a`) select an outcome too.
 */
import { formatNumber } from '../../characters.ts';
import { html } from '../markup.ts';

export function filterable(section: HTMLElement): void {
  const body = section.querySelector('tbody');
  if (body === null) return;
  const rows = [...body.rows];
  const outcomes = rows.map(({ dataset }) => dataset.outcome ?? '');
  const countOf = (outcome: string): number => outcomes.filter((each) => outcome === 'all' || each === outcome).length;
  const bar = document.createElement('div');
  bar.className = 'controls';
  bar.innerHTML = html`<span class="filters" role="group" aria-label="Outcome">${['all', ...new Set(outcomes)].map(
    (each) =>
      html`<button type="button" value="${each}" aria-pressed="${String(each === 'all')}">${each} <b>${formatNumber(countOf(each))}</b></button>`,
  )}</span><input type="search" placeholder="Search" aria-label="Search the overview">${
    rows.some(({ dataset }) => dataset.ms !== undefined) && html`<label><input type="checkbox"> slowest first</label>`
  }<output></output>`.markup;
  section.querySelector('h2')?.after(bar);

  let chosen = 'all';
  const show = (): void => {
    const words = bar.querySelector<HTMLInputElement>('[type=search]')?.value.trim().toLowerCase() ?? '';
    const msOf = ({ dataset }: HTMLElement): number => Number(dataset.ms ?? -1);
    const shown = rows.filter(
      (row) => (chosen === 'all' || row.dataset.outcome === chosen) && row.textContent?.toLowerCase().includes(words),
    );
    if (bar.querySelector(':checked') !== null) shown.sort((a, b) => msOf(b) - msOf(a));
    body.replaceChildren(...shown);
    for (const button of bar.querySelectorAll('button'))
      button.setAttribute('aria-pressed', String(button.value === chosen));
    bar.querySelector('output')?.replaceChildren(`${formatNumber(shown.length)} of ${formatNumber(rows.length)}`);
  };
  show();
  bar.addEventListener('input', show);
  for (const control of document.querySelectorAll<HTMLElement>('.filters button, .tally a'))
    control.addEventListener('click', () => {
      chosen = control.dataset.outcome ?? control.getAttribute('value') ?? 'all';
      show();
    });
}
