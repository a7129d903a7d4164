/**
 * Converts the trace of a simulated run into a `Walk` through the model checker's state space, so that a user can explore on from that run. For each
 * line of the trace, it takes the possible step whose preview has the same wording (`sentenceOfObservation`). The parties then do the same things in the same
 * order.
 *
 * A line of the type `stepped` is the engine's narration of a step. A `lose` step loses a message, and a `repeat` step delivers a duplicate.
 */

import type { Observation } from '../../model/observation.ts';
import { sentenceOfObservation } from '../../properties/sentences.ts';
import type { GenericExplorer } from './explorer.ts';
import { withoutTimeInText } from './narration.ts';
import type { GenericStep } from './steps.ts';
import { possibleStepsAt, Walk } from './walk.ts';

/** Recognizes a line about a lost or repeated message. A run writes it at the send, whereas a walk has that fault when the message is next on its link. */
const isOfNetwork = (line: Observation): boolean =>
  line.type === 'stepped' && line.step === 'fault' && line.role === 'party' && line.state === undefined;

const isViolation = (line: Observation): boolean => line.violates !== undefined;

/** Returns the walk as far as it could follow. `stray` is the first line that no possible step produces, if there is one. */
export function followedRun(
  explorer: GenericExplorer,
  trace: readonly Observation[],
): { readonly walk: Walk; readonly stray: Observation | undefined } {
  const walk = new Walk(explorer.space);
  /** The losses and repeats that the run has reported, and that the walk has yet to make. */
  const unmadeFaults: string[] = [];
  const isDue = (line: Observation | undefined): boolean =>
    line !== undefined && unmadeFaults.includes(sentenceOfObservation(line));
  const settle = (line: Observation | undefined): void =>
    void (line && unmadeFaults.splice(unmadeFaults.indexOf(sentenceOfObservation(line)), 1));
  const choices = () =>
    possibleStepsAt(explorer.space, walk.state).map(({ step }) => ({ step, ...explorer.preview(walk.state, step) }));
  const loseAll = (): void => {
    const lost =
      unmadeFaults.length === 0
        ? undefined
        : choices().find(({ step, lines }) => step.kind === 'lose' && isDue(lines[0]));
    if (lost === undefined) return;
    walk.take(lost.step);
    settle(lost.lines[0]);
    loseAll();
  };
  /** The number of coming lines of the trace that the walk has already produced, and that are therefore skipped. */
  let shown = walk.trace.filter((line) => !isViolation(line)).length;
  for (const line of trace.map(withoutTimeInText)) {
    if (isViolation(line)) {
      /** In a walk, a deadline is missed by a step of its own. */
      const late = choices().find(({ step, lines }) => step.kind === 'late' && lines[0]?.violates === line.violates);
      if (late !== undefined) walk.take(late.step);
    } else if (isOfNetwork(line)) unmadeFaults.push(sentenceOfObservation(line));
    else if (shown > 0) shown--;
    else {
      const fitting = choices().filter(({ step, lines }) => {
        const own = lines[Number(step.kind === 'repeat')];
        return own !== undefined && sentenceOfObservation(own) === sentenceOfObservation(line);
      });
      const copy = fitting.find(({ step, lines }) => step.kind === 'repeat' && isDue(lines[0]));
      const first = fitting.find(({ step }) => step.kind !== 'repeat');
      /** Under the model's option `time`, a duplicate arrives after the original, and has no deadline. */
      const taken = explorer.space.clocks === undefined ? (copy ?? first) : (first ?? copy);
      const isIgnored = line.isIgnored === true;
      const repeat =
        taken === undefined || !isIgnored || explorer.space.clocks !== undefined
          ? -1
          : unmadeFaults.indexOf(repeatText(explorer, taken.step));
      /** A duplicate that the receiver ignores changes nothing, and the original stays in the network. */
      if (repeat >= 0) unmadeFaults.splice(repeat, 1);
      else if (taken !== undefined) {
        walk.take(taken.step);
        if (taken === copy) settle(copy.lines[0]);
        shown = taken.lines.filter((each) => !isOfNetwork(each)).length - 1;
      } else if (!isIgnored) return { walk, stray: line };
    }
    loseAll();
  }
  return { walk, stray: undefined };
}

function repeatText({ space: { compiled } }: GenericExplorer, { what }: GenericStep): string {
  const { narration } = compiled;
  return sentenceOfObservation(narration.observation(narration.networkFault(what, 'repeated'), 0, 0, -1));
}
