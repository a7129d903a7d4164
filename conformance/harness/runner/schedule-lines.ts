/**
 * Turns the trace of a trial into the lines that a text report prints under a failed case, such as "at 500 ms pay reads the log". The
 * result of a case has those lines in its field `schedule`.
 */

import type { Observation } from '../../../model/observation.ts';
import { phraseOfObservation } from '../../../properties/event-words.ts';
import { arrowOf } from '../../../properties/registry-steps.ts';
import type { ScheduleStep } from '../../../properties/results/result.ts';

/** How a role shows its trace. */
export interface TraceFormat {
  /** True if the observation, which is at `index` of `trace`, gets a line. */
  isShown(observation: Observation, trace: readonly Observation[], index: number): boolean;
  /** Says what the party does, without its name. A role gives this where the usual words would claim more than the harness has seen. */
  sentenceOf?(observation: Observation): string | undefined;
  /** True if the step is wrong by itself, whatever came before it. */
  isWrong?(observation: Observation): boolean;
}

interface Line {
  readonly atMs: number;
  /** The line without its time. */
  readonly sentence: string;
  readonly arrow: Omit<ScheduleStep, 'text'>;
}

/** The most lines that can make up one round of a loop. */
const MAX_ROUND_LENGTH = 6;
/** Lines that repeat less often than this are printed as they are. */
const MIN_ROUNDS = 3;

/** `arrowOf` gives the sender and the receiver of an observation, and `phraseOfObservation` its usual sentence without the name of the party. */
export function scheduleLines(trace: readonly Observation[], format: TraceFormat): readonly ScheduleStep[] {
  const shown = trace.filter((each, index) => format.isShown(each, trace, index));
  const isOneComposite = new Set(shown.map(({ composite }) => composite)).size < 2;
  const lines = shown.map((observation): Line => {
    const nameOf = (party: string): string =>
      isOneComposite || party !== observation.party ? party : nameInComposite(party, observation.composite);
    const { from, to } = arrowOf(observation);
    const sentence = `${nameOf(observation.party)} ${format.sentenceOf?.(observation) ?? phraseOfObservation(observation)}`;
    const mark = format.isWrong?.(observation) === true ? { isWrong: true as const } : {};
    return {
      atMs: observation.at,
      sentence,
      arrow: { from: nameOf(from), to: to === null ? null : nameOf(to), ...mark },
    };
  });
  return collapseLoops(lines);
}

/** A participant that waits for a decision may ask the log thousands of times. This prints one round of such a loop, and then a count. */
function collapseLoops(lines: readonly Line[]): readonly ScheduleStep[] {
  const steps: ScheduleStep[] = [];
  let start = 0;
  while (start < lines.length) {
    const { length, rounds } = loopAt(lines, start) ?? { length: 1, rounds: 1 };
    for (const { atMs, sentence, arrow } of lines.slice(start, start + length))
      steps.push({ text: `at ${atMs} ms ${sentence}`, ...arrow });
    start += length * rounds;
    const last = lines[start - 1];
    if (rounds > 1 && last !== undefined) {
      const round = length === 1 ? 'the same' : `the last ${length} lines`;
      steps.push({ text: `${round} ${rounds - 1} times more, until ${last.atMs} ms`, from: last.arrow.from, to: null });
    }
  }
  return steps;
}

/** Returns the shortest loop that begins at `start`. For the lines a b a b a b c, that has the length 2 and 3 rounds. */
function loopAt(
  lines: readonly Line[],
  start: number,
): { readonly length: number; readonly rounds: number } | undefined {
  for (let length = 1; length <= MAX_ROUND_LENGTH; length++) {
    let end = start + length;
    while (end < lines.length && lines[end]?.sentence === lines[end - length]?.sentence) end++;
    const rounds = Math.floor((end - start) / length);
    if (rounds >= MIN_ROUNDS) return { length, rounds };
  }
  return undefined;
}

/**
 * Removes the name of the trial from the ids in a text, since that name may differ from run to run. For example,
 * "k3f.timer-log-empty.composite-1" becomes "composite-1".
 */
export const withoutTrialName = (text: string): string =>
  text.replaceAll(/[\w-]+(?:\.[\w-]+)*\.(composite|saga)-/g, '$1-');

/** Two transactions may each have a child called "pay", so a trace of several says "pay in composite-2". */
export const nameInComposite = (party: string, composite: string): string =>
  `${party} in ${withoutTrialName(composite)}`;

/** One crash or restart is recorded once for each open saga or task. This is true for all those observations but the first. */
export function repeatsCrashOrRestart(trace: readonly Observation[], index: number): boolean {
  const previous = trace[index - 1];
  const observation = trace[index];
  const isCrashOrRestart = observation?.type === 'crashed' || observation?.type === 'restarted';
  return isCrashOrRestart && previous?.type === observation.type && previous.composite !== observation.composite;
}
