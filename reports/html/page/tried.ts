/** How much was tried: a verdict is worth as much as that. */
import { counted } from '../../characters.ts';
import { DEPTH_FACT, PLANNED } from '../../run/about.ts';
import type { RunRecord } from '../../run/record.ts';
import { html, type Part } from '../markup.ts';

/** Facts of a run that say how much it tried, as a word for one of them and for several. */
const AMOUNTS: typeof MISHAPS = {
  runs: ['run', 'runs'],
  'distinct schedules': ['different schedule', 'different schedules'],
  states: ['state', 'states'],
  lines: ['line', 'lines'],
  'cases judged': ['case', 'cases'],
  'random schedules': ['random schedule', 'random schedules'],
  tests: ['test', 'tests'],
  'transitions covered': ['transition of the model', 'transitions of the model'],
  'pairs covered': ['pair of steps', 'pairs of steps'],
  mutations: ['mutation', 'mutations'],
  settings: ['setting', 'settings'],
};
export const MISHAPS: Readonly<Record<string, readonly [one: string, many: string]>> = {
  'seen: coordinator crashed': ['crash of the coordinator', 'crashes of the coordinator'],
  'seen: child crashed': ['crash of a child', 'crashes of a child'],
  'seen: log outage': ['outage of the log', 'outages of the log'],
  'seen: message lost': ['lost message', 'lost messages'],
  'seen: message repeated': ['repeated message', 'repeated messages'],
};

export function tried(about: RunRecord['about']): Part {
  const amounts = (words: typeof MISHAPS) =>
    about.flatMap(({ name, value }) => {
      const word = words[name];
      return word === undefined || typeof value !== 'number' || value === 0 ? [] : [counted(value, ...word)];
    });
  /** A search for faults plays many schedules for each of its few cases, so the schedules say how much it tried. */
  const levels = about.filter(({ name }) => name.startsWith(DEPTH_FACT) && !name.endsWith(PLANNED));
  const schedules = levels.reduce((sum, { value }) => sum + Number(value), 0);
  const all = levels.length > 0 ? [`${counted(schedules, 'schedule')} with faults`] : amounts(AMOUNTS);
  const mishaps = amounts(MISHAPS);
  return (
    all.length > 0 &&
    html`<p class="tried"><b>Tried:</b> ${all.join(', ')}${mishaps.length > 0 && `; among them ${mishaps.join(', ')}`}.</p>`
  );
}
