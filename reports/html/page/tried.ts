/**
 * One sentence on how much a run has tried, so that a reader can judge what its verdict is worth:
 * "Tried: 2,000 runs; among them 7 crashes of a child, 1 lost message."
 *
 * `about` has the facts of the run as names and values. A fact `seen: …` counts how often a situation came up in a simulation.
 */
import { countWithNoun } from '../../characters.ts';
import { DEPTH_FACT_PREFIX, PLANNED_FACT_SUFFIX } from '../../run/about.ts';
import type { RunFact, RunRecord } from '../../run/record.ts';
import { type HtmlPart, html } from '../markup.ts';

/** Maps the name of a fact that is a count to the noun for what it counts. */
type Nouns = Readonly<Record<string, readonly [one: string, many: string]>>;

const AMOUNTS: Nouns = {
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
export const FAULT_COUNTS: Nouns = {
  'seen: coordinator crashed': ['crash of the coordinator', 'crashes of the coordinator'],
  'seen: child crashed': ['crash of a child', 'crashes of a child'],
  'seen: log outage': ['outage of the log', 'outages of the log'],
  'seen: message lost': ['lost message', 'lost messages'],
  'seen: message repeated': ['repeated message', 'repeated messages'],
};

export function effortSummary(about: RunRecord['about']): HtmlPart {
  /** `test effects` runs many schedules for each of its few cases, so the schedules say how much it has tried. */
  const byDepth = about.filter(isCountAtDepth);
  const schedules = byDepth.reduce((sum, { value }) => sum + Number(value), 0);
  const amounts =
    byDepth.length > 0 ? [`${countWithNoun(schedules, 'schedule')} with faults`] : countsIn(about, AMOUNTS);
  const faults = countsIn(about, FAULT_COUNTS);
  return (
    amounts.length > 0 &&
    html`<p class="tried"><b>Tried:</b> ${amounts.join(', ')}${faults.length > 0 && `; among them ${faults.join(', ')}`}.</p>`
  );
}

/**
 * The fact `schedules of depth 2` counts the schedules with two faults that have run. If more were planned, the run also
 * has the fact `schedules of depth 2, planned`, which must not be added.
 */
const isCountAtDepth = ({ name }: RunFact): boolean =>
  name.startsWith(DEPTH_FACT_PREFIX) && !name.endsWith(PLANNED_FACT_SUFFIX);

function countsIn(about: RunRecord['about'], nouns: Nouns): readonly string[] {
  return about.flatMap(({ name, value }) => {
    const noun = nouns[name];
    return noun === undefined || typeof value !== 'number' || value === 0 ? [] : [countWithNoun(value, ...noun)];
  });
}
