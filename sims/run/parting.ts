/**
 * Plays a failing schedule under the drafts that the failing one changes. Where the first of them that violates nothing
 * does something else, the failing draft is wrong, or begins to be.
 */
import { placeOfKey } from '../../model/machine/statechart.ts';
import type { Observation } from '../../model/observation.ts';
import type { Parting, Timeline } from '../../properties/results/timeline.ts';
import { stepInWords } from '../../properties/step-in-words.ts';
import type { AnyScenario, System } from '../system.ts';
import { type Run, runTape, violatesNothing } from './run.ts';
import { standingsUpTo } from './run-timeline.ts';

/** `events`: of the run, up to the violation. Undefined if no other draft shows what would be right. */
export function partingOf<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  run: Run<Act, Scenario>,
  events: Timeline['events'],
): Parting | undefined {
  for (const original of system.originals?.() ?? []) {
    const other = runTape(original, run.act, run.scenario, run.tape);
    if (violatesNothing(original as System, other)) return partedFrom(original, other, run, events);
  }
  return undefined;
}

function partedFrom<Act, Scenario extends AnyScenario>(
  original: System<Act, Scenario>,
  other: Run<Act, Scenario>,
  run: Run<Act, Scenario>,
  events: Timeline['events'],
): Parting | undefined {
  const at = run.trace.findIndex((each, index) => lineOf(each) !== lineOf(other.trace[index]));
  const [here, there] = [run, other].map(({ steps }) => steps.findIndex(({ from, to }) => from <= at && at < to));
  if (here === undefined || there === undefined || here < 0 || there < 0) return undefined;
  /** Both were given the same until then, or else the difference has an earlier reason that nothing shows. */
  const [mine, its] = [run.steps[Math.min(here, there)], other.steps[Math.min(here, there)]];
  if (mine?.stimulus !== its?.stimulus || mine?.at !== its?.at) return undefined;
  const isMissing = here > there;
  const seq = isMissing ? at - 1 : at;
  const event = events.findIndex((each) => each.seq === seq);
  if (event < 0) return undefined;
  const does =
    there > here ? undefined : stepInWords(other.trace.slice(at, other.steps[there]?.to), other.trace.slice(0, at));
  return {
    draft: original.name,
    event,
    ...(isMissing ? { isMissing } : {}),
    instead:
      does === undefined
        ? null
        : { party: does.party, text: does.text, ...stateAfter(original, other, at, does.party) },
  };
}

/** What led to an observation may be one that a single draft has. */
const lineOf = (observation: Observation | undefined): string => JSON.stringify({ ...observation, cause: 0 });

/** Nothing if the party has no machine. */
function stateAfter<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  run: Run<Act, Scenario>,
  at: number,
  party: string,
): { readonly state?: string } {
  const after = standingsUpTo(at, system, run).find(({ to }) => to > at);
  const standing = after?.parties.find((each) => each.party === party);
  return standing === undefined ? {} : { state: placeOfKey(standing.table.keys[standing.state] ?? '[]') };
}
