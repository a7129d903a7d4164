/** A trace in whole sentences: its schedule, and the two observations that show a violation. */

import { childOf, type Observation } from '../model/observation.ts';
import { eventWords, formOf, isOfAll, traceWords } from './event-words.ts';
import { halvesOf } from './other-half.ts';
import type { Property } from './property.ts';
import { arrowOf, registrySteps } from './registry-steps.ts';
import type { ScheduleStep } from './results/result.ts';
import { stepText } from './results/step-grammar.ts';

/** `isAmongSeveral`: other acts run beside this one, so the party is named with its own. */
export function sentence(observation: Observation, isAmongSeveral = false, words = eventWords(observation)): string {
  if (isOfAll(observation)) return words;
  const by = observation.party === 'engine' ? (childOf(observation) ?? 'coordinator') : observation.party;
  return stepText(isAmongSeveral ? `${by} in ${observation.composite}` : by, words, formOf(observation));
}

/** One line for each registry step. */
export function scheduleOf(trace: readonly Observation[], isAmongSeveral = false): readonly ScheduleStep[] {
  const words = traceWords(trace);
  return registrySteps(trace).map((step) => {
    const observation = trace[step] as Observation;
    return { text: sentence(observation, isAmongSeveral, words[step]), ...arrowOf(observation) };
  });
}

/** What a party does within a step, and what a rule may be about. */
const OUTCOMES: readonly Observation['type'][] = ['posted', 'released', 'dropped'];

/** Whether the line of the next step says that the log has taken this value. */
function isToldBy(written: Observation, next: Observation | undefined): boolean {
  const isWon = next?.type === 'log.answered' && next.operation === 'cas' && next.outcome === 'won';
  return isWon && written.type === 'log.effective';
}

/**
 * The same, but each line also has what its step brings about: a post, the end of a reservation, or a decision in the log that no
 * other line tells of. One registry step may hold an access to the log together with the post that follows from it.
 */
export function scheduleWithOutcomes(trace: readonly Observation[]): readonly ScheduleStep[] {
  const steps = registrySteps(trace);
  const schedule = scheduleOf(trace);
  const texts = schedule.map(({ text }) => [text]);
  for (const [index, observation] of trace.entries()) {
    if (steps.includes(index)) continue;
    const place = steps.findLastIndex((step) => step < index);
    const next = trace[steps[place + 1] ?? trace.length];
    if (observation.type === 'log.effective' && !isToldBy(observation, next)) {
      const isOfNextStep = next?.type === 'log.answered' || place < 0;
      texts[isOfNextStep ? place + 1 : place]?.push(`the ${sentence(observation)}`);
    }
    const isSaidAlready =
      observation.type === 'dropped' && trace.slice(steps[place], index + 2).some(isReleaseBy(observation.party));
    if (OUTCOMES.includes(observation.type) && !isSaidAlready) texts[place]?.push(sentence(observation));
  }
  return schedule.map((step, place) => ({ ...step, text: (texts[place] as string[]).join('; ') }));
}

const isReleaseBy =
  (party: string) =>
  (observation: Observation): boolean =>
    observation.type === 'released' && observation.party === party;

/** `cut` ends with the observation that completes a violation. `when` says the time of one, if there is a clock. */
export function seenIn(
  property: Property,
  cut: readonly Observation[],
  when: (observation: Observation) => string = () => '',
  isAmongSeveral = false,
): readonly string[] {
  return halvesOf(property, cut).map(
    (each) => `${each === cut.at(-1) ? 'then' : 'first'}${when(each)}: ${sentence(each, isAmongSeveral)}`,
  );
}
