/** Turns a trace into the sentences that a report prints: the steps of the run, and the two that show a violation. */

import { childOf, type Observation } from '../model/observation.ts';
import { observationsOfViolation } from './counterpart.ts';
import { isAboutEntireRun, phraseOfObservation, phrasesOfTrace, stepFormOf } from './event-words.ts';
import type { Property } from './property.ts';
import { arrowOf, registrySteps } from './registry-steps.ts';
import type { ScheduleStep } from './results/result.ts';
import { stepText } from './results/step-grammar.ts';

/** `isAmongSeveral` says that the run has several composites. The sentence then names the party's composite, as in "pay in C17". */
export function sentenceOfObservation(
  observation: Observation,
  isAmongSeveral = false,
  words = phraseOfObservation(observation),
): string {
  const isAboutWholeRun = isAboutEntireRun(observation);
  if (isAboutWholeRun) return words;
  /** What the engine observes, such as an injected fault, is ascribed to the party that it concerns. */
  const party = observation.party === 'engine' ? (childOf(observation) ?? 'coordinator') : observation.party;
  return stepText(isAmongSeveral ? `${party} in ${observation.composite}` : party, words, stepFormOf(observation));
}

/** Returns one line for each registry step, which is one party's reaction to one event. */
export function scheduleOf(trace: readonly Observation[], isAmongSeveral = false): readonly ScheduleStep[] {
  const words = phrasesOfTrace(trace);
  return registrySteps(trace).map((step) => {
    const observation = trace[step] as Observation;
    return { text: sentenceOfObservation(observation, isAmongSeveral, words[step]), ...arrowOf(observation) };
  });
}

const ENDS_OF_RESERVATION: readonly Observation['type'][] = ['posted', 'released', 'dropped'];

const isWonCas = (observation: Observation | undefined): boolean =>
  observation?.type === 'log.answered' && observation.operation === 'cas' && observation.outcome === 'won';

/**
 * This works like `scheduleOf`, but each line also tells what its step brings about. `log.effective` is a change of the log's value, and `log.answered` is
 * the reply to a party. "pay writes ABORT: won" becomes "pay writes ABORT: won; pay RELEASES (reports RELEASED)". A change of the log is added unless a
 * line already tells it.
 */
export function scheduleWithOutcomes(trace: readonly Observation[]): readonly ScheduleStep[] {
  const steps = registrySteps(trace);
  const schedule = scheduleOf(trace);
  const lines = schedule.map(({ text }) => [text]);
  for (const [index, observation] of trace.entries()) {
    if (steps.includes(index)) continue;
    const line = steps.findLastIndex((step) => step < index);
    const nextStep = trace[steps[line + 1] ?? trace.length];
    if (observation.type === 'log.effective' && !isWonCas(nextStep)) {
      /** The log changes before it answers, so the change belongs to the line of that answer. */
      const isOfNextStep = nextStep?.type === 'log.answered' || line < 0;
      lines[isOfNextStep ? line + 1 : line]?.push(`the ${sentenceOfObservation(observation)}`);
    }
    if (!ENDS_OF_RESERVATION.includes(observation.type)) continue;
    /** A child's report `released` comes earlier in the step than the real effect `dropped`, or directly after it. */
    const throughNextObservation = trace.slice(steps[line], index + 2);
    const repeatsRelease =
      observation.type === 'dropped' &&
      throughNextObservation.some(({ type, party }) => type === 'released' && party === observation.party);
    if (!repeatsRelease) lines[line]?.push(sentenceOfObservation(observation));
  }
  return schedule.map((step, line) => ({ ...step, text: (lines[line] as string[]).join('; ') }));
}

/**
 * Returns the lines "first: …" and "then: …" of a violation. `trace` ends with the violating observation. `when` gives the time of an
 * observation in words, if the run has a clock.
 */
export function violationLines(
  property: Property,
  trace: readonly Observation[],
  when: (observation: Observation) => string = () => '',
  isAmongSeveral = false,
): readonly string[] {
  return observationsOfViolation(property, trace).map(
    (each) =>
      `${each === trace.at(-1) ? 'then' : 'first'}${when(each)}: ${sentenceOfObservation(each, isAmongSeveral)}`,
  );
}
