/**
 * This file finds the event at which a failing run diverges from a correct one. A failing draft is usually a changed copy of another
 * draft, its *original*. The same choices are run under the original. If that run violates nothing, the first observation in which the
 * two runs differ shows where the change takes effect, and the report says what the original does there instead.
 */
import { dottedPathOfStateKey } from '../../../model/machine/statechart.ts';
import type { Observation } from '../../../model/observation.ts';
import type { DraftDivergence as Divergence, Timeline } from '../../../properties/results/timeline.ts';
import { stepInWords } from '../../../properties/step-in-words.ts';
import type { AnyScenario, System } from '../../system.ts';
import { runWithChoices, type SimulatedRunRecord, violatesNothing } from '../run.ts';
import { partyStatesUpTo } from './run-timeline.ts';

/** `events` are those of the failing run's timeline. The result is undefined if no original shows what would be right. */
export function divergenceOf<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  failingRun: SimulatedRunRecord<Act, Scenario>,
  events: Timeline['events'],
): Divergence | undefined {
  for (const original of system.originals?.() ?? []) {
    // An original that lacks a violated property cannot show how to keep it.
    if (failingRun.violations.some(({ property }) => !original.properties.some(({ id }) => id === property))) continue;
    const run = runWithChoices(original, failingRun.act, failingRun.scenario, failingRun.tape);
    if (violatesNothing(original as System, run)) return divergenceFrom(original, run, failingRun, events);
  }
  return undefined;
}

function divergenceFrom<Act, Scenario extends AnyScenario>(
  original: System<Act, Scenario>,
  correctRun: SimulatedRunRecord<Act, Scenario>,
  failingRun: SimulatedRunRecord<Act, Scenario>,
  events: Timeline['events'],
): Divergence | undefined {
  /** The two traces are equal before this `seq`. */
  const seq = failingRun.trace.findIndex((each, index) => contentOf(each) !== contentOf(correctRun.trace[index]));
  const failingStep = stepIndexOf(failingRun, seq);
  const correctStep = stepIndexOf(correctRun, seq);
  if (failingStep === undefined || correctStep === undefined) return undefined;

  /** The drafts can be compared only if they react to the same stimulus. Otherwise they have diverged earlier, without an observation. */
  const step = Math.min(failingStep, correctStep);
  const [inFailing, inCorrect] = [failingRun.steps[step], correctRun.steps[step]];
  if (inFailing?.stimulus !== inCorrect?.stimulus || inFailing?.at !== inCorrect?.at) return undefined;

  /** A run that is already in a later step at `seq` has ended its reaction, while the other run still reacts. */
  const failingDoesLess = failingStep > correctStep;
  const correctDoesLess = correctStep > failingStep;
  const shownSeq = failingDoesLess ? seq - 1 : seq;
  const event = events.findIndex((each) => each.seq === shownSeq);
  if (event < 0) return undefined;

  const restOfReaction = correctRun.trace.slice(seq, correctRun.steps[correctStep]?.to);
  // This names the party that goes on reacting in the correct run, and says in words what the party does.
  const action = correctDoesLess ? undefined : stepInWords(restOfReaction, correctRun.trace.slice(0, seq));
  return {
    draft: original.name,
    event,
    // `isMissing` tells the report that the failing draft omits something after this event.
    ...(failingDoesLess ? { isMissing: true } : {}),
    instead:
      action === undefined
        ? null
        : { party: action.party, text: action.text, ...stateAfter(original, correctRun, seq, action.party) },
  };
}

/** Returns the index of the step that contains the observation with this `seq`. */
function stepIndexOf({ steps }: Pick<SimulatedRunRecord, 'steps'>, seq: number): number | undefined {
  const index = steps.findIndex(({ from, to }) => from <= seq && seq < to);
  return index < 0 ? undefined : index;
}

/** Causes are ignored, because two drafts may reach the same observation for different reasons. */
const contentOf = (observation: Observation | undefined): string => JSON.stringify({ ...observation, cause: 0 });

/** Names the party's state after the step that contains `seq`, as in `PREPARED.HOLD`. The result is empty if the party has no state machine. */
function stateAfter<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  run: SimulatedRunRecord<Act, Scenario>,
  seq: number,
  party: string,
): { readonly state?: string } {
  const afterStep = partyStatesUpTo(seq, system, run).find(({ to }) => to > seq);
  const found = afterStep?.parties.find((each) => each.party === party);
  return found === undefined ? {} : { state: dottedPathOfStateKey(found.table.keys[found.state] ?? '[]') };
}
