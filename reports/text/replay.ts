/**
 * This file prints the result of `finality replay`. A *failure file* stores a failing run of a model, and a replay makes
 * that run again, perhaps under a repaired draft. The verdict is one of three:
 *
 * - FIXED: the run no longer violates the recorded property, nor another required one.
 * - STILL FAILS: the run violates one of those.
 * - DIVERGED: the harness, which is the engine that delivers messages and injects faults, has not repeated the recorded
 *   schedule. `expected` is then the first recorded stimulus or observation that differs, and `got` is the replay's.
 */
import type { ReplayResult } from '../../properties/results/result.ts';
import { timelineSteps } from '../../properties/results/timeline-steps.ts';
import { formatNumber, sanitizedLine } from '../characters.ts';
import type { TextColours } from '../colours.ts';
import { evidenceOfReplay } from '../evidence.ts';
import { type Explanation, explain } from '../explanation/index.ts';
import { explanationLines } from './failure.ts';
import { indented, withHangingLabel } from './layout.ts';

const LABEL = 10;
/** A run of up to so many steps is printed whole, as a comparison and the explorer show it. */
const MOST_STEPS_OF_WHOLE_RUN = 30;

/** `full`: show every stimulus and its observations, not only registry steps. */
export function replayText(result: ReplayResult, colours: TextColours, full: boolean, isVerbose = false): string {
  const { verdict, id, property, rule, alsoViolated } = result;
  const also = verdict === 'DIVERGED' ? '' : alsoViolated.map(sanitizedLine).join(', ');
  const lines = [
    ...withHangingLabel('rule', LABEL, [`${sanitizedLine(property)}: ${sanitizedLine(rule)}`]),
    ...withHangingLabel('draft', LABEL, [draftLine(result)]),
    ...endLines(result, colours),
    ...(also === ''
      ? []
      : withHangingLabel('also', LABEL, [`${also} ${colours.red('violated')} by the same schedule`])),
  ];
  const everything = full
    ? ['', colours.bold('Every stimulus and its observations'), ...indented(fullLines(result.full))]
    : [];
  const recorded = result.recorded === undefined ? [] : ['', recordedText(result.recorded, colours)];
  const failure =
    verdict === 'STILL FAILS' ? ['', ...explanationLines(explanationOfReplay(result), colours, isVerbose)] : [];
  const head = `${verdictWord(result, colours)} ${sanitizedLine(id)}`;
  return [head, ...indented(lines), ...failure, ...recorded, ...everything].join('\n');
}

function explanationOfReplay(result: ReplayResult): Explanation {
  const explanation = explain(evidenceOfReplay(result));
  const { steps } = explanation;
  return steps.length <= MOST_STEPS_OF_WHOLE_RUN ? { ...explanation, keySteps: steps } : explanation;
}

/** Prints the steps as the failure file has them. They are shown if the replay has diverged, or could not even start. */
export function recordedText(recorded: ReplayResult['full'], colours: TextColours): string {
  return [colours.bold('The failure as it was recorded'), ...indented(fullLines(recorded))].join('\n');
}

function verdictWord({ verdict }: ReplayResult, colours: TextColours): string {
  switch (verdict) {
    case 'FIXED':
      return colours.bold(colours.green(verdict));
    case 'STILL FAILS':
      return colours.bold(colours.red(verdict));
    case 'DIVERGED':
      return colours.bold(colours.yellow(verdict));
  }
}

function draftLine({ draft, recordedDraft }: ReplayResult): string {
  return draft === recordedDraft
    ? sanitizedLine(draft)
    : `${sanitizedLine(draft)} (recorded under ${sanitizedLine(recordedDraft)})`;
}

/**
 * `steps` and `recordedSteps` count the registry steps up to the violation, in the replay and in the failure file.
 * A report prints further steps, such as faults and timers, and the line counts those too.
 */
function endLines(result: ReplayResult, colours: TextColours): readonly string[] {
  const { verdict, diverged, schedule, timeline, steps, recordedSteps } = result;
  switch (verdict) {
    case 'FIXED':
      return withHangingLabel('steps', LABEL, ['no violation']);
    case 'STILL FAILS': {
      const printed = (timeline === undefined ? schedule : timelineSteps(timeline)).length;
      const moved =
        steps === null || steps === recordedSteps
          ? ''
          : `; the violation comes ${steps < recordedSteps ? 'earlier' : 'later'} than recorded`;
      return withHangingLabel('steps', LABEL, [`${formatNumber(printed)}${moved}`]);
    }
    case 'DIVERGED':
      return [
        ...(diverged === null
          ? []
          : withHangingLabel('diverged', LABEL, [
              `at step ${formatNumber(diverged.step)}`,
              `expected ${sanitizedLine(diverged.expected)}`,
              `got ${sanitizedLine(diverged.got)}`,
            ])),
        ...withHangingLabel('', LABEL, [
          colours.dim('The harness itself took another way, so nothing can be said about the property.'),
        ]),
      ];
  }
}

function fullLines(full: ReplayResult['full']): readonly string[] {
  return full.flatMap(({ at, stimulus, showed }) => [
    `${String(at).padStart(LABEL - 3)} ms  ${sanitizedLine(stimulus)}`,
    ...showed.map((line) => `${' '.repeat(LABEL + 4)}${sanitizedLine(line)}`),
  ]);
}
