/**
 * What a trial recorded, as lines that a vendor reads: more than the registry counts as steps, less than everything.
 */

import type { Observation } from '../../../model/observation.ts';
import { eventWords } from '../../../properties/event-words.ts';
import { arrowOf } from '../../../properties/registry-steps.ts';
import type { ScheduleStep } from '../../../properties/results/result.ts';

/** What a role tells of its trace. */
export interface Telling {
  isShown(each: Observation, trace: readonly Observation[], index: number): boolean;
  /** What the party does, without its name, where the usual words would say more than was seen. */
  sentenceOf?(each: Observation): string | undefined;
  /** Whether the step is wrong by itself, whatever came before it. */
  isWrong?(each: Observation): boolean;
}

export function scheduleLines(trace: readonly Observation[], telling: Telling): readonly ScheduleStep[] {
  const shown = trace.filter((each, index) => telling.isShown(each, trace, index));
  /** A child's name is its own only within its composite. */
  const isOne = new Set(shown.map(({ composite }) => composite)).size < 2;
  const lines = shown.map((each): Line => {
    const named = (party: string) =>
      isOne || party !== each.party ? party : `${party} in ${withoutTrial(each.composite)}`;
    const { from, to } = arrowOf(each);
    const what = `${named(each.party)} ${telling.sentenceOf?.(each) ?? eventWords(each)}`;
    const isWrong = telling.isWrong?.(each) === true ? { isWrong: true as const } : {};
    return { at: each.at, what, step: { from: named(from), to: to === null ? null : named(to), ...isWrong } };
  });
  return withoutRounds(lines);
}

interface Line {
  readonly at: number;
  readonly what: string;
  readonly step: Omit<ScheduleStep, 'text'>;
}

/** The most lines that make up one round of what repeats. */
const LONGEST_ROUND = 6;

/** In HOLD the log is asked thousands of times: what repeats is told once, with how often. */
function withoutRounds(lines: readonly Line[]): readonly ScheduleStep[] {
  const steps: ScheduleStep[] = [];
  for (let from = 0; from < lines.length; ) {
    const [length, rounds] = roundsAt(lines, from);
    for (const { at, what, step } of lines.slice(from, from + length))
      steps.push({ text: `at ${at} ms ${what}`, ...step });
    from += length * rounds;
    const last = lines[from - 1];
    if (rounds > 1 && last !== undefined) {
      const again = `${length === 1 ? 'the same' : `the last ${length} lines`} ${rounds - 1} times more, until ${last.at} ms`;
      steps.push({ text: again, from: last.step.from, to: null });
    }
  }
  return steps;
}

/**
 * How long a round is that begins here, and how many of them follow each other; one line, once, if nothing repeats
 * three times.
 */
function roundsAt(lines: readonly Line[], from: number): readonly [length: number, rounds: number] {
  for (let length = 1; length <= LONGEST_ROUND; length++) {
    let end = from + length;
    while (end < lines.length && lines[end]?.what === lines[end - length]?.what) end++;
    const rounds = Math.floor((end - from) / length);
    if (rounds > 2) return [length, rounds];
  }
  return [1, 1];
}

/**
 * Names of composites begin with that of the trial, which differs from run to run if the implementation outlives a run.
 */
export const withoutTrial = (text: string): string => text.replaceAll(/[\w-]+(?:\.[\w-]+)*\.(composite|saga)-/g, '$1-');

/** One crash, or restart, is recorded for each saga or task, and is told once. */
export function isEcho(trace: readonly Observation[], index: number): boolean {
  const [before, each] = [trace[index - 1], trace[index]];
  const isOfLife = each?.type === 'crashed' || each?.type === 'restarted';
  return isOfLife && before?.type === each.type && before.composite !== each.composite;
}
