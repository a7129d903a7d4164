/** A simulated run as a walk without time, in which the parties do the same in the same order. */

import type { Observation } from '../../../model/observation.ts';
import { sentence } from '../../../properties/sentences.ts';
import { unstamped } from './narration.ts';
import type { OpenPlaces } from './places.ts';
import type { Step } from './steps.ts';
import { possibleAt, Walk } from './walk.ts';

/** A run says at once that a message is lost or repeated. A walk does it when the message is at the head of its link. */
const isOfNetwork = (line: Observation): boolean =>
  line.type === 'stepped' && line.step === 'fault' && line.role === 'party' && line.state === undefined;

const isViolation = (line: Observation): boolean => line.violates !== undefined;

/** `stray`: the first line that no step shows. */
export function followedRun(
  places: OpenPlaces,
  trace: readonly Observation[],
): { readonly walk: Walk; readonly stray: Observation | undefined } {
  const walk = new Walk(places.space);
  /** Losses and repeats that the run has told of, and the walk has yet to make. */
  const due: string[] = [];
  const isDue = (line: Observation | undefined): boolean => line !== undefined && due.includes(sentence(line));
  const settle = (line: Observation | undefined): void => void (line && due.splice(due.indexOf(sentence(line)), 1));
  const choices = () =>
    possibleAt(places.space, walk.state).map(({ step }) => ({ step, ...places.preview(walk.state, step) }));
  const loseAll = (): void => {
    const lost =
      due.length === 0 ? undefined : choices().find(({ step, lines }) => step.kind === 'lose' && isDue(lines[0]));
    if (lost === undefined) return;
    walk.take(lost.step);
    settle(lost.lines[0]);
    loseAll();
  };
  let shown = walk.trace.filter((line) => !isViolation(line)).length;
  for (const line of trace.map(unstamped)) {
    if (isViolation(line)) {
      /** A deadline is missed by a step of its own. */
      const late = choices().find(({ step, lines }) => step.kind === 'late' && lines[0]?.violates === line.violates);
      if (late !== undefined) walk.take(late.step);
    } else if (isOfNetwork(line)) due.push(sentence(line));
    else if (shown > 0) shown--;
    else {
      const fitting = choices().filter(({ step, lines }) => {
        const own = lines[Number(step.kind === 'repeat')];
        return own !== undefined && sentence(own) === sentence(line);
      });
      const copy = fitting.find(({ step, lines }) => step.kind === 'repeat' && isDue(lines[0]));
      const first = fitting.find(({ step }) => step.kind !== 'repeat');
      /** Under `time` a copy comes after its message, and has no deadline. */
      const taken = places.space.clocks === undefined ? (copy ?? first) : (first ?? copy);
      const isIgnored = line.isIgnored === true;
      const repeat =
        taken === undefined || !isIgnored || places.space.clocks !== undefined
          ? -1
          : due.indexOf(repeatText(places, taken.step));
      /** A copy that is ignored changes nothing, and the message stays. */
      if (repeat >= 0) due.splice(repeat, 1);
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

function repeatText({ space: { compiled } }: OpenPlaces, { what }: Step): string {
  const { narration } = compiled;
  return sentence(narration.observation(narration.networkFault(what, 'repeated'), 0, 0, -1));
}
